// SPDX-License-Identifier: Apache-2.0
package course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.message.Content.DataMessage;
import dev.hearsay.domain.routing.FabricPush;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.testkit.invariant.Violation;
import dev.hearsay.testkit.scenario.Scenario;
import dev.hearsay.testkit.scenario.ScenarioReport;
import dev.hearsay.testkit.scenario.ScenarioSettings;
import dev.hearsay.testkit.scenario.ScenarioSettings.Blocks;
import dev.hearsay.testkit.scenario.ScenarioSettings.Links;
import dev.hearsay.testkit.scenario.ScenarioSettings.Nodes;
import dev.hearsay.testkit.scenario.ScenarioSettings.Size;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.SimulationListener;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Measures how a strategy spreads blocks among 24 simulated nodes.
 *
 * @param copies the average number of copies sent per block
 * @param lastNode the median time for a block to reach the last node
 * @param most the maximum number of copies of one block that any node sends
 * @param pushed the average fraction of nodes that push reaches, including the publisher
 * @param violations the invariant violations
 */
record PushMeasurement(
    double copies, Duration lastNode, int most, double pushed, List<Violation> violations) {
  static final int NODES = 24;

  private static final int MOST_COPIES = 6;
  private static final String PUBLISHER = "org1-peer0";

  /** Simulations are deterministic, so the parts of a check can share a cached result. */
  private static final Map<String, PushMeasurement> RESULTS = new HashMap<>();

  /** Runs a network with 40 blocks and the given message loss per thousand. */
  static PushMeasurement of(StrategyProvider strategy, int lostPerMille) {
    return of(strategy, lostPerMille, 40);
  }

  /** Runs a network with the given number of blocks. More blocks give more accurate averages. */
  static PushMeasurement of(StrategyProvider strategy, int lostPerMille, int blocks) {
    return RESULTS.computeIfAbsent(
        strategy.name() + " " + lostPerMille + " " + blocks,
        network -> run(strategy, lostPerMille, blocks));
  }

  private static PushMeasurement run(StrategyProvider strategy, int lostPerMille, int blocks) {
    Links links = new Links(Duration.ofMillis(20), Duration.ofMillis(80), lostPerMille);
    Scenario scenario =
        new Scenario(
            ScenarioSettings.of(1, NODES)
                .withSize(new Size(NODES, 1, 0, 0))
                .withDuration(Duration.ofSeconds(20))
                .withLinks(links)
                .withBlocks(new Blocks(blocks, 1_024))
                .withNodes(new Nodes(strategy, 1, false)),
            new ProtobufCodec());
    Pushes pushes = new Pushes();
    scenario.simulation().listen(pushes);
    ScenarioReport report = scenario.run();
    return new PushMeasurement(
        report.blocks().copiesPerBlock(),
        report.blocks().lastNode().p50(),
        pushes.copies.values().stream().mapToInt(Integer::intValue).max().orElse(0),
        (double) pushes.receivers.size() / (blocks * NODES),
        report.violations());
  }

  /** Runs the same network with Fabric's push. */
  static PushMeasurement ofFabric(int lostPerMille) {
    return of(
        PushSettings.defaults().withStrategy(FabricPush.NAME).strategyProvider(), lostPerMille);
  }

  /** Asserts the rules that apply to every strategy in exercises 4 and 5. */
  void assertSound() {
    assertNone(violations, "your strategy");
    assertThat(most)
        .withFailMessage(
            "a node sent %s copies of one block, but the limit is %s", most, MOST_COPIES)
        .isLessThanOrEqualTo(MOST_COPIES);
  }

  void assertCopiesAtMost(double limit) {
    assertThat(copies)
        .withFailMessage(() ->
            String.format(
                Locale.ROOT,
                "the network sends %.1f copies per block, but the limit is %.1f",
                copies,
                limit))
        .isLessThanOrEqualTo(limit);
  }

  /** Asserts that the median time is at most a percentage of the time of Fabric's push. */
  void assertTimeAtMost(int percent, PushMeasurement fabric) {
    long limit = fabric.lastNode.toMillis() * percent / 100;
    assertThat(lastNode.toMillis())
        .withFailMessage(
            "the median time to the last node is %s ms, but the limit is %s ms (%s%% of Fabric's)",
            lastNode.toMillis(), limit, percent)
        .isLessThanOrEqualTo(limit);
  }

  /** Fails with the first violation, if there is one. */
  static void assertNone(List<Violation> violations, String culprit) {
    if (!violations.isEmpty()) {
      Violation first = violations.getFirst();
      throw new AssertionError(
          String.format(
              Locale.ROOT,
              "%s breaks the invariant '%s' after %.1f s: %s",
              culprit,
              first.rule(),
              first.at().toMillis() / 1_000.0,
              first.detail()));
    }
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT, "%.1f copies, last node after %s ms", copies, lastNode.toMillis());
  }

  private record BlockAt(String node, long number) {}

  /** Counts pushed blocks. Pulled blocks travel in a different message type. */
  private static final class Pushes implements SimulationListener {
    private final Map<BlockAt, Integer> copies = new HashMap<>();
    private final Set<BlockAt> receivers = new HashSet<>();

    @Override
    public void sent(SentMessage sent) {
      if (sent.content() instanceof DataMessage block) {
        long number = block.payload().number();
        copies.merge(new BlockAt(sent.sender().name(), number), 1, Integer::sum);
        receivers.add(new BlockAt(sent.receiver(), number));
        receivers.add(new BlockAt(PUBLISHER, number));
      }
    }
  }
}
