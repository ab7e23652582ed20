// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.fault.FaultSchedule;
import dev.hearsay.testkit.scenario.ScenarioSettings.Blocks;
import dev.hearsay.testkit.simulation.BlockContent;
import java.time.Duration;

/**
 * The size and creation time of each block in a scenario, and the time that limited uplinks need to
 * carry those blocks. Every channel follows the same plan.
 */
final class BlockPlan {

  private static final int PERCENT = 100;

  /**
   * With commits, this many blocks hold one run of each size, so that nodes adapt to a size before
   * it changes.
   */
  private static final int CYCLE = 32;

  /** The minimum time allowed for a block to spread, which covers the latency of a few hops. */
  private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);

  private final ScenarioSettings settings;
  private final Blocks blocks;
  private final StrategyCost cost;

  /** The cumulative block sizes: index n holds the total bytes of the first n blocks. */
  private final long[] totals;

  /** Creates the plan; {@code randomness} chooses which blocks are small. */
  BlockPlan(ScenarioSettings settings, Randomness randomness) {
    this.settings = settings;
    this.blocks = settings.blocks();
    this.cost = StrategyCost.of(settings, settings.size().largestOrg(), blocks.bytes());
    this.totals = new long[blocks.count() + 1];
    int small = Math.min(Blocks.SMALL_BYTES, blocks.bytes());
    int phase = settings.commits() ? randomness.nextInt(CYCLE) : 0;
    for (int i = 0; i < blocks.count(); i++) {
      int rank =
          settings.commits() ? (phase + i) % CYCLE * PERCENT / CYCLE : randomness.nextInt(PERCENT);
      boolean isSmall = rank < blocks.smallPercent();
      totals[i + 1] = totals[i] + (isSmall ? small : blocks.bytes());
    }
  }

  /** Returns the size of a block's data. Block numbers start at 1. */
  int bytes(long number) {
    return (int) (totals[(int) number] - totals[(int) number - 1]);
  }

  /** Returns the size and kind of a block's data. Small blocks are never compressible. */
  BlockContent content(long number) {
    int bytes = bytes(number);
    return new BlockContent(bytes, blocks.isCompressible() && bytes == blocks.bytes());
  }

  // ---- when blocks are created

  /**
   * Returns the length of the phase in which blocks are created and faults occur. If blocks are
   * published as a continuous stream, the configured load determines the length. Otherwise, the
   * blocks are spread over the available time, and the phase is extended if block transfers would
   * overlap on limited uplinks.
   */
  Duration length(Duration available) {
    if (blocks.isStream()) {
      Duration forFaults =
          settings.faults().count() > 0 ? FaultSchedule.SHORTEST_TIME : Duration.ZERO;
      return longer(timeInStream(blocks.count()), forFaults);
    }
    return longer(available, spreadTime().multipliedBy(blocks.count()));
  }

  /**
   * Returns when a block is created within a phase of the given {@code length}. Indexes start at 0.
   */
  Duration timeOf(int index, Duration length) {
    return blocks.isStream()
        ? timeInStream(Math.min(index, blocks.count()))
        : length.multipliedBy(index).dividedBy(Math.max(1, blocks.count()));
  }

  private Duration timeInStream(int index) {
    return settings.links().timeToSend((double) totals[index] * PERCENT / blocks.loadPercent());
  }

  // ---- how long blocks may take; all times are zero on unlimited uplinks

  /** Returns how long it may take for one block per channel to reach every node. */
  Duration spreadTime() {
    return settings.links().areLimited()
        ? SHORTEST_PAUSE.plus(transferTime(blocks.bytes(), cost.spreadTime()))
        : Duration.ZERO;
  }

  /**
   * Returns the highest load that the dissemination strategy is guaranteed to sustain, as a
   * percentage of the uplink bandwidth.
   */
  int capacityPercent() {
    long oneCopy = settings.links().timeToSend(blocks.bytes()).toNanos();
    long allCopies = transferTime(blocks.bytes(), cost.busiestCopies()).toNanos();
    return (int) (PERCENT * oneCopy / Math.max(1, allCopies));
  }

  /**
   * Returns whether every block must arrive, which is the case when there are no faults and the
   * links can carry the load.
   */
  boolean mustBeLossless() {
    return settings.links().areLimited()
        && settings.isUndisturbed()
        && blocks.loadPercent() <= capacityPercent();
  }

  /**
   * Returns how long transfers may continue after a phase of the given {@code length}. This allows
   * time for the last block to spread and for an overloaded stream to clear its backlog. In a
   * scenario with faults, it also allows time for a single node to send every block to all other
   * nodes.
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
   * Returns how long a node takes to send {@code copies} copies of {@code bytes} bytes in each
   * channel. The rate is limited by the uplink and also by flow control, because each link can
   * carry at most one flow control window of data per round trip.
   */
  private Duration transferTime(long bytes, double copies) {
    if (!settings.links().areLimited()) {
      return Duration.ZERO;
    }
    double allBytes = (double) bytes * settings.size().channels();
    double windows = allBytes / settings.links().windowBytes() / fewestLinks();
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
