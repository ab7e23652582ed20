// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.privatedata;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.domain.message.Content.PrivatePayload;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The storage layout of {@code TransientData}. This class encodes the keys of the data table, and
 * keeps the index and its totals consistent with the data. Adapters save these keys and values
 * verbatim, so any change here changes the file format.
 *
 * <p>Each part of a key has a fixed length or is zero-terminated, so no key is a prefix of another.
 * The index contains the following records, shown as key prefix, rest of the key, and value:
 *
 * <pre>
 *   block     transaction                 its block, position, and number in the eviction order
 *   position  channel, block, position    transaction
 *   order     number                      transaction; the lowest number is evicted first
 *   end       channel, block, number      key of the entry that expires with this block
 *   written   channel, name, number       key of the entry that writes a key with this name
 *   names     entry key                   names of all keys that the entry writes
 *   purged    channel, name               block that purged the key, and number of the purge
 *   purge     number                      its index key; the lowest number is forgotten first
 *   skipped   channel                     the first block after the last missed one
 *   walked    channel                     a height below which all blocks were processed; may lag
 *   total     name                        a counter
 * </pre>
 *
 * <p>The <em>name</em> of a key in a collection is a truncated hash. If the keys that an entry
 * writes are unknown or too numerous, the name of its collection is used instead.
 *
 * <p>All index records except {@code block}, {@code purged}, {@code skipped} and {@code walked} can
 * be derived from the data, so {@link #repair} can rebuild them. Older releases ignore {@code
 * walked}, and a missing record means 0.
 */
final class TransientTables {

  /** The approximate index overhead for each key that an entry writes. */
  private static final int NAME_BYTES = 256;

  /** The number of purges to remember in case data arrives late. */
  private static final int MAX_PURGES = 100_000;

  private static final String SEPARATOR = "\0";

  private static final String BLOCK = "block\0";
  private static final String POSITION = "position\0";
  private static final String ORDER = "order\0";
  private static final String END = "end\0";
  private static final String WRITTEN = "written\0";
  private static final String NAMES = "names\0";
  private static final String PURGED = "purged\0";
  private static final String PURGE = "purge\0";
  private static final String SKIPPED = "skipped\0";

  /** Sorts directly after the totals, so that a save rarely writes another page for it. */
  private static final String WALKED = "walked\0";

  /** The index key for the total size of all data. */
  private static final String BYTES = "total\0bytes";

  /** The index key for the total size of the data that belongs to committed transactions. */
  private static final String REMOVABLE_BYTES = "total\0removable";

  private static final String NEXT_NUMBER = "total\0next";

  /** The index key for the number of remembered purges. */
  private static final String PURGES = "total\0purges";

  /** The index key for a copy of the other totals, made when {@link #seal} was last called. */
  private static final String SEAL = "total\0seal";

  private static final int DIGITS = 16;

  private final Table<TransientEntry> data;
  private final Table<String> index;
  private final Runnable maySave;

  /** Whether {@link #repair} is in progress. */
  private boolean incomplete;

  TransientTables(Table<TransientEntry> data, Table<String> index, Runnable maySave) {
    this.data = data;
    this.index = index;
    this.maySave = maySave;
  }

  /** A transaction's position in the ledger, and its number in the eviction order. */
  record Place(long block, long position, long order) {

    String text() {
      return digits(block) + digits(position) + digits(order);
    }

    static Place parse(String text) {
      return new Place(number(text, 0), number(text, DIGITS), number(text, 2 * DIGITS));
    }

    /** Returns whether this transaction is at or before the given position in the ledger. */
    boolean isUpTo(long otherBlock, long otherPosition) {
      return BlockNumbers.isBelow(block, otherBlock)
          || (block == otherBlock && position <= otherPosition);
    }
  }

  // ---- adding

  /** Replaces an entry with one that has the same size but a different lifetime. */
  void renew(ChannelId channel, String key, TransientEntry entry) {
    Optional<Place> place = placeOf(transactionOf(key));
    index.remove(endKey(channel, endOf(entry(key), place), numberOf(key)));
    index.put(endKey(channel, endOf(entry, place), numberOf(key)), key);
    data.put(key, entry);
  }

  void add(
      ChannelId channel, String transaction, TransientEntry entry, Optional<List<String>> names) {
    long number = nextNumber();
    String key = transaction + digits(number);
    Optional<Place> place = placeOf(transaction);
    data.put(key, entry);
    index.put(endKey(channel, endOf(entry, place), number), key);
    addNames(channel, key, entry, names);
    addBytes(key, entry, 1);
  }

