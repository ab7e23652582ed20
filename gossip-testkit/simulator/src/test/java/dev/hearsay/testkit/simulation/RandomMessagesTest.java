// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.Networks.ORG2;
import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.Networks.events;
import static dev.hearsay.testkit.simulation.Networks.peersOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.channel.ChannelMac;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.testkit.contracts.MessageGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random messages of two peers do not affect the delivery of blocks. */
@Tag("slow")
class RandomMessagesTest {

  private static final long BLOCKS = 20;
  private static final int MESSAGES_PER_BLOCK = 20;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void eachValidBlockIsDeliveredOnceDespiteRandomMessages(long seed) {
    SimulatedChannelFixture fixture = new SimulatedChannelFixture(SimulationSettings.of(seed), 1);
    fixture.formAChannel();
    RandomPeers randomPeers = new RandomPeers(fixture, seed);

    for (long number = 1; number <= BLOCKS; number++) {
      fixture.channel.publish(fixture.publisher, number);
      randomPeers.sendMessagesAround(number);
    }
    fixture.await(() -> blocksAt(fixture.target).size() >= BLOCKS);

    assertThat(blocksAt(fixture.target))
        .containsExactlyInAnyOrderElementsOf(LongStream.rangeClosed(1, BLOCKS).boxed().toList());
    assertThat(events(fixture.target, GossipEvent.Rejected.class))
        .extracting(GossipEvent.Rejected::reason)
        .contains(
            Rejection.MALFORMED_MESSAGE,
            Rejection.ILLEGAL_TAG,
            Rejection.UNKNOWN_CHANNEL,
            Rejection.UNSOLICITED,
            Rejection.BAD_BLOCK,
            Rejection.BAD_CHANNEL_MAC,
            Rejection.STALE_STATE_INFO);
    assertThat(peersOf(fixture.target))
        .contains(fixture.publisher.pkiId(), fixture.observer.pkiId());
    fixture.channelStillDeliversBlocks();
  }

  /** Peers that send random messages, and return under another name when their link is closed. */
  private static final class RandomPeers {
    private final SimulatedChannelFixture fixture;
    private final MessageGenerator generator;
    private final List<ScriptedPeer> senders = new ArrayList<>();
    private int names;
    private long block;

    RandomPeers(SimulatedChannelFixture fixture, long seed) {
      this.fixture = fixture;
      this.generator = new MessageGenerator(seed);
      Stream.of(ORG1, ORG1, ORG2).map(this::newPeer).forEach(senders::add);
    }

    private ScriptedPeer newPeer(OrgId org) {
      names++;
      ScriptedPeer peer = fixture.peer("randomPeers" + names, org);
      peer.connect(fixture.target);
      fixture.becomeMember(peer);
      return peer;
    }

    void sendMessagesAround(long number) {
      block = number;
      senders.stream().filter(ScriptedPeer::isConnected).forEach(fixture::sendAlive);
      for (int i = 0; i < MESSAGES_PER_BLOCK; i++) {
        int who = generator.below(senders.size());
        if (!senders.get(who).isConnected()) {
          senders.set(who, newPeer(senders.get(who).identity().org()));
        }
        ScriptedPeer sender = senders.get(who);
        sender.send(randomEnvelope(sender));
      }
    }

    private Envelope randomEnvelope(ScriptedPeer sender) {
      return switch (generator.below(20)) {
        case 0 -> generator.envelope();
        case 1 -> cut(fixture.messages.unsigned(channelMessage(sender)));
        case 2, 3 -> sender.sign(generator.message()).envelope();
        case 4, 5, 6 -> sender.sign(channelMessage(sender)).envelope();
        case 7, 8, 9 ->
            fixture.messages.unsigned(fixture.messages.invalidBlock(block + generator.below(4)));
        case 10, 11 -> ownStateInfo(sender);
        default -> fixture.messages.unsigned(channelMessage(sender));
      };
    }

    /** A message of the channel with a legal tag. */
    private GossipMessage channelMessage(ScriptedPeer sender) {
      Content content = generator.message().content();
      while (!TagRules.tagFor(content).isChannelRestricted()) {
        content = generator.message().content();
      }
      return fixture.messages.of(answering(sender, content));
    }

    /** Gives pull messages the nonce of the node's last hello, if there was one. */
    private Content answering(ScriptedPeer sender, Content content) {
      List<Content.GossipHello> hellos =
          sender.received(Content.GossipHello.class).stream()
              .filter(hello -> hello.type() == PullType.BLOCK)
              .toList();
      if (hellos.isEmpty()) {
        return content;
      }
      long nonce = hellos.getLast().nonce();
      List<Bytes> names = ScriptedMessages.names(1, 1 + generator.below(30));
      return switch (content) {
        case Content.DataDigest _ -> new Content.DataDigest(nonce, names, PullType.BLOCK);
        case Content.DataUpdate update ->
            new Content.DataUpdate(nonce, update.data(), PullType.BLOCK);
        default -> content;
      };
    }

    private Envelope ownStateInfo(ScriptedPeer sender) {
      Content content = generator.message().content();
      while (!(content instanceof Content.StateInfo)) {
        content = generator.message().content();
      }
      Content.StateInfo info = (Content.StateInfo) content;
      Bytes mac =
          ChannelMac.of(SimulatedChannelFixture.idOf(sender), SimulatedChannelFixture.CHANNEL);
      Content.StateInfo own =
          new Content.StateInfo(
              info.time(), SimulatedChannelFixture.idOf(sender), mac, info.properties());
      return sender.sign(GossipMessage.of(own)).envelope();
    }

    private Envelope cut(Envelope whole) {
      int length = generator.below(whole.payload().length() + 1);
      return Envelope.signed(whole.payload().slice(0, length), whole.signature());
    }
  }
}
