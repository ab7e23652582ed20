// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.delivery;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.ledger.LedgerFollower;
import dev.hearsay.application.ledger.ServiceGossip;
import dev.hearsay.application.service.CommitService;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.id.ChannelId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches blocks from orderers only for the channels in which this node is the leader of its
 * organization. The organization's peers elect the leader. Fabric peers that have {@code
 * useLeaderElection} enabled take part in the same election.
 *
 * <p>This class is for applications that assemble a node by hand. A node that {@code NodeStartup}
 * starts runs {@code ChannelCandidate} directly.
 *
 * <p>A leader that cannot reach any orderer yields leadership to another peer. If the leader's
 * blocks stop arriving for any reason, a follower fetches and publishes them in its place. That
 * follower is not reported as a leader.
 *
 * <p>Thread-safe. Close this object before closing the {@link OrdererDelivery}.
 */
public final class ElectedDelivery implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final GossipService service;
  private final OrdererDelivery delivery;
  private final ElectionSettings settings;

  /** The action that withdraws from each channel's election. */
  private final Map<ChannelId, Runnable> withdrawals = new ConcurrentHashMap<>();

  /**
   * Creates an instance that does not yet participate in any election.
   *
   * @param delivery the delivery client that fetches the blocks; not closed with this object
   * @param settings the election settings, which must match those of the organization's other peers
   */
  public ElectedDelivery(
      GossipService service, OrdererDelivery delivery, ElectionSettings settings) {
    this.service = service;
    this.delivery = delivery;
    this.settings = settings;
    if (CommitService.of(service) instanceof CommitService.Wrapped) {
      LOG.info(
          "leader failover relies on timeouts alone, because {} wraps the node; pass the node's own"
              + " GossipService to ElectedDelivery",
          service.getClass().getName());
    }
  }

  /**
   * Creates an instance that does not yet participate in any election.
   *
   * @deprecated the node counts pushed blocks itself; omit {@code pushed}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // Using @InlineMe would require an additional dependency.
  public ElectedDelivery(
      GossipService service,
      OrdererDelivery delivery,
      @Nullable PushedBlocks pushed,
      ElectionSettings settings) {
    this(service, delivery, settings);
  }

  /**
   * Joins a channel's elections and fetches its blocks while this node is the leader. If the node
   * is already participating, it starts over with the given ledger.
   *
   * @param orderers supplies the orderers in the channel's newest configuration; called frequently
   */
  public void start(LedgerFollower ledger, Supplier<OrderingService> orderers) {
    ChannelId channel = ledger.channel();
    withdraw(channel);
    ledger.call(follower -> {
      ChannelCandidate candidate =
          new ChannelCandidate(
              follower,
              new ServiceGossip(service, channel),
              settings,
              delivery.source(),
              orderers,
              (failed, gaveUp) ->
                  delivery.start(ledger, orderers, /* isStatic= */ false, failed, gaveUp),
              () -> delivery.stop(channel));
      withdrawals.put(channel, () -> ledger.call(same -> candidate.stop()));
      candidate.start();
    });
  }

  private void withdraw(ChannelId channel) {
    Optional.ofNullable(withdrawals.remove(channel)).ifPresent(Runnable::run);
  }

  /**
   * Withdraws from all elections. After this method returns, this object adds no more blocks to any
   * ledger.
   */
  @Override
  public void close() {
    Closer candidates = new Closer();
    withdrawals.keySet().forEach(channel -> candidates.register(() -> withdraw(channel)));
    candidates.close();
  }
}
