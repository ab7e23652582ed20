// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The size of a terminal window in characters. */
record WindowSize(int columns, int rows) {
  /** The fallback if the size is unknown, which is the size of a classic video terminal. */
  static final WindowSize DEFAULT = new WindowSize(80, 24);

  static final int STANDARD_OUTPUT = 1;
  static final int STANDARD_ERROR = 2;

  private static final Pattern ROWS_AND_COLUMNS =
      Pattern.compile("([1-9]\\d{0,3}) ([1-9]\\d{0,3})\\s*");

  /**
   * Returns the current size of the terminal that a file descriptor refers to. Java has no API for
   * this, so the method runs {@code stty}.
   *
   * @return the size, or empty if the file is not a terminal or its size is unknown
   */
  static Optional<WindowSize> of(int fileDescriptor) {
    try {
      Process stty =
          new ProcessBuilder("stty", "size")
              .redirectInput(new File("/dev/fd/" + fileDescriptor))
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      String text = new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
      Matcher size = ROWS_AND_COLUMNS.matcher(text);
      return size.matches()
          ? Optional.of(
              new WindowSize(Integer.parseInt(size.group(2)), Integer.parseInt(size.group(1))))
          : Optional.empty();
    } catch (IOException unsupported) {
      return Optional.empty();
    }
  }
}
