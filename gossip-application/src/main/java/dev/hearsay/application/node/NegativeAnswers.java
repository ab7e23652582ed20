// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.block.serve.StateTransferResponder.Completed;
import dev.hearsay.domain.connection.Connections;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.time.Now;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Tells a peer that this node stores no private data, or has none of the requested blocks. Without
 * an answer, a Fabric peer would wait for several seconds, and so would that peer's clients.
 *
 * <p>The application may have a better answer, and a peer accepts only the first one. The negative
 * answer is therefore withheld while the message is with pass-through subscribers. It is sent if
 * all of their predicates {@linkplain Input.Command.Decline decline} the message. Owned by the node
 * loop.
 */
final class NegativeAnswers {

  /** A message that a predicate selects is never declined, so old offers must be forgotten. */
  private static final int MAX_OFFERS = 4_096;

  /**
   * Identifies a message. The nonce is not enough, because it is usually 0.
   *
   * @param payloadHash 0 for a state request, which must also be found from its response
   */
  private record Exchange(PkiId peer, ChannelId channel, long nonce, int payloadHash) {
    static Exchange of(ReceivedMessage received) {
      PkiId peer = received.from().peer().pkiId();
      GossipMessage message = received.signed().message();
      return message.content() instanceof Content.RemoteStateRequest
          ? ofStateTransfer(peer, message)
          : new Exchange(
              peer,
              message.channel(),
              message.nonce(),
              received.signed().envelope().payload().hashCode());
    }

    static Exchange ofStateTransfer(PkiId peer, GossipMessage message) {
      return new Exchange(peer, message.channel(), message.nonce(), 0);
    }
  }

  /** Identical messages share an offer, which is answered only if all of them are declined. */
  private static final class Offer {
    private long undecided;
    private long withheldAnswers;
  }

  private final Predicate<ChannelId> isKnownChannel;
  private final PassThroughSubscribers fallbacks;
  private final Connections connections;
  private final BiConsumer<Rejection, ReceivedMessage> rejections;
  private final Map<Exchange, Offer> offers = BoundedCollections.map(MAX_OFFERS);

  NegativeAnswers(
      Predicate<ChannelId> isKnownChannel,
      PassThroughSubscribers fallbacks,
      Connections connections,
      BiConsumer<Rejection, ReceivedMessage> rejections) {
    this.isKnownChannel = isKnownChannel;
    this.fallbacks = fallbacks;
    this.connections = connections;
    this.rejections = rejections;
  }

  /** Records how many subscribers have received a message. */
  void offered(ReceivedMessage message, int subscribers) {
    if (!Input.Command.Decline.appliesTo(message.content())) {
      return;
    }
    if (subscribers > 0) {
      offers.computeIfAbsent(Exchange.of(message), first -> new Offer()).undecided += subscribers;
    } else if (!offers.isEmpty()) {
      offers.remove(Exchange.of(message));
    }
  }

  /** Handles a message about private data, which only a subscriber can accept. */
  void receivePrivateData(ReceivedMessage message, Now now) {
    if (offers.isEmpty() || !withhold(Exchange.of(message))) {
      answer(message, now);
    }
  }

  /** Withholds the result of reading blocks if it is a negative answer, and returns whether so. */
  boolean withholds(Completed read) {
    return read instanceof Completed.Answered(PkiId requester, var response)
        && response.content() instanceof Content.RemoteStateResponse(var blocks)
        && blocks.isEmpty()
        && withhold(Exchange.ofStateTransfer(requester, response.message()));
  }

  private boolean withhold(Exchange exchange) {
    Offer offer = offers.get(exchange);
    if (offer != null) {
      offer.withheldAnswers++;
    }
    return offer != null;
  }

  /** Records that one subscriber has declined a message. */
  void declined(ReceivedMessage message, Now now) {
    Exchange exchange = Exchange.of(message);
    Offer offer = offers.get(exchange);
    if (offer != null && --offer.undecided == 0) {
      offers.remove(exchange);
      for (long i = 0; i < offer.withheldAnswers; i++) {
        answer(message, now);
      }
    }
  }

  private void answer(ReceivedMessage message, Now now) {
    if (message.content() instanceof Content.RemoteStateRequest) {
      respond(message, new Content.RemoteStateResponse(List.of()), now);
      return;
    }
    if (fallbacks.offerUnclaimed(message)) {
      return;
    }
    boolean isKnown = isKnownChannel.test(message.signed().message().channel());
    rejections.accept(isKnown ? Rejection.NO_SUBSCRIBER : Rejection.UNKNOWN_CHANNEL, message);
    if (message.content() instanceof Content.PrivateDataMessage) {
      connections.acknowledge(message, "this node does not store private data", now);
    } else if (message.content() instanceof Content.RemotePrivateDataRequest) {
      respond(message, new Content.RemotePrivateDataResponse(List.of()), now);
    }
  }

  private void respond(ReceivedMessage request, Content nothing, Now now) {
    GossipMessage asked = request.signed().message();
    GossipMessage response =
        new GossipMessage(asked.nonce(), asked.channel(), TagRules.tagFor(nothing), nothing);
    connections.respond(request.from(), response, now);
  }
}
