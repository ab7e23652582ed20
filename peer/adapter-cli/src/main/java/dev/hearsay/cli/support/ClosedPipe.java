// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.cli.support;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Recognizes the failure of a write to a pipe that has no reader. Java reports only the operating
 * system's message, which may be translated, so this class provokes the same failure and compares
 * the messages.
 */
final class ClosedPipe {
  private static final int MORE_THAN_A_PIPE_HOLDS = 1 << 20;

  private ClosedPipe() {}

  static boolean caused(IOException failure) {
    String message = String.valueOf(failure.getMessage());
    return message.toLowerCase(Locale.ROOT).contains("pipe") || Provoked.MESSAGES.contains(message);
  }

  /** Provokes the failure once, on first use. On a full disk, a node fails to print every line. */
  private static final class Provoked {
    static final List<String> MESSAGES = List.copyOf(messages());
  }

  private static List<String> messages() {
    try {
      return File.separatorChar == '\\' ? windowsMessages() : unixMessages();
    } catch (IOException cannotCreatePipe) {
      return List.of();
    }
  }

  private static List<String> unixMessages() throws IOException {
    Pipe pipe = Pipe.open();
    try (Pipe.SinkChannel sink = pipe.sink()) {
      pipe.source().close();
      sink.write(ByteBuffer.allocate(1));
      return List.of();
    } catch (IOException expected) {
      return List.of(String.valueOf(expected.getMessage()));
    }
  }

  /**
   * On Windows, a {@link Pipe} is a pair of sockets, so only a child process has a real pipe. The
   * message depends on whether the reader exits during the write or before it. This reader exits
   * after one line, so two writes produce both messages.
   */
  private static List<String> windowsMessages() throws IOException {
    Process reader =
        new ProcessBuilder("cmd.exe", "/d", "/c", "set", "/p", "line=")
            .redirectErrorStream(true)
            .redirectOutput(Redirect.DISCARD)
            .start();
    byte[] lines = "\r\n".repeat(MORE_THAN_A_PIPE_HOLDS).getBytes(StandardCharsets.US_ASCII);
    List<String> messages = new ArrayList<>();
    try (OutputStream pipe = reader.getOutputStream()) {
      for (int write = 0; write < 2; write++) {
        try {
          pipe.write(lines);
        } catch (IOException expected) {
          messages.add(String.valueOf(expected.getMessage()));
        }
      }
    }
    return messages;
  }
}
