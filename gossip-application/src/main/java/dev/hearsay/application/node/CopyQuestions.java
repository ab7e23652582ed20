// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.block.serve.BlockDigests;
import dev.hearsay.domain.channel.ChannelMac;
import dev.hearsay.domain.channel.ChannelState;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.StateInfo;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.HeartbeatFlags;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.time.Now;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;

/**
 * Asks a peer whether it has stored a block. A peer that does not send {@linkplain BlockDigests
 * digests} is asked for its own StateInfo instead, because the height that gossip has spread may be
 * from its previous run. Peers limit the rate of such requests, so the answer also vouches for
 * later StateInfos of that run, for as long as the link lasts. A question has no timeout. It gets a
 * negative reply once too many are waiting. Owned by the node loop.
 */
final class CopyQuestions {
  private static final int MAX_WAITING = 1_024;
  private static final Reply NOT_STORED = new Reply.Stored(/* hasBlock= */ false, Bytes.EMPTY);
  private static final Reply HIGH_ENOUGH = new Reply.Stored(/* hasBlock= */ true, Bytes.EMPTY);

  private final PkiId self;
  private final ChannelState channels;
  private final NodeServices<?> services;
  private final OutputBuffer outputs;

  /** The unanswered questions, oldest first. */
  private final Queue<Waiting> waiting = new ArrayDeque<>();

  /** The incarnation in the last snapshot of each peer and channel. */
  private final Map<Key, Long> currentRuns = BoundedCollections.map(MAX_WAITING);

  /** Identifies an answer. A StateInfo snapshot has the nonce 0, and answers several questions. */
  private record Key(PkiId peer, ChannelId channel, long nonce) {}

  private record Waiting(Key answer, long ticket, long number) {}

  CopyQuestions(PkiId self, ChannelState channels, NodeServices<?> services, OutputBuffer outputs) {
    this.self = self;
    this.channels = channels;
    this.services = services;
    this.outputs = outputs;
  }

  void ask(long ticket, Command.AskForCopy question, Now now) {
    ChannelId channel = question.channel();
    PkiId peer = question.peer().member().pkiId();
    long number = question.number();
    channels.hasten(channel, peer, now);
    boolean sendsDigests = channels.signals(peer, HeartbeatFlags.SENDS_DIGESTS);
    if (!sendsDigests
        && !BlockNumbers.isBelow(number, question.peer().properties().ledgerHeight())) {
      outputs.reply(ticket, NOT_STORED);
      return;
    }
    long nonce = sendsDigests ? BlockDigests.newNonce(services.randomness()) : 0;
    Key answer = new Key(peer, channel, nonce);
    if (!sendsDigests && isFromCurrentRun(question.peer().stateInfo(), answer)) {
      outputs.reply(ticket, HIGH_ENOUGH);
      return;
    }
    waiting.add(new Waiting(answer, ticket, number));
    if (waiting.size() > MAX_WAITING) {
      outputs.reply(waiting.remove().ticket(), NOT_STORED);
    }
    Content request =
        sendsDigests
            ? new Content.RemoteStateRequest(number, number)
            : new Content.StateInfoPullRequest(ChannelMac.of(self, channel));
    ChannelId named = sendsDigests ? channel : ChannelId.NONE;
    GossipMessage message = new GossipMessage(nonce, named, TagRules.tagFor(request), request);
    services.messenger().send(question.peer().member().address(), message, now);
  }

  /** Replies to the questions that a message answers, and returns false if there are none. */
  boolean receive(ReceivedMessage answer) {
    GossipMessage message = answer.signed().message();
    Key key = new Key(answer.from().peer().pkiId(), message.channel(), message.nonce());
    List<Waiting> answered = waiting.stream().filter(each -> each.answer().equals(key)).toList();
    for (Waiting question : answered) {
      waiting.remove(question);
      outputs.reply(question.ticket(), read(message.content(), key, question.number()));
    }
    return !answered.isEmpty();
  }

  /** Records that a peer's links have changed, so the peer may have restarted. */
  void linksChanged(PkiId peer) {
    currentRuns.keySet().removeIf(key -> key.peer().equals(peer));
  }

  private Reply read(Content answer, Key key, long number) {
    return switch (answer) {
      case Content.RemoteStateResponse(var digests) ->
          digests.stream()
              .filter(each -> each.number() == number && !each.block().isEmpty())
              .findFirst()
              .<Reply>map(each -> new Reply.Stored(/* hasBlock= */ true, each.block()))
              .orElse(NOT_STORED);
      case Content.StateInfoSnapshot snapshot -> readSnapshot(snapshot, key, number);
      default -> NOT_STORED;
    };
  }

  /** The StateInfo needs no signature, because its author has sent it on an authenticated link. */
  private Reply readSnapshot(Content.StateInfoSnapshot snapshot, Key key, long number) {
    Optional<StateInfo> own =
        snapshot.elements().stream()
            .flatMap(element -> decode(element).stream())
            .filter(info -> info.pkiId().equals(key.peer()))
            .findFirst();
    own.ifPresent(info -> currentRuns.put(key, info.time().incarnation()));
    return own.filter(info -> BlockNumbers.isBelow(number, info.properties().ledgerHeight()))
        .map(_ -> HIGH_ENOUGH)
        .orElse(NOT_STORED);
  }

  private boolean isFromCurrentRun(Envelope stateInfo, Key key) {
    return decode(stateInfo)
        .map(info -> info.time().incarnation())
        .filter(incarnation -> incarnation.equals(currentRuns.get(key)))
        .isPresent();
  }

  private Optional<StateInfo> decode(Envelope envelope) {
    return services.codec().decode(envelope) instanceof Decoded.Value<SignedMessage>(var message)
            && message.content() instanceof StateInfo info
        ? Optional.of(info)
        : Optional.empty();
  }
}
