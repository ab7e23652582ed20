// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.delivery;

import dev.hearsay.application.ledger.ChannelGossip;
import dev.hearsay.application.ledger.Follower;
import dev.hearsay.application.loop.LoopScope;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.block.missing.Arrival;
import dev.hearsay.domain.channel.BlockSupply;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.port.Metric;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches and publishes a channel's blocks while the leader's blocks are not arriving, whatever the
 * reason. Fetching a block twice is harmless, so this needs no election (ADR 45).
 *
 * <pre>
 *   following ── silence ─→ watching ── a block exists ─→ expecting ── it is late ─→ standing in
 *       ↑                      │                              │                          │
 *       └──────────────────────┴───── peers supply blocks ────┴──────────────────────────┘
 * </pre>
 *
 * <p>The standbys of an organization take turns in the order of their PKI-IDs, so normally only the
 * first one acts. Each state has its own scope, which ends the state's timers and connections.
 * Confined to the follower's loop.
 */
final class Standby {

  private static final Logger LOG = LoggerFactory.getLogger(ElectedDelivery.class);

  /** The silence before each standby's turn. It exceeds Fabric's default batch timeout of 2 s. */
  private static final Duration TURN = Duration.ofMillis(2_300);

  /** The least time that the leader, and each earlier standby, gets to start sending a block. */
  private static final Duration GRACE = Duration.ofMillis(300);

  /** The latest turn of a node that is behind its peers, because no peer will stand in for it. */
  private static final int MAX_TURNS_IF_BEHIND = 3;

  /**
   * Pulled blocks count as the leader's for this many turns in a row, because pushes can be lost.
   */
  private static final int MAX_TURNS_WITHOUT_PUSH = 2;

  /** If a block takes this long to download, the leader may still be downloading it too. */
  private static final Duration SLOW_DOWNLOAD = Duration.ofSeconds(1);

  private static final Duration PROBE_LENGTH = Duration.ofMillis(500);
  private static final Duration FIRST_PROBE_INTERVAL = Duration.ofSeconds(5);
  private static final int MAX_PROBE_DOUBLINGS = 3;

  private final ChannelDelivery.Source source;
  private final Follower ledger;
  private final ChannelGossip gossip;
  private final Supplier<OrderingService> orderers;
  private final Supplier<PkiId> leader;
  private final LoopScope scope;
  private LoopScope state;

  private Supplied supplied = new Supplied(0, 0, 0, 0);
  private int turnsWithoutPush;

  /** The standbys whose turns come before this node's. */
  private List<PkiId> ahead = List.of();

  /** The size from which blocks are slow to download, or 0 unless the latest block was slow. */
  private long slowBytes;

  /**
   * What peers had supplied when the silence began.
   *
   * @param appendedNanos the time of the ledger's last append
   * @param pushed the number of pushed blocks
   * @param advertised the height of the peers. A ledger that is still lower is catching up
   */
  private record Supplied(long height, long appendedNanos, long pushed, long advertised) {}

  Standby(
      ChannelDelivery.Source source,
      Follower ledger,
      ChannelGossip gossip,
      Supplier<OrderingService> orderers,
      Supplier<PkiId> leader,
      LoopScope scope) {
    this.source = source;
    this.ledger = ledger;
    this.gossip = gossip;
    this.orderers = orderers;
    this.leader = leader;
    this.scope = scope;

    this.state = scope.child();
    state.close();
  }

  /** Starts standing by, unless this node already is. */
  void start() {
    if (!state.isOpen()) {
      follow(nowNanos());
    }
  }

  void stop() {
    state.close();
  }

  /** Stands in without waiting for a late block, if this node is next in line. */
  void leaderDied() {
    inspect(
        /* exists= */ false,
        isArriving -> {
          if (ahead.isEmpty()) {
            new StandIn().start(/* afterDeath= */ true);
          }
        });
  }

  /** Returns the peers that should have supplied blocks before this node. */
  Set<PkiId> failedPeers() {
    return Stream.concat(ahead.stream(), Stream.of(leader.get())).collect(Collectors.toSet());
  }

  // ---- States

