// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.event.GossipEvent.MessageReceived;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.time.Now;

/**
 * The component that receives messages from authenticated peers. It matches acknowledgments to
 * pending messages and passes everything else to the {@link ConnectionListener}. It requests more
 * messages from the transport as the link's {@link ReceiveWindow} allows.
 */
final class MessageReceiver {

  private final ConnectionContext context;
  private final PendingAcks acks;
  private final LinkCloser closing;

  MessageReceiver(ConnectionContext context, PendingAcks acks, LinkCloser closing) {
    this.context = context;
    this.acks = acks;
    this.closing = closing;
  }

  /** Handles a message from {@code peer}. */
  void received(
      Link link, ConnectionInfo peer, Decoded<SignedMessage> message, int bytes, Now now) {
    link.receiveWindow().received();
    link.progress().complete(now);
    int weight = bytes;
    switch (message) {
      case Decoded.Value<SignedMessage>(SignedMessage signed) -> {
        weight = Math.max(bytes, signed.weight());
        Lane lane = Lane.of(signed.content());
        context.emit(new MessageReceived(peer.peer().pkiId(), lane, bytes));
        handle(new ReceivedMessage(signed, peer), now);
      }
      case Decoded.Failed<SignedMessage> failed -> reject(link, peer.peer().pkiId(), failed, now);
    }
    link.receiveWindow().handled(weight);
    requestMore(link);
  }

  private void handle(ReceivedMessage message, Now now) {
    switch (message.content()) {
      case Content.ConnEstablish ignored -> {}
      case Content.Empty ignored -> {}
      case Content.Acknowledgement ack -> {
        PkiId peer = message.from().peer().pkiId();
        acks.complete(message.signed().message().nonce(), peer, ack.error(), now);
      }
      case Content ignored -> context.listener().received(message, now);
    }
  }

  private void reject(Link link, PkiId peer, Decoded.Failed<SignedMessage> failed, Now now) {
    Rejection reason = Rejection.of(failed.reason());
    if (failed.reason().endsStream() && link.isOpen()) {
      closing.rejectOpenLink(link, reason, failed.explanation(), now);
    } else {
      context.countRejection(reason, peer.toString(), failed.explanation());
    }
  }

  /**
   * Requests more messages on a link, unless the link is closed or enough have already been
   * requested.
   */
  void requestMore(Link link) {
    if (link.isReading()) {
      int missing = link.receiveWindow().refill();
      if (missing > 0) {
        context.comm().request(link.id(), missing);
      }
    }
  }
}
