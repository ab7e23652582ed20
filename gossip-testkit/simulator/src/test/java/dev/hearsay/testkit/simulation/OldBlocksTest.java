// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.SimulatedChannel.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.message.Content.DataDigest;
import dev.hearsay.domain.message.Content.DataMessage;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.SignedMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that comes late gets the blocks that others have only in their ledgers. */
@Tag("slow")
class OldBlocksTest {

  private static final int BLOCKS = 220;

  private final Simulation simulation = Networks.empty(1);

  @Test
  void sixPeersWithLedgersBringALateNodeUpToDate() {
    List<SimulatedNode> nodes = Networks.organization(simulation, Networks.ORG1, 7);
    SimulatedChannel channel = formed(nodes);
    nodes.subList(0, 6).forEach(node -> keepInLedger(node, channel, 1, BLOCKS));

    assertThat(timeUntilDelivered(nodes.getLast(), 1, BLOCKS)).isLessThan(Duration.ofSeconds(12));
  }

  @Test
  @Tag("smoke")
  void oneLedgerAmongPeersWithoutOldBlocksIsEnough() {
    List<SimulatedNode> nodes = Networks.organization(simulation, Networks.ORG1, 7);
    SimulatedChannel channel = formed(nodes);
    keepInLedger(nodes.get(3), channel, 1, BLOCKS);
    nodes.subList(0, 6).forEach(OldBlocksTest::reportHeight);

    assertThat(timeUntilDelivered(nodes.getLast(), 1, BLOCKS)).isLessThan(Duration.ofSeconds(15));
  }

  @Test
  void ledgerOfAnotherOrganizationIsEnough() {
    List<SimulatedNode> own = Networks.organization(simulation, Networks.ORG1, 2);
    List<SimulatedNode> others = Networks.organization(simulation, Networks.ORG2, 2);
    Networks.connectOrganizations(own, others, simulation);
    List<SimulatedNode> nodes = new ArrayList<>(own);
    nodes.addAll(others);
    SimulatedChannel channel = formed(nodes);
    keepInLedger(others.getLast(), channel, 1, BLOCKS);

    assertThat(timeUntilDelivered(own.getLast(), 1, BLOCKS)).isLessThan(Duration.ofSeconds(40));
  }

  @Test
  void blocksBeforeTheFirstOneInAnyLedgerAreGivenUp() {
    List<SimulatedNode> nodes = Networks.organization(simulation, Networks.ORG1, 3);
    SimulatedChannel channel = formed(nodes);
    keepInLedger(nodes.get(0), channel, 100, BLOCKS);
    keepInLedger(nodes.get(1), channel, 150, BLOCKS);
    SimulatedNode late = nodes.getLast();

    assertThat(timeUntilDelivered(late, 100, BLOCKS)).isLessThan(Duration.ofSeconds(60));
    assertThat(blocksAt(late)).hasSize(BLOCKS - 99);
  }

  /**
   * The only other peer behaves as Fabric's do: of old blocks it offers nothing by pull, and a
   * response above the limit of a message cannot leave it.
   */
  @Test
  void fewerBlocksAreRequestedIfAResponseIsTooLargeForAMessage() {
    List<SimulatedNode> nodes = Networks.organization(simulation, Networks.ORG1, 2);
    SimulatedChannel channel = formed(nodes);
    SimulatedNode owner = nodes.getFirst();
    SimulatedLedger ledger = new SimulatedLedger();
    for (long number = 1; number <= 30; number++) {
      ledger.add(number, payloadOf(channel.block(number, 100_000)).block());
    }
    owner.serveBlocks(CHANNEL, ledger);
    owner.command(new Command.UpdateLedgerHeight(CHANNEL, 31));
    owner.record();
    owner.discardOutbound(envelope ->
        envelope.weight() > 1 << 20
            || (simulation.decode(envelope).content() instanceof DataDigest digest
                && digest.type() == PullType.BLOCK));

    timeUntilDelivered(nodes.getLast(), 1, 30);

    assertThat(owner.received())
        .map(envelope -> simulation.decode(envelope).content())
        .contains(new RemoteStateRequest(1, 11), new RemoteStateRequest(1, 6));
  }

  private SimulatedChannel formed(List<SimulatedNode> nodes) {
    return SimulatedChannel.form(simulation, nodes, Duration.ofMinutes(1));
  }

  private void keepInLedger(SimulatedNode node, SimulatedChannel channel, long first, long last) {
    SimulatedLedger ledger = new SimulatedLedger();
    for (long number = first; number <= last; number++) {
      ledger.add(number, payloadOf(channel.block(number)).block());
    }
    node.serveBlocks(CHANNEL, ledger);
    reportHeight(node);
  }

  private static void reportHeight(SimulatedNode node) {
    node.command(new Command.UpdateLedgerHeight(CHANNEL, BLOCKS + 1));
  }

  private static Payload payloadOf(SignedMessage block) {
    return ((DataMessage) block.content()).payload();
  }

  /** Runs until a node has delivered these blocks, within five minutes. */
  private Duration timeUntilDelivered(SimulatedNode node, long first, long last) {
    List<Long> numbers = LongStream.rangeClosed(first, last).boxed().toList();
    return simulation
        .runUntil(() -> blocksAt(node).containsAll(numbers), Duration.ofMinutes(5))
        .orElseThrow(() -> new AssertionError("delivered after 5 min: " + blocksAt(node)));
  }
}