  private void follow(long silentSinceNanos) {
    nextState();
    supplied =
        new Supplied(
            ledger.height(), ledger.appendedNanos(), pushedBlocks(), gossip.advertisedHeight());
    long timeout = slowBytes > 0 ? perTurn(source.settings().lagTimeout()) : TURN.toNanos();
    unlessSupplied(silentSinceNanos + timeout, () -> awaitTurn(silentSinceNanos));
  }

  private void awaitTurn(long silentSinceNanos) {
    unlessArriving(
        /* exists= */ false,
        () -> {
          long left = silentSinceNanos + perTurn(TURN) - nowNanos();
          if (left > 0) {
            unlessSupplied(
                nowNanos() + Math.min(left, TURN.toNanos()), () -> awaitTurn(silentSinceNanos));
          } else {
            watch();
          }
        });
  }

  private void watch() {
    nextState();
    new OrdererWatch(source, gossip, ledger.height(), state, this::expect)
        .start(orderers.get().orderers());
    untilSupplied();
  }

  /**
   * Gives the leader time for a block that exists. A block for which the orderer had to wait is
   * new, so it gets more time. After an outage, the leader may still be backing off.
   */
  private void expect(Duration waited, boolean followsOutage) {
    nextState();
    if (waited.compareTo(TURN) > 0) {
      slowBytes = 0; // The channel was idle.
    }
    long grace = Math.clamp(waited.toNanos(), perTurn(GRACE), perTurn(TURN));
    long backoff = followsOutage ? source.settings().longestPause().minus(waited).toNanos() : 0;
    unlessSupplied(
        nowNanos() + grace + Math.max(0, backoff),
        () ->
            unlessArriving(
                ledger.height() == supplied.height(),
                () -> new StandIn().start(/* afterDeath= */ false)));
  }

  /** One period of fetching. It is reported once the node has a block that no peer delivered. */
  private final class StandIn implements ChannelDelivery.Supervisor {

    /** Whether the blocks that arrive may be the last ones of a dead leader. */
    private boolean ignoresPeers;

    private long pushed = pushedBlocks();
    private long downloadedBytes;
    private boolean hasAdded;
    private int probes;
    private long nextProbeNanos;

    void start(boolean afterDeath) {
      nextState();
      ignoresPeers = afterDeath;
      ChannelDelivery delivery = new ChannelDelivery(source, ledger, gossip, orderers);
      state.onClose(delivery::stop);
      state.after(TURN, this::check);
      delivery.start(/* isStatic= */ false, failedPeers(), this);
    }

    private void check() {
      if (ignoresPeers) {
        ignoresPeers = false;
        pushed = pushedBlocks();
      }
      unlessRelieved(/* isArriving= */ false, () -> state.after(TURN, this::check));
    }

    /** Pushes do not relieve a node that lacks the blocks before them. */
    private void unlessRelieved(boolean isArriving, Runnable action) {
      if ((isArriving || pushedBlocks() != pushed) && !ledger.hasGap() && !ignoresPeers) {
        turnsWithoutPush = 0;
        follow(nowNanos());
      } else {
        action.run();
      }
    }

    /** Leaves a slow link to the leader, unless this node has already waited for that reason. */
    @Override
    public void receiving(int bytes) {
      if (downloadedBytes == 0 && slowBytes == 0 && !hasAdded && !ignoresPeers) {
        state.after(
            SLOW_DOWNLOAD,
            () -> {
              if (downloadedBytes > 0 && !hasAdded) {
                slowBytes = downloadedBytes;
                follow(nowNanos());
              }
            });
      }
      downloadedBytes += bytes;
    }

    /**
     * A leader does not publish the blocks that it gets from this node. To find out whether the
     * leader has recovered, the node therefore holds back a block from time to time.
     */
    @Override
    public void received(Runnable proceed) {
      downloadedBytes = 0;
      if (hasAdded && nowNanos() < nextProbeNanos) {
        unlessRelieved(/* isArriving= */ false, proceed);
        return;
      }
      probes = hasAdded ? Math.min(probes + 1, MAX_PROBE_DOUBLINGS) : 0;
      nextProbeNanos = nowNanos() + (FIRST_PROBE_INTERVAL.toNanos() << probes);
      state.after(
          hasAdded ? PROBE_LENGTH : Duration.ZERO,
          () -> inspect(/* exists= */ false, isArriving -> unlessRelieved(isArriving, proceed)));
    }

