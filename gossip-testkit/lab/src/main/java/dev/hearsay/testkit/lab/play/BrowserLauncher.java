// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.play;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Opens a file in the user's browser. Unlike {@code java.awt.Desktop}, it works with a headless JDK
 * and in WSL.
 *
 * @param system the name of the operating system
 * @param environment the environment variables
 */
record BrowserLauncher(String system, Map<String, String> environment) {

  /**
   * Starts the first suitable program that is installed, and returns its name. This method does not
   * wait for the program, which may run until the user closes the browser.
   */
  Optional<String> open(Path file) {
    for (List<String> command : commands(file)) {
      if (start(command, file)) {
        return Optional.of(command.getFirst());
      }
    }
    return Optional.empty();
  }

  /** Returns the commands to try, in order. They run in the file's directory. */
  List<List<String>> commands(Path file) {
    String url = file.toUri().toString();
    List<List<String>> commands = new ArrayList<>();
    for (String entry : environment.getOrDefault("BROWSER", "").split(File.pathSeparator, -1)) {
      if (!entry.isBlank()) {
        commands.add(parse(entry.strip(), url));
      }
    }
    if (system.startsWith("Mac")) {
      commands.add(List.of("open", url));
    }
    if (system.startsWith("Windows") || isSet("WSL_DISTRO_NAME")) {
      // WSL translates the working directory for a Windows program, but not its arguments.
      commands.add(List.of("explorer.exe", file.toFile().getName()));
    }
    // Without a display, xdg-open would start a text browser, which cannot run the page.
    if (isSet("DISPLAY") || isSet("WAYLAND_DISPLAY")) {
      commands.add(List.of("xdg-open", url));
    }
    return commands;
  }

  /** Parses an entry of {@code BROWSER}: a path, or a command in which {@code %s} is the URL. */
  private static List<String> parse(String entry, String url) {
    File program = new File(entry);
    if (entry.contains(File.separator) && program.isFile()) {
      return List.of(program.getAbsolutePath(), url);
    }
    String command = entry.contains("%s") ? entry : entry + " %s";
    return Stream.of(command.split(" +", -1)).map(word -> word.replace("%s", url)).toList();
  }

  private boolean isSet(String variable) {
    return !environment.getOrDefault(variable, "").isEmpty();
  }

  private static boolean start(List<String> command, Path file) {
    ProcessBuilder browser =
        new ProcessBuilder(command)
            .directory(file.toFile().getParentFile())
            .redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.DISCARD);
    // Hearsay's launcher selects English messages, but the browser should keep its language.
    browser.environment().remove("LC_MESSAGES", "C");
    try {
      browser.start();
      return true;
    } catch (IOException notInstalled) {
      return false;
    }
  }
}
