// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.privatedata;

import static dev.hearsay.domain.peer.privatedata.TransientTables.transactionKey;
import static java.util.Comparator.comparing;

import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.peer.privatedata.TransientTables.Place;
import dev.hearsay.domain.port.TransientStore.Lifetime;
import dev.hearsay.domain.port.TransientStore.Outcome;
import dev.hearsay.domain.port.TransientStore.Purge;
import dev.hearsay.domain.port.TransientStore.WriteSets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Implements the rules that determine which private data a {@link
 * dev.hearsay.domain.port.TransientStore} admits, evicts, and purges. All state except {@link
 * #recent} and {@link #unsavedHeights} is in two tables, whose layout is defined by {@link
 * TransientTables}. If an adapter saves both tables together, it can later restore the store from
 * them.
 *
 * <p>Not thread-safe.
 */
public final class TransientData {

  /**
   * The maximum number of keys indexed per entry. An entry that writes more keys is indexed by its
   * collection instead.
   */
  private static final int MAX_NAMES = 1_000;

  /** The number of committed transactions to remember in case their data arrives late. */
  private static final int MAX_RECENT = 10_000;

  /** The approximate memory for one of those transactions. */
  private static final int RECENT_BYTES = 200;

  /** The most blocks of a channel with data that a crash makes the node report again. */
  private static final int MAX_UNSAVED_BLOCKS = 1_000;

  private final TransientTables tables;
  private final long maxBytes;

  /**
   * The ledger positions of recent transactions for which no data is stored. A slow endorser may
   * send its data after the transaction is already in a block.
   */
  private final Map<String, Place> recent = BoundedCollections.map(MAX_RECENT);

  /** The heights that wait for {@link #seal}, because most blocks change nothing else. */
  private final Map<ChannelId, Long> unsavedHeights = new LinkedHashMap<>();

  /**
   * Creates an instance that resumes from the current contents of the tables.
   *
   * @param data the table of private data
   * @param index the index into {@code data}
   * @param maxBytes the size limit, which includes about half a kilobyte of overhead per entry
   */
  public TransientData(Table<TransientEntry> data, Table<String> index, long maxBytes) {
    this(data, index, maxBytes, () -> {});
  }

  /**
   * Creates an instance that resumes from the current contents of the tables and signals when the
   * tables can be saved.
   *
   * @param maxBytes the size limit, which includes about half a kilobyte of overhead per entry
   * @param maySave called whenever it is safe to save the tables in the middle of an operation. One
   *     operation can change many entries, so an adapter may not want to wait until the operation
   *     ends
   */
  public TransientData(
      Table<TransientEntry> data, Table<String> index, long maxBytes, Runnable maySave) {
    this.tables = new TransientTables(data, index, maySave);
    this.maxBytes = maxBytes;
  }

  /** Returns the total size of the stored data, as counted against the limit. */
  public long bytes() {
    return tables.bytes();
  }

  /** Forgets the oldest of the recent transactions until the others fit into the given memory. */
  public void limitMemory(long bytes) {
    while (recent.size() > bytes / RECENT_BYTES) {
      recent.remove(recent.keySet().iterator().next());
    }
  }

  // ---- adding and finding

  /**
   * Stores private data and indexes the keys that it writes, as specified by {@link
   * dev.hearsay.domain.port.TransientStore#put}.
   */
  public Outcome put(
      ChannelId channel, PrivatePayload payload, Lifetime lifetime, WriteSets writeSets) {
    TransientEntry entry = new TransientEntry(payload, lifetime);
    Optional<List<String>> names = namesIn(entry, writeSets);
    return purgedSince(channel, payload.simulationHeight(), TransientTables.indexed(entry, names))
        .<Outcome>map(block ->
            new Outcome.Refused(
                "block %s purged a key after this private data was endorsed"
                    .formatted(Long.toUnsignedString(block))))
        .orElseGet(() -> put(channel, entry, names));
  }