  /**
   * Records where a transaction was committed. From then on, the transaction's data can be removed.
   */
  void place(ChannelId channel, String transaction, long block, long position) {
    Place place = new Place(block, position, nextNumber());
    for (String key : keysOf(transaction)) {
      TransientEntry entry = entry(key);
      long number = numberOf(key);
      index.remove(endKey(channel, endOf(entry, Optional.empty()), number));
      index.put(endKey(channel, endOf(entry, Optional.of(place)), number), key);
      addTotal(REMOVABLE_BYTES, bytes(key, entry));
    }
    index.put(BLOCK + transaction, place.text());
    index.put(ORDER + digits(place.order()), transaction);
    index.put(positionKey(channel, place.block(), place.position()), transaction);
  }

  private static long endOf(TransientEntry entry, Optional<Place> place) {
    return place
        .map(known -> entry.lifetime().endAfter(known.block()))
        .orElse(entry.lifetime().height());
  }

  // ---- removing

  /** Removes all data whose lifetime ends at or before the given block. */
  void removeEnding(ChannelId channel, long block) {
    String first = END + channel + SEPARATOR;
    String last = first + digits(block) + digits(BlockNumbers.HIGHEST);
    for (var end = index.ceilingKey(first);
        end.isPresent() && end.get().compareTo(last) <= 0;
        end = index.ceilingKey(first)) {
      remove(channel, index.get(end.get()).orElseThrow());
    }
  }

  /** Removes the data of the transaction that was committed earliest. */
  void removeOldest() {
    String oldest = index.ceilingKey(ORDER).flatMap(index::get).orElseThrow();
    List<String> keys = keysOf(oldest);
    if (keys.isEmpty()) {
      // Returning without removing anything would make the caller loop forever.
      throw new NoSuchElementException("the index lists a transaction that has no data");
    }
    keys.forEach(key -> remove(channelOf(oldest), key));
  }

  private void remove(ChannelId channel, String key) {
    TransientEntry entry = entry(key);
    String transaction = transactionOf(key);
    Optional<Place> place = placeOf(transaction);
    addBytes(key, entry, -1);
    removeNames(channel, key, entry);
    data.remove(key);
    index.remove(endKey(channel, endOf(entry, place), numberOf(key)));
    if (place.isPresent() && keysOf(transaction).isEmpty()) {
      forget(channel, transaction, place.get());
    }
    maySave.run();
  }

  private void forget(ChannelId channel, String transaction, Place place) {
    index.remove(BLOCK + transaction);
    index.remove(ORDER + digits(place.order()));
    index.remove(positionKey(channel, place.block(), place.position()));
  }

  // ---- purging

  void replace(ChannelId channel, String key, TransientEntry entry, Optional<List<String>> names) {
    TransientEntry former = entry(key);
    if (!entry.equals(former) || names.isPresent()) {
      addBytes(key, former, -1);
      removeNames(channel, key, former);
      data.put(key, entry);
      addNames(channel, key, entry, names);
      addBytes(key, entry, 1);
      maySave.run();
    }
  }

  void rememberPurge(ChannelId channel, String name, long block) {
    String key = PURGED + channel + SEPARATOR + name;
    index.get(key).ifPresent(former -> forgetPurge(PURGE + former.substring(DIGITS)));
    if (total(PURGES) == MAX_PURGES) {
      forgetPurge(index.ceilingKey(PURGE).orElseThrow());
    }
    long number = nextNumber();
    index.put(key, digits(block) + digits(number));
    index.put(PURGE + digits(number), key);
    addTotal(PURGES, 1);
    maySave.run();
  }

  private void forgetPurge(String purge) {
    index.remove(index.get(purge).orElseThrow());
    index.remove(purge);
    addTotal(PURGES, -1);
  }

  /**
   * Returns the last block that purged the key with the given name, or empty if no such purge is
   * remembered.
   */
  Optional<Long> purgingBlock(ChannelId channel, String name) {
    return index.get(PURGED + channel + SEPARATOR + name).map(purge -> number(purge, 0));
  }

  /** Returns the first block after the last one that the node has missed, or 0. */
  long skippedTo(ChannelId channel) {
    return total(SKIPPED + channel);
  }

  void rememberSkip(ChannelId channel, long next) {
    index.put(SKIPPED + channel, digits(next));
  }

  /** Returns the saved height below which all of a channel's blocks were processed, or 0. */
  long height(ChannelId channel) {
    return total(WALKED + channel);
  }

  void rememberHeight(ChannelId channel, long height) {
    index.put(WALKED + channel, digits(height));
  }

  boolean hasData(ChannelId channel) {
    return keys(index, END + channel + SEPARATOR).findAny().isPresent();
  }

