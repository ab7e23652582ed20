// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.history;

import dev.hearsay.application.commit.ChannelManager.JoinedChannel;
import dev.hearsay.application.delivery.DeliveryClientSettings;
import dev.hearsay.application.loop.SystemScheduler;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.OrdererClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Runs a {@link ChannelHistory} for each channel of a running node. Thread-safe. Close this object
 * before closing the ledgers and the node.
 */
public final class NodeHistory implements AutoCloseable {

  /** The number of channels that may backfill at the same time, which limits the memory used. */
  private static final int MAX_BATCHES = 2;

  private final GossipService service;
  private final MessageCryptoService crypto;
  private final DeliveryClientSettings delivery;
  private final Supplier<OrdererClient> clients;
  private final Semaphore turns = new Semaphore(MAX_BATCHES);
  private final SystemScheduler scheduler = new SystemScheduler();
  private final Map<ChannelId, HistoryThread> channels = new ConcurrentHashMap<>();

  /**
   * Creates an instance with no channels.
   *
   * @param clients supplies orderer clients that have not been started; called only if the node can
   *     be a leader
   */
  public NodeHistory(
      GossipService service,
      MessageCryptoService crypto,
      DeliveryClientSettings delivery,
      Supplier<OrdererClient> clients) {
    this.service = service;
    this.crypto = crypto;
    this.delivery = delivery;
    this.clients = clients;
  }

  /** Starts the history of a channel that the node has joined or rejoined. */
  public void start(JoinedChannel joined) {
    ChannelId channel = joined.follower().channel();
    stop(channel);
    HistoryThread thread = new HistoryThread(service, crypto, joined, clients, scheduler);
    channels.put(channel, thread);
    thread.start(new ChannelHistory(joined.committer(), delivery, turns, thread));
  }

  /** Stops the history of a channel. Afterward, the history stores no more blocks. */
  public void stop(ChannelId channel) {
    Optional.ofNullable(channels.remove(channel)).ifPresent(HistoryThread::stop);
  }

  /** Returns the progress of backfilling a channel's ledger. */
  public BackfillStatus status(ChannelId channel) {
    return Optional.ofNullable(channels.get(channel))
        .map(HistoryThread::status)
        .orElse(BackfillStatus.NONE);
  }

  @Override
  public void close() {
    List.copyOf(channels.keySet()).forEach(this::stop);
    scheduler.close();
  }
}
