// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.tls;

import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A wrapper that forwards calls to the node's listener between {@link #open} and {@link #close},
 * and drops them at other times. Detail strings are reduced to one line of limited length, because
 * they may contain text from remote nodes. Thread-safe.
 */
final class TlsListener implements CommListener {

  private static final int MAX_DETAIL_LENGTH = 300;
  private static final Pattern CONTROL_CHARACTERS = Pattern.compile("[\\p{Cntrl}\\u2028\\u2029]+");

  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
  private @Nullable CommListener node;
  private boolean closed;

  /**
   * Starts forwarding calls.
   *
   * @throws IllegalStateException if this wrapper has already been opened or closed
   */
  void open(CommListener listener) {
    lock.writeLock().lock();
    try {
      if (node != null || closed) {
        throw new IllegalStateException("a transport can be started only once: create a new one");
      }
      node = listener;
    } finally {
      lock.writeLock().unlock();
    }
  }

  /** Stops forwarding calls and waits for calls in progress to return. */
  void close() {
    lock.writeLock().lock();
    try {
      closed = true;
    } finally {
      lock.writeLock().unlock();
    }
  }

  boolean isOpen() {
    lock.readLock().lock();
    try {
      return node != null && !closed;
    } finally {
      lock.readLock().unlock();
    }
  }

  private void forward(Consumer<CommListener> call) {
    lock.readLock().lock();
    try {
      if (node != null && !closed) {
        call.accept(node);
      }
    } finally {
      lock.readLock().unlock();
    }
  }

  private static String oneLine(String detail) {
    String line = CONTROL_CHARACTERS.matcher(detail).replaceAll(" ").strip();
    return line.length() <= MAX_DETAIL_LENGTH ? line : line.substring(0, MAX_DETAIL_LENGTH) + "…";
  }

  @Override
  public void linkUp(LinkId link, LinkInfo info) {
    forward(listener -> listener.linkUp(link, info));
  }

  @Override
  public void received(LinkId link, Envelope envelope) {
    forward(listener -> listener.received(link, envelope));
  }

  @Override
  public void writable(LinkId link) {
    forward(listener -> listener.writable(link));
  }

  @Override
  public void linkDown(LinkId link, LinkEnd cause, String detail) {
    forward(listener -> listener.linkDown(link, cause, oneLine(detail)));
  }

  @Override
  public void pinged(long token, boolean answered, String detail) {
    forward(listener -> listener.pinged(token, answered, oneLine(detail)));
  }

  @Override
  public void refused(Rejection reason, String remoteHost, String detail) {
    forward(listener -> listener.refused(reason, remoteHost, oneLine(detail)));
  }
}
