// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.startup;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.peer.delivery.Stall;
import dev.hearsay.domain.peer.delivery.Stall.Cause;
import dev.hearsay.domain.time.Now;
import dev.hearsay.peer.channel.ChannelDiagnosis;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.channel.ChannelSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports each channel's {@link ChannelDiagnosis} once it has lasted, and logs when it changes.
 * Readiness, the admin API and the metrics all report the result, so they always agree.
 *
 * <p>The detector runs outside the channels' loops, so it also notices a loop that hangs. Call
 * {@link #observe} about once a second, from one thread at a time. The other methods are
 * thread-safe.
 */
@InternalApi
public final class StallDetector {

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /**
   * How long a channel may lack a source of blocks while its ledger does not grow. This is long
   * enough for an election, and ends before {@link Readiness} stops waiting for peers.
   */
  static final Duration GRACE_PERIOD = Readiness.TIMEOUT.minusSeconds(5);

  private final Map<ChannelLifecycle, Watch> watches = new HashMap<>();
  private volatile List<Stall> stalls = List.of();

  /** Returns the result of the last observation, with at most one entry per channel. */
  public List<Stall> stalls() {
    return stalls;
  }

  /**
   * Examines all channels.
   *
   * @param unusableBlocks one line for each join block that cannot be used
   */
  public void observe(
      List<String> unusableBlocks, List<ChannelLifecycle> channels, NodeView node, Now now) {
    watches.keySet().retainAll(Set.copyOf(channels));
    List<Stall> current = new ArrayList<>();
    if (!unusableBlocks.isEmpty()) {
      int others = unusableBlocks.size() - 1;
      String more = others == 0 ? "" : " (and " + others + " more, which the log lists)";
      current.add(new Stall(null, 0, Cause.JOIN_BLOCK_UNUSABLE, unusableBlocks.getFirst() + more));
    }
    for (ChannelLifecycle channel : channels) {
      watches
          .computeIfAbsent(channel, _ -> new Watch(now))
          .observe(channel, node, now)
          .ifPresent(current::add);
    }
    current.sort(Comparator.comparing(Stall::channelName));
    logChanges(current);
    stalls = List.copyOf(current);
  }

  private void logChanges(List<Stall> current) {
    Map<String, Cause> before = new TreeMap<>();
    stalls.forEach(stall -> before.put(stall.channelName(), stall.cause()));
    for (Stall stall : current) {
      if (before.remove(stall.channelName()) != stall.cause()) {
        LOG.warn("not ready: {}", stall.describe());
      }
    }
    before.forEach((channel, cause) ->
        LOG.info(
            "resolved: {}", channel.isEmpty() ? cause : cause + " in channel '" + channel + "'"));
  }

  /** The observations of one channel. */
  private static final class Watch {
    private CompletableFuture<Void> ping = CompletableFuture.completedFuture(null);
    private long height;

    /** The last time that the ledger grew or the channel was not stalled. */
    private long healthyNanos;

    /** The last time that the ledger grew or the channel's loop had answered its ping. */
    private long responsiveNanos;

    Watch(Now now) {
      this.healthyNanos = now.elapsedNanos();
    }

    Optional<Stall> observe(ChannelLifecycle channel, NodeView node, Now now) {
      ChannelSnapshot snapshot = channel.snapshot();
      boolean hasGrown = height != snapshot.position().height();
      height = snapshot.position().height();
      if (hasGrown || ping.isDone()) {
        responsiveNanos = now.elapsedNanos();
      }
      if (ping.isDone()) {
        ping = channel.ping().toCompletableFuture();
      }
      Optional<Stall> stall =
          new ChannelDiagnosis(snapshot, node, now.since(responsiveNanos), now).stall();
      if (hasGrown || stall.isEmpty()) {
        healthyNanos = now.elapsedNanos();
      }
      return stall.filter(it ->
          (it.cause() != Cause.NO_ORDERER && it.cause() != Cause.NO_PEERS)
              || now.hasPassed(GRACE_PERIOD, healthyNanos));
    }
  }
}
