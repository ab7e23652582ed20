// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;

/**
 * Standard output as commands write to it. {@link System#out} hides errors, so a command would work
 * on for nobody; this stream ends it with a {@link LostOutputException}.
 */
public final class ResultStream extends OutputStream {
  private final OutputStream out;

  private ResultStream(OutputStream out) {
    this.out = out;
  }

  /** A writer to {@code out} that is flushed after each line. */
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