  // ---- key names

  /**
   * Returns the table keys of the entries that write the private data key with the given name. The
   * stream is lazy, so entries may be changed during iteration.
   */
  Stream<String> keysWriting(ChannelId channel, String name) {
    return keys(index, writtenKey(channel, name)).map(written -> index.get(written).orElseThrow());
  }

  /** Returns the names under which an entry is indexed. */
  static List<String> indexed(TransientEntry entry, Optional<List<String>> names) {
    PrivatePayload payload = entry.payload();
    return names.orElseGet(
        () -> List.of(name(payload.namespace(), payload.collection(), Bytes.EMPTY)));
  }

  private void addNames(
      ChannelId channel, String key, TransientEntry entry, Optional<List<String>> names) {
    names.ifPresent(known -> index.put(NAMES + key, String.join("", known)));
    writtenKeys(channel, key, entry).forEach(written -> index.put(written, key));
  }

  private void removeNames(ChannelId channel, String key, TransientEntry entry) {
    writtenKeys(channel, key, entry).forEach(index::remove);
    index.remove(NAMES + key);
  }

  /** Returns the names of all keys that an entry writes, or empty if they are unknown. */
  Optional<List<String>> namesOf(String key) {
    return index
        .get(NAMES + key)
        .map(names ->
            IntStream.range(0, names.length() / DIGITS)
                .mapToObj(i -> names.substring(i * DIGITS, (i + 1) * DIGITS))
                .toList());
  }

  private List<String> writtenKeys(ChannelId channel, String key, TransientEntry entry) {
    return indexed(entry, namesOf(key)).stream()
        .map(name -> writtenKey(channel, name) + digits(numberOf(key)))
        .toList();
  }

  private static String writtenKey(ChannelId channel, String name) {
    return WRITTEN + channel + SEPARATOR + name;
  }

  /**
   * Returns the name under which a key is indexed, or the name for the key's collection if the key
   * hash is empty.
   */
  static String name(String namespace, String collection, Bytes keyHash) {
    MessageDigest digest = Sha256.digest();
    digest.update((namespace + SEPARATOR + collection + SEPARATOR).getBytes(UTF_8));
    digest.update(keyHash.asByteBuffer());
    return digits(ByteBuffer.wrap(digest.digest()).getLong());
  }

  // ---- repair

  void seal() {
    if (!incomplete && !isSealed()) {
      index.put(SEAL, totals());
    }
  }

  private boolean isSealed() {
    return index.get(SEAL).equals(Optional.of(totals()));
  }

  private String totals() {
    return Stream.of(BYTES, REMOVABLE_BYTES, NEXT_NUMBER, PURGES)
        .map(name -> digits(total(name)))
        .collect(Collectors.joining());
  }

  /**
   * Rebuilds the index unless it is sealed. Also accepts tables written by older versions of
   * Hearsay, whose index does not contain the names of the written keys.
   */
  void repair() {
    if (!isSealed()) {
      incomplete = true;
      keys(index, WRITTEN).forEach(index::remove);
      keys(index, NAMES).forEach(this::removeUnlessOfData);
      keys(index, BLOCK).forEach(this::repairPlace);
      keys(index, ORDER).forEach(this::removeUnlessOfPlace);
      keys(index, POSITION).forEach(this::removeUnlessOfPlace);
      if (repairEnds() < keys(index, END).count()) {
        keys(index, END).forEach(this::removeUnlessEnd);
      }
      incomplete = false;
    }
  }

  private void removeUnlessOfData(String names) {
    String key = names.substring(NAMES.length());
    if (!data.ceilingKey(key).equals(Optional.of(key))) {
      index.remove(names);
    }
  }

  private void repairPlace(String blockKey) {
    String transaction = blockKey.substring(BLOCK.length());
    if (keysOf(transaction).isEmpty()) {
      index.remove(blockKey);
    } else {
      Place place = placeOf(transaction).orElseThrow();
      complete(ORDER + digits(place.order()), transaction);
      complete(positionKey(channelOf(transaction), place.block(), place.position()), transaction);
    }
  }

  private void complete(String key, String value) {
    if (index.get(key).isEmpty()) {
      index.put(key, value);
    }
  }

  private void removeUnlessOfPlace(String key) {
    String transaction = index.get(key).orElseThrow();
    boolean isValid =
        placeOf(transaction)
            .filter(place ->
                key.equals(ORDER + digits(place.order()))
                    || key.equals(
                        positionKey(channelOf(transaction), place.block(), place.position())))
            .isPresent();
    if (!isValid) {
      index.remove(key);
    }
  }

