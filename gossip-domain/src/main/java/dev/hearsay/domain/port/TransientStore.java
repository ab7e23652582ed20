// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content.PrivatePayload;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A store that holds private data from endorsers until the peers that need the data have received
 * it. Its total size in bytes is bounded across all channels. Implementations are thread-safe.
 * Calls may block on disk I/O, so the node loop never calls the store.
 *
 * <p>All methods except {@link #close} throw {@link java.io.UncheckedIOException} if the data
 * cannot be read or written, and {@link IllegalStateException} if the store has been closed.
 *
 * <p>Not promised: that the data belongs to a valid transaction, or that it survives a restart.
 * Each implementation documents whether its data is persistent.
 */
public interface TransientStore extends AutoCloseable {

  /**
   * Stores the private data that one transaction writes to one collection. When this method returns
   * {@link Outcome.Kept}, the data is durable, to the extent that this store supports durability.
   *
   * <p>If several endorsers send different data for the same transaction, every version is kept.
   * Data that is sent again does not take up additional space, and is kept for the longest of the
   * lifetimes specified for it.
   *
   * <p>If there is not enough space, the oldest data is evicted, but only for transactions that are
   * already in a block. If that would not free enough space, nothing is evicted and the new data is
   * rejected.
   *
   * <p>The data is also rejected if any key that it writes was purged after the data was endorsed.
   * The data's transaction may be in a block that precedes the purge, in which case storing the
   * data would bring back the purged value.
   *
   * @param writeSets the parser for the data
   */
  Outcome put(ChannelId channel, PrivatePayload data, Lifetime lifetime, WriteSets writeSets);

  /**
   * Returns every stored version of the private data that a transaction writes to a collection. The
   * versions are in descending order of the ledger height at which the transaction was simulated.
   * The list is empty if there is no such data.
   */
  List<PrivatePayload> find(ChannelId channel, String txId, String namespace, String collection);

  /**
   * Returns the ID of the transaction at a position in a block. Returns empty if this store has no
   * data for the transaction or was not notified of the block.
   */
  Optional<String> txIdAt(ChannelId channel, long block, long position);

  /**
   * Notifies the store of the next block in a channel. For each transaction that it holds data for,
   * the store records the transaction's position in the block. It also removes the data that
   * expires with this block. The same block may be reported more than once.
   *
   * @param block the block number, unsigned
   * @param txIds the IDs of all transactions in the block, in order
   */
  void committed(ChannelId channel, long block, List<String> txIds);

  /**
   * Notifies the store that the node has missed blocks, and thus their purges. From then on, even
   * after a restart, {@link #find} omits the data that was endorsed at a height below {@code next},
   * until its transaction is in block {@code next} or a later one. Such a transaction writes its
   * data after any purge in the missed blocks. The store may ignore a gap that it has {@linkplain
   * #processed processed} earlier.
   *
   * @param next the number of the first block after the missed ones, unsigned
   */
  void skippedTo(ChannelId channel, long next);

  /**
   * Removes the keys that a block's transactions purge. Each key is removed from the data of the
   * purging transaction and from the data of all earlier transactions. Call {@link #committed} for
   * the block first. The same block may be reported more than once.
   *
   * <p>Data whose transaction is not in a block yet is left intact, because if that transaction is
   * included in a later block, its write comes after the purge.
   *
   * @param writeSets the parser that reads the data and removes keys from it
   */
  void purge(ChannelId channel, long block, List<Purge> purges, WriteSets writeSets);

  /**
   * Records that the store has processed a channel's blocks below {@code height}, including their
   * purges. The record only shortens the replay after {@link #resume}, so a store may save it much
   * later. The default records nothing.
   */
  default void processed(ChannelId channel, long height) {}

  /**
   * Returns the first block that the store may have missed, for example in a crash. The node then
   * reports the blocks from that number on again, as far back as data is retained. A store may call
   * {@link #skippedTo} itself instead, and return {@code height}. The default is 0, which is safe,
   * but replays the most blocks whenever the node starts.
   *
   * @param height the height of the channel's ledger, unsigned
   */
  default long resume(ChannelId channel, long height) {
    return 0;
  }

  /**
   * Returns whether the store was empty when it was opened, and has not been asked to store any
   * data since. A commit then need not wait for the store. Never blocks. The default is false.
   */
  @InternalApi
  default boolean isUnused() {
    return false;
  }

  /**
   * Returns the executor to which the store passes every call, if it has one. Calling the store on
   * that executor saves two context switches. Its tasks must not wait for anything else.
   */
  @InternalApi
  default Optional<Consumer<Runnable>> executor() {
    return Optional.empty();
  }

  /** Closes the store. Subsequent calls have no effect. */
  @Override
  void close();

  /**
   * The maximum time for which data is kept, measured in blocks.
   *
   * @param height the unsigned number of the block at which the data is removed, whether or not its
   *     transaction is in a block
   * @param blockToLive the unsigned number of blocks for which the data remains readable after the
   *     block that contains its transaction; 0 for no limit
   */
  record Lifetime(long height, long blockToLive) {

    /**
     * Returns the block number at which the data is removed if its transaction is in {@code block}.
     */
    public long endAfter(long block) {
      long end = block + blockToLive + 1;
      boolean overflows = BlockNumbers.isBelow(end, BlockNumbers.higher(block, blockToLive));
      return blockToLive == 0 || overflows ? height : BlockNumbers.lower(height, end);
    }
  }

  /**
   * The keys that the transactions in a block purge from a collection.
   *
   * @param keys a map from the SHA-256 hash of each key to the position of the last transaction
   *     that purges it
   */
  record Purge(String namespace, String collection, Map<Bytes, Long> keys) {

    /** Makes the map unmodifiable. */
    public Purge {
      keys = Collections.unmodifiableMap(keys);
    }
  }

  /** A parser for the keys that transactions write and purge. Implementations are thread-safe. */
  interface WriteSets {

    /**
     * Returns the keys that are purged by the transactions in a block, whether or not the
     * transactions are valid.
     */
    List<Purge> purges(Bytes block);

    /**
     * Returns a lazy stream of the SHA-256 hashes of the keys that the private data writes. If the
     * data is malformed, the stream ends at the malformed part.
     */
    Stream<Bytes> keyHashes(Bytes rwset);

    /**
     * Returns the private data without the writes to certain keys. Malformed data is returned
     * unchanged.
     *
     * @param isRemoved a predicate that selects the keys to remove by their SHA-256 hash
     */
    Bytes without(Bytes rwset, Predicate<Bytes> isRemoved);
  }

  /** The result of {@link #put}. */
  sealed interface Outcome {
    /** The data was stored. */
    record Kept() implements Outcome {}

    /**
     * The data was rejected because there is no space for it.
     *
     * @param detail a one-line description for the endorser and the log
     */
    record Refused(String detail) implements Outcome {}
  }
}