  private Outcome put(ChannelId channel, TransientEntry entry, Optional<List<String>> names) {
    PrivatePayload payload = entry.payload();
    String transaction = transactionKey(channel, payload.txId());
    Optional<String> known =
        tables.keysOf(transaction).stream()
            .filter(key -> tables.entry(key).hasSameContentAs(payload))
            .findFirst();
    if (known.isPresent()) {
      // A later endorsement of the same data extends the data's lifetime.
      long height = tables.entry(known.get()).lifetime().height();
      if (BlockNumbers.isBelow(height, entry.lifetime().height())) {
        tables.renew(channel, known.get(), entry);
      }
      return new Outcome.Kept();
    }
    long bytes = TransientTables.bytes(entry, names);
    if (tables.bytes() + bytes - maxBytes > tables.removableBytes()) {
      return new Outcome.Refused(
          "the transient store is full: %s more bytes are needed, and only %s of its %s may be removed"
              .formatted(bytes, tables.removableBytes(), maxBytes));
    }
    while (tables.bytes() + bytes > maxBytes) {
      tables.removeOldest();
    }
    tables.add(channel, transaction, entry, names);
    Place missed = recent.remove(transaction);
    if (missed != null) {
      tables.place(channel, transaction, missed.block(), missed.position());
    }
    return new Outcome.Kept();
  }

  /** Finds private data as specified by {@link dev.hearsay.domain.port.TransientStore#find}. */
  public List<PrivatePayload> find(
      ChannelId channel, String txId, String namespace, String collection) {
    String transaction = transactionKey(channel, txId);
    long skippedTo = tables.skippedTo(channel);
    boolean isAfterSkip =
        tables
            .placeOf(transaction)
            .filter(place -> !BlockNumbers.isBelow(place.block(), skippedTo))
            .isPresent();
    return tables.keysOf(transaction).stream()
        .map(tables::entry)
        .filter(entry -> entry.belongsTo(namespace, collection))
        .map(TransientEntry::payload)
        .filter(data -> isAfterSkip || !BlockNumbers.isBelow(data.simulationHeight(), skippedTo))
        .sorted(comparing(PrivatePayload::simulationHeight, BlockNumbers.ORDER.reversed()))
        .toList();
  }

  /**
   * Looks up a transaction ID as specified by {@link
   * dev.hearsay.domain.port.TransientStore#txIdAt}.
   */
  public Optional<String> txIdAt(ChannelId channel, long block, long position) {
    return tables
        .transactionAt(channel, block, position)
        .flatMap(transaction -> tables.keysOf(transaction).stream().findFirst())
        .map(key -> tables.entry(key).payload().txId());
  }

  // ---- blocks

  /**
   * Records a committed block as specified by {@link
   * dev.hearsay.domain.port.TransientStore#committed}.
   */
  public void committed(ChannelId channel, long block, List<String> txIds) {
    // Usually, the index suffices. A lookup in the data reads the neighboring values too.
    boolean isAllPlaced = tables.bytes() == tables.removableBytes();
    for (int position = 0; position < txIds.size(); position++) {
      String transaction = transactionKey(channel, txIds.get(position));
      if (isAllPlaced
          ? tables.placeOf(transaction).isEmpty()
          : tables.keysOf(transaction).isEmpty()) {
        recent.putIfAbsent(transaction, new Place(block, position, 0));
      } else if (tables.placeOf(transaction).isEmpty()) {
        tables.place(channel, transaction, block, position);
      }
    }
    tables.removeEnding(channel, block);
  }

  /**
   * Records missed blocks as specified by {@link dev.hearsay.domain.port.TransientStore#skippedTo}.
   */
  public void skippedTo(ChannelId channel, long next) {
    if (BlockNumbers.isBelow(nextBlock(channel), next)) {
      tables.rememberSkip(channel, next);
    }
  }

  /** Records a height as specified by {@link dev.hearsay.domain.port.TransientStore#processed}. */
  public void processed(ChannelId channel, long height) {
    unsavedHeights.put(channel, height);
    if (height % MAX_UNSAVED_BLOCKS == 0 && tables.hasData(channel)) {
      tables.rememberHeight(channel, height);
    }
  }

