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
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.HeartbeatFlags;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.time.Now;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/**
 * Asks a peer whether it has stored a block. A peer that does not send {@linkplain BlockDigests
 * digests} is asked for its own StateInfo instead, because the height that gossip has spread may be
 * from its previous run. A question has no timeout. It gets a negative reply once too many are
 * waiting. Owned by the node loop.
 */
final class CopyQuestions {
  private static final int MAX_WAITING = 1_024;
  private static final Reply NOT_STORED = new Reply.Stored(/* hasBlock= */ false, Bytes.EMPTY);

  private final PkiId self;
  private final ChannelState channels;
  private final NodeServices<?> services;
  private final OutputBuffer outputs;

  /** The unanswered questions, oldest first. */
  private final Queue<Waiting> waiting = new ArrayDeque<>();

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
    waiting.add(new Waiting(new Key(peer, channel, nonce), ticket, number));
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
      outputs.reply(question.ticket(), read(message.content(), key.peer(), question.number()));
    }
    return !answered.isEmpty();
  }

  private Reply read(Content answer, PkiId peer, long number) {
    Optional<Bytes> digest =
        switch (answer) {
          case Content.RemoteStateResponse(var digests) ->
              digests.stream()
                  .filter(each -> each.number() == number && !each.block().isEmpty())
                  .map(Content.Payload::block)
                  .findFirst();
          case Content.StateInfoSnapshot snapshot when isStoredBy(peer, number, snapshot) ->
              Optional.of(Bytes.EMPTY);
          default -> Optional.empty();
        };
    return digest.<Reply>map(it -> new Reply.Stored(/* hasBlock= */ true, it)).orElse(NOT_STORED);
  }

  /** The StateInfo needs no signature, because its author has sent it on an authenticated link. */
  private boolean isStoredBy(PkiId peer, long number, Content.StateInfoSnapshot snapshot) {
    return snapshot.elements().stream()
        .anyMatch(element ->
            services.codec().decode(element) instanceof Decoded.Value<SignedMessage>(var message)
                && message.content() instanceof Content.StateInfo info
                && info.pkiId().equals(peer)
                && BlockNumbers.isBelow(number, info.properties().ledgerHeight()));
  }
}