  /**
   * Rebuilds the {@code end} records and recomputes the totals. Returns the number of entries, each
   * of which now has an {@code end} record.
   */
  private long repairEnds() {
    long entries = 0;
    long bytes = 0;
    long removable = 0;
    for (var keys = keys(data, "").iterator(); keys.hasNext(); entries++) {
      String key = keys.next();
      TransientEntry entry = entry(key);
      complete(endKey(key, entry), key);
      writtenKeys(channelOf(key), key, entry).forEach(written -> index.put(written, key));
      bytes += bytes(key, entry);
      removable += placeOf(transactionOf(key)).isPresent() ? bytes(key, entry) : 0;
      maySave.run();
    }
    index.put(BYTES, digits(bytes));
    index.put(REMOVABLE_BYTES, digits(removable));
    return entries;
  }

  private void removeUnlessEnd(String key) {
    String dataKey = index.get(key).orElseThrow();
    if (data.get(dataKey).filter(entry -> key.equals(endKey(dataKey, entry))).isEmpty()) {
      index.remove(key);
    }
  }

  // ---- keys

  /**
   * Returns a transaction's key. The transaction ID is length-prefixed, because an ID received from
   * the network may contain any characters, including the separator.
   */
  static String transactionKey(ChannelId channel, String txId) {
    return channel + SEPARATOR + digits(txId.length()) + txId;
  }

  private static String positionKey(ChannelId channel, long block, long position) {
    return POSITION + channel + SEPARATOR + digits(block) + digits(position);
  }

  private static String endKey(ChannelId channel, long block, long number) {
    return END + channel + SEPARATOR + digits(block) + digits(number);
  }

  /** Returns the index key of an entry's {@code end} record. */
  private String endKey(String key, TransientEntry entry) {
    String transaction = transactionOf(key);
    return endKey(channelOf(transaction), endOf(entry, placeOf(transaction)), numberOf(key));
  }

  /**
   * Returns all keys with the given prefix, in order. The current key may be removed during
   * iteration.
   */
  private static Stream<String> keys(Table<?> table, String prefix) {
    return Stream.iterate(
            table.ceilingKey(prefix),
            key -> key.isPresent() && key.get().startsWith(prefix),
            key -> table.ceilingKey(key.orElseThrow() + SEPARATOR))
        .map(Optional::orElseThrow);
  }

  /** Returns the keys of all entries that belong to a transaction. */
  List<String> keysOf(String transaction) {
    return keys(data, transaction).toList();
  }

  static String transactionOf(String key) {
    return key.substring(0, key.length() - DIGITS);
  }

  private static ChannelId channelOf(String transaction) {
    return ChannelId.of(transaction.substring(0, transaction.indexOf(SEPARATOR)));
  }

  TransientEntry entry(String key) {
    return data.get(key).orElseThrow();
  }

  private static long numberOf(String key) {
    return number(key, key.length() - DIGITS);
  }

  Optional<String> transactionAt(ChannelId channel, long block, long position) {
    return index.get(positionKey(channel, block, position));
  }

  Optional<Place> placeOf(String transaction) {
    return index.get(BLOCK + transaction).map(Place::parse);
  }

  /** Encodes a number as a string that sorts in unsigned numeric order. */
  private static String digits(long number) {
    return HexFormat.of().toHexDigits(number);
  }

  private static long number(String text, int from) {
    return HexFormat.fromHexDigitsToLong(text, from, from + DIGITS);
  }

  // ---- totals

  long bytes() {
    return total(BYTES);
  }

  long removableBytes() {
    return total(REMOVABLE_BYTES);
  }

  /** Adds an entry's size to the totals, or subtracts it if {@code sign} is -1. */
  private void addBytes(String key, TransientEntry entry, int sign) {
    long bytes = sign * bytes(key, entry);
    addTotal(BYTES, bytes);
    if (placeOf(transactionOf(key)).isPresent()) {
      addTotal(REMOVABLE_BYTES, bytes);
    }
  }

  private long bytes(String key, TransientEntry entry) {
    return bytes(entry, namesOf(key));
  }

  static long bytes(TransientEntry entry, Optional<List<String>> names) {
    return entry.bytes() + (long) NAME_BYTES * names.map(List::size).orElse(0);
  }

  private long total(String name) {
    return index.get(name).map(text -> number(text, 0)).orElse(0L);
  }

  private void addTotal(String name, long difference) {
    index.put(name, digits(total(name) + difference));
  }

  private long nextNumber() {
    long number = total(NEXT_NUMBER);
    addTotal(NEXT_NUMBER, 1);
    return number;
  }
}
