// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.wire.EnvelopeCodec;
import io.grpc.SynchronizationContext;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A gossip stream. The node loop calls {@link #request}, {@link #write}, {@link #finish} and {@link
 * #abort}; gRPC calls the listener of the subclass on its own threads.
 *
 * <p>gRPC's calls are not thread-safe for sending, and a link can end at any time on either side.
 * So everything sent goes through one {@link SynchronizationContext}, and everything reported
 * through another, in {@link LinkEvents}.
 */
abstract sealed class GrpcLink permits InboundLink, OutboundLink {

  /**
   * A link is writable while less than this is unsent. With gRPC's default of 32 KiB, every part of
   * a block would make the link unwritable and cost another round trip to the node loop.
   */
  static final int WRITABLE_BELOW_BYTES = 128 * 1024;

  /** Upper bound for the tags and lengths of an encoded envelope. */
  private static final int MAX_OVERHEAD_BYTES = 64;

  private final LinkEvents events;
  private final SynchronizationContext sends = GrpcTransports.newSynchronizationContext();
  private final AtomicBoolean waitsForWritable = new AtomicBoolean();
  private final int maxSendBytes;
  private volatile boolean closing;

  GrpcLink(LinkEvents events, int maxSendBytes) {
    this.events = events;
    this.maxSendBytes = maxSendBytes;
  }

  /** Sends a message, or ignores it if the stream is closed. Called within {@link #sends()}. */
  abstract void send(StreamMessage message);

  /** Whether gRPC would send a message at once instead of buffering it. Any thread. */
  abstract boolean isReady();

  /** Permits {@code messages} more messages to arrive. */
  abstract void request(int messages);

  /** Closes the stream after all sent messages. Called within {@link #sends()}. */
  abstract void closeAfterSending();

  /** Closes the stream at once. Called within {@link #sends()}. */
  abstract void closeNow(String reason);

  final LinkEvents events() {
    return events;
  }

  final SynchronizationContext sends() {
    return sends;
  }

  /** Whether this node is closing the link. */
  final boolean isClosing() {
    return closing;
  }

  /** See {@link dev.hearsay.domain.port.Comm#write}. */
  final boolean write(Envelope envelope) {
    if (closing) {
      return false;
    }
    if (isTooLarge(envelope)) {
      closeAndReport(
          LinkEnd.FAILED, "own message of " + envelope.weight() + " bytes exceeds the send limit");
      return false;
    }
    sends.execute(() -> send(new StreamMessage.Valid(envelope)));
    return isReady() || isReadyNow();
  }

  /**
   * Arranges that {@link #onReady} reports the link writable. If the stream has become ready
   * meanwhile, either this call or {@code onReady} says so, never both.
   */
  private boolean isReadyNow() {
    waitsForWritable.set(true);
    return isReady() && waitsForWritable.compareAndSet(true, false);
  }

  final void onReady() {
    if (waitsForWritable.compareAndSet(true, false)) {
      events.writable();
    }
  }

  private boolean isTooLarge(Envelope envelope) {
    return envelope.weight() > maxSendBytes - MAX_OVERHEAD_BYTES
        && EnvelopeCodec.size(envelope) > maxSendBytes;
  }

  /** See {@link dev.hearsay.domain.port.Comm#finish}. */
  final void finish() {
    closing = true;
    events.closing();
    sends.execute(this::closeAfterSending);
  }

  /** See {@link dev.hearsay.domain.port.Comm#abort}. */
  final void abort(String reason) {
    closeAndReport(LinkEnd.CLOSED_HERE, reason);
  }

  private void closeAndReport(LinkEnd cause, String reason) {
    closing = true;
    events.down(cause, reason);
    sends.execute(() -> closeNow(reason));
  }

  final void onMessage(StreamMessage message) {
    switch (message) {
      case StreamMessage.Valid valid -> events.received(valid.envelope());
      case StreamMessage.Malformed malformed -> closeAndReport(LinkEnd.GARBAGE, malformed.reason());
      case StreamMessage.Oversized oversized ->
          closeAndReport(LinkEnd.OVERSIZED, oversized.reason());
    }
  }
}
