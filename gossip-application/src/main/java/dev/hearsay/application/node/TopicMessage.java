// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.ReceivedMessage;
import java.util.Arrays;
import java.util.Optional;

/**
 * A message in a topic, and its wire format. Fabric's protocol has no general-purpose message, so
 * this one travels as private data, under a collection name that Fabric does not allow. The outer
 * message has no channel, so no ledger stores it.
 */
@InternalApi
public record TopicMessage(Kind kind, Name topic, Bytes data) {

  /** The maximum size of an event, a question or an answer. */
  public static final int MAX_BYTES = 64 << 10;

  /** The error in the acknowledgment of a node that does not have the topic. */
  static final String NO_SUCH_TOPIC = "no such topic";

  /** Identifies a topic. The channel is {@link ChannelId#NONE} for a topic of the organization. */
  public record Name(ChannelId channel, String text) {}

  /** The purpose of a message. */
  public enum Kind {
    EVENT("hearsay/event"),
    QUESTION("hearsay/question"),
    /** Takes the place of a question's acknowledgment. */
    ANSWER("hearsay/answer"),
    /** Asks whether a node has the topic, and reaches no handler. */
    PROBE("hearsay/probe");

    private final String collection;

    Kind(String collection) {
      this.collection = collection;
    }
  }

  /**
   * A topic's message as it arrived.
   *
   * @param token the sender's number for the message, which an answer repeats
   */
  public record Received(TopicMessage message, long token, ReceivedMessage raw) {}

  /** Reads a message, or returns empty if it does not belong to a topic. */
  static Optional<Received> read(ReceivedMessage raw) {
    if (!(raw.content() instanceof Content.PrivateDataMessage(Content.PrivatePayload payload))
        || !raw.signed().message().channel().isNone()) {
      return Optional.empty();
    }
    Name topic = new Name(new ChannelId(Bytes.utf8(payload.txId())), payload.namespace());
    return Arrays.stream(Kind.values())
        .filter(kind -> kind.collection.equals(payload.collection()))
        .findFirst()
        .map(kind -> new TopicMessage(kind, topic, payload.rwset()))
        .map(message -> new Received(message, payload.simulationHeight(), raw));
  }

  GossipMessage write(long nonce, long token) {
    String channel = topic.channel().name().toUtf8();
    var payload =
        new Content.PrivatePayload(
            kind.collection, topic.text(), channel, data, token, Bytes.EMPTY);
    return GossipMessage.of(nonce, new Content.PrivateDataMessage(payload));
  }
}
