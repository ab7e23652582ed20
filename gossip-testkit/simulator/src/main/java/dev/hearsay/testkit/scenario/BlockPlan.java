// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.fault.FaultSchedule;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.testkit.scenario.ScenarioSettings.Blocks;
import java.time.Duration;

/**
 * The size and the creation time of each block of a scenario, and how much time limited uplinks
 * need for these blocks. Every channel follows the same plan.
 */
final class BlockPlan {

  private static final int PERCENT = 100;

  /** Covers the latency of a few hops. */
  private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);

  private final ScenarioSettings settings;
  private final Blocks blocks;
  private final StrategyCost cost;

  /** At index n, the bytes of the first n blocks together. */
  private final long[] totals;

  /** Creates the plan; {@code randomness} chooses which blocks are small. */
  BlockPlan(ScenarioSettings settings, Randomness randomness) {
    this.settings = settings;
    this.blocks = settings.blocks();
    this.cost = StrategyCost.of(settings, settings.size().largestOrg(), blocks.bytes());
    this.totals = new long[blocks.count() + 1];
    int small = Math.min(Blocks.SMALL_BYTES, blocks.bytes());
    for (int i = 0; i < blocks.count(); i++) {
      boolean isSmall = randomness.nextInt(PERCENT) < blocks.smallPercent();
      totals[i + 1] = totals[i] + (isSmall ? small : blocks.bytes());
    }
  }

  /** The size of the data in a block; numbers start at 1. */
  int bytes(long number) {
    return (int) (totals[(int) number] - totals[(int) number - 1]);
  }

  // ---- when blocks are created

  /**
   * The length of the phase with blocks and faults. A stream takes as long as its load dictates.
   * Single blocks use the available time, or more if they would overlap on limited uplinks.
   */
  Duration length(Duration available) {
    if (blocks.isStream()) {
      Duration forFaults =
          settings.faults().count() > 0 ? FaultSchedule.SHORTEST_TIME : Duration.ZERO;
      return longer(timeInStream(blocks.count()), forFaults);
    }
    return longer(available, spreadTime().multipliedBy(blocks.count()));
  }

  /** When a block is created within a phase of {@code length}; indexes start at 0. */
  Duration timeOf(int index, Duration length) {
    return blocks.isStream()
        ? timeInStream(Math.min(index, blocks.count()))
        : length.multipliedBy(index).dividedBy(Math.max(1, blocks.count()));
  }

  private Duration timeInStream(int index) {
    return settings.links().timeToSend((double) totals[index] * PERCENT / blocks.loadPercent());
  }

  // ---- how long blocks may take; all times are zero on unlimited uplinks

  /** How long one block in each channel may take to reach every node. */
  Duration spreadTime() {
    return settings.links().areLimited()
        ? SHORTEST_PAUSE.plus(transferTime(blocks.bytes(), cost.spreadTime()))
        : Duration.ZERO;
  }

  /** The highest load, in percent of the uplink, that the strategy is certain to carry. */
  int capacityPercent() {
    long oneCopy = settings.links().timeToSend(blocks.bytes()).toNanos();
    long allCopies = transferTime(blocks.bytes(), cost.busiestCopies()).toNanos();
    return (int) (PERCENT * oneCopy / Math.max(1, allCopies));
  }

  /** Whether nothing excuses a lost block: there are no faults, and the links carry the load. */
  boolean mustBeLossless() {
    return settings.links().areLimited()
        && settings.isUndisturbed()
        && blocks.loadPercent() <= capacityPercent();
  }

  /**
   * How long transfers may continue after a phase of {@code length}: the last block spreads, a
   * stream above capacity clears its backlog, and after faults a single node may have to send every
   * block to all other nodes.
   */
  Duration drainTime(Duration length) {
    long total = totals[blocks.count()];
    Duration backlog = transferTime(total, cost.busiestCopies()).minus(length);
    Duration catchUp =
        settings.isUndisturbed()
            ? Duration.ZERO
            : transferTime(total, cost.busiestCopies() + settings.size().largestOrg());
    return spreadTime().plus(longer(backlog, Duration.ZERO)).plus(catchUp);
  }

  /**
   * The time in which a node sends {@code copies} of so many bytes in each channel. Besides the
   * uplink, the windows limit the rate: each link carries one window per round trip.
   */
  private Duration transferTime(long bytes, double copies) {
    if (!settings.links().areLimited()) {
      return Duration.ZERO;
    }
    double allBytes = (double) bytes * settings.size().channels();
    double windows = allBytes / MemoryNetwork.DEFAULT_WINDOW_BYTES / fewestLinks();
    double roundTripNanos = 2.0 * settings.links().longestLatency().toNanos();
    return longer(
        settings.links().timeToSend(allBytes * copies),
        Duration.ofNanos((long) (windows * roundTripNanos)));
  }

  private int fewestLinks() {
    ScenarioSettings.Size size = settings.size();
    int members = size.insiders() > 0 ? size.insiders() : size.nodes() / size.orgs();
    return Math.max(1, members - size.late() - 1);
  }

  private static Duration longer(Duration one, Duration other) {
    return one.compareTo(other) >= 0 ? one : other;
  }
}