  /**
   * Implements {@link dev.hearsay.domain.port.TransientStore#resume}. A channel without data skips
   * the blocks that it has missed, because their purges concern only data that arrives late.
   */
  public long resume(ChannelId channel, long height) {
    if (!tables.hasData(channel)) {
      skippedTo(channel, height);
    }
    return nextBlock(channel);
  }

  /** Returns the first block that is neither processed nor skipped. */
  private long nextBlock(ChannelId channel) {
    return BlockNumbers.higher(
        tables.skippedTo(channel), unsavedHeights.getOrDefault(channel, tables.height(channel)));
  }

  // ---- purging

  /**
   * Purges keys as specified by {@link dev.hearsay.domain.port.TransientStore#purge}.
   *
   * @return whether anything was removed
   */
  public boolean purge(ChannelId channel, long block, List<Purge> purges, WriteSets writeSets) {
    boolean removed = false;
    for (Purge purge : purges) {
      for (String name : (Iterable<String>) names(purge)::iterator) {
        tables.rememberPurge(channel, name, block);
        for (String key : (Iterable<String>) tables.keysWriting(channel, name)::iterator) {
          removed |= purge(channel, key, block, purge, writeSets);
        }
      }
    }
    return removed;
  }

  /** Returns the names under which the purged keys and their collection are indexed. */
  private static Stream<String> names(Purge purge) {
    return Stream.concat(Stream.of(Bytes.EMPTY), purge.keys().keySet().stream())
        .map(keyHash -> TransientTables.name(purge.namespace(), purge.collection(), keyHash));
  }

  /**
   * Removes all purged keys from an entry, and indexes the entry's remaining keys if they are not
   * indexed yet. An entry is left intact if its transaction is not in a block yet.
   */
  private boolean purge(
      ChannelId channel, String key, long block, Purge purge, WriteSets writeSets) {
    TransientEntry entry = tables.entry(key);
    Bytes rwset = entry.payload().rwset();
    Bytes left =
        tables
            .placeOf(TransientTables.transactionOf(key))
            .filter(place -> entry.belongsTo(purge.namespace(), purge.collection()))
            .map(place -> writeSets.without(rwset, hash -> isPurged(hash, place, block, purge)))
            .orElse(rwset);
    boolean removed = left.length() < rwset.length();
    if (removed || tables.namesOf(key).isEmpty()) {
      TransientEntry changed = entry.with(left);
      tables.replace(channel, key, changed, namesIn(changed, writeSets));
    }
    return removed;
  }

  private static boolean isPurged(Bytes keyHash, Place place, long block, Purge purge) {
    Long position = purge.keys().get(keyHash);
    return position != null && place.isUpTo(block, position);
  }

  /** Returns a block at or above {@code height} that purged one of the keys, if there is one. */
  private Optional<Long> purgedSince(ChannelId channel, long height, List<String> names) {
    return names.stream()
        .flatMap(name -> tables.purgingBlock(channel, name).stream())
        .filter(block -> !BlockNumbers.isBelow(block, height))
        .findFirst();
  }

  /**
   * Returns the names under which the keys that an entry writes are indexed, or empty if there are
   * too many keys.
   */
  private static Optional<List<String>> namesIn(TransientEntry entry, WriteSets writeSets) {
    PrivatePayload payload = entry.payload();
    List<String> names =
        writeSets
            .keyHashes(payload.rwset())
            .limit(MAX_NAMES + 1L)
            .map(hash -> TransientTables.name(payload.namespace(), payload.collection(), hash))
            .toList();
    return Optional.of(names).filter(known -> known.size() <= MAX_NAMES);
  }

  // ---- recovery

  /** Adds the latest heights, and marks the tables as consistent. Call this before saving them. */
  public void seal() {
    unsavedHeights.forEach(tables::rememberHeight);
    unsavedHeights.clear();
    tables.seal();
  }

  /**
   * Rebuilds the index if the tables were saved without a call to {@link #seal}. A rebuild has to
   * read all of the data.
   */
  public void repair() {
    tables.repair();
  }
}
