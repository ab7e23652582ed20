// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.delivery;

import static dev.hearsay.domain.id.BlockNumbers.higher;

import dev.hearsay.application.ledger.LedgerFollower;
import dev.hearsay.application.loop.SystemScheduler;
import dev.hearsay.application.loop.SystemTime;
import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.application.service.UnknownChannelException;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.election.BlockProgress;
import dev.hearsay.domain.election.ElectionPeers;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.election.ElectionTimer;
import dev.hearsay.domain.election.LeaderElection;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.port.SigningException;
import dev.hearsay.domain.time.Now;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Participates in the {@link LeaderElection} of one channel and fetches the channel's blocks while
 * this node is the leader. Each candidate has its own virtual thread.
 *
 * <p>The candidate is idle while the node is not in the channel.
 */
final class ChannelCandidate implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ElectedDelivery.class);

  private final GossipService service;
  private final OrdererDelivery delivery;
  private final LedgerFollower ledger;
  private final Supplier<OrderingService> orderers;
  private final ChannelId channel;
  private final ElectionSettings settings;
  private final SystemScheduler timers;
  private final Supplier<Now> clock = new SystemTime();
  private final ExecutorService thread;
  private final LeaderElection election;
  private final Subscription<ChannelMessage> messages;

  /** Creates a candidate that does nothing until {@link #start} is called. */
  ChannelCandidate(
      GossipService service,
      OrdererDelivery delivery,
      LedgerFollower ledger,
      Supplier<OrderingService> orderers,
      ElectionSettings settings,
      SystemScheduler timers) {
    this.service = service;
    this.delivery = delivery;
    this.ledger = ledger;
    this.orderers = orderers;
    this.channel = ledger.channel();
    this.settings = settings;
    this.timers = timers;
    this.thread =
        Executors.newSingleThreadExecutor(
            Thread.ofVirtual().name("hearsay-election-" + channel).factory());
    this.election =
        new LeaderElection(
            service.selfMembershipInfo().pkiId(),
            settings,
            new Peers(),
            this::leaderChanged,
            timers.into(this::expired, ledger::abort));
    this.messages =
        service.accept(
            MessageFilter.<ChannelMessage>everything().in(channel).saying(LeadershipMessage.class));
  }

  /** Starts participating in the election. */
  void start() {
    service.metrics().on(new GossipEvent.LeaderChanged(channel, false));
    execute(election::start);
    messages.consume(this::received);
  }

  private void expired(ElectionTimer timer) {
    execute(now -> election.timer(timer, now));
  }

  /**
   * Handles a message synchronously so that any backlog builds up in the subscription's bounded
   * queue.
   */
  private void received(ChannelMessage message) {
    if (message.content() instanceof LeadershipMessage leadership) {
      execute(
          step -> CompletableFuture.runAsync(step, thread).join(),
          now -> election.receive(leadership));
    }
  }

  private void execute(Consumer<Now> step) {
    execute(thread, step);
  }

  /** Runs a step on this candidate's thread. */
  private void execute(Executor executor, Consumer<Now> step) {
    try {
      executor.execute(() -> {
        try {
          run(step);
        } catch (Error fatal) {
          ledger.abort(fatal);
        }
      });
    } catch (RejectedExecutionException closed) {
      // The timer or message arrived after the candidate was closed.
    }
  }

  private void run(Consumer<Now> step) {
    try {
      step.accept(clock.get());
    } catch (UnknownChannelException left) {
      suspend();
    } catch (RuntimeException failure) {
      LOG.error("channel '{}': leader election failed and is restarting", channel, failure);
      suspend();
    }
  }

  private void suspend() {
    election.stop();
    timers
        .<Consumer<Now>>into(this::execute, ledger::abort)
        .schedule(settings.leaderAliveThreshold(), election::start);
  }

  private void leaderChanged(boolean leader) {
    service.metrics().on(new GossipEvent.LeaderChanged(channel, leader));
    if (leader) {
      delivery.startUntilGivenUp(
          ledger, orderers, () -> execute(now -> election.yieldLeadership()));
    } else {
      delivery.stop(channel);
    }
  }

  /**
   * Withdraws from the election. After this method returns, the candidate adds no more blocks to
   * the ledger.
   */
  @Override
  public void close() {
    messages.close();
    execute(now -> election.stop());
    thread.close();
  }

  /** The node's view of the local organization's peers in the channel. */
  private final class Peers implements ElectionPeers {

    /**
     * {@inheritDoc}
     *
     * @throws UnknownChannelException if this node has left the channel
     */
    @Override
    public Set<PkiId> alive() {
      return service.peersOfChannel(channel).stream()
          .map(peer -> peer.member().pkiId())
          .filter(service::isInMyOrg)
          .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * {@inheritDoc} A node that does not forward blocks reports that it has not seen any, because
     * its organization would not receive any blocks from it if it were elected.
     */
    @Override
    public BlockProgress blocks() {
      if (!delivery.gossipsBlocks()) {
        return new BlockProgress(0, 0, 0);
      }
      Optional<ChannelView> view = service.view().channel(channel);
      long height = view.map(ChannelView::ledgerHeight).orElse(0L);
      return new BlockProgress(
          height,
          higher(height, BlockHandler.advertisedHeight(service, channel)),
          view.map(ChannelView::pushedBlocks).orElse(0L));
    }

    /** {@inheritDoc} Throws the same exception as {@link #alive}. */
    @Override
    public void gossip(LeadershipMessage message) {
      if (alive().isEmpty()) {
        return;
      }
      try {
        var ignored = service.gossip(new GossipMessage(0, channel, Tag.CHAN_AND_ORG, message));
      } catch (SigningException failure) {
        service.metrics().on(new GossipEvent.SigningFailed(String.valueOf(failure.getMessage())));
      }
    }
  }
}
