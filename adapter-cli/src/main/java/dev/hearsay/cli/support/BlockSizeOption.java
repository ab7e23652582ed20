// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import picocli.CommandLine.Option;

/** The option {@code --block-size} of commands that create blocks. Each has its own limits. */
public final class BlockSizeOption {

  @Option(
      names = "--block-size",
      paramLabel = "BYTES",
      converter = ByteSizeConverter.class,
      description =
          "the payload of each block, such as 1024, 100KB or 2MiB (default: ${DEFAULT-VALUE})")
  private int bytes = 1024;

  /** The size in bytes; its range is not checked. */
  public int bytes() {
    return bytes;
  }
}
