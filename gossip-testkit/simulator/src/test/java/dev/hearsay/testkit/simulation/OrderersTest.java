// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.testkit.memory.MemoryOrderer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An organization gets all blocks through its leader, whatever happens to orderers and leaders. */
@Tag("slow")
class OrderersTest {

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final DeliveryEnd[] CAUSES = DeliveryEnd.values();

  @Test
  void leaderPassesOldAndNewBlocksOn() {
    OrderedNetwork network = new OrderedNetwork(1);
    network.order(100);
    network.members.getFirst().lead();
    assertThat(network.untilComplete(Duration.ofMinutes(1))).isLessThan(Duration.ofSeconds(10));

    network.run(SECOND);
    network.order(1);

    assertThat(network.untilComplete(SECOND)).isLessThan(Duration.ofMillis(100));
  }

  @Test
  void ordererThatWithholdsBlocksIsReplacedIfAnotherOneProvesThem() {
    OrderedNetwork network = new OrderedNetwork(3);
    network.configure("BFT", network.orderers.toArray(MemoryOrderer[]::new));
    network.members.getFirst().lead();
    network.order(10);
    network.untilComplete(SECOND.multipliedBy(10));
    network.orderers.stream()
        .filter(orderer -> orderer.requests() > 0)
        .forEach(orderer -> orderer.stopAt(12));

    network.order(10);

    assertThat(network.untilComplete(Duration.ofMinutes(1)))
        .isBetween(Duration.ofSeconds(20), Duration.ofSeconds(25));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void everythingArrivesAfterRandomFaults(long seed) {
    OrderedNetwork network = new OrderedNetwork(seed);
    network.members.getFirst().lead();
    for (int step = 0; step < 60; step++) {
      network.order(network.randomness.nextInt(4));
      harm(network);
      network.run(Duration.ofMillis(1 + network.randomness.nextInt(4_000)));
    }

    network.orderers.forEach(MemoryOrderer::recover);
    network.configure("etcdraft", network.orderers.toArray(MemoryOrderer[]::new));
    network.simulation.network().rejoinAll();
    restartAll(network);
    lead(network);
    network.untilComplete(Duration.ofMinutes(3));
    network.run(SECOND);
  }

  private static void harm(OrderedNetwork network) {
    List<MemoryOrderer> orderers = network.orderers;
    MemoryOrderer orderer = orderers.get(network.randomness.nextInt(orderers.size()));
    OrderedMember member = network.members.get(network.randomness.nextInt(network.members.size()));
    switch (network.randomness.nextInt(10)) {
      case 0 -> orderer.fail(CAUSES[network.randomness.nextInt(CAUSES.length)]);
      case 1 -> orderer.stopAt(network.randomness.nextInt(100));
      case 2 -> orderer.forge(network::forked);
      case 3 -> orderer.forge(block -> Bytes.utf8("no block"));
      case 4 -> network.configure("etcdraft", orderer);
      case 5 -> {
        if (member.node().isRunning() && !member.equals(network.members.getLast())) {
          member.kill();
        }
      }
      case 6 -> restartAll(network);
      case 7 ->
          network
              .simulation
              .network()
              .separate(member.node().name(), network.members.getLast().node().name());
      case 8 -> network.simulation.network().rejoinAll();
      default -> orderers.forEach(MemoryOrderer::recover);
    }
    lead(network);
  }

  /** The last member always runs. */
  private static void restartAll(OrderedNetwork network) {
    network.members.stream()
        .filter(member -> !member.node().isRunning())
        .forEach(member -> member.restart(network.members.getLast().node()));
  }

  private static void lead(OrderedNetwork network) {
    if (network.members.stream().noneMatch(OrderedMember::isLeading)) {
      network.members.stream()
          .filter(member -> member.node().isRunning())
          .findFirst()
          .ifPresent(OrderedMember::lead);
    }
  }
}
