// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.domain.pull.PullTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No signature covers the private data on a block, so a node passes on the block alone. */
class AttachedPrivateDataTest extends SimulatedChannelFixture {
  private final List<Envelope> pushed = new ArrayList<>();

  @BeforeEach
  void watchPushes() {
    simulation.listen(
        new SimulationListener() {
          @Override
          public void sent(SentMessage sent) {
            if (sent.content() instanceof Content.DataMessage && sent.sender().equals(target)) {
              pushed.add(sent.envelope());
            }
          }
        });
  }

  private Envelope message(Bytes block, Bytes... privateData) {
    var payload = new Payload(1, block, List.of(privateData));
    return BlockMessages.encode(simulation.codec(), CHANNEL, payload).envelope();
  }

  private Bytes block(int size) {
    byte[] data = new byte[size];
    new Random(1).nextBytes(data);
    return simulation.authority().newBlock(CHANNEL, 1, Bytes.wrap(data));
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 1_000_000})
  void blockIsStoredAndForwardedWithoutPrivateData(int size) {
    Bytes block = block(size);

    becomeMember(mallory);
    mallory.send(message(block, Bytes.hex("ff")));

    await(() -> nodes.stream().allMatch(node -> blocksAt(node).contains(1L)));
    assertThat(pushed).allMatch(message(block)::equals);

    for (SimulatedNode node : nodes) {
      assertThat(pullFrom(node)).containsExactly(message(block));
    }
  }

  @Test
  void blockWithoutPrivateDataKeepsItsBytes() {
    // A node that encoded the message again would replace its nonce with 0.
    var content = new Content.DataMessage(new Payload(1, block(100), List.of()));
    Envelope original =
        simulation.unsigned(new GossipMessage(7, CHANNEL, Tag.CHAN_AND_ORG, content)).envelope();

    becomeMember(mallory);
    mallory.send(original);

    await(() -> blocksAt(observer).contains(1L));
    assertThat(pushed).isNotEmpty().allMatch(original::equals);
  }

  private List<Envelope> pullFrom(SimulatedNode node) {
    ScriptedPeer puller = peer("puller-" + node.name(), ORG1);
    puller.connect(node);
    sendAlive(puller);
    sendSigned(puller, messages.stateInfo(idOf(puller)));
    PullTopic topic = PullTopic.blocksOf(CHANNEL);
    puller.sendAtOnce(
        simulation
            .unsigned(topic.message(new Content.GossipHello(7, Bytes.EMPTY, PullType.BLOCK)))
            .envelope());
    puller.send(
        topic.message(new Content.DataRequest(7, List.of(Bytes.utf8("1")), PullType.BLOCK)));
    await(() -> !puller.received(Content.DataUpdate.class).isEmpty());
    return puller.received(Content.DataUpdate.class).getLast().data();
  }
}
