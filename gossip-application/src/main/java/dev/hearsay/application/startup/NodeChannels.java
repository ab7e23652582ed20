// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.startup;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.commit.ChannelManager;
import dev.hearsay.application.commit.ChannelManager.ChannelInfo;
import dev.hearsay.application.commit.CommitListener;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.commit.LoadedJoinBlock;
import dev.hearsay.application.history.BackfillStatus;
import dev.hearsay.application.participation.ChannelHost;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.delivery.DeliveryView;
import dev.hearsay.domain.id.ChannelId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Connects one node to its channels, whether it joins them at startup or later. The services that
 * only channels need, such as the private data store and the orderer client, start with the first
 * channel. Thread-safe.
 */
final class NodeChannels implements ChannelHost, AutoCloseable {

  private final GossipService service;
  private final NodeStartup startup;
  private final ChannelManager channels;

  /** Guards the closer and {@link #closed}. */
  private final Lock lock = new ReentrantLock();

  private final Closer closer = new Closer();
  private boolean closed;

  /** Fetches new and old blocks. Null until the first channel is joined. */
  private volatile @Nullable BlockFetching fetching;

  NodeChannels(GossipService service, NodeStartup startup) {
    this.service = service;
    this.startup = startup;
    this.channels = startup.plan().channels();
    channels.setCanFetchFromOutside(startup.plan().canFetchFromOutside());
  }

  /** Joins the channels in the startup plan. */
  void joinPlanned() {
    if (!channels.isEmpty()) {
      attach();
    }
  }

  /**
   * Starts the services and attaches the node to the channel manager, unless that has been done.
   */
  private void attach() {
    lock.lock();
    try {
      if (closed) {
        throw new IllegalStateException("the node has stopped");
      }
      if (fetching == null) {
        List<CommitListener> listeners = startup.listeners().apply(service, closer);
        closer.register(channels::detach);
        BlockFetching started =
            new BlockFetching(
                startup.plan().delivery(),
                service,
                startup.commit().crypto(),
                () -> startup.orderers().apply(service),
                closer);
        channels.join(service, startup.commit(), listeners, started::fetch);
        fetching = started;
      }
    } catch (RuntimeException | Error failure) {
      closer.close();
      throw failure;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Optional<ChannelInfo> find(ChannelId channel) {
    return channels.info(channel);
  }

  @Override
  public void join(JoinBlock start) {
    JoinBlock loaded = LoadedJoinBlock.of(start);
    attach();
    channels.add(loaded, startup.commit());
  }

  @Override
  public void leave(ChannelId channel) {
    BlockFetching started = fetching;
    if (started != null) {
      channels.remove(channel, () -> started.stop(channel));
    }
  }

  /** Returns the delivery status of each channel whose blocks this node fetches as a leader. */
  List<DeliveryView> deliveries() {
    BlockFetching started = fetching;
    return started == null ? List.of() : started.views();
  }

  /** Returns the progress of backfilling a channel's ledger. */
  BackfillStatus backfill(ChannelId channel) {
    BlockFetching started = fetching;
    return started == null ? BackfillStatus.NONE : started.backfill(channel);
  }

  /** Stops fetching blocks, and then lets the ledgers store their last blocks. */
  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      closer.close();
    } finally {
      lock.unlock();
    }
  }
}
