// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.operations;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/**
 * What was built, and from which source.
 *
 * @param number the version in the manifest of the jar; empty if the program was not packaged
 * @param commit the abbreviated hash of the Git commit; empty if it was not built from a repository
 */
public record ProgramVersion(String number, String commit) {
  /** The build writes this file, with the usual names of its Maven plugin. */
  private static final String COMMIT_FILE = "/dev/hearsay/git.properties";

  /** Reads the version of the jar that contains {@code program}. */
  public static ProgramVersion of(Class<?> program) {
    String number = program.getPackage().getImplementationVersion();
    Properties git = new Properties();
    try (InputStream file = program.getResourceAsStream(COMMIT_FILE)) {
      if (file != null) {
        git.load(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + COMMIT_FILE + " in the program's jar", e);
    }
    return new ProgramVersion(
        number == null ? "" : number, git.getProperty("git.commit.id.abbrev", ""));
  }

  /** The version as {@code hearsay --version} prints it. */
  @Override
  public String toString() {
    return "hearsay "
        + (number.isEmpty() ? "(unpackaged)" : number)
        + (commit.isEmpty() ? "" : " (commit " + commit + ")");
  }
}
