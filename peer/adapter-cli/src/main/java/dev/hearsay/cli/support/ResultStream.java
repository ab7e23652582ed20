// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;

/**
 * The stream through which commands write to standard output. {@link System#out} swallows errors,
 * so a command that used it would keep running after the process reading the output had exited.
 * This stream stops the command with a {@link LostOutputException} instead.
 */
public final class ResultStream extends OutputStream {
  private final OutputStream out;

  private ResultStream(OutputStream out) {
    this.out = out;
  }

  /** Returns a writer for {@code out} that flushes after each line. */
  public static PrintWriter writer(OutputStream out, Charset charset) {
    return new PrintWriter(new ResultStream(out), true, charset);
  }

  @Override
  public void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    try {
      out.write(bytes, offset, length);
    } catch (IOException e) {
      throw new LostOutputException(e);
    }
  }
}
