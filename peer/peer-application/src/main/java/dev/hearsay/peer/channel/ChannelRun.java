// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.channel;

import dev.hearsay.application.eventloop.EventLoop;
import dev.hearsay.application.eventloop.LoopScope;
import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.application.follower.CommitTarget;
import dev.hearsay.application.follower.Follower;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.peer.channel.ChannelLifecycle.Node;
import dev.hearsay.peer.commit.CommitListener;
import dev.hearsay.peer.commit.Committer;
import dev.hearsay.peer.delivery.ChannelCandidate;
import dev.hearsay.peer.delivery.ChannelDelivery;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import dev.hearsay.peer.history.Backfill;
import dev.hearsay.peer.history.BackfillStatus;
import dev.hearsay.peer.history.CatchUp;
import dev.hearsay.peer.history.ChannelProgress;
import dev.hearsay.peer.history.HistoryPorts;
import dev.hearsay.peer.history.OrdererHeight;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state machines that work on one channel for one node: a {@link Follower} that commits blocks,
 * and those that fetch blocks from orderers and peers. They share the follower's scope, so they all
 * stop together. A run is never restarted; {@link ChannelLifecycle} creates a new one.
 *
 * <p>Confined to the channel's loop, except that backfilling has its own loop. The accessors are
 * thread-safe, and, like {@link #snapshot}, still work after the run has ended.
 */
final class ChannelRun {

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final Node by;
  private final ChannelId channel;
  private final Committer committer;
  private final EventLoop loop;
  private final EventLoop historyLoop;
  private final Consumer<ChannelRun> onGapClosed;
  private final ChannelProgress progress;
  private final ChannelGossip gossip;
  private final Follower follower;

  private @Nullable ChannelCandidate candidate;
  private @Nullable ChannelDelivery delivery;

  /** Whether this node's last leadership has ended because no orderer was reachable. */
  private boolean hasSteppedDown;

  private long leadingSinceNanos;

  private @Nullable CatchUp catchUp;
  private @Nullable OrdererHeight ordererHeight;

  /** Set on the loop of old blocks. */
  private volatile @Nullable Backfill backfill;

  /**
   * Attaches a node to the committer. The callbacks run on the channel's loop.
   *
   * @param onStop called when the follower has stopped, with the failure if there was one
   * @param onGapClosed called if backfilling has closed a gap above the join block. The
   *     configurations after that gap are checked only when the next run attaches
   * @param onBlock called for each block before any listener, because one action can commit many
   *     blocks, and a listener may hang
   */
  ChannelRun(
      Node by,
      ChannelId channel,
      Committer committer,
      EventLoop loop,
      EventLoop historyLoop,
      BiConsumer<ChannelRun, Optional<Throwable>> onStop,
      Consumer<ChannelRun> onGapClosed,
      Runnable onBlock) {
    this.by = by;
    this.channel = channel;
    this.committer = committer;
    this.loop = loop;
    this.historyLoop = historyLoop;
    this.onGapClosed = onGapClosed;
    this.progress = new ChannelProgress(channel);
    this.gossip = by.gossip().apply(channel);
    List<CommitListener> listeners = new ArrayList<>(by.listeners());
    listeners.addFirst(
        new CommitListener.Ignoring() {
          @Override
          public void committing(ChannelId name, long number, Bytes block) {
            onBlock.run();
          }
        });
    CommitTarget target = committer.attach(gossip, by.ports().crypto(), listeners);
    this.follower = new Follower(target, gossip, loop, cause -> onStop.accept(this, cause));
  }

  /** Has the node join the channel, starts fetching, and then calls {@code onStarted}. */
  void start(Runnable onStarted) {
    follower.scope().run(() -> join(onStarted));
  }

  private void join(Runnable onStarted) {
    follower.start();
    gossip.serve(committer.verified());
    follower.requireBlocks();
    if (committer.isMember()) {
      follower.join(committer.config());
    }
    follower.then(() -> {
      startFetching();
      committer.backfillable().ifPresentOrElse(this::startBackfill, this::reportNoBackfill);
      onStarted.run();
    });
  }

  private void startFetching() {
    DeliveryClientSettings settings = by.delivery();
    switch (settings.leadership()) {
      case NONE -> {}
      case STATIC -> lead(/* isStatic= */ true, Set.of(), () -> {});
      case ELECTED -> {
        ChannelCandidate started =
            new ChannelCandidate(
                follower,
                gossip,
                settings.election(),
                source(),
                this::orderers,
                (failed, gaveUp) -> lead(/* isStatic= */ false, failed, gaveUp),
                this::resign);
        candidate = started;
        started.start();
      }
    }
    follower
        .scope()
        .keepRunning(
            "channel '" + channel + "': stopped fetching missing blocks, and will retry",
            own -> {
              CatchUp started = new CatchUp(committer, follower, ports(own));
              catchUp = started;
              started.start();
            });
    follower
        .scope()
        .keepRunning(
            "channel '" + channel + "': stopped tracking its height, and will retry",
            own -> trackHeight(ports(own)));
  }

  private void trackHeight(HistoryPorts ports) {
    OrdererHeight orderers =
        new OrdererHeight(committer, follower, by.ports().format(), this::delivery, ports);
    ordererHeight = orderers;
    orderers.start();
    progress.watchCatchUp(committer, orderers, ports);
  }

  private ChannelDelivery.Source source() {
    DeliveryClientSettings settings = by.delivery();
    return new ChannelDelivery.Source(
        by.ports().crypto(), by.orderers(), settings.timeouts(), settings.gossipsBlocks());
  }

  private OrderingService orderers() {
    return by.delivery().overridden(committer.orderers());
  }

  private void lead(boolean isStatic, Set<PkiId> failed, Runnable gaveUp) {
    ChannelDelivery started = new ChannelDelivery(source(), follower, gossip, this::orderers);
    delivery = started;
    leadingSinceNanos = follower.scope().now().elapsedNanos();
    started.start(
        isStatic,
        failed,
        new ChannelDelivery.Supervisor() {
          @Override
          public void ended() {
            hasSteppedDown = true;
            delivery = null;
            gaveUp.run();
          }

          @Override
          public long reportedHeight() {
            return ordererHeight == null ? 0 : ordererHeight.reported();
          }
        });
  }

  private void resign() {
    if (delivery != null) {
      hasSteppedDown = false; // Another peer has taken over from a leader that had not given up.
    }
    delivery().ifPresent(ChannelDelivery::stop);
    delivery = null;
  }

  /** Logs no warning, because a custom ledger does not have to support backfill. */
  private void reportNoBackfill() {
    if (by.ports().ledgers().backfills() && committer.lacksOldBlocks()) {
      LOG.info(
          "channel '{}': old blocks are not backfilled, because the ledger or its wrapper does"
              + " not implement BackfillableLedger",
          channel);
    }
  }

  private void startBackfill(BackfillableLedger ledger) {
    LoopScope root = new LoopScope(historyLoop, fatal -> loop.execute(() -> follower.abort(fatal)));
    follower.scope().onClose(() -> historyLoop.execute(root::close));
    String error = "channel '" + channel + "': stopped fetching old blocks, and will retry";
    root.execute(() -> root.keepRunning(error, history -> startBackfill(ledger, history)));
  }

  private void startBackfill(BackfillableLedger ledger, LoopScope history) {
    Backfill started =
        new Backfill(
            ledger, committer, committer.verified(), by.ports().format(), progress, ports(history));
    backfill = started;
    Optional<Semaphore> turns =
        Optional.of(by.backfillTurns()).filter(permits -> by.ports().ledgers().backfills());
    started.start(turns, this::areConfigurationsProven);
  }

  /**
   * Returns whether the audit may continue. If the configurations have to be proven first, reports
   * the closed gap, which ends this run. Called on the loop of old blocks.
   */
  private boolean areConfigurationsProven() {
    if (!committer.canProveConfigurations()) {
      return true;
    }
    follower.scope().execute(() -> onGapClosed.accept(this));
    return false;
  }

  private HistoryPorts ports(LoopScope on) {
    return new HistoryPorts(
        on, gossip, by.ports().crypto(), by.delivery(), by.orderers(), by.batchMemory());
  }

  private Optional<ChannelDelivery> delivery() {
    return Optional.ofNullable(delivery);
  }

  /** Returns the current state of the state machines on the channel's loop. */
  ChannelSnapshot.Run snapshot() {
    return new ChannelSnapshot.Run(
        role(),
        catchUp == null || catchUp.acceptsCertificate(),
        follower.problem(),
        catchUp != null && catchUp.isNextOversized(),
        ordererHeight == null ? "" : ordererHeight.startupProblem().orElse(""),
        delivery == null ? null : delivery.view(),
        delivery == null ? "" : delivery.reportedOutage(),
        candidate != null && candidate.isWatchingOrderer(),
        hasSteppedDown,
        leadingSinceNanos,
        by.delivery().timeouts().connectTimeout());
  }

  private ChannelSnapshot.Role role() {
    if (by.delivery().leadership() == DeliveryClientSettings.Leadership.NONE) {
      return ChannelSnapshot.Role.RECEIVER;
    }
    return candidate != null && !candidate.isDefeated()
        ? ChannelSnapshot.Role.CANDIDATE
        : ChannelSnapshot.Role.STATIC_LEADER_OR_FOLLOWER;
  }

  // ---- Accessors

  boolean isLedgerOptional() {
    return by.ports().ledgers().isOptional();
  }

  ChannelGossip gossip() {
    return gossip;
  }

  Follower follower() {
    return follower;
  }

  ChannelProgress progress() {
    return progress;
  }

  BackfillStatus backfill() {
    Backfill current = backfill;
    return current == null ? BackfillStatus.NONE : current.status();
  }
}
