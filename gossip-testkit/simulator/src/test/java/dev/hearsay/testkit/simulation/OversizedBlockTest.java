// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.Networks.ORG2;
import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.Networks.events;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.BlockMessages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node reports a block that is too large for its heap, and keeps receiving the later blocks. */
class OversizedBlockTest {
  private static final ChannelId CHANNEL = SimulatedChannel.CHANNEL;
  private static final int HEAP = 10_000_000;
  private static final int TOO_LARGE = 3_000_000;
  private static final int SPLIT = 200_000;

  /** How the node learns the size of the block. */
  enum Arrival {
    IN_PARTS,
    COMPRESSED,
    PULLED
  }

  private final Simulation simulation = Networks.empty(SimulationSettings.of(3));
  private final SimulatedNode publisher = simulation.add("publisher", ORG1);
  private long receivedBytes;

  /** Starts the channel, publishes block 1, and returns a member with a small heap. */
  private SimulatedNode smallNodeOf(OrgId org, SimulatedNode... others) {
    SimulatedNode small = simulation.add("small", org);
    small.configure(new HeapLimits(HEAP).applyTo(NodeSettings.defaults()));
    // The block that is too large then fills the publisher's window for parts.
    publisher.configure(new HeapLimits(6 * HEAP).applyTo(NodeSettings.defaults()));
    List<SimulatedNode> members = new ArrayList<>(List.of(publisher, small));
    members.addAll(List.of(others));
    members.forEach(SimulatedNode::start);
    for (SimulatedNode node : members.subList(1, members.size())) {
      if (node.org().equals(ORG1)) {
        simulation.bootstrap(node, publisher);
      } else {
        simulation.anchor(node, publisher);
      }
    }
    SimulatedChannel channel = SimulatedChannel.join(simulation, members);
    assertThat(simulation.runUntil(channel::isFormed, Duration.ofSeconds(30))).isPresent();
    publish(1, new byte[100]);
    simulation.run(Duration.ofSeconds(10));
    simulation.listen(
        new SimulationListener() {
          @Override
          public void sent(SentMessage sent) {
            if (Lane.of(sent.content()) == Lane.BLOCKS && sent.receiver().equals(small.name())) {
              receivedBytes += sent.envelope().weight();
            }
          }
        });
    return small;
  }

  private void publish(long number, byte[] data) {
    Bytes block = simulation.authority().newBlock(CHANNEL, number, Bytes.wrap(data));
    Payload payload = new Payload(number, block, List.of());
    publisher.command(
        new Command.Gossip(BlockMessages.encode(simulation.codec(), CHANNEL, payload)));
    publisher.command(new Command.UpdateLedgerHeight(CHANNEL, number + 1));
  }

  private static byte[] random(int size) {
    byte[] data = new byte[size];
    new Random(size).nextBytes(data);
    return data;
  }

  /** Publishes block 2, which is too large, and block 3, which is only large enough to be split. */
  private void publishBoth(Arrival arrival, SimulatedNode small) {
    if (arrival == Arrival.PULLED) {
      Networks.isolate(simulation, small);
      simulation.run(Duration.ofMinutes(1));
    }
    publish(2, arrival == Arrival.COMPRESSED ? new byte[TOO_LARGE] : random(TOO_LARGE));
    publish(3, random(SPLIT));
    if (arrival == Arrival.PULLED) {
      simulation.run(Duration.ofSeconds(1));
      simulation.network().rejoinAll();
    }
  }

  @Test
  void nextBlockDoesNotWaitForTheRejectedBlock() {
    SimulatedNode small = smallNodeOf(ORG1);

    publishBoth(Arrival.IN_PARTS, small);
    simulation.run(Duration.ofSeconds(2));

    assertThat(blocksAt(small)).containsExactly(1L, 3L);
  }

  @Test
  @Tag("slow")
  void memberWithALargerHeapReceivesEveryBlock() {
    SimulatedNode large = simulation.add("large", ORG1);
    SimulatedNode small = smallNodeOf(ORG1, large);

    publishBoth(Arrival.IN_PARTS, small);
    simulation.run(Duration.ofSeconds(10));

    assertThat(blocksAt(small)).containsExactly(1L, 3L);
    assertThat(blocksAt(large)).containsExactlyInAnyOrder(1L, 2L, 3L);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void rejectionGivesTheBlockItsSizeTheLimitAndTheFix(Arrival arrival) {
    SimulatedNode small = smallNodeOf(ORG1);

    publishBoth(arrival, small);
    simulation.run(Duration.ofMinutes(1));

    assertThat(rejections(small, Rejection.BAD_PART)).isEmpty();
    assertThat(rejections(small, Rejection.OVERSIZED_MESSAGE))
        .isNotEmpty()
        .allSatisfy(detail ->
            assertThat(detail)
                .startsWith("block 2 of channel " + CHANNEL + " has 3000")
                .contains("the limit is 1000000", "10% of the heap", "increase the heap"));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void rejectedBlockIsNotDownloadedAgain(Arrival arrival) {
    SimulatedNode small = smallNodeOf(ORG1);
    publishBoth(arrival, small);
    simulation.run(Duration.ofMinutes(1));
    receivedBytes = 0;

    publish(4, new byte[100]);
    simulation.run(Duration.ofMinutes(2));

    assertThat(blocksAt(small)).containsExactly(1L, 3L, 4L);
    assertThat(receivedBytes).isLessThan(SPLIT);
  }

  @Test
  void stateTransferContinuesAfterTheRejectedBlock() {
    SimulatedNode small = smallNodeOf(ORG2);
    publishBoth(Arrival.IN_PARTS, small);
    simulation.run(Duration.ofMinutes(1));
    receivedBytes = 0;

    publish(4, new byte[100]);
    simulation.run(Duration.ofMinutes(2));

    assertThat(blocksAt(small)).containsExactly(1L, 3L, 4L);
    assertThat(receivedBytes).isLessThan(SPLIT);
  }

  private static List<String> rejections(SimulatedNode node, Rejection reason) {
    return events(node, GossipEvent.Rejected.class).stream()
        .filter(rejected -> rejected.reason() == reason)
        .map(GossipEvent.Rejected::detail)
        .toList();
  }
}
