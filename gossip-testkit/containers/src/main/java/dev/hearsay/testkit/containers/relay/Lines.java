// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers.relay;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Reads and writes the text lines that precede a connection's data. Reading never consumes bytes
 * past the end of a line.
 */
final class Lines {
  private static final int MAX_BYTES = 8192;

  private Lines() {}

  /**
   * Reads a line.
   *
   * @throws IOException if the connection closes first or the line is too long
   */
  static String read(InputStream in) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException();
      }
      if (line.size() == MAX_BYTES) {
        throw new IOException("a line has more than " + MAX_BYTES + " bytes");
      }
      line.write(next);
    }
    return line.toString(StandardCharsets.UTF_8).stripTrailing();
  }

  static void write(OutputStream out, String line) throws IOException {
    out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
    out.flush();
  }
}
