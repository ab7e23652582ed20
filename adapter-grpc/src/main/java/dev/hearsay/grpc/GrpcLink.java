// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.wire.EnvelopeCodec;
import io.grpc.SynchronizationContext;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * A gossip stream. The node loop calls {@link #request}, {@link #write}, {@link #finish} and {@link
 * #abort}, while gRPC calls the subclass's listener from gRPC threads.
 *
 * <p>Sending on a gRPC call is not thread-safe, and either side can close a link at any time. All
 * sends therefore go through one {@link SynchronizationContext}, and all events go through a second
 * one, which {@link LinkEvents} owns.
 */
abstract sealed class GrpcLink permits InboundLink, OutboundLink {

  /**
   * A link is writable while it has fewer unsent bytes than this. With gRPC's default of 32 KiB,
   * the link would become unwritable after each part of a large block, and each part would cost an
   * extra round trip to the node loop.
   */
  static final int WRITABLE_BELOW_BYTES = 128 * 1024;

  /**
   * An upper bound on the bytes taken up by the field tags and length prefixes of an encoded
   * envelope.
   */
  private static final int MAX_OVERHEAD_BYTES = 64;

  private final LinkEvents events;
  private final SynchronizationContext sends = GrpcTransports.newSynchronizationContext();
  private final AtomicBoolean awaitingWritable = new AtomicBoolean();
  private final int maxSendBytes;
  private volatile boolean closing;
  private volatile BooleanSupplier isTrusted = () -> true;

  GrpcLink(LinkEvents events, int maxSendBytes) {
    this.events = events;
    this.maxSendBytes = maxSendBytes;
  }

  /** Sends a message, or ignores it if the stream is closed. Called within {@link #sends()}. */
  abstract void send(StreamMessage message);

  /**
   * Returns whether gRPC would send a message immediately instead of buffering it. May be called on
   * any thread.
   */
  abstract boolean isReady();

  /** Allows the given number of additional messages to be received. */
  abstract void request(int messages);

  /** Closes the stream after all pending messages are sent. Called within {@link #sends()}. */
  abstract void closeAfterSending();

  /** Closes the stream immediately. Called within {@link #sends()}. */
  abstract void closeNow(String reason);

  final LinkEvents events() {
    return events;
  }

  final SynchronizationContext sends() {
    return sends;
  }

  /** Returns whether this node is closing the link. */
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
          LinkEnd.FAILED,
          "outgoing message of " + envelope.weight() + " bytes exceeds the send limit");
      return false;
    }
    sends.execute(() -> send(new StreamMessage.Valid(envelope)));
    return isReady() || isReadyNow();
  }

  /**
   * Returns whether the stream is ready, and otherwise arranges for {@link #onReady} to report when
   * the link becomes writable. If the stream becomes ready during this call, either this method or
   * {@code onReady} reports that the link is writable, but never both.
   */
  private boolean isReadyNow() {
    awaitingWritable.set(true);
    return isReady() && awaitingWritable.compareAndSet(true, false);
  }

  final void onReady() {
    if (awaitingWritable.compareAndSet(true, false)) {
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

  /**
   * Sets the check of the remote side's TLS certificate, and runs it. A CA may have been removed
   * since the TLS handshake, which can be much older than the stream.
   */
  final void requireTrust(BooleanSupplier check) {
    isTrusted = check;
    closeIfUntrusted();
  }

  /** Closes the link if the remote side's TLS certificate is no longer trusted. */
  final void closeIfUntrusted() {
    if (!closing && !isTrusted.getAsBoolean()) {
      String reason = "the TLS certificate is no longer trusted";
      closing = true;
      events.downOrDialFailed(LinkEnd.FAILED, reason);
      sends.execute(() -> closeNow(reason));
    }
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
