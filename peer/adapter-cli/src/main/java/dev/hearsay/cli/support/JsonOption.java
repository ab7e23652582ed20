// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --json} option of commands that produce a machine-readable result. */
public final class JsonOption {
  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "writes the result as JSON; - for standard output")
  private @Nullable String file;

  /** Returns the destination for the result. */
  public OutputTarget target() {
    return OutputTarget.fileOrStandardOutput("--json", file);
  }
}
