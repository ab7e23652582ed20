// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.delivery;

import dev.hearsay.application.ledger.LedgerFollower;
import dev.hearsay.application.loop.SystemScheduler;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.id.ChannelId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetches blocks from orderers only in those channels in which this node is the leader of its
 * organization. The peers of the organization elect one, also among Fabric's peers with {@code
 * useLeaderElection}.
 *
 * <p>A leader that reaches no orderer yields the leadership to another peer. While the leader
 * passes no blocks on, as Fabric's with BFT ordering, another node is elected beside it.
 *
 * <p>Thread-safe. Close it before the {@link OrdererDelivery}.
 */
public final class ElectedDelivery implements AutoCloseable {

  private final GossipService service;
  private final OrdererDelivery delivery;
  private final ElectionSettings settings;
  private final SystemScheduler timers = new SystemScheduler();
  private final Map<ChannelId, ChannelCandidate> candidates = new ConcurrentHashMap<>();

  /**
   * Creates an instance that takes part in no election yet.
   *
   * @param delivery fetches the blocks; not closed with this object
   * @param settings the same as those of the other peers of the organization
   */
  public ElectedDelivery(
      GossipService service, OrdererDelivery delivery, ElectionSettings settings) {
    this.service = service;
    this.delivery = delivery;
    this.settings = settings;
  }

  /**
   * Creates an instance that takes part in no election yet.
   *
   * @deprecated the node counts pushed blocks itself; omit {@code pushed}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // would need a library
  public ElectedDelivery(
      GossipService service,
      OrdererDelivery delivery,
      @Nullable PushedBlocks pushed,
      ElectionSettings settings) {
    this(service, delivery, settings);
  }

  /**
   * Takes part in the elections of a channel, and fetches its blocks while this node leads. If it
   * takes part already, it begins again, with this ledger.
   *
   * @param orderers returns those in the newest configuration of the channel; called often
   */
  public void start(LedgerFollower ledger, Supplier<OrderingService> orderers) {
    ChannelCandidate candidate =
        new ChannelCandidate(service, delivery, ledger, orderers, settings, timers);
    Optional.ofNullable(candidates.put(ledger.channel(), candidate))
        .ifPresent(ChannelCandidate::close);
    candidate.start();
  }

  /** Takes part no more. When this method returns, no ledger gets blocks from here. */
  @Override
  public void close() {
    candidates.values().forEach(ChannelCandidate::close);
    candidates.clear();
    timers.close();
  }
}
