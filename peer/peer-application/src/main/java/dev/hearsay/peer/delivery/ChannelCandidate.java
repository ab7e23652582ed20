// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.delivery;

import dev.hearsay.application.eventloop.LoopScope;
import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.application.follower.Follower;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.service.UnknownChannelException;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import dev.hearsay.domain.peer.election.ElectionPeers;
import dev.hearsay.domain.peer.election.ElectionTimer;
import dev.hearsay.domain.peer.election.LeaderElection;
import dev.hearsay.domain.peer.election.Standby;
import dev.hearsay.domain.port.SigningException;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Participates in the {@link LeaderElection} of one channel, and has the channel's blocks fetched
 * while this node is the leader. Once it has lost an election or stepped down, the node is a {@link
 * Standby}.
 *
 * <p>With the default settings, this is what follows the leader's death:
 *
 * <ol>
 *   <li>Its connections close. Discovery declares it dead as soon as reconnecting fails, normally
 *       within a second.
 *   <li>The standby with the lowest PKI-ID immediately fetches and publishes blocks ({@link
 *       Standby#leaderDied}). Standbys know each other from a flag in their heartbeats.
 *   <li>If the leader is still dead five seconds later, the candidates propose themselves ({@link
 *       LeaderElection#replaceLeaderIfDead}).
 *   <li>After another 250 ms, the same standby becomes the leader, and fetches as such.
 * </ol>
 *
 * <p>A frozen leader closes no connections, so it is declared dead only when its heartbeats expire
 * after 25 seconds. Long before that, the standby notices the missing blocks, and the candidates
 * notice the missing declarations.
 *
 * <p>The candidate is idle while the node is not in the channel, and withdraws when its follower
 * stops. Confined to the follower's loop.
 */
@InternalApi
public final class ChannelCandidate {

  private static final Logger LOG = LoggerFactory.getLogger(ChannelCandidate.class);

  private final ChannelGossip gossip;
  private final BiConsumer<Set<PkiId>, Runnable> lead;
  private final Runnable resign;
  private final ElectionSettings settings;
  private final LoopScope scope;
  private final LeaderElection election;
  private final StandbyDriver driver;
  private final Standby standby;
  private PkiId watched = PkiId.NONE;
  private long deaths;
  private boolean isDefeated;

  /**
   * Creates a candidate that does nothing until {@link #start} is called.
   *
   * @param lead starts fetching blocks in place of the given peers, for which publishing does not
   *     wait, and runs its second argument if fetching ends on its own
   * @param resign stops fetching blocks
   */
  public ChannelCandidate(
      Follower ledger,
      ChannelGossip gossip,
      ElectionSettings settings,
      ChannelDelivery.Source source,
      Supplier<OrderingService> orderers,
      BiConsumer<Set<PkiId>, Runnable> lead,
      Runnable resign) {
    this.gossip = gossip;

    this.lead = lead;
    this.resign = resign;
    this.settings = settings;
    this.scope = ledger.scope().child((own, failure) -> suspend(failure));
    this.election =
        new LeaderElection(
            gossip.view().self().pkiId(),
            settings,
            new Peers(),
            this::leaderChanged,
            scope.timers(this::expired));
    this.driver = new StandbyDriver(source, ledger, gossip, orderers, election::leader, scope);
    this.standby = driver.standby();
  }

  /** Starts participating in the election. */
  public void start() {
    gossip.metrics().on(new GossipEvent.LeaderChanged(gossip.channel(), false));
    scope.onClose(this::withdraw);
    gossip.subscribe(scope, this::receive);
    var _ = gossip.request(new Command.StandBy());
    scope.run(() -> election.start(scope.now()));
  }

  /** Withdraws from the election. Afterward, the leader adds no more blocks to the ledger. */
  public void stop() {
    scope.close();
  }

  /** Returns whether the latest election went to another peer. */
  public boolean isDefeated() {
    return isDefeated;
  }

  /** Returns whether this node, as a standby, is connected to an orderer. */
  public boolean isWatchingOrderer() {
    return driver.watch().isConnected();
  }

  private void withdraw() {
    try {
      election.resign();
    } catch (UnknownChannelException left) {
      // The node has already left the channel, so it can no longer tell its peers.
    }
  }

  private void receive(LeadershipMessage message) {
    election.receive(message);
    applyOutcome();
    if (message.pkiId().equals(election.leader())) {
      driver.refreshStandbys(() -> {}); // A succession needs the list without delay.
      if (!watched.equals(message.pkiId())) {
        watch(message.pkiId());
      }
    }
  }

  /** The node answers when it declares the leader dead, or when another leader is watched. */
  private void watch(PkiId leader) {
    watched = leader;
    scope.when(
        gossip.request(new Command.WatchLeader(gossip.channel(), leader)),
        released -> {
          watched = watched.equals(leader) ? PkiId.NONE : watched;
          if (election.isLeaderDead()) {
            leaderDied();
          }
        },
        stopped -> {});
  }

  /**
   * Replaces the leader only after a delay. A brief network interruption looks like a crash, but
   * must not give applications a second leader.
   */
  private void leaderDied() {
    long death = ++deaths;
    driver.refreshStandbys(() -> standby.leaderDied(scope.now()));
    scope.after(
        settings.leaderElectionDuration(),
        () -> {
          if (death == deaths) {
            election.replaceLeaderIfDead();
            applyOutcome();
          }
        });
  }

  private void expired(ElectionTimer timer) {
    election.timer(timer, scope.now());
    applyOutcome();
  }

  private void applyOutcome() {
    isDefeated = election.isDefeated();
    if (isDefeated) {
      standby.start(scope.now());
    }
  }

  private void suspend(RuntimeException failure) {
    if (!(failure instanceof UnknownChannelException)) {
      LOG.error(
          "channel '{}': leader election failed and is restarting", gossip.channel(), failure);
    }
    election.stop();
    standby.stop();
    isDefeated = false;
    scope.after(settings.leaderAliveThreshold(), () -> election.start(scope.now()));
  }

  private void leaderChanged(boolean leads) {
    gossip.metrics().on(new GossipEvent.LeaderChanged(gossip.channel(), leads));
    if (leads) {
      standby.stop();
      lead.accept(driver.failedPeers(), () -> scope.execute(election::yieldLeadership));
    } else {
      resign.run();
      standby.start(scope.now());
    }
  }

  /** The node's view of the local organization's peers in the channel. */
  private final class Peers implements ElectionPeers {

    /**
     * Returns the node's state in the channel.
     *
     * @throws UnknownChannelException if this node has left the channel
     */
    private ChannelView channel() {
      ChannelId name = gossip.channel();
      return gossip.view().channel(name).orElseThrow(() -> new UnknownChannelException(name));
    }

    @Override
    public Set<PkiId> alive() {
      return channel().peers().stream()
          .map(peer -> peer.member().pkiId())
          .filter(gossip::isLocal)
          .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public Set<PkiId> standbys() {
      return driver.standbys().stream().filter(alive()::contains).collect(Collectors.toSet());
    }

    @Override
    public void gossip(LeadershipMessage message) {
      if (alive().isEmpty()) {
        return;
      }
      try {
        gossip.gossip(message);
      } catch (SigningException failure) {
        gossip.metrics().on(new GossipEvent.SigningFailed(String.valueOf(failure.getMessage())));
      }
    }
  }
}
