// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.delivery;

import static dev.hearsay.domain.id.BlockNumbers.higher;

import dev.hearsay.application.ledger.ChannelGossip;
import dev.hearsay.application.ledger.Follower;
import dev.hearsay.application.loop.LoopScope;
import dev.hearsay.application.service.UnknownChannelException;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.election.BlockProgress;
import dev.hearsay.domain.election.ElectionPeers;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.election.ElectionTimer;
import dev.hearsay.domain.election.LeaderElection;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import dev.hearsay.domain.port.SigningException;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Participates in the {@link LeaderElection} of one channel, and has the channel's blocks fetched
 * while this node is the leader. The candidate is idle while the node is not in the channel, and
 * withdraws when its follower stops. Confined to the follower's loop.
 */
@InternalApi
public final class ChannelCandidate {

  private static final Logger LOG = LoggerFactory.getLogger(ElectedDelivery.class);

  private final ChannelGossip gossip;
  private final boolean gossipsBlocks;
  private final Consumer<Runnable> lead;
  private final Runnable resign;
  private final ElectionSettings settings;
  private final LoopScope scope;
  private final LeaderElection election;
  private volatile boolean isDefeated;

  /**
   * Creates a candidate that does nothing until {@link #start} is called.
   *
   * @param gossipsBlocks whether the node, as the leader, publishes the blocks to its organization
   * @param lead starts fetching blocks, and runs its argument if fetching ends on its own
   * @param resign stops fetching blocks
   */
  public ChannelCandidate(
      Follower ledger,
      ChannelGossip gossip,
      ElectionSettings settings,
      boolean gossipsBlocks,
      Consumer<Runnable> lead,
      Runnable resign) {
    this.gossip = gossip;
    this.gossipsBlocks = gossipsBlocks;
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
  }

  /** Starts participating in the election. */
  public void start() {
    gossip.metrics().on(new GossipEvent.LeaderChanged(gossip.channel(), false));
    scope.onClose(this::withdraw);
    gossip.subscribe(scope, this::receive);
    scope.run(() -> election.start(scope.now()));
  }

  /** Withdraws from the election. Afterward, the leader adds no more blocks to the ledger. */
  public void stop() {
    scope.close();
  }

  /** Returns whether the latest election went to another peer. Any thread may call this method. */
  public boolean isDefeated() {
    return isDefeated;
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
    isDefeated = election.isDefeated();
  }

  private void expired(ElectionTimer timer) {
    election.timer(timer, scope.now());
    isDefeated = election.isDefeated();
  }

  private void suspend(RuntimeException failure) {
    if (!(failure instanceof UnknownChannelException)) {
      LOG.error(
          "channel '{}': leader election failed and is restarting", gossip.channel(), failure);
    }
    election.stop();
    isDefeated = false;
    scope.after(settings.leaderAliveThreshold(), () -> election.start(scope.now()));
  }

  private void leaderChanged(boolean leads) {
    gossip.metrics().on(new GossipEvent.LeaderChanged(gossip.channel(), leads));
    if (leads) {
      lead.accept(() -> scope.execute(election::yieldLeadership));
    } else {
      resign.run();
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

    /**
     * {@inheritDoc} A node that does not forward blocks reports that it has not seen any, because
     * its organization would not receive any blocks from it if it were elected.
     */
    @Override
    public BlockProgress blocks() {
      if (!gossipsBlocks) {
        return new BlockProgress(0, 0, 0);
      }
      ChannelView view = channel();
      long height = view.ledgerHeight();
      return new BlockProgress(
          height, higher(height, gossip.advertisedHeight()), view.pushedBlocks());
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
