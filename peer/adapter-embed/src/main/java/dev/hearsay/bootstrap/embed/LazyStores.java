// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.port.TransientStore;
import dev.hearsay.domain.port.TransientStore.Lifetime;
import dev.hearsay.domain.port.TransientStore.Outcome;
import dev.hearsay.domain.port.TransientStore.Purge;
import dev.hearsay.domain.port.TransientStore.WriteSets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The private data stores of an embedded node's channels. A channel's store is opened when it first
 * gets data, so that the many channels without private data need no file and do not have their
 * blocks parsed. Thread-safe.
 */
final class LazyStores implements TransientStore {
  /** The outcome in a channel that the application has joined through the gossip service. */
  private static final Outcome NO_STORE =
      new Outcome.Refused("this node does not store private data");

  private final Map<ChannelId, Slot> slots = new ConcurrentHashMap<>();
  private final ToLongFunction<ChannelId> heights;

  /**
   * Creates an instance without channels.
   *
   * @param heights returns the height of a channel's ledger
   */
  LazyStores(ToLongFunction<ChannelId> heights) {
    this.heights = heights;
  }

  /** The store of one channel. */
  private final class Slot {
    private final Supplier<TransientStore> opener;
    private final boolean hasOldData;
    private @Nullable TransientStore store;
    private boolean isClosed;

    /**
     * The first block after those that the store has not been told about, or 0 if there are none.
     */
    private long afterUnseen;

    Slot(Supplier<TransientStore> opener, boolean hasOldData) {
      this.opener = opener;
      this.hasOldData = hasOldData;
    }

    synchronized boolean isInUse() {
      return hasOldData || store != null;
    }

    synchronized boolean needsBlocksBelow(long next) {
      if (!isInUse()) {
        afterUnseen = next;
      }
      return isInUse();
    }

    /** The blocks that the store has not seen count as skipped, because they may contain purges. */
    synchronized TransientStore open(ChannelId channel) {
      if (isClosed) {
        throw new IllegalStateException("the node has stopped");
      }
      if (store == null) {
        afterUnseen =
            hasOldData ? 0 : BlockNumbers.higher(afterUnseen, heights.applyAsLong(channel));
        store = opener.get();
      }
      if (afterUnseen != 0) {
        store.skippedTo(channel, afterUnseen);
        afterUnseen = 0;
      }
      return store;
    }

    synchronized void close() {
      isClosed = true;
      if (store != null) {
        store.close();
      }
    }
  }

  /**
   * Adds a channel.
   *
   * @param hasOldData whether the store may have data from before a restart
   */
  void add(ChannelId channel, Supplier<TransientStore> opener, boolean hasOldData) {
    slots.put(channel, new Slot(opener, hasOldData));
  }

  /**
   * Returns whether a channel's store is in use. If it is not, the blocks below {@code next} count
   * as skipped.
   */
  boolean needsBlocksBelow(ChannelId channel, long next) {
    return slotOf(channel).needsBlocksBelow(next);
  }

  private Slot slotOf(ChannelId channel) {
    return Objects.requireNonNull(slots.get(channel));
  }

  private boolean isInUse(ChannelId channel) {
    return slots.containsKey(channel) && slotOf(channel).isInUse();
  }

  private TransientStore of(ChannelId channel) {
    return slotOf(channel).open(channel);
  }

  @Override
  public Outcome put(
      ChannelId channel, PrivatePayload data, Lifetime lifetime, WriteSets writeSets) {
    return slots.containsKey(channel)
        ? of(channel).put(channel, data, lifetime, writeSets)
        : NO_STORE;
  }

  @Override
  public List<PrivatePayload> find(
      ChannelId channel, String txId, String namespace, String collection) {
    return isInUse(channel) ? of(channel).find(channel, txId, namespace, collection) : List.of();
  }

  @Override
  public Optional<String> txIdAt(ChannelId channel, long block, long position) {
    return isInUse(channel) ? of(channel).txIdAt(channel, block, position) : Optional.empty();
  }

  @Override
  public void committed(ChannelId channel, long block, List<String> txIds) {
    of(channel).committed(channel, block, txIds);
  }

  @Override
  public void skippedTo(ChannelId channel, long next) {
    of(channel).skippedTo(channel, next);
  }

  @Override
  public void purge(ChannelId channel, long block, List<Purge> purges, WriteSets writeSets) {
    of(channel).purge(channel, block, purges, writeSets);
  }

  @Override
  public void close() {
    slots.values().forEach(Slot::close);
  }
}
