// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.testkit.memory.Traffic;
import dev.hearsay.testkit.scenario.ScenarioReport.Propagation;
import dev.hearsay.testkit.scenario.ScenarioReport.UplinkUse;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures how efficiently blocks use limited uplinks. Like a counter on a real network interface,
 * it counts every byte that nodes write between {@link #start} and {@link #stop}, including
 * heartbeats.
 */
final class UplinkMeter {

  private final Simulation simulation;
  private final ScenarioSettings settings;
  private final BlockPlan plan;
  private Map<String, Long> atStart = Map.of();
  private Map<String, Long> atStop = Map.of();

  UplinkMeter(Simulation simulation, ScenarioSettings settings, BlockPlan plan) {
    this.simulation = simulation;
    this.settings = settings;
    this.plan = plan;
  }

  void start() {
    atStart = bytesBySender();
  }

  void stop() {
    atStop = bytesBySender();
  }

  private Map<String, Long> bytesBySender() {
    Map<String, Long> bytes = new HashMap<>();
    for (Traffic traffic : simulation.network().traffic()) {
      bytes.merge(traffic.from(), traffic.bytes(), Long::sum);
    }
    return bytes;
  }

  /**
   * Returns the figures for the measured blocks.
   *
   * @param stream the channel whose throughput is reported
   */
  UplinkUse result(List<Propagation> measured, ChannelId stream) {
    long sent = 0;
    double busiest = 0;
    for (SimulatedNode node : simulation.nodes()) {
      long bytes = atStop.getOrDefault(node.name(), 0L) - atStart.getOrDefault(node.name(), 0L);
      long oneCopy =
          bytes(measured.stream().filter(block -> block.org().equals(node.org())).toList());
      sent += bytes;
      busiest = Math.max(busiest, ratio(bytes, oneCopy));
    }
    long needed =
        measured.stream()
            .mapToLong(block -> (long) plan.bytes(block.number()) * block.others())
            .sum();
    return new UplinkUse(
        settings.links().timeToSend(settings.blocks().bytes()),
        LatencySummary.ofLastNodes(
            measured.stream()
                .filter(block -> plan.bytes(block.number()) == settings.blocks().bytes())
                .toList()),
        ratio(sent, needed),
        busiest,
        carried(measured.stream().filter(block -> block.channel().equals(stream)).toList()));
  }

  private double carried(List<Propagation> blocks) {
    if (blocks.isEmpty()) {
      return 0;
    }
    long end =
        blocks.stream()
            .mapToLong(block -> block.published().plus(block.lastArrival()).toNanos())
            .max()
            .orElseThrow();
    long complete = bytes(blocks.stream().filter(Propagation::isComplete).toList());
    Duration busy = settings.links().timeToSend((double) complete / settings.size().orgs());
    return ratio(busy.toNanos(), end - blocks.getFirst().published().toNanos());
  }

  private long bytes(List<Propagation> blocks) {
    return blocks.stream().mapToLong(block -> plan.bytes(block.number())).sum();
  }

  private static double ratio(long dividend, long divisor) {
    return divisor == 0 ? 0 : (double) dividend / divisor;
  }
}
