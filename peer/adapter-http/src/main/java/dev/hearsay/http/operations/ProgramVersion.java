// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.operations;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/**
 * The version and source commit of this build.
 *
 * @param number the version in the JAR manifest, or empty for an unpackaged build
 * @param commit the abbreviated Git commit hash, or empty if the build was not made from a
 *     repository
 */
public record ProgramVersion(String number, String commit) {
  /**
   * The resource that holds the Git commit. A Maven plugin writes this resource during the build,
   * using the plugin's standard property names.
   */
  private static final String COMMIT_FILE = "/dev/hearsay/git.properties";

  /** Reads the version of the JAR that contains {@code program}. */
  public static ProgramVersion of(Class<?> program) {
    String number = program.getPackage().getImplementationVersion();
    Properties git = new Properties();
    try (InputStream file = program.getResourceAsStream(COMMIT_FILE)) {
      if (file != null) {
        git.load(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + COMMIT_FILE + " in the Hearsay JAR", e);
    }
    return new ProgramVersion(
        number == null ? "" : number, git.getProperty("git.commit.id.abbrev", ""));
  }

  /** Returns the version as {@code hearsay --version} prints it. */
  @Override
  public String toString() {
    return "hearsay "
        + (number.isEmpty() ? "(unpackaged)" : number)
        + (commit.isEmpty() ? "" : " (commit " + commit + ")");
  }
}
