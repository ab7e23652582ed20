// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import dev.hearsay.domain.port.TlsFailure;
import dev.hearsay.pki.FailureText;
import dev.hearsay.socket.StreamTransport.Connection;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One connection, with its threads and its deadline. A session ends when one of its threads fails,
 * when its deadline passes, or when {@link #end} is called. {@link #supervise} then closes the
 * connection, which releases all threads that are blocked on it. Thread-safe.
 */
final class Session {

  /** Work that can block on the connection. */
  interface Task {
    void run() throws IOException, InterruptedException;
  }

  /** A TLS handshake, as the client or as the server. */
  interface TlsHandshake {
    Socket run() throws IOException;
  }

  private @Nullable Thread dialer;
  private @Nullable ChannelSocket socket;
  private volatile @Nullable String endDetail;
  private volatile @Nullable TlsFailure tlsFailure;
  private volatile boolean isInTlsHandshake;

  /**
   * The deadline is {@code timeout} after the {@link System#nanoTime} that {@code since} returns.
   */
  private Duration timeout;

  private LongSupplier since = now();

  /** Creates a session that ends after {@code timeout}, unless it is given another deadline. */
  Session(Duration timeout) {
    this.timeout = timeout;
  }

  private static LongSupplier now() {
    long now = System.nanoTime();
    return () -> now;
  }

  /** Replaces the deadline with one that is {@code delay} from now. */
  void endAfter(Duration delay) {
    update(() -> {
      timeout = delay;
      since = now();
    });
  }

  /** Replaces the deadline with one that is {@code silence} after the last byte has arrived. */
  void endAfterSilence(Duration silence) {
    update(() -> {
      timeout = silence;
      since = socket == null ? now() : socket::lastReadNanos;
    });
  }

  /** Ends the session without blocking, and returns the first reason that was given for its end. */
  synchronized String end(String detail) {
    if (endDetail == null) {
      endDetail = FailureText.oneLine(detail);
      notifyAll();
    }
    return endDetail;
  }

  /** Ends the session because of a failure, which may itself be a result of an earlier end. */
  String end(Exception failure) {
    FailureText.tlsFailure(failure).ifPresent(cause -> tlsFailure = cause);
    return end(describe(failure));
  }

  /** Returns the TLS failure that was passed to {@link #end}, if any. */
  Optional<TlsFailure> tlsFailure() {
    return Optional.ofNullable(tlsFailure);
  }

  boolean hasEnded() {
    return endDetail != null;
  }

  private synchronized void update(Runnable change) {
    change.run();
    notifyAll();
  }

  /** Runs a task on a new virtual thread. The session ends if the task fails. */
  void fork(Task task) {
    Thread.ofVirtual()
        .name("hearsay-stream")
        .start(() -> {
          try {
            task.run();
          } catch (IOException | InterruptedException | RuntimeException e) {
            end(e);
          } catch (Error e) {
            end(e.toString());
            throw e;
          }
        });
  }

  static String describe(Exception failure) {
    return switch (failure) {
      case EOFException _ -> "the other side closed the connection";
      case UnknownHostException unknown ->
          FailureText.oneLine("unknown host " + unknown.getMessage());
      default -> FailureText.oneLine(FailureText.rootCause(failure));
    };
  }

  /** Makes the end of the session interrupt the calling thread, until it calls {@link #attach}. */
  synchronized void beginDial() throws IOException {
    if (endDetail != null) {
      throw new IOException(endDetail);
    }
    dialer = Thread.currentThread();
  }

  /**
   * Takes ownership of the connection.
   *
   * @throws IOException if the session has already ended, in which case the connection is closed
   */
  ChannelSocket attach(Connection connection) throws IOException {
    ChannelSocket attached = new ChannelSocket(connection.bytes());
    synchronized (this) {
      dialer = null;
      if (endDetail == null) {
        socket = attached;
        return attached;
      }
    }
    attached.close();
    throw new IOException("the session has ended");
  }

  /** Runs the TLS handshake, which is named as the cause if the deadline passes meanwhile. */
  Socket secure(TlsHandshake handshake) throws IOException {
    isInTlsHandshake = true;
    try {
      return handshake.run();
    } finally {
      isInTlsHandshake = false;
    }
  }

  /** Waits until the session ends, and then closes the connection or interrupts the dial. */
  void supervise() {
    ChannelSocket open = awaitEnd();
    try {
      if (open != null) {
        open.close();
      }
    } catch (IOException | RuntimeException alreadyBroken) {
      // The reason for the end has been recorded, and is more useful than a failure to close.
    }
  }

  private synchronized @Nullable ChannelSocket awaitEnd() {
    try {
      while (endDetail == null) {
        long remaining = timeout.toNanos() - (System.nanoTime() - since.getAsLong());
        if (remaining <= 0) {
          end(
              isInTlsHandshake
                  ? FailureText.HANDSHAKE_TIMEOUT
                  : "timeout after " + timeout.toMillis() + " ms");
        } else {
          TimeUnit.NANOSECONDS.timedWait(this, remaining);
        }
      }
      if (dialer != null) {
        dialer.interrupt();
      }
    } catch (InterruptedException e) {
      end(e);
    }
    return socket;
  }
}
