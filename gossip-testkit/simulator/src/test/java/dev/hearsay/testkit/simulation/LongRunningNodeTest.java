// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.SimulatedChannel.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Interest;
import dev.hearsay.application.node.Output;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content.PrivateDataMessage;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.message.GossipMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A node that stays while its network churns does not grow. The invariants check only that tables
 * stay below their limits, whereas this test compares a {@link Census} after three and six hours.
 */
@Tag("slow")
class LongRunningNodeTest implements SimulationListener {
  /** The caches that are still filling after six hours, with their limits in objects. */
  private static final Map<String, Integer> FILLING =
      Map.of(
          "ChannelDirectory.computed", 3 * 16_384,
          "LinkTable.peers", 2 * 64,
          "SendQueues.queues", 6 * 64, // Those of the peers in LinkTable.
          "PrefixTreePush.pushed", 1_024,
          "PullEngine.exchanges", 2 * 256);

  /** Less than the 18 pods that are replaced between the two counts. */
  private static final int NOISE = 10;

  private static final long ACKNOWLEDGING = 2;

  private final Simulation simulation = Networks.empty(1);
  private final List<SimulatedNode> nodes =
      new ArrayList<>(Networks.organization(simulation, ORG1, 3));
  private final SimulatedNode observed = nodes.getFirst();
  private final SimulatedChannel channel =
      SimulatedChannel.form(simulation, nodes, Duration.ofMinutes(1));
  private long height = 1;
  private int acknowledged;

  @Test
  void nodeRetainsNoMoreAfterSixHoursThanAfterThree() {
    simulation.keepNoHistory();
    simulation.listen(this);
    nodes.forEach(this::acknowledgeSends);

    Map<String, Integer> earlier = churn(0, 180);
    Map<String, Integer> later = churn(180, 360);

    Map<String, String> grown = new TreeMap<>();
    later.forEach((owner, count) -> {
      if (count > FILLING.getOrDefault(owner, earlier.getOrDefault(owner, 0) + NOISE)) {
        grown.put(owner, earlier.get(owner) + " to " + count);
      }
    });
    assertThat(grown).isEmpty();
    assertThat(later)
        .containsKeys("timer Sweep")
        .containsKeys(FILLING.keySet().toArray(String[]::new));
    assertThat(acknowledged).isGreaterThan(600);
  }

  private Map<String, Integer> churn(int fromMinute, int toMinute) {
    for (int minute = fromMinute; minute < toMinute; minute++) {
      if (minute % 10 == 0) {
        replacePod("pod" + minute);
      } else if (minute % 30 == 5) {
        renew(nodes.get(1));
      } else if (minute % 30 == 15) {
        nodes.forEach(node -> node.command(new Command.Suspect(List.of())));
      }
      simulation.run(Duration.ofSeconds(30));
      channel.publish(nodes.get(minute % 2), height++);
      sendToAll();
      simulation.run(Duration.ofSeconds(10));
      nodes.forEach(node -> node.command(new Command.UpdateLedgerHeight(CHANNEL, height)));
      simulation.run(Duration.ofSeconds(20));
    }
    return Census.of(simulation, observed);
  }

  /** The new pod has another name, address and identity. */
  private void replacePod(String name) {
    nodes.removeLast().kill();
    nodes.add(simulation.add(name, ORG1));
    join(nodes.getLast());
  }

  private void renew(SimulatedNode node) {
    node.stop();
    simulation.run(Duration.ofSeconds(3));
    node.kill();
    node.renew(
        simulation
            .authority()
            .newIdentity(
                ORG1, node.name(), Simulation.EPOCH.plus(simulation.elapsed().plusDays(365))));
    join(node);
  }

  private void join(SimulatedNode node) {
    node.start();
    simulation.bootstrap(node, observed);
    channel.join(node, channel.config(1));
    node.command(new Command.UpdateLedgerHeight(CHANNEL, height));
    acknowledgeSends(node);
  }

  private void acknowledgeSends(SimulatedNode node) {
    node.command(
        new Command.SubscribePassThrough(
            ACKNOWLEDGING, new Interest(List.of(PrivateDataMessage.class), ChannelId.NONE)));
  }

  private void sendToAll() {
    PrivatePayload payload =
        new PrivatePayload("notes", "app", "tx", Bytes.utf8("text"), 0, Bytes.EMPTY);
    List<PeerAddress> peers =
        nodes.stream()
            .skip(1)
            .map(node -> new PeerAddress(node.pkiId(), node.self().internalEndpoint()))
            .toList();
    observed.command(
        new Command.SendByCriteria(
            GossipMessage.of(new PrivateDataMessage(payload)),
            0,
            peers,
            ChannelId.NONE,
            2,
            0,
            Duration.ofDays(1)));
  }

  @Override
  public void told(SimulatedNode node, Output output) {
    if (output instanceof Output.PassedThrough passed) {
      acknowledged++;
      simulation.plan(
          Duration.ZERO, () -> node.command(new Command.Acknowledge(passed.message(), "")));
    }
  }
}
