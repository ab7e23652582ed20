// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.privatedata;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.port.TransientStore.Lifetime;
import dev.hearsay.domain.port.TransientStore.Outcome;
import dev.hearsay.domain.port.TransientStore.Purge;
import dev.hearsay.domain.port.TransientStore.WriteSets;
import java.util.HexFormat;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Recovery of data that was saved in the middle of a change, and the limits of the store. The other
 * rules are tested by the contract of {@code TransientStore}, which the adapters run.
 */
class TransientDataTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final long LAST_BLOCK = 1_000;

  private int writesLeft = Integer.MAX_VALUE;
  private int saves;

  private static final class KilledException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private final class SavedTable<V> implements Table<V> {
    private final TreeMap<String, V> values = new TreeMap<>();
    private int searches;

    @Override
    public Optional<V> get(String key) {
      return Optional.ofNullable(values.get(key));
    }

    @Override
    public void put(String key, V value) {
      countWrite();
      values.put(key, value);
    }

    @Override
    public void remove(String key) {
      countWrite();
      values.remove(key);
    }

    private void countWrite() {
      if (writesLeft-- == 0) {
        throw new KilledException();
      }
    }

    @Override
    public Optional<String> ceilingKey(String key) {
      searches++;
      return Optional.ofNullable(values.ceilingKey(key));
    }

    SavedTable<V> copy() {
      SavedTable<V> copy = new SavedTable<>();
      copy.values.putAll(values);
      return copy;
    }
  }

  private SavedTable<TransientEntry> data = new SavedTable<>();
  private SavedTable<String> index = new SavedTable<>();

  private static PrivatePayload payload(String txId, String collection) {
    return new PrivatePayload(
        collection, "chaincode", txId, Bytes.wrap(new byte[100]), 1, Bytes.EMPTY);
  }

  /** Adds, prolongs, finds in blocks, and removes, both at the end and for space. */
  private static void use(TransientData store) {
    for (int i = 0; i < 4; i++) {
      store.put(CHANNEL, payload("tx" + i, "a"), new Lifetime(20, 5), new OneKey());
      store.put(CHANNEL, payload("tx" + i, "b"), new Lifetime(20 + i, 0), new OneKey());
    }
    store.put(CHANNEL, payload("tx1", "a"), new Lifetime(30, 5), new OneKey());
    store.committed(CHANNEL, 10, List.of("tx0", "other", "tx1"));
    store.committed(CHANNEL, 11, List.of("tx2"));
    store.put(CHANNEL, payload("tx5", "a"), new Lifetime(40, 0), new OneKey());
    store.committed(CHANNEL, 22, List.of());
  }

  /** So little that the last data take the place of others. */
  private static final long MAX_BYTES = 8 * 640;

  /** All data are removed at their ends, and nothing of them stays in the index. */
  private void assertComplete(TransientData store) {
    store.committed(CHANNEL, LAST_BLOCK, List.of());

    assertThat(data.values).isEmpty();
    assertThat(store.bytes()).isZero();
    assertThat(index.values.keySet()).allMatch(key -> key.startsWith("total"));
    assertThat(index.values).containsEntry("total\0removable", "0".repeat(16));
  }

  @Test
  void dataThatWereSavedInTheMiddleOfAChangeAreComplete() {
    use(new TransientData(data, index, MAX_BYTES));
    int writes = Integer.MAX_VALUE - writesLeft;

    assertThat(writes).isGreaterThan(100);
    for (int last = 0; last < writes; last++) {
      data = new SavedTable<>();
      index = new SavedTable<>();
      writesLeft = last;
      assertThatThrownBy(() -> use(new TransientData(data, index, MAX_BYTES)))
          .isInstanceOf(KilledException.class);
      writesLeft = Integer.MAX_VALUE;

      TransientData again = new TransientData(data, index, MAX_BYTES);
      again.repair();
      assertComplete(again);
    }
  }

  @Test
  void blockDoesNotSearchTheDataOnceAllOfItIsCommitted() {
    TransientData store = new TransientData(data, index, MAX_BYTES);
    store.put(CHANNEL, payload("tx1", "a"), new Lifetime(100, 0), new OneKey());
    store.committed(CHANNEL, 10, List.of("tx1"));
    data.searches = 0;

    store.committed(CHANNEL, 11, List.of("tx1", "late"));

    assertThat(data.searches).isZero();
    store.put(CHANNEL, payload("late", "a"), new Lifetime(100, 0), new OneKey());
    assertThat(store.txIdAt(CHANNEL, 10, 0)).contains("tx1");
    assertThat(store.txIdAt(CHANNEL, 11, 1)).contains("late");
  }

  @Test
  void repairRestoresMissingIndexRecordsAndRemovesStaleOnes() {
    TransientData store = new TransientData(data, index, MAX_BYTES, () -> saves++);
    store.put(CHANNEL, payload("tx1", "a"), new Lifetime(20, 0), new OneKey());
    store.put(CHANNEL, payload("tx2", "a"), new Lifetime(20, 0), new TooManyKeys());
    store.committed(CHANNEL, 10, List.of("tx1"));
    store.purge(CHANNEL, 11, List.of(purgeOf("key")), new OneKey());
    assertThat(saves).as("two purged names and two changed entries").isEqualTo(4);
    SavedTable<String> intact = index.copy();
    index.values.keySet().removeIf(key -> key.matches("(order|position|end|written)\0.*"));
    for (String prefix : List.of("order", "position", "written", "names")) {
      index.put(prefix + "\0stale", TransientTables.transactionKey(CHANNEL, "tx1"));
    }

    store.repair();

    assertThat(index.values).isEqualTo(intact.values);
    assertThat(saves).as("one more for each entry").isEqualTo(6);
    assertThat(store.txIdAt(CHANNEL, 10, 1)).isEmpty();
  }

  @Test
  void dataThatAreEndorsedAgainExpireAtTheLaterHeight() {
    TransientData store = new TransientData(data, index, MAX_BYTES);
    store.put(CHANNEL, payload("tx1", "a"), new Lifetime(20, 0), new OneKey());
    store.put(CHANNEL, payload("tx1", "a"), new Lifetime(LAST_BLOCK, 0), new OneKey());

    store.committed(CHANNEL, LAST_BLOCK - 1, List.of());
    assertThat(data.values).hasSize(1);
    store.committed(CHANNEL, LAST_BLOCK, List.of());

    assertThat(index.values.keySet()).allMatch(key -> key.startsWith("total"));
  }

  @Test
  void oldestPurgeIsForgottenWhenTheSavedCountIsAtItsLimit() {
    TransientData store = new TransientData(data, index, MAX_BYTES);
    store.purge(CHANNEL, 11, List.of(purgeOf("key")), new OneKey());
    index.put("total\0purges", HexFormat.of().toHexDigits(100_000L));

    store.purge(CHANNEL, 12, List.of(purgeOf("one more")), new OneKey());

    assertThat(store.put(CHANNEL, payload("tx1", "a"), new Lifetime(20, 0), new OneKey()))
        .isEqualTo(new Outcome.Kept());
  }

  @Test
  void fullStoreWhoseIndexListsMissingDataFailsInsteadOfLooping() {
    TransientData store = new TransientData(data, index, MAX_BYTES);
    store.put(CHANNEL, payload("lost", "a"), new Lifetime(LAST_BLOCK, 0), new OneKey());
    store.committed(CHANNEL, 1, List.of("lost"));
    data.values.clear();

    assertThatThrownBy(() -> use(store))
        .isInstanceOf(NoSuchElementException.class)
        .hasMessageContaining("has no data");
  }

  @Test
  void dataCanBeSavedAfterEachRemoval() {
    int[] removals = {0};
    SavedTable<TransientEntry> used = data;
    SavedTable<String> itsIndex = index;
    use(
        new TransientData(
            used,
            itsIndex,
            MAX_BYTES,
            () -> {
              removals[0]++;
              data = used.copy();
              index = itsIndex.copy();
              assertComplete(new TransientData(data, index, MAX_BYTES));
            }));

    assertThat(removals[0]).isGreaterThan(3);
  }

  @Test
  void completeDataAreNotReadAgain() {
    TransientData store = new TransientData(data, index, MAX_BYTES);
    use(store);
    store.seal();
    writesLeft = 0;

    store.seal();
    new TransientData(data, index, MAX_BYTES).repair();

    assertThat(writesLeft).isZero();
  }

  @Test
  void keysThatDataWriteCountTowardTheSizeUntilTheyArePurged() {
    TransientData store = new TransientData(data, index, MAX_BYTES);
    store.put(CHANNEL, payload("tx1", "a"), new Lifetime(20, 0), new TooManyKeys());
    long withoutKey = store.bytes();
    store.put(CHANNEL, payload("tx2", "a"), new Lifetime(20, 0), new OneKey());
    assertThat(store.bytes()).isEqualTo(2 * withoutKey + 256);

    store.committed(CHANNEL, 10, List.of("tx1", "tx2"));
    store.purge(CHANNEL, 11, List.of(purgeOf("key")), new OneKey());

    assertThat(store.bytes()).isEqualTo(2 * (withoutKey - 100));
  }

  @Test
  void dataThatFillTheStoreExactlyAreKeptWithoutRemovingOthers() {
    TransientData probe = new TransientData(new SavedTable<>(), new SavedTable<>(), MAX_BYTES);
    probe.put(CHANNEL, payload("tx0", "a"), new Lifetime(20, 0), new OneKey());
    TransientData store = new TransientData(data, index, 3 * probe.bytes());
    store.put(CHANNEL, payload("tx1", "a"), new Lifetime(20, 0), new OneKey());
    store.put(CHANNEL, payload("tx2", "a"), new Lifetime(20, 0), new OneKey());
    store.committed(CHANNEL, 10, List.of("tx1"));

    store.put(CHANNEL, payload("tx3", "a"), new Lifetime(20, 0), new OneKey());
    assertThat(store.txIdAt(CHANNEL, 10, 0)).contains("tx1");

    assertThat(store.put(CHANNEL, payload("tx4", "a"), new Lifetime(20, 0), new OneKey()))
        .isEqualTo(new Outcome.Kept());
    assertThat(store.txIdAt(CHANNEL, 10, 0)).isEmpty();
    assertThat(store.put(CHANNEL, payload("tx5", "a"), new Lifetime(20, 0), new OneKey()))
        .isInstanceOf(Outcome.Refused.class);
    assertThat(store.bytes()).isEqualTo(3 * probe.bytes());
  }

  @Test
  void repeatedPurgeNeedsNoMoreSpace() {
    TransientData store = new TransientData(data, index, MAX_BYTES);
    store.purge(CHANNEL, 11, List.of(purgeOf("key")), new OneKey());
    int entries = index.values.size();
    String purges = index.values.get("total\0purges");

    store.purge(CHANNEL, 12, List.of(purgeOf("key")), new OneKey());

    assertThat(index.values).hasSize(entries).containsEntry("total\0purges", purges);
  }

  @Test
  @Tag("slow")
  void oldestPurgeIsForgottenAfterAHundredThousandOthers() {
    TransientData store = new TransientData(data, index, MAX_BYTES);
    store.purge(CHANNEL, 11, List.of(purgeOf("key")), new OneKey());
    // The collection itself counts as one purge.
    String[] others = IntStream.range(0, 99_998).mapToObj(i -> "key" + i).toArray(String[]::new);
    store.purge(CHANNEL, 12, List.of(purgeOf(others)), new OneKey());
    assertThat(store.put(CHANNEL, payload("tx1", "a"), new Lifetime(20, 0), new OneKey()))
        .isInstanceOf(Outcome.Refused.class);

    store.purge(CHANNEL, 13, List.of(purgeOf("one more")), new OneKey());

    assertThat(store.put(CHANNEL, payload("tx1", "a"), new Lifetime(20, 0), new OneKey()))
        .isEqualTo(new Outcome.Kept());
  }

  @Test
  void purgeRefusesOnlyEarlierDataThatWriteItsKeyInItsCollection() {
    TransientData store = new TransientData(data, index, MAX_BYTES);
    Lifetime lifetime = new Lifetime(20, 0);
    store.purge(CHANNEL, 0, List.of(purgeOf("key")), new OneKey());
    store.purge(CHANNEL, 1, List.of(purgeOf("another key")), new OneKey());
    assertThat(store.put(CHANNEL, payload("tx1", "a"), lifetime, new OneKey()))
        .isEqualTo(new Outcome.Kept());

    store.purge(CHANNEL, 1, List.of(purgeOf("key")), new OneKey());

    assertThat(store.put(CHANNEL, payload("tx2", "a"), lifetime, new OneKey()))
        .isInstanceOf(Outcome.Refused.class);
    assertThat(store.put(CHANNEL, payload("tx2", "b"), lifetime, new OneKey()))
        .isEqualTo(new Outcome.Kept());
  }

  private static Purge purgeOf(String... keys) {
    return new Purge("chaincode", "a", Stream.of(keys).collect(toMap(Bytes::utf8, key -> 0L)));
  }

  /** Earlier versions did not know which keys an entry writes. */
  @Test
  void dataOfAnEarlierVersionArePurged() {
    TransientData earlier = new TransientData(data, index, MAX_BYTES);
    earlier.put(CHANNEL, payload("tx1", "a"), new Lifetime(20, 0), new OneKey());
    earlier.committed(CHANNEL, 10, List.of("tx1"));
    earlier.seal();
    index.values.keySet().removeIf(key -> key.startsWith("written"));
    index.values.computeIfPresent("total\0seal", (key, seal) -> seal.substring(0, 48));

    TransientData store = new TransientData(data, index, MAX_BYTES);
    store.repair();
    Purge purge = purgeOf("key");

    assertThat(store.purge(CHANNEL, 11, List.of(purge), new OneKey())).isTrue();
    assertThat(store.find(CHANNEL, "tx1", "chaincode", "a"))
        .extracting(PrivatePayload::rwset)
        .containsExactly(Bytes.EMPTY);
  }

  /** Data with more keys than the store indexes. */
  private static final class TooManyKeys extends OneKey {
    @Override
    public Stream<Bytes> keyHashes(Bytes rwset) {
      return Stream.generate(() -> Bytes.utf8("key"));
    }
  }

  /** Private data that write one key, unless they are empty. */
  private static class OneKey implements WriteSets {
    @Override
    public List<Purge> purges(Bytes block) {
      return List.of();
    }

    @Override
    public Stream<Bytes> keyHashes(Bytes rwset) {
      return rwset.isEmpty() ? Stream.of() : Stream.of(Bytes.utf8("key"));
    }

    @Override
    public Bytes without(Bytes rwset, Predicate<Bytes> isRemoved) {
      return isRemoved.test(Bytes.utf8("key")) ? Bytes.EMPTY : rwset;
    }
  }
}
