// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.client;

import dev.hearsay.platform.Threads;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A response body that guards against a misbehaving server. The body must be complete within the
 * timeout, and no single read returns more than {@value #MAX_BYTES} bytes. This class enforces the
 * timeout itself, because the JDK's HTTP client applies its own timeout only to the headers.
 */
final class ResponseBody implements AutoCloseable {
  /** This limit is more than enough for the state of thousands of nodes. */
  private static final int MAX_BYTES = 16 << 20;

  private static final ScheduledExecutorService TIMER = Threads.timer("http-timer");

  private final InputStream in;
  private final Duration timeout;
  private Future<?> limit;
  private volatile boolean timedOut;

  ResponseBody(InputStream in, Duration timeout) {
    this.in = new BufferedInputStream(in);
    this.timeout = timeout;
    this.limit = startTimeout();
  }

  private Future<?> startTimeout() {
    return TIMER.schedule(this::interrupt, timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Allows the whole timeout for what follows. */
  void restartTimeout() {
    limit.cancel(false);
    limit = startTimeout();
  }

  private void interrupt() {
    timedOut = true;
    closeInput();
  }

  private void closeInput() {
    try {
      in.close();
    } catch (IOException closed) {
      // Ignore the error, because the stream is being discarded anyway.
    }
  }

  /**
   * Reads the entire body.
   *
   * @throws HttpTimeoutException if the body is not complete in time
   * @throws ProtocolException if the body is too long
   */
  byte[] readAll() throws IOException {
    try {
      byte[] all = in.readNBytes(MAX_BYTES + 1);
      requireLength(all.length);
      return all;
    } catch (IOException e) {
      if (timedOut) {
        throw new HttpTimeoutException("timed out while reading the response");
      }
      throw e;
    }
  }

  /**
   * Reads the next line, or returns null at the end of the body.
   *
   * @throws ProtocolException if the line is too long
   */
  @Nullable String readLine() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    int next = in.read();
    if (next < 0) {
      return null;
    }
    while (next >= 0 && next != '\n') {
      line.write(next);
      requireLength(line.size());
      next = in.read();
    }
    return line.toString(StandardCharsets.UTF_8);
  }

  private static void requireLength(int bytes) throws ProtocolException {
    if (bytes > MAX_BYTES) {
      throw new ProtocolException("more than " + MAX_BYTES + " bytes");
    }
  }

  @Override
  public void close() {
    limit.cancel(false);
    closeInput();
  }
}
