// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import dev.hearsay.application.base.SetupException;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * A helper that expands a leading {@code ~} in a path from an option, a configuration file or an
 * environment variable. Even command-line options need this expansion, because shells do not expand
 * the tilde in {@code --out=~/x} or {@code NAME=~/x}.
 *
 * <p>An existing directory that is literally named {@code ~} takes precedence over the home
 * directory, unless the requested file exists only in the home directory. {@code ./~} is never
 * expanded.
 */
public final class HomeDirectory {
  private final String home;

  /**
   * Creates a helper that prefers the {@code HOME} environment variable, as shells do. Java's
   * {@code user.home} ignores that variable.
   */
  public HomeDirectory(Map<String, String> environment) {
    String variable = environment.getOrDefault("HOME", "");
    this.home = variable.isEmpty() ? System.getProperty("user.home", "") : variable;
  }

  /**
   * Expands a path, treating a relative path as relative to the working directory.
   *
   * @throws SetupException if the path begins with a {@code ~} that cannot be expanded
   */
  public static Path expand(String path) {
    return new HomeDirectory(System.getenv()).resolve(Path.of(""), path);
  }

  /**
   * Resolves a path against {@code base} or the home directory.
   *
   * @throws SetupException if the path begins with a {@code ~} that cannot be expanded
   */
  public Path resolve(Path base, String path) {
    Path literal = base.resolve(path);
    int slash = path.replace(File.separatorChar, '/').indexOf('/');
    String first = slash < 0 ? path : path.substring(0, slash);
    // A file name such as ~backup does not refer to a home directory.
    boolean namesHome = first.equals("~") || (first.startsWith("~") && slash >= 0);
    if (!namesHome || Files.exists(literal)) {
      return literal;
    }
    boolean isRealDirectory = Files.isDirectory(base.resolve(first));
    if (first.equals("~") && Path.of(home).isAbsolute()) {
      Path expanded = Path.of(home, path.substring(1));
      return isRealDirectory && !Files.exists(expanded) ? literal : expanded;
    }
    if (isRealDirectory) {
      return literal;
    }
    throw new SetupException(
        "%s: cannot expand %s to a home directory; use an absolute path, or ./%s for a directory with that name"
            .formatted(path, first, first));
  }
}
