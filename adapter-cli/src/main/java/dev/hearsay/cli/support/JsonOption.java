// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --json} of commands that have a result for other programs. */
public final class JsonOption {
  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "writes the result as JSON; - for standard output")
  private @Nullable String file;

  /** Where the result is written. */
  public OutputTarget target() {
    return OutputTarget.fileOrStandardOutput("--json", file);
  }
}
