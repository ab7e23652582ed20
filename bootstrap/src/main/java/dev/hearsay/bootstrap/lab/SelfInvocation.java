// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.lab;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs a command of this program in a process of its own. */
final class SelfInvocation {
  private static final String MAIN_CLASS = "dev.hearsay.bootstrap.Main";

  /** A second process cannot listen for a debugger at the same port. */
  private static final String DEBUGGER = "-agentlib:jdwp";

  private SelfInvocation() {}

  /**
   * The words that start a command with the Java, the options and the class path of this process.
   *
   * @param arguments the command with its options, such as {@code node --config FILE}
   */
  static List<String> command(List<String> arguments) {
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> !option.startsWith(DEBUGGER))
        .forEach(words::add);
    words.addAll(List.of("-cp", System.getProperty("java.class.path"), MAIN_CLASS));
    words.addAll(arguments);
    return words;
  }
}
