// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.connection.SendQueues.QueuedMessage;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.MembershipRequest;
import dev.hearsay.domain.message.Content.MembershipResponse;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.MessageCodec;
import java.util.List;

/**
 * A filter that keeps internal endpoints within the local organization. An internal endpoint is
 * carried in a separately signed part of an envelope, called the secret. The filter strips the
 * secrets from everything sent to a peer in another organization, regardless of which component
 * sends it.
 *
 * <p>Secrets are attached to heartbeats, which are sent both on their own and inside membership
 * requests and responses.
 */
final class EnvelopeFilter {

  private final ConnectionContext context;
  private final MessageCodec codec;

  EnvelopeFilter(ConnectionContext context) {
    this.context = context;
    this.codec = context.ports().codec();
  }

  /** Encodes an unsigned message for a peer. */
  QueuedMessage encode(GossipMessage message, PkiId receiver) {
    Content content =
        switch (message.content()) {
          case MembershipRequest(Envelope self, List<Bytes> known) when isForeign(receiver) ->
              new MembershipRequest(self.withoutSecret(), known);
          case MembershipResponse(List<Envelope> alive, List<Envelope> dead)
              when isForeign(receiver) ->
              new MembershipResponse(withoutSecrets(alive), withoutSecrets(dead));
          case Content other -> other;
        };
    GossipMessage filtered =
        new GossipMessage(message.nonce(), message.channel(), message.tag(), content);
    return new QueuedMessage(Lane.of(content), Envelope.unsigned(codec.encode(filtered)));
  }

  private static List<Envelope> withoutSecrets(List<Envelope> envelopes) {
    return envelopes.stream().map(Envelope::withoutSecret).toList();
  }

  /**
   * Filters an already encoded message. An unsigned membership message is decoded first, so that
   * the secrets nested in it can be removed. Only applications supply membership messages in
   * encoded form.
   */
  QueuedMessage apply(Envelope encoded, Lane lane, PkiId receiver) {
    if (lane == Lane.MEMBERSHIP
        && encoded.signature().isEmpty()
        && codec.decode(encoded) instanceof Decoded.Value<SignedMessage>(SignedMessage message)) {
      return encode(message.message(), receiver);
    }
    boolean leaks = encoded.secret().isPresent() && isForeign(receiver);
    return new QueuedMessage(lane, leaks ? encoded.withoutSecret() : encoded);
  }

  /**
   * Returns whether a peer belongs to another organization. The organization is taken from the
   * peer's stored identity, so it can be determined before there is a link. A peer with an unknown
   * identity is treated as belonging to another organization.
   */
  private boolean isForeign(PkiId peer) {
    return context.orgOf(peer).filter(context.self().org()::equals).isEmpty();
  }
}
