// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.startup;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.fetch.BatchMemory;
import dev.hearsay.application.service.CommitService;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.application.service.ServiceGossip;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.peer.delivery.DeliveryView;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.channel.ChannelManager;
import dev.hearsay.peer.channel.ChannelManager.ChannelInfo;
import dev.hearsay.peer.channel.LedgerPublisher;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.delivery.SharedOrdererClient;
import dev.hearsay.peer.participation.ChannelHost;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A running gossip node that also commits blocks and fetches them from orderers. {@link
 * NodeStartup} creates it. The services that only channels need, such as the private data store and
 * the orderer client, start with the first channel. Thread-safe.
 */
public final class FullNode implements ChannelHost, AutoCloseable {

  /** The number of channels that may backfill at the same time, which limits the memory used. */
  private static final int MAX_BACKFILLS = 2;

  private final RunningNode service;
  private final NodeStartup startup;
  private final ChannelManager channels;
  private final LedgerPublisher publisher;

  /** Makes the changes to the channels run one at a time. */
  private final Object lock = new Object();

  private final Closer closer = new Closer();

  /** Closes the services that only channels need. */
  private final Closer services = new Closer();

  private boolean closed;

  /** The node as its channels see it. Null until the first channel is joined. */
  private ChannelLifecycle.@Nullable Node node;

  FullNode(RunningNode service, NodeStartup startup) {
    this.service = closer.register(service);
    this.startup = startup;
    this.channels = startup.plan().channels();
    this.publisher = new LedgerPublisher(service, startup.commit(), channels);
    closer.register(() -> locked(this::detach));
  }

  /** Returns the gossip node. */
  public GossipService service() {
    return service;
  }

  /** Returns the gossip node, with the operations that only the peer uses. */
  @InternalApi
  public CommitService commitService() {
    return service;
  }

  /**
   * Returns the publisher for blocks that come from sources other than peers and orderers. The
   * publisher verifies, publishes and commits those blocks.
   */
  public LedgerPublisher publisher() {
    return publisher;
  }

  /** Completes the startup after {@link NodeStartup#serve} by joining the planned channels. */
  @InternalApi
  public void joinChannels() {
    if (!channels.isEmpty()) {
      locked(this::attach);
    }
  }

  /** Starts the services and attaches the node to the channels, unless that has been done. */
  private ChannelLifecycle.Node attach() {
    if (closed) {
      throw new IllegalStateException("the node has stopped");
    }
    try {
      if (node == null) {
        ChannelLifecycle.Node started =
            new ChannelLifecycle.Node(
                channel -> new ServiceGossip(service, channel),
                startup.commit().guarded(),
                startup.listeners().apply(service, services),
                startup.plan().delivery(),
                ordererClients(),
                new Semaphore(MAX_BACKFILLS),
                new BatchMemory(HeapLimits.ofThisProcess().batches()));
        services.register(channels::detach);
        channels.join(started, startup.plan().canFetchFromOutside());
        node = started;
      }
      return node;
    } catch (Throwable failure) {
      services.closeAfter(failure);
      throw failure;
    }
  }

  private Supplier<OrdererClient> ordererClients() {
    Supplier<OrdererClient> client = () -> startup.orderers().apply(service);
    // A node that cannot be a leader never asks for a client.
    return startup.plan().delivery().leadership() == Leadership.NONE
        ? client
        : new SharedOrdererClient(services.register(client.get()))::newView;
  }

  @InternalApi
  @Override
  public Optional<ChannelInfo> find(ChannelId channel) {
    return channels.info(channel);
  }

  @InternalApi
  @Override
  public void requireSameChain(JoinBlock block) {
    channels.find(block.channel()).ifPresent(known -> known.committer().requireSameChain(block));
  }

  @InternalApi
  @Override
  public void join(JoinBlock start) {
    JoinBlock loaded = channels.load(start);
    locked(() -> channels.add(loaded, attach(), startup.plan().canFetchFromOutside()));
  }

  @InternalApi
  @Override
  public void leave(ChannelId channel) {
    locked(() -> channels.remove(channel));
  }

  /**
   * Returns the delivery status of each channel whose blocks this node fetches as a leader.
   * Thread-safe.
   */
  public List<DeliveryView> deliveries() {
    return channels.all().stream()
        .flatMap(channel -> channel.snapshot().delivery().stream())
        .sorted(Comparator.comparing(DeliveryView::channel))
        .toList();
  }

  /** Makes {@link #close} reset the listeners' gauges, so that a replacement node can use them. */
  @InternalApi
  public void expectSuccessor() {
    service.listeners().expectSuccessor();
  }

  /**
   * Stops the node in the reverse order of its startup. First the node stops fetching blocks, and
   * then the ledgers store their last blocks. Gossip stops last, because a configuration block
   * cannot be committed unless gossip is running.
   */
  @Override
  public void close() {
    closer.close();
  }

  private void detach() {
    closed = true;
    services.close();
  }

  private void locked(Runnable change) {
    synchronized (lock) {
      change.run();
    }
  }
}
