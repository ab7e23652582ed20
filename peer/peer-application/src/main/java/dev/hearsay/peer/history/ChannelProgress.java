// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.history;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.base.WorkMeter;
import dev.hearsay.application.base.WorkMeter.Reading;
import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The progress of a channel's long work, for the log and the admin API. Every count follows from
 * positions in the ledger, so it continues after a restart. Each task is confined to the loop that
 * runs it, and {@link #readings} is thread-safe.
 *
 * <p>The total of a catch-up is the highest reported height. The total of every other task is the
 * ledger's height when the node started, although a search may end earlier. After a restart, a
 * search goes back to the last verified block.
 */
public final class ChannelProgress {

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  /** The kinds of long work. The admin API reports their names. */
  public enum Task {
    /** Extending the ledger to the highest height that a peer or an orderer reports. */
    CATCH_UP("catching up", 5),
    /** Fetching the blocks that precede the ledger. */
    BACKFILL("backfilling old blocks", 0),
    /** Reading backfilled blocks to find the configuration that verifies them. */
    CONFIGURATION_SEARCH("searching old blocks for a configuration", 5),
    /** Verifying the signatures of backfilled blocks. */
    SIGNATURE_AUDIT("verifying the signatures of old blocks", 0);

    private final String activity;
    private final Duration quietTime;

    Task(String activity, int quietSeconds) {
      this.activity = activity;
      this.quietTime = Duration.ofSeconds(quietSeconds);
    }

    /** Returns a phrase like {@code catching up}, for the log and the CLI. */
    public String activity() {
      return activity;
    }
  }

  private final ChannelId channel;
  private final Map<Task, WorkMeter> meters = new EnumMap<>(Task.class);
  private boolean isCatchingUp;

  /** Creates an instance with no work in progress. */
  public ChannelProgress(ChannelId channel) {
    this.channel = channel;
    for (Task task : Task.values()) {
      meters.put(task, new WorkMeter("blocks", task.quietTime));
    }
  }

  /** Returns the tasks in progress, in the order of their constants. */
  public Map<Task, Reading> readings() {
    Map<Task, Reading> readings = new EnumMap<>(Task.class);
    meters.forEach((task, meter) -> meter.reading().ifPresent(last -> readings.put(task, last)));
    return readings;
  }

  /** Returns a text like {@code 1500 to go, 25% (500 of 2000 blocks), 10 blocks/s, …}. */
  public static String describe(Reading reading) {
    return Long.toUnsignedString(reading.remaining()) + " to go, " + reading.describe();
  }

  /** Records the progress of a task, or that the task is not running. */
  void report(Task task, boolean isRunning, long done, long total, Now now) {
    WorkMeter meter = Objects.requireNonNull(meters.get(task));
    if (isRunning) {
      meter
          .update(done, total, now)
          .ifPresent(
              due -> LOG.info("channel '{}': {}, {}", channel, task.activity, describe(due)));
    } else {
      meter.stop();
    }
  }

  /** Reports {@link Task#CATCH_UP} from now on, wherever the blocks come from. */
  public void watchCatchUp(ChannelLedger ledger, OrdererHeight orderers, HistoryPorts ports) {
    long before = ledger.height();
    ports
        .loop()
        .after(
            CHECK_INTERVAL,
            () -> {
              long target = higher(orderers.reported(), heightInGossip(ports.gossip()));
              reportCatchUp(before, ledger.height(), target, ports.now());
              watchCatchUp(ledger, orderers, ports);
            });
  }

  private long heightInGossip(ChannelGossip gossip) {
    long proven = gossip.view().channel(channel).map(ChannelView::provenHeight).orElse(0L);
    return higher(proven, gossip.advertisedHeight());
  }

  /**
   * A catch-up begins with a block, so that a false claim on an idle channel reports nothing. On a
   * busy channel, the ledger may lack as many blocks as it commits between two checks.
   */
  private void reportCatchUp(long before, long height, long target, Now now) {
    long growth = isBelow(before, height) ? height - before : 0;
    long margin = higher(OrdererHeight.TOLERANCE, growth);
    Reading last = readings().get(Task.CATCH_UP);
    // A catch-up that has been reported lasts until the ledger reaches its last total.
    boolean isFinishing = last != null && isBelow(height, last.total()) && isBelow(height, target);
    isCatchingUp =
        isFinishing || (isBelow(height + margin, target) && (isCatchingUp || growth != 0));
    report(Task.CATCH_UP, isCatchingUp, height, target, now);
    if (!isCatchingUp && last != null && !isBelow(height, last.total())) {
      LOG.info("channel '{}' has caught up at height {}", channel, Long.toUnsignedString(height));
    }
  }
}
