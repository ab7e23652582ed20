// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.LinkEnd;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The receiving side of a link's flow control. It holds messages until the node requests them.
 * Because the remote {@link Outbox} never sends more than this inbox can hold, a link never has to
 * stop reading, and it notices the end of its connection without credit. Guarded by the link's
 * lock.
 */
final class Inbox {

  /**
   * The space for unrequested messages, which is part of the protocol. Without this space, small
   * messages on a distant link would have to wait a round trip for each request.
   */
  static final int READ_AHEAD_BYTES = 256 * 1024;

  private static final int OVERHEAD_BYTES = 64;

  private final int maxMessageBytes;
  private int maxNextBytes;
  private final Queue<Bytes> waiting = new ArrayDeque<>();
  private long waitingBytes;

  /** The number of messages that the node has requested but not received. */
  private long credit;

  /** The number of requested messages that the remote side has not been told about. */
  private long unannounced;

  Inbox(StreamSettings settings) {
    maxMessageBytes = settings.messageBytes;
    maxNextBytes = Math.min(settings.firstMessageBytes, maxMessageBytes);
  }

  /** Returns the space that a message takes, so that even empty messages are limited. */
  static long cost(int messageBytes) {
    return (long) messageBytes + OVERHEAD_BYTES;
  }

  /**
   * Checks that a message of the given size may arrive. Call {@link #poll} until it is null first.
   */
  void admit(int bytes) throws ProtocolViolation {
    if (bytes > maxNextBytes) {
      throw new ProtocolViolation(
          LinkEnd.OVERSIZED,
          "a message of %s bytes exceeds the limit of %s bytes".formatted(bytes, maxNextBytes));
    }
    if (credit == 0 && waitingBytes + cost(bytes) > READ_AHEAD_BYTES) {
      throw new ProtocolViolation("the other side sent too many unrequested messages");
    }
    maxNextBytes = maxMessageBytes;
  }

  void add(Bytes message) {
    waiting.add(message);
    waitingBytes += cost(message.length());
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  void request(int messages) {
    credit += messages;
    unannounced += messages;
  }

  /** Returns the number of requested messages to announce now, which may be 0. */
  int announce() {
    int messages = (int) Math.min(unannounced, Integer.MAX_VALUE);
    unannounced -= messages;
    return messages;
  }

  /** Removes and returns the next message, or returns null if no requested message is waiting. */
  @Nullable Bytes poll() {
    if (credit == 0 || waiting.isEmpty()) {
      return null;
    }
    credit--;
    waitingBytes -= cost(waiting.element().length());
    return waiting.remove();
  }
}
