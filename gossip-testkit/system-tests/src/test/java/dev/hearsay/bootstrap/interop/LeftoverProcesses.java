// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Optional;

/**
 * Ends the processes that tests have started: at the latest when the JVM ends, or in the next run
 * if the JVM was killed.
 *
 * <p>Each line of the record contains a process and the JVM that started it, both with their
 * process IDs and start times, since IDs are reused. Only processes whose JVM has ended are ended.
 */
final class LeftoverProcesses {
  private static final Path RECORD = Path.of("target", "fabric-processes");

  private LeftoverProcesses() {}

  /** Ends the processes of earlier runs. */
  static synchronized void endAll() {
    try {
      if (Files.exists(RECORD)) {
        Files.readAllLines(RECORD).forEach(LeftoverProcesses::endIfLeftover);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void endIfLeftover(String line) {
    String[] words = line.split(" ", -1);
    boolean isComplete = words.length == 4;
    if (isComplete && find(words[2], words[3]).isEmpty()) {
      find(words[0], words[1]).ifPresent(ProcessHandle::destroyForcibly);
    }
  }

  private static Optional<ProcessHandle> find(String number, String start) {
    return ProcessHandle.of(Long.parseLong(number))
        .filter(process -> startOf(process).equals(start));
  }

  /** Records a started process, and ends it when this JVM ends. */
  static synchronized void record(Process process) {
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    String line = "%s %s\n".formatted(name(process.toHandle()), name(ProcessHandle.current()));
    try {
      Files.createDirectories(RECORD.resolveSibling(""));
      Files.writeString(RECORD, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String name(ProcessHandle process) {
    return process.pid() + " " + startOf(process);
  }

  private static String startOf(ProcessHandle process) {
    return process.info().startInstant().map(Instant::toString).orElse("unknown");
  }
}
