// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.MessageCodec;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The sending side of a link's flow control. A message may be sent if the remote node has requested
 * it, or if it fits in the space that the remote {@link Inbox} has for unrequested messages.
 * Guarded by the link's lock.
 */
final class Outbox {

  private final MessageCodec codec;
  private final Queue<Envelope> queue = new ArrayDeque<>();
  private long queuedBytes;

  /** The encoding of the queue's first envelope, once it has been needed. */
  private @Nullable Bytes head;

  /** The number of messages that have been requested but not sent. */
  private long credit;

  /** The costs of the messages that have been sent but not requested, oldest first. */
  private final Queue<Long> ahead = new ArrayDeque<>();

  private long aheadBytes;

  Outbox(MessageCodec codec) {
    this.codec = codec;
  }

  void add(Envelope envelope) {
    queue.add(envelope);
    queuedBytes += envelope.weight();
  }

  long queuedBytes() {
    return queuedBytes;
  }

  boolean isEmpty() {
    return queue.isEmpty();
  }

  /** Records that the remote node has requested additional messages. */
  void onRequest(int messages) {
    credit = Math.min(credit + messages, Long.MAX_VALUE / 2);
    while (credit > 0 && !ahead.isEmpty()) {
      credit--;
      aheadBytes -= ahead.remove();
    }
  }

  /** Removes and returns the next message, or returns null if no message may be sent now. */
  @Nullable Bytes poll() {
    if (queue.isEmpty()) {
      return null;
    }
    Bytes message = head == null ? codec.encodeEnvelope(queue.element()) : head;
    long cost = Inbox.cost(message.length());
    if (credit > 0) {
      credit--;
    } else if (aheadBytes + cost <= Inbox.READ_AHEAD_BYTES) {
      ahead.add(cost);
      aheadBytes += cost;
    } else {
      head = message;
      return null;
    }
    head = null;
    queuedBytes -= queue.remove().weight();
    return message;
  }
}
