// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.lab;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs a Hearsay command in a separate process. */
final class SelfInvocation {
  private static final String MAIN_CLASS = "dev.hearsay.bootstrap.Main";

  /**
   * The debugger option. It is not passed to the new process, because two processes cannot listen
   * for a debugger on the same port.
   */
  private static final String DEBUGGER = "-agentlib:jdwp";

  private SelfInvocation() {}

  /**
   * Returns the command line that runs a command with this process's Java executable, JVM options
   * and class path.
   *
   * @param arguments the command and its options, such as {@code node --config FILE}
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
