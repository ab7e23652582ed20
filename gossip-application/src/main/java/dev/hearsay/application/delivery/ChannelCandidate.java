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
 * Takes part in the {@link LeaderElection} of one channel, and fetches its blocks while this node
 * leads. It has a virtual thread of its own.
 *
 * <p>While the node is not in the channel, this candidate rests.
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

  /** A candidate that does nothing before {@link #start}. */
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

  /** Starts to take part. */
  void start() {
    service.metrics().on(new GossipEvent.LeaderChanged(channel, false));
    execute(election::start);
    messages.consume(this::received);
  }

  private void expired(ElectionTimer timer) {
    execute(now -> election.timer(timer, now));
  }

  /** Waits for the step, so that more messages wait in the subscription, which has a limit. */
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

  /** Runs a step on the thread of this candidate. */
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
      // a timer or message came too late
    }
  }

  private void run(Consumer<Now> step) {
    try {
      step.accept(clock.get());
    } catch (UnknownChannelException left) {
      rest();
    } catch (RuntimeException failure) {
      LOG.error("channel '{}': the leader election failed, and begins again", channel, failure);
      rest();
    }
  }

  private void rest() {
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

  /** Ends the candidacy. When this method returns, the ledger gets no more blocks from here. */
  @Override
  public void close() {
    messages.close();
    execute(now -> election.stop());
    thread.close();
  }

  /** The peers of the own organization in the channel, as the node sees them. */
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
     * {@inheritDoc} If this node passes no blocks on either, it would not help its organization, so
     * it sees none.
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
          higher(height, BlockHandler.statedHeight(service, channel)),
          view.map(ChannelView::pushedBlocks).orElse(0L));
    }

    /** {@inheritDoc} Fails like {@link #alive}. */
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
