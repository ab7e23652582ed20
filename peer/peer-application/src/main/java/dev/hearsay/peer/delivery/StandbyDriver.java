// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.delivery;

import dev.hearsay.application.eventloop.LoopScope;
import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.application.follower.Follower;
import dev.hearsay.application.log.RepeatFilter;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.block.missing.Arrival;
import dev.hearsay.domain.channel.BlockSupply;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.peer.delivery.OrdererSelector;
import dev.hearsay.domain.peer.delivery.OrdererWatch;
import dev.hearsay.domain.peer.election.Standby;
import dev.hearsay.domain.peer.election.StandbyOwner;
import dev.hearsay.domain.peer.election.StandbyTimer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a {@link Standby} to the ledger, the gossip node and the orderers, and makes no
 * decisions of its own. Confined to the follower's loop.
 */
final class StandbyDriver implements StandbyOwner, ChannelDelivery.Supervisor {

  private static final Logger LOG = LoggerFactory.getLogger(StandbyDriver.class);

  private final ChannelDelivery.Source source;
  private final Follower ledger;
  private final ChannelGossip gossip;
  private final Supplier<OrderingService> orderers;
  private final Supplier<PkiId> leader;
  private final LoopScope scope;
  private final Standby standby;
  private final Queue<Runnable> heldBlocks = new ArrayDeque<>();

  /** Shared by all watches and deliveries, so that none of them resets an orderer's backoff. */
  private final OrdererSelector selector;

  private final OrdererWatch watch;

  /** In a channel with sparse blocks, a node may stand in once per block. */
  private final RepeatFilter<ChannelId> warnings = new RepeatFilter<>(Duration.ofMinutes(1), 1);

  private boolean hasWarned;
  private @Nullable ChannelDelivery delivery;

  /** The other standbys, as of the last inspection. */
  private List<PkiId> standbys = List.of();

  StandbyDriver(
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
    this.selector = new OrdererSelector(source.settings(), scope.randomness());
    this.watch =
        OrdererWatches.connect(
            gossip.channel(), source.clients().get(), selector, scope, new WatchEvents());
    this.standby =
        new Standby(source.settings(), source.gossipsBlocks(), this, scope.timers(this::expired));
    scope.onClose(standby::stop);
  }

  Standby standby() {
    return standby;
  }

  OrdererWatch watch() {
    return watch;
  }

  private void expired(StandbyTimer timer) {
    standby.timer(timer, scope.now());
  }

  List<PkiId> standbys() {
    return standbys;
  }

  /** Asks the node which peers advertise that they stand by, and then runs an action. */
  void refreshStandbys(Runnable then) {
    ask(/* exists= */ false, arrival -> then.run(), /* onFailure= */ () -> {});
  }

  /** Returns the peers that should have supplied blocks before this node. */
  Set<PkiId> failedPeers() {
    Set<PkiId> failed = new HashSet<>(ahead());
    failed.add(leader.get());
    return failed;
  }

  // ---- What the standby asks for

  @Override
  public Supply supply() {
    return new Supply(
        ledger.height(),
        ledger.appendedNanos(),
        ledger.appendedBytes(),
        ledger.hasGap(),
        gossip.view().channel(gossip.channel()).map(ChannelView::pushedBlocks).orElse(0L),
        gossip.advertisedHeight());
  }

  @Override
  public Set<PkiId> ahead() {
    PkiId self = gossip.view().self().pkiId();
    return standbys.stream()
        .filter(peer -> peer.compareTo(self) < 0 && !peer.equals(leader.get()))
        .collect(Collectors.toSet());
  }

  @Override
  public void inspect(long epoch, boolean exists) {
    ask(
        exists,
        arrival -> standby.inspected(epoch, arrival != Arrival.MISSING, scope.now()),
        () -> standby.restart(scope.now()));
  }

  private void ask(boolean exists, Consumer<Arrival> action, Runnable onFailure) {
    scope.when(
        gossip.request(new Command.InspectSupply(gossip.channel(), ledger.height(), exists)),
        reply -> {
          BlockSupply supply =
              reply instanceof Reply.Supply(var known)
                  ? known
                  : new BlockSupply(Arrival.MISSING, null, /* isDenied= */ false, List.of());
          standbys = supply.standbys();
          action.accept(supply.arrival());
        },
        outsideChannel -> onFailure.run());
  }

  @Override
  public void startWatching(long number) {
    watch.start(number, orderers.get().orderers(), scope.now());
  }

  @Override
  public void stopWatching() {
    watch.stop();
  }

  @Override
  public void startFetching() {
    delivery = new ChannelDelivery(source, ledger, gossip, orderers, selector);
    delivery.start(/* isStatic= */ false, failedPeers(), this);
  }

  @Override
  public void releaseBlocks() {
    while (!heldBlocks.isEmpty()) {
      heldBlocks.remove().run();
    }
  }

  @Override
  public boolean isPublishing() {
    return delivery != null && delivery.isPublishing();
  }

  @Override
  public void stopFetching() {
    heldBlocks.clear();
    Objects.requireNonNull(delivery).stop();
    delivery = null;
  }

  @Override
  public void standingIn(boolean isStandingIn) {
    if (hasWarned) {
      LOG.info("channel '{}': this node is no longer standing in", gossip.channel());
    }
    hasWarned =
        isStandingIn && warnings.tryPass(gossip.channel(), scope.now().elapsedNanos()).isPresent();
    if (hasWarned) {
      LOG.warn(
          "channel '{}': the leader's blocks are not arriving, so this node is standing in",
          gossip.channel());
    }
    gossip.metrics().on(new GossipEvent.StandingIn(gossip.channel(), isStandingIn));
  }

  // ---- What the delivery reports

  @Override
  public void receiving(int bytes) {
    standby.receiving(bytes, scope.now());
  }

  @Override
  public void received(Runnable proceed) {
    heldBlocks.add(proceed);
    standby.received(scope.now());
  }

  @Override
  public void added() {
    standby.added(scope.now());
  }

  @Override
  public void ended() {
    ChannelDelivery ended = delivery;
    scope.execute(() -> {
      if (Objects.equals(delivery, ended)) {
        standby.restart(scope.now());
      }
    });
  }

  // ---- What the watch reports

  private final class WatchEvents implements OrdererWatch.Listener {
    @Override
    public void exists(OrdererWatch.Answer answer) {
      standby.exists(answer.waited(), answer.followsOutage(), scope.now());
    }

    @Override
    public void connected(boolean isConnected) {
      gossip.metrics().on(new GossipEvent.WatchingOrderer(gossip.channel(), isConnected));
    }
  }
}
