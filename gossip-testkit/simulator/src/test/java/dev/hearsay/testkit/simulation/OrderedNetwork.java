// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.heightAt;
import static dev.hearsay.testkit.simulation.SimulatedChannel.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import dev.hearsay.testkit.memory.MemoryOrderer;
import dev.hearsay.testkit.memory.MemoryOrderers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** An organization whose leader fetches blocks from simulated orderers. */
final class OrderedNetwork {

  private static final int MEMBERS = 4;
  private static final int ORDERERS = 3;

  final Simulation simulation;
  final Randomness randomness;
  final List<MemoryOrderer> orderers;
  final List<OrderedMember> members;
  private final MemoryOrderers service;
  private final List<Bytes> chain = new ArrayList<>(List.of(Bytes.utf8("genesis")));
  private OrderingService configuration = OrderingService.NONE;

  OrderedNetwork(long seed) {
    simulation = Networks.empty(seed);
    randomness = simulation.randomness("orderers");
    service =
        new MemoryOrderers(
            (transit, action) ->
                simulation.plan(Duration.ofMillis(1 + randomness.nextInt(9)), action),
            KeylessAuthority::headerOf);
    service.append(CHANNEL, chain.getFirst());
    orderers = IntStream.range(0, ORDERERS).mapToObj(i -> service.add("orderer" + i)).toList();
    configure("etcdraft", orderers.toArray(MemoryOrderer[]::new));
    List<SimulatedNode> nodes = Networks.organization(simulation, Networks.ORG1, MEMBERS);
    SimulatedChannel channel = SimulatedChannel.form(simulation, nodes, Duration.ofMinutes(1));
    members =
        nodes.stream()
            .map(node -> new OrderedMember(simulation, node, channel, service, () -> configuration))
            .toList();
  }

  /** The orderers that the channel names from now on. */
  void configure(String consensusType, MemoryOrderer... named) {
    configuration = new OrderingService(consensusType, service.configuration(named).orderers());
  }

  /** The orderers create blocks. */
  void order(int blocks) {
    for (int i = 0; i < blocks; i++) {
      Bytes transactions = Bytes.utf8("transactions " + chain.size());
      Bytes block =
          simulation.authority().newBlock(CHANNEL, chain.size(), chain.getLast(), transactions);
      chain.add(block);
      service.append(CHANNEL, block);
    }
  }

  /** Another block with the number of this one, signed by the orderers. */
  Bytes forked(Bytes block) {
    int number = chain.indexOf(block);
    // The genesis block has no hash, so nothing could reveal a fork at block 1.
    return number < 2
        ? block
        : simulation.authority().newBlock(CHANNEL, number, Bytes.utf8("x"), Bytes.utf8("fork"));
  }

  /**
   * Lets time pass. Then every ledger is a beginning of the chain, and has what its node states.
   */
  void run(Duration duration) {
    simulation.run(duration);
    for (OrderedMember member : members) {
      List<Bytes> ledger = member.ledger();
      assertThat(ledger).isEqualTo(chain.subList(0, ledger.size()));
      for (OrderedMember other : members) {
        if (other.node().isRunning()) {
          assertThat(heightAt(other.node(), CHANNEL, member.node().pkiId()))
              .isLessThanOrEqualTo(ledger.size());
        }
      }
    }
  }

  boolean haveAllBlocks() {
    return members.stream().allMatch(member -> member.ledger().size() == chain.size());
  }

  /** How long it takes until all members have all blocks. */
  Duration untilComplete(Duration limit) {
    return simulation
        .runUntil(this::haveAllBlocks, limit)
        .orElseThrow(() ->
            new AssertionError(
                "of %s blocks the members have %s"
                    .formatted(
                        chain.size(),
                        members.stream().map(member -> member.ledger().size()).toList())));
  }
}
