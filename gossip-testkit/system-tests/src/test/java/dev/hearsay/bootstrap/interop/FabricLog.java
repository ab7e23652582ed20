// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.awaitility.Awaitility.await;

import dev.hearsay.fixtures.process.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The log of a Fabric program.
 *
 * @param file the log
 * @param from the offset from which lines are read
 */
record FabricLog(Path file, int from) {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Pattern COLOUR = Pattern.compile("\u001B\\[[0-9;]*m");
  private static final String TIME_FORMAT = "yyyy-MM-dd HH:mm:ss.SSS";
  private static final Pattern WARNING = Pattern.compile(" (WARN|ERRO|PANI|FATA) ");

  /** The whole log of a process. */
  FabricLog(ChildProcess process) {
    this(process.log(), 0);
  }

  /** The same log, without the lines so far. */
  FabricLog fromNow() {
    return new FabricLog(file, bytes().length);
  }

  private byte[] bytes() {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The text from the offset on. It may contain colour codes and binary data. */
  private String text() {
    return new String(bytes(), StandardCharsets.ISO_8859_1).substring(from);
  }

  private static String withoutColours(String line) {
    return COLOUR.matcher(line).replaceAll("");
  }

  /** The lines that contain all {@code words}, without colour codes. */
  List<String> linesWith(String... words) {
    String text = text();
    // mostly they are not there yet, and the log is long
    return hasAll(text, words)
        ? text.lines().filter(line -> hasAll(line, words)).map(FabricLog::withoutColours).toList()
        : List.of();
  }

  private static boolean hasAll(String text, String... words) {
    return List.of(words).stream().allMatch(text::contains);
  }

  /** The time at which a line was written. */
  static Instant timeOf(String line) {
    return LocalDateTime.parse(
            line.substring(0, TIME_FORMAT.length()),
            DateTimeFormatter.ofPattern(TIME_FORMAT, Locale.ROOT))
        .toInstant(ZoneOffset.UTC);
  }

  /** Waits for a line that contains all {@code words}. */
  void awaitLine(String... words) {
    await(file.getFileName() + " contains " + List.of(words))
        .atMost(TIMEOUT)
        .until(() -> !linesWith(words).isEmpty());
  }

  /** The warnings and errors that contain one of {@code names}. */
  List<String> warningsAbout(List<String> names) {
    return text()
        .lines()
        .map(FabricLog::withoutColours)
        .filter(line -> WARNING.matcher(line).find())
        .filter(line -> names.stream().anyMatch(line::contains))
        .toList();
  }
}
