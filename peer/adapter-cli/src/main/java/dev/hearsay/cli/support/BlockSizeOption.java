// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import picocli.CommandLine.Option;

/**
 * The {@code --block-size} option of commands that create blocks. Each command enforces its own
 * limits.
 */
public final class BlockSizeOption {

  @Option(
      names = "--block-size",
      paramLabel = "BYTES",
      converter = ByteSizeConverter.class,
      description =
          "the payload size of each block, such as 1024, 100KB, or 2MiB (default:"
              + " ${DEFAULT-VALUE})")
  private int bytes = 1024;

  /** Returns the size in bytes, without checking its range. */
  public int bytes() {
    return bytes;
  }
}
