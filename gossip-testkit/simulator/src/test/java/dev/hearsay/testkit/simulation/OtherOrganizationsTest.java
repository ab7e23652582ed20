// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.SimulatedChannel.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.message.Content;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An organization without a source gets blocks quickly, and one with a source fetches nothing. */
@Tag("slow")
final class OtherOrganizationsTest {
  private static final Duration STEP = Duration.ofMillis(10);

  private final Simulation simulation = Networks.empty(1);
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private final Map<Long, Duration> published = new HashMap<>();
  private final Map<SimulatedNode, Long> heights = new HashMap<>();
  private final List<Duration> delays = new ArrayList<>();
  private int blocksBetweenOrgs;

  private SimulatedChannel form(Duration lifetime) {
    NodeSettings defaults = NodeSettings.defaults();
    BlockSettings.Store store = defaults.channels().blocks().store();
    BlockSettings blocks =
        defaults
            .channels()
            .blocks()
            .with(values ->
                values.store =
                    new BlockSettings.Store(store.maxBytes(), lifetime, store.maxBlockCount()));
    for (int number = 0; number < 4; number++) {
      SimulatedNode node =
          simulation.add("peer" + number, number < 2 ? Networks.ORG1 : Networks.ORG2);
      node.configure(defaults.with(defaults.channels().with(values -> values.blocks = blocks)));
      node.start();
      nodes.add(node);
    }
    simulation.bootstrap(nodes.get(1), nodes.get(0));
    simulation.bootstrap(nodes.get(3), nodes.get(2));
    simulation.listen(
        new SimulationListener() {
          @Override
          public void sent(SentMessage message) {
            if (!message.isWithinOrg()
                && message.content() instanceof Content.RemoteStateResponse(var payloads)) {
              blocksBetweenOrgs += payloads.size();
            }
          }
        });
    return SimulatedChannel.form(simulation, nodes, Duration.ofMinutes(1));
  }

  /** Lets time pass, during which each node commits the blocks that it has. */
  private void run(Duration length) {
    for (long step = length.dividedBy(STEP); step > 0; step--) {
      simulation.run(STEP);
      nodes.forEach(this::commit);
    }
  }

  private void commit(SimulatedNode node) {
    long before = heights.getOrDefault(node, 1L);
    Set<Long> received = Set.copyOf(Networks.blocksAt(node));
    long height =
        LongStream.iterate(before, number -> number + 1)
            .dropWhile(received::contains)
            .findFirst()
            .orElseThrow();
    if (height > before) {
      heights.put(node, height);
      node.command(new Command.UpdateLedgerHeight(CHANNEL, height));
    }
    for (long number = before; number < height && node.org().equals(Networks.ORG2); number++) {
      delays.add(simulation.elapsed().minus(Objects.requireNonNull(published.get(number))));
    }
  }

  private void publish(SimulatedChannel channel, SimulatedNode source, long number) {
    published.putIfAbsent(number, simulation.elapsed());
    channel.publish(source, number);
  }

  private SimulatedChannel start(Duration lifetime) {
    SimulatedChannel channel = form(lifetime);
    nodes.forEach(node -> node.command(new Command.UpdateLedgerHeight(CHANNEL, 1)));
    return channel;
  }

  @ParameterizedTest
  @CsvSource({"PT0.2S, PT400S", "PT1S, PT400S", "PT3S, PT400S", "PT1S, PT24H"})
  void organizationWithoutASourceGetsBlocksWithinASecond(Duration interval, Duration lifetime) {
    SimulatedChannel channel = start(lifetime);
    long blocks = Duration.ofMinutes(1).dividedBy(interval);
    for (long number = 1; number <= blocks; number++) {
      publish(channel, nodes.getFirst(), number);
      run(interval);
    }
    run(Duration.ofSeconds(1));

    assertThat(delays).hasSize(2 * (int) blocks).allMatch(delay -> delay.toSeconds() < 10);
    assertThat(delays.stream().sorted().toList().get(delays.size() / 2))
        .isLessThan(Duration.ofSeconds(1));
  }

  @ParameterizedTest
  @CsvSource({"true, PT0S", "false, PT0S", "true, PT30S", "false, PT30S"})
  void organizationWithASourceThatIsASecondLateFetchesNothing(boolean isGossiped, Duration outage) {
    SimulatedChannel channel = start(Duration.ofSeconds(400));
    List<SimulatedNode> sources = nodes.subList(2, isGossiped ? 3 : 4);
    long number = 1;
    for (; number <= 5; number++) {
      deliver(channel, sources, number, isGossiped);
    }
    for (long second = 0; second < outage.toSeconds(); second++) {
      deliver(channel, List.of(), number++, isGossiped);
    }
    run(Duration.ofSeconds(10));
    assertThat(heights.values()).containsOnly(number);
    assertThat(blocksBetweenOrgs > 0).isEqualTo(outage.isPositive());

    blocksBetweenOrgs = 0;
    for (int count = 0; count < 30; count++) {
      deliver(channel, sources, number++, isGossiped);
    }
    assertThat(blocksBetweenOrgs).isZero();
  }

  /** Without block gossip, a node reports only that its ledger has the block. */
  private void deliver(
      SimulatedChannel channel, List<SimulatedNode> late, long number, boolean isGossiped) {
    publish(channel, nodes.getFirst(), number);
    run(Duration.ofSeconds(1));
    for (SimulatedNode source : late) {
      if (isGossiped) {
        publish(channel, source, number);
      } else {
        source.command(new Command.OrdererDelivers(CHANNEL));
        source.command(new Command.UpdateLedgerHeight(CHANNEL, number + 1));
        heights.put(source, number + 1);
      }
    }
  }
}
