// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.SimulatedChannel.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.message.Content;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a node's own StateInfo shows a new ledger height. */
class OwnStateInfoTest {

  private static final Duration INTERVAL =
      NodeSettings.defaults().channels().publishStateInfoInterval();
  private static final Duration SIGNING = Duration.ofMillis(50);

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5})
  void heightIsShownWithinOnePublishInterval(int members) {
    Simulation simulation = Networks.empty(members);
    List<SimulatedNode> nodes = Networks.organization(simulation, Networks.ORG1, members);
    SimulatedChannel.form(simulation, nodes, Duration.ofMinutes(1));
    SimulatedNode node = nodes.getFirst();

    for (long height = 2; height < 30; height++) {
      long reported = height;
      simulation.run(Duration.ofMillis(150 * height)); // Sweeps the phase of the interval.
      nodes
          .reversed()
          .forEach(each -> each.command(new Command.UpdateLedgerHeight(CHANNEL, reported)));

      assertThat(simulation.runUntil(() -> heightShownBy(node) == reported, INTERVAL.plus(SIGNING)))
          .as("height %s", height)
          .isPresent();
    }
  }

  private static long heightShownBy(SimulatedNode node) {
    return node.view()
        .channel(CHANNEL)
        .flatMap(view -> view.ownStateInfo())
        .map(message -> ((Content.StateInfo) message.content()).properties().ledgerHeight())
        .orElse(0L);
  }
}