    @Override
    public void added() {
      if (!hasAdded) {
        hasAdded = true;
        LOG.warn(
            "channel '{}': the leader's blocks are not arriving, so this node is standing in",
            gossip.channel());
        Metric.STANDING_IN.report(gossip.metrics(), gossip.channel(), 1);
        state.onClose(() -> {
          LOG.info("channel '{}': this node is no longer standing in", gossip.channel());
          Metric.STANDING_IN.report(gossip.metrics(), gossip.channel(), 0);
        });
      }
    }

    @Override
    public void ended() {
      state.execute(() -> follow(nowNanos()));
    }
  }

  private void nextState() {
    state.close();
    state = scope.child();
  }

  // ---- Waiting

  /** Runs an action at a deadline, unless peers supply a block first. */
  private void unlessSupplied(long deadlineNanos, Runnable action) {
    state.after(
        Duration.ofNanos(Math.clamp(deadlineNanos - nowNanos(), 0, TURN.toNanos())),
        () -> {
          if (ledger.height() != supplied.height()
              && (!lacksPushes() || turnsWithoutPush < MAX_TURNS_WITHOUT_PUSH)) {
            endSilence();
          } else if (nowNanos() < deadlineNanos) {
            unlessSupplied(deadlineNanos, action);
          } else {
            action.run();
          }
        });
  }

  /** Returns whether no block was pushed, although the node is not catching up. */
  private boolean lacksPushes() {
    return source.gossipsBlocks()
        && pushedBlocks() == supplied.pushed()
        && !BlockNumbers.isBelow(ledger.height(), supplied.advertised());
  }

  /** Starts over. Blocks that have become more frequent or smaller are no longer slow. */
  private void endSilence() {
    turnsWithoutPush = lacksPushes() ? turnsWithoutPush + 1 : 0;
    long blocks = ledger.height() - supplied.height();
    long interval = (ledger.appendedNanos() - supplied.appendedNanos()) / blocks;
    if (interval < TURN.toNanos() || ledger.appendedBytes() < slowBytes) {
      slowBytes = 0;
    }
    follow(ledger.appendedNanos());
  }

  private void untilSupplied() {
    unlessSupplied(nowNanos() + TURN.toNanos(), this::untilSupplied);
  }

  /**
   * Runs an action as soon as the next block is not arriving, unless peers supply a block first.
   */
  private void unlessArriving(boolean exists, Runnable action) {
    inspect(
        exists,
        isArriving -> {
          if (isArriving) {
            unlessSupplied(nowNanos() + GRACE.toNanos(), () -> unlessArriving(exists, action));
          } else {
            action.run();
          }
        });
  }

  /** Asks the node whether the next block is arriving, and which standbys are ahead. */
  private void inspect(boolean exists, Consumer<Boolean> action) {
    state.when(
        gossip.request(new Command.InspectSupply(gossip.channel(), ledger.height(), exists)),
        reply -> {
          BlockSupply supply =
              reply instanceof Reply.Supply(var known)
                  ? known
                  : new BlockSupply(Arrival.MISSING, List.of());
          PkiId self = gossip.view().self().pkiId();
          ahead =
              supply.standbys().stream()
                  .filter(peer -> peer.compareTo(self) < 0 && !peer.equals(leader.get()))
                  .toList();
          action.accept(supply.arrival() != Arrival.MISSING);
        },
        outsideChannel -> follow(nowNanos()));
  }

  /** Returns a duration in nanoseconds, multiplied by this node's place in line. */
  private long perTurn(Duration duration) {
    int turns = ahead.size() + 1;
    return duration.toNanos() * (isBehind() ? Math.min(turns, MAX_TURNS_IF_BEHIND) : turns);
  }

  private boolean isBehind() {
    return ledger.hasGap() || BlockNumbers.isBelow(ledger.height(), gossip.advertisedHeight());
  }

  private long pushedBlocks() {
    return gossip.view().channel(gossip.channel()).map(ChannelView::pushedBlocks).orElse(0L);
  }

  private long nowNanos() {
    return scope.now().elapsedNanos();
  }
}
