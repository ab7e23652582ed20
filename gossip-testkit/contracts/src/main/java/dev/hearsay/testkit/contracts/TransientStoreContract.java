// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.port.TransientStore;
import dev.hearsay.domain.port.TransientStore.Lifetime;
import dev.hearsay.domain.port.TransientStore.Outcome;
import dev.hearsay.domain.port.TransientStore.Purge;
import dev.hearsay.domain.port.TransientStore.WriteSets;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Contract tests for {@link TransientStore}: what is stored, for how long, and what is evicted
 * first. To test an implementation, extend this class and implement the method that opens a store.
 */
@ExtendWith({FailFast.class, DisplayNameInFailure.class})
public abstract class TransientStoreContract {

  /** A channel with private data. */
  protected static final ChannelId CHANNEL = ChannelId.of("contract");

  /** The parser for the data in these tests. */
  protected static final WriteSets WRITES = new TextWrites();

  private static final ChannelId OTHER = ChannelId.of("contract2");
  private static final Lifetime LONG = new Lifetime(1_000, 0);
  private static final long SPACE = 100_000;

  /** A data size chosen so that only two entries fit into {@link #SPACE}. */
  private static final int LARGE = 40_000;

  /** Opens an empty store. The caller closes it. */
  protected abstract TransientStore open(long maxBytes);

  @Test
  @DisplayName("data is found by transaction, namespace and collection")
  void dataAreFoundByTransactionNamespaceAndCollection() {
    try (TransientStore store = open(SPACE)) {
      PrivatePayload data = data("tx1", "secrets", 5, 100);
      assertThat(store.put(CHANNEL, data, LONG, WRITES)).isEqualTo(new Outcome.Kept());
      assertThat(find(store, "tx1", "secrets")).containsExactly(data);
      assertThat(find(store, "tx1", "others")).isEmpty();
      assertThat(find(store, "tx2", "secrets")).isEmpty();
      assertThat(store.find(CHANNEL, "tx1", "other", "secrets")).isEmpty();
      assertThat(store.find(OTHER, "tx1", "chaincode", "secrets")).isEmpty();
    }
  }

  @Test
  @DisplayName("names may contain any characters")
  void namesMayContainAnything() {
    try (TransientStore store = open(SPACE)) {
      List<String> names = List.of("a", "a\0", "a\0b", "\0", "", "ä\uD83D\uDE00", "a".repeat(300));
      for (String name : names) {
        store.put(CHANNEL, data(name, name, 5, 10), LONG, WRITES);
      }
      for (String name : names) {
        assertThat(find(store, name, name)).containsExactly(data(name, name, 5, 10));
      }
    }
  }

  @Test
  @DisplayName("all versions of a transaction's data are returned, newest first")
  void differentDataOfATransactionAreAllKeptAndTheNewestAreFoundFirst() {
    try (TransientStore store = open(SPACE)) {
      PrivatePayload old = data("tx1", "secrets", 5, 100);
      PrivatePayload newest = data("tx1", "secrets", -1, 102);
      PrivatePayload middle = data("tx1", "secrets", 6, 101);
      store.put(CHANNEL, old, LONG, WRITES);
      store.put(CHANNEL, newest, LONG, WRITES);
      store.put(CHANNEL, middle, LONG, WRITES);
      assertThat(find(store, "tx1", "secrets")).containsExactly(newest, middle, old);
    }
  }

  @Test
  @DisplayName("identical data from several endorsers is stored once")
  void theSameDataFromManyEndorsersAreKeptOnce() {
    try (TransientStore store = open(SPACE)) {
      for (int height = 1; height <= 20; height++) {
        assertThat(store.put(CHANNEL, data("tx1", "secrets", height, LARGE), LONG, WRITES))
            .isEqualTo(new Outcome.Kept());
      }
      assertThat(find(store, "tx1", "secrets")).hasSize(1);
    }
  }

  @Test
  @DisplayName("identical data is kept for the longest of its lifetimes")
  void theSameDataAreKeptForTheLongestOfTheirLifetimes() {
    try (TransientStore store = open(SPACE)) {
      for (long end : new long[] {8, 20, 9}) {
        store.put(CHANNEL, data("tx1", "secrets", end, 100), new Lifetime(end, 0), WRITES);
      }
      store.committed(CHANNEL, 19, List.of("tx1"));
      assertThat(find(store, "tx1", "secrets")).containsExactly(data("tx1", "secrets", 20, 100));
      store.put(CHANNEL, data("tx1", "secrets", 30, 100), new Lifetime(30, 0), WRITES);
      store.committed(CHANNEL, 29, List.of());
      assertThat(find(store, "tx1", "secrets")).hasSize(1);
      store.committed(CHANNEL, 30, List.of());
      assertThat(find(store, "tx1", "secrets")).isEmpty();
      assertThat(store.txIdAt(CHANNEL, 19, 0)).isEmpty();
    }
  }

  @Test
  @DisplayName("a transaction is found by its position in a block")
  void transactionsAreFoundByTheirPositionInABlock() {
    try (TransientStore store = open(SPACE)) {
      store.put(CHANNEL, data("tx1", "secrets", 5, 100), LONG, WRITES);
      store.put(CHANNEL, data("tx2", "secrets", 5, 100), LONG, WRITES);
      assertThat(store.txIdAt(CHANNEL, 7, 1)).isEmpty();
      store.committed(CHANNEL, 7, List.of("unknown", "tx1", "", "tx2"));
      assertThat(store.txIdAt(CHANNEL, 7, 0)).isEmpty();
      assertThat(store.txIdAt(CHANNEL, 7, 1)).contains("tx1");
      assertThat(store.txIdAt(CHANNEL, 7, 3)).contains("tx2");
      assertThat(store.txIdAt(CHANNEL, 8, 1)).isEmpty();
      assertThat(store.txIdAt(OTHER, 7, 1)).isEmpty();
      assertThat(find(store, "tx1", "secrets")).hasSize(1);
    }
  }

  @Test
  @DisplayName("a block may be reported again")
  void aBlockMayBeReportedAgain() {
    try (TransientStore store = open(SPACE)) {
      store.put(CHANNEL, data("tx1", "secrets", 5, LARGE), LONG, WRITES);
      store.committed(CHANNEL, 7, List.of("tx1"));
      store.committed(CHANNEL, 7, List.of("tx1"));
      assertThat(store.txIdAt(CHANNEL, 7, 0)).contains("tx1");
      assertThat(putLarge(store, "tx2", "tx3", "tx4")).containsExactly(true, true, false);
    }
  }

  @Test
  @DisplayName("data is removed at the block where it expires")
  void dataAreRemovedWithTheBlockAtWhichTheirLifetimeEnds() {
    try (TransientStore store = open(SPACE)) {
      store.put(CHANNEL, data("tx1", "secrets", 5, 100), new Lifetime(9, 0), WRITES);
      store.put(CHANNEL, data("tx2", "secrets", 5, 100), new Lifetime(10, 0), WRITES);
      store.put(CHANNEL, data("tx3", "secrets", 5, 100), new Lifetime(-2, 0), WRITES);
      store.put(OTHER, data("tx1", "secrets", 5, 100), new Lifetime(9, 0), WRITES);
      store.committed(CHANNEL, 8, List.of("tx2"));
      assertThat(find(store, "tx1", "secrets")).hasSize(1);
      store.committed(CHANNEL, 9, List.of());
      assertThat(find(store, "tx1", "secrets")).isEmpty();
      assertThat(find(store, "tx2", "secrets")).hasSize(1);
      store.committed(CHANNEL, 500, List.of());
      assertThat(find(store, "tx2", "secrets")).isEmpty();
      assertThat(store.txIdAt(CHANNEL, 8, 0)).isEmpty();
      assertThat(find(store, "tx3", "secrets")).hasSize(1);
      assertThat(store.find(OTHER, "tx1", "chaincode", "secrets")).hasSize(1);
    }
  }

  @Test
  @DisplayName("committed data expires after its collection's blockToLive")
  void dataInABlockAreReadableForAsManyBlocksAsTheirCollectionPermits() {
    try (TransientStore store = open(SPACE)) {
      store.put(CHANNEL, data("tx1", "brief", 5, 100), new Lifetime(1_000, 2), WRITES);
      store.put(CHANNEL, data("tx1", "endless", 5, 100), new Lifetime(1_000, 0), WRITES);
      store.put(CHANNEL, data("tx1", "immense", 5, 100), new Lifetime(1_000, -1), WRITES);
      store.committed(CHANNEL, 20, List.of("tx1"));
      store.committed(CHANNEL, 22, List.of());
      assertThat(find(store, "tx1", "brief")).hasSize(1);
      store.committed(CHANNEL, 23, List.of());
      assertThat(find(store, "tx1", "brief")).isEmpty();
      assertThat(find(store, "tx1", "endless")).hasSize(1);
      assertThat(find(store, "tx1", "immense")).hasSize(1);
      assertThat(store.txIdAt(CHANNEL, 20, 0)).contains("tx1");
    }
  }

  @Test
  @DisplayName("a full store rejects new data if it has no committed data to evict")
  void aFullStoreRefusesNewDataWhileNothingIsInABlock() {
    try (TransientStore store = open(SPACE)) {
      assertThat(putLarge(store, "tx1", "tx2", "tx3")).containsExactly(true, true, false);
      assertThat(found(store, "tx1", "tx2", "tx3")).containsExactly(true, true, false);
      Outcome outcome = store.put(CHANNEL, data("tx3", "secrets", 5, LARGE), LONG, WRITES);
      assertThat(outcome).isInstanceOf(Outcome.Refused.class);
      assertThat(((Outcome.Refused) outcome).detail()).contains("full").doesNotContain("\n");
    }
  }

  @Test
  @DisplayName("a full store evicts the earliest committed data first")
  void aFullStoreFirstRemovesWhatHasBeenInABlockForTheLongestTime() {
    try (TransientStore store = open(SPACE)) {
      putLarge(store, "tx1", "tx2");
      store.committed(CHANNEL, 7, List.of("tx2"));
      store.committed(CHANNEL, 8, List.of("tx1"));
      assertThat(putLarge(store, "tx3")).containsExactly(true);
      assertThat(found(store, "tx1", "tx2", "tx3")).containsExactly(true, false, true);
      assertThat(putLarge(store, "tx4", "tx5")).containsExactly(true, false);
      assertThat(found(store, "tx1", "tx3", "tx4")).containsExactly(false, true, true);
    }
  }

  @Test
  @DisplayName("nothing is evicted for data that still would not fit")
  void nothingIsRemovedForDataThatDoNotFitEvenSo() {
    try (TransientStore store = open(SPACE)) {
      putLarge(store, "tx1", "tx2");
      store.committed(CHANNEL, 7, List.of("tx1"));
      assertThat(store.put(CHANNEL, data("tx3", "secrets", 5, 2 * LARGE), LONG, WRITES))
          .isInstanceOf(Outcome.Refused.class);
      assertThat(found(store, "tx1", "tx2")).containsExactly(true, true);
    }
  }

  @Test
  @DisplayName("the store does not leak capacity")
  void spaceIsNeverLost() {
    Random random = new Random(5);
    try (TransientStore store = open(SPACE)) {
      for (int block = 0; block < 30; block++) {
        List<String> txIds = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
          String txId = "tx" + random.nextInt(50);
          PrivatePayload data = data(txId, "c" + random.nextInt(3), block, random.nextInt(20_000));
          store.put(CHANNEL, data, new Lifetime(block + 5, random.nextInt(3)), WRITES);
          txIds.add(txId);
        }
        store.committed(CHANNEL, block, txIds);
      }
      store.committed(CHANNEL, 100, List.of());
      assertThat(putLarge(store, "tx101", "tx102", "tx103")).containsExactly(true, true, false);
    }
  }

  @Test
  @DisplayName("different data is kept even if it was endorsed at the same height")
  void versionsOfTheSameHeightAreAllKept() {
    try (TransientStore store = open(SPACE)) {
      PrivatePayload one = writes(5, "tx1", "secrets", "alice=1");
      PrivatePayload other = writes(5, "tx1", "secrets", "alice=2");
      store.put(CHANNEL, one, LONG, WRITES);
      assertThat(find(store, "tx1", "secrets")).containsExactly(one);

      store.put(CHANNEL, other, LONG, WRITES);

      assertThat(find(store, "tx1", "secrets")).containsExactlyInAnyOrder(one, other);
    }
  }

  @Test
  @DisplayName("the same data is kept separately for each namespace")
  void namespacesAreSeparate() {
    try (TransientStore store = open(SPACE)) {
      PrivatePayload one = data("tx1", "secrets", 5, 100);
      store.put(CHANNEL, one, LONG, WRITES);
      assertThat(find(store, "tx1", "secrets")).containsExactly(one);

      PrivatePayload other = inNamespace("other", one);
      store.put(CHANNEL, other, LONG, WRITES);

      assertThat(store.find(CHANNEL, "tx1", "other", "secrets")).containsExactly(other);
      assertThat(find(store, "tx1", "secrets")).containsExactly(one);
    }
  }

  @Test
  @DisplayName("data may be a view of a larger array")
  void viewOfALargerArrayIsStoredExactly() {
    try (TransientStore store = open(SPACE)) {
      for (UnaryOperator<Bytes> form :
          List.<UnaryOperator<Bytes>>of(Buffers::copy, Buffers::view)) {
        Bytes bytes = form.apply(Buffers.binary(100, find(store, "tx1", "secrets").size()));
        PrivatePayload data = new PrivatePayload("secrets", "chaincode", "tx1", bytes, 5, bytes);

        store.put(CHANNEL, data, LONG, WRITES);

        assertThat(find(store, "tx1", "secrets")).contains(data);
      }
    }
  }

  @Test
  @DisplayName("a block commits only the transactions of its own channel")
  void blockOfAnotherChannelCommitsNothing() {
    try (TransientStore store = open(SPACE)) {
      store.put(CHANNEL, data("tx1", "secrets", 5, 100), LONG, WRITES);
      store.put(OTHER, data("tx1", "secrets", 5, 100), LONG, WRITES);

      store.committed(CHANNEL, 7, List.of("tx1"));

      assertThat(store.txIdAt(CHANNEL, 7, 0)).contains("tx1");
      assertThat(store.txIdAt(OTHER, 7, 0)).isEmpty();
    }
  }

  @Test
  @DisplayName("block numbers and positions are unsigned 64-bit values")
  void numbersHave64Bits() {
    try (TransientStore store = open(SPACE)) {
      long block = Long.MIN_VALUE + 7;
      store.put(CHANNEL, data("tx1", "secrets", 5, 100), new Lifetime(block + 1, 0), WRITES);
      store.put(CHANNEL, data("tx2", "secrets", 5, 100), LONG, WRITES);

      store.committed(CHANNEL, block, List.of("tx1"));

      assertThat(found(store, "tx1", "tx2")).containsExactly(true, false);
      assertThat(store.txIdAt(CHANNEL, block, 0)).contains("tx1");
      assertThat(store.txIdAt(CHANNEL, 7, 0)).isEmpty();
      assertThat(store.txIdAt(CHANNEL, block, 1L << 32)).isEmpty();
    }
  }

  @Test
  @DisplayName("blockToLive does not keep data beyond the height of its lifetime")
  void lifetimeEndsAtItsHeightDespiteBlockToLive() {
    try (TransientStore store = open(SPACE)) {
      store.put(CHANNEL, data("tx1", "secrets", 5, 100), new Lifetime(10, 100), WRITES);
      store.committed(CHANNEL, 9, List.of("tx1"));
      assertThat(find(store, "tx1", "secrets")).hasSize(1);

      store.committed(CHANNEL, 10, List.of());

      assertThat(find(store, "tx1", "secrets")).isEmpty();
    }
  }

  @Test
  @DisplayName("the size limit applies to all channels together")
  void channelsShareTheSpace() {
    try (TransientStore store = open(SPACE)) {
      assertThat(store.put(OTHER, data("tx1", "secrets", 5, LARGE), LONG, WRITES))
          .isEqualTo(new Outcome.Kept());

      assertThat(putLarge(store, "tx2", "tx3")).containsExactly(true, false);

      store.committed(OTHER, 7, List.of("tx1"));
      assertThat(putLarge(store, "tx3")).as("once the other data is committed").containsOnly(true);
    }
  }

  @Test
  @DisplayName("even an empty store rejects data that exceeds its size limit")
  void dataLargerThanTheStoreIsRejected() {
    try (TransientStore store = open(SPACE)) {
      assertThat(store.put(CHANNEL, data("tx1", "secrets", 5, LARGE), new Lifetime(7, 0), WRITES))
          .isEqualTo(new Outcome.Kept());
      store.committed(CHANNEL, 7, List.of());

      assertThat(store.put(CHANNEL, data("tx1", "secrets", 5, 3 * LARGE), LONG, WRITES))
          .isInstanceOf(Outcome.Refused.class);
    }
  }

  @Test
  @DisplayName("a full store accepts data that it already has")
  void fullStoreAcceptsADuplicate() {
    try (TransientStore store = open(SPACE)) {
      assertThat(putLarge(store, "tx1", "tx2", "tx3")).containsExactly(true, true, false);

      assertThat(putLarge(store, "tx1")).containsExactly(true);
    }
  }

  // ---- purging

  @Test
  @DisplayName("a purge removes a key from its own transaction and all earlier ones")
  void aPurgeRemovesAKeyFromTheDataOfItsTransactionAndOfAllBefore() {
    try (TransientStore store = open(SPACE)) {
      putWrites(store, 5, "tx1", "alice=1 bob=1");
      putWrites(store, 5, "tx2", "alice=2 bob=2");
      putWrites(store, 5, "tx3", "alice= bob=3");
      putWrites(store, 5, "tx4", "alice=4 bob=4");
      putWrites(store, 5, "tx5", "alice=5 bob=5");
      store.committed(CHANNEL, 6, List.of("tx1"));
      purge(store, 7, List.of("tx2", "tx3", "tx4"), "secrets", Map.of("alice", 1L));
      store.committed(CHANNEL, 8, List.of("tx5"));

      assertThat(writes(store, "tx1")).isEqualTo("bob=1");
      assertThat(writes(store, "tx2")).isEqualTo("bob=2");
      assertThat(writes(store, "tx3")).isEqualTo("bob=3");
      assertThat(writes(store, "tx4")).isEqualTo("alice=4 bob=4");
      assertThat(writes(store, "tx5")).isEqualTo("alice=5 bob=5");
      assertThat(store.txIdAt(CHANNEL, 7, 0)).contains("tx2");
    }
  }

  @Test
  @DisplayName("a purge affects only the specified channel, collection and keys")
  void nothingButTheKeysOfTheCollectionIsPurged() {
    try (TransientStore store = open(SPACE)) {
      putWrites(store, 5, "tx1", "alice=1");
      store.put(OTHER, writes(5, "tx1", "secrets", "alice=1"), LONG, WRITES);
      store.put(CHANNEL, writes(5, "tx1", "others", "alice=1"), LONG, WRITES);
      store.committed(OTHER, 6, List.of("tx1"));
      purge(store, 6, List.of("tx1"), "secrets", Map.of("alice", 0L, "carol", 0L));
      purge(store, 7, List.of(), "others", Map.of("bob", 0L));

      assertThat(writes(store, "tx1")).isEmpty();
      assertThat(store.find(OTHER, "tx1", "chaincode", "secrets")).hasSize(1);
      assertThat(find(store, "tx1", "others"))
          .containsExactly(writes(5, "tx1", "others", "alice=1"));
    }
  }

  @Test
  @DisplayName("after a skip, data is found only if no skipped block can have purged it")
  void dataThatASkippedBlockCouldHavePurgedIsNotFound() {
    try (TransientStore store = open(SPACE)) {
      putWrites(store, 5, "before", "alice=1");
      putWrites(store, 5, "unknown", "alice=2");
      putWrites(store, 5, "slow", "alice=3");
      putWrites(store, 9, "after", "alice=4");
      store.put(OTHER, writes(5, "before", "secrets", "alice=1"), LONG, WRITES);
      store.committed(CHANNEL, 6, List.of("before"));
      store.skippedTo(CHANNEL, 9);
      store.committed(CHANNEL, 9, List.of("slow"));
      putWrites(store, 8, "late", "alice=5");

      assertThat(Stream.of("before", "unknown", "late"))
          .allSatisfy(txId -> assertThat(find(store, txId, "secrets")).isEmpty());
      assertThat(writes(store, "slow")).isEqualTo("alice=3");
      assertThat(writes(store, "after")).isEqualTo("alice=4");
      assertThat(store.find(OTHER, "before", "chaincode", "secrets")).hasSize(1);
    }
  }

  @Test
  @DisplayName("data that was stored without WriteSets is purged")
  void dataThatWereStoredWithoutTheirKeysArePurged() {
    try (TransientStore store = open(SPACE)) {
      store.put(CHANNEL, writes(5, "tx1", "secrets", "alice=1 bob=1"), LONG, WRITES);
      store.put(CHANNEL, writes(5, "tx2", "secrets", "bob=2"), LONG, WRITES);
      purge(store, 6, List.of("tx1"), "secrets", Map.of("alice", 0L));
      purge(store, 7, List.of("tx2"), "secrets", Map.of("bob", 0L));

      assertThat(writes(store, "tx1")).isEmpty();
      assertThat(writes(store, "tx2")).isEmpty();
    }
  }

  @Test
  @DisplayName("data with thousands of keys is purged")
  void dataWithVeryManyKeysArePurged() {
    String others =
        IntStream.range(0, 2_000).mapToObj(i -> "k" + i + "=1").collect(Collectors.joining(" "));
    try (TransientStore store = open(SPACE)) {
      putWrites(store, 5, "tx1", others + " alice=1");
      purge(store, 6, List.of("tx1"), "secrets", Map.of("alice", 0L));

      assertThat(writes(store, "tx1")).isEqualTo(others);
    }
  }

  @Test
  @DisplayName("data that was endorsed before a purge is rejected afterward")
  void dataEndorsedBeforeAPurgeAreRefusedAfterIt() {
    try (TransientStore store = open(SPACE)) {
      purge(store, 6, List.of("tx1"), "secrets", Map.of("alice", 0L));

      Outcome outcome = store.put(CHANNEL, writes(6, "tx2", "secrets", "alice=2"), LONG, WRITES);
      assertThat(outcome)
          .as("the result of put()")
          .isInstanceOfSatisfying(
              Outcome.Refused.class,
              refused -> assertThat(refused.detail()).contains("block 6", "purge"));
      putWrites(store, 6, "tx3", "bob=3");
      putWrites(store, 7, "tx4", "alice=4");
      assertThat(find(store, "tx2", "secrets")).isEmpty();
      assertThat(writes(store, "tx4")).isEqualTo("alice=4");
    }
  }

  /**
   * Covers the case in which one endorser is slower than the others and its private data arrives
   * after the transaction is already in a block.
   */
  @Test
  @DisplayName("data that arrives after its block is purged and expires as usual")
  void dataThatComeAfterTheirBlockArePurgedAndRemovedWithTheOthers() {
    try (TransientStore store = open(SPACE)) {
      store.committed(CHANNEL, 6, List.of("tx0", "tx1"));
      Lifetime brief = new Lifetime(1_000, 2);
      store.put(CHANNEL, writes(5, "tx1", "secrets", "alice=1 bob=1"), brief, WRITES);
      assertThat(store.txIdAt(CHANNEL, 6, 1)).contains("tx1");
      purge(store, 7, List.of(), "secrets", Map.of("alice", 0L));
      assertThat(writes(store, "tx1")).isEqualTo("bob=1");

      store.committed(CHANNEL, 9, List.of());
      assertThat(find(store, "tx1", "secrets")).isEmpty();
    }
  }

  @Test
  @DisplayName("a purge frees space without changing lifetimes")
  void aPurgeGivesSpaceBackAndChangesNoLifetime() {
    try (TransientStore store = open(SPACE)) {
      String large = "alice=" + "1".repeat(LARGE) + " bob=1";
      putWrites(store, 5, "tx1", large);
      putWrites(store, 5, "tx2", large);
      assertThat(putLarge(store, "tx3")).containsExactly(false);
      purge(store, 6, List.of("tx1"), "secrets", Map.of("alice", 0L));
      assertThat(putLarge(store, "tx3", "tx4")).containsExactly(true, false);

      store.committed(CHANNEL, 999, List.of());
      assertThat(writes(store, "tx1")).isEqualTo("bob=1");
      store.committed(CHANNEL, 1_000, List.of());
      assertThat(find(store, "tx1", "secrets")).isEmpty();
      assertThat(putLarge(store, "tx5", "tx6", "tx7")).containsExactly(true, true, false);
    }
  }

  @Test
  @DisplayName("a purge affects only its own namespace")
  void purgeSparesOtherNamespaces() {
    try (TransientStore store = open(SPACE)) {
      PrivatePayload other = inNamespace("other", writes(5, "tx1", "secrets", "alice=1 bob=1"));
      putWrites(store, 5, "tx1", "alice=1 bob=1");
      store.put(CHANNEL, other, LONG, WRITES);

      purge(store, 6, List.of("tx1"), "secrets", Map.of("alice", 0L));

      assertThat(writes(store, "tx1")).isEqualTo("bob=1");
      assertThat(store.find(CHANNEL, "tx1", "other", "secrets")).containsExactly(other);
    }
  }

  @Test
  @DisplayName("all purges of a block apply, each key up to its own position")
  void everyPurgeOfABlockIsApplied() {
    try (TransientStore store = open(SPACE)) {
      putWrites(store, 5, "tx1", "alice=1 bob=1 carol=1");
      putWrites(store, 5, "tx2", "alice=2 bob=2 carol=2");
      Map<Bytes, Long> keys = Map.of(TextWrites.hash("alice"), 0L, TextWrites.hash("bob"), 1L);
      store.committed(CHANNEL, 6, List.of("tx1", "tx2"));

      purge(
          store,
          6,
          List.of(new Purge("chaincode", "others", keys), new Purge("chaincode", "secrets", keys)));

      assertThat(writes(store, "tx1")).isEqualTo("carol=1");
      assertThat(writes(store, "tx2")).isEqualTo("alice=2 carol=2");
    }
  }

  @Test
  @DisplayName("a purge that is reported again spares the transactions after it")
  void purgeMayBeReportedAgain() {
    try (TransientStore store = open(SPACE)) {
      putWrites(store, 5, "tx1", "alice=1 bob=1");
      purge(store, 6, List.of("tx1"), "secrets", Map.of("alice", 0L));
      putWrites(store, 7, "tx2", "alice=2");
      store.committed(CHANNEL, 7, List.of("tx2"));
      assertThat(writes(store, "tx2")).isEqualTo("alice=2");

      purge(store, 6, List.of("tx1"), "secrets", Map.of("alice", 0L));

      assertThat(writes(store, "tx1")).isEqualTo("bob=1");
      assertThat(writes(store, "tx2")).isEqualTo("alice=2");
    }
  }

  @Test
  @DisplayName("late data is rejected if any of its keys was purged")
  void lateDataIsCheckedForEveryKey() {
    try (TransientStore store = open(SPACE)) {
      purge(store, 6, List.of("tx1"), "secrets", Map.of("alice", 0L));
      putWrites(store, 5, "tx2", "bob=2 carol=2");

      PrivatePayload late = writes(5, "tx3", "secrets", "bob=2 alice=2");

      assertThat(store.put(CHANNEL, late, LONG, WRITES)).isInstanceOf(Outcome.Refused.class);
    }
  }

  @Test
  @DisplayName("a purge rejects no late data of another channel, namespace or collection")
  void lateDataOfOtherCollectionsIsAccepted() {
    try (TransientStore store = open(SPACE)) {
      PrivatePayload late = writes(5, "tx2", "secrets", "alice=2");
      WriteSets parser = WRITES;
      purge(store, 6, List.of("tx1"), "secrets", Map.of("alice", 0L));

      assertThat(
              List.of(
                  store.put(OTHER, late, LONG, parser),
                  store.put(CHANNEL, inNamespace("other", late), LONG, parser),
                  store.put(CHANNEL, writes(5, "tx2", "others", "alice=2"), LONG, parser)))
          .containsOnly(new Outcome.Kept());
    }
  }

  private static PrivatePayload inNamespace(String namespace, PrivatePayload data) {
    return new PrivatePayload(
        data.collection(),
        namespace,
        data.txId(),
        data.rwset(),
        data.simulationHeight(),
        data.collectionConfigs());
  }

  /** Private data in a human-readable format: {@code key=value key=value}. */
  private static final class TextWrites implements WriteSets {
    @Override
    public List<Purge> purges(Bytes block) {
      return List.of();
    }

    @Override
    public Stream<Bytes> keyHashes(Bytes rwset) {
      return writes(rwset).map(TextWrites::keyHash);
    }

    @Override
    public Bytes without(Bytes rwset, Predicate<Bytes> isRemoved) {
      return Bytes.utf8(
          writes(rwset)
              .filter(write -> !isRemoved.test(keyHash(write)))
              .collect(Collectors.joining(" ")));
    }

    private static Stream<String> writes(Bytes rwset) {
      return Stream.of(rwset.toUtf8().split(" ")).filter(write -> write.matches("\\w+=.*"));
    }

    private static Bytes keyHash(String write) {
      return hash(write.substring(0, write.indexOf('=')));
    }

    private static Bytes hash(String key) {
      return Bytes.wrap(Sha256.digest().digest(key.getBytes(StandardCharsets.UTF_8)));
    }
  }

  private static PrivatePayload writes(long height, String txId, String collection, String writes) {
    return new PrivatePayload(
        collection, "chaincode", txId, Bytes.utf8(writes), height, Bytes.utf8("configuration"));
  }

  /**
   * Stores a transaction's data in the collection {@code secrets}.
   *
   * @param writes the writes, in the format {@code key=value key=value}
   */
  protected static void putWrites(TransientStore store, long height, String txId, String writes) {
    assertThat(store.put(CHANNEL, writes(height, txId, "secrets", writes), LONG, WRITES))
        .isEqualTo(new Outcome.Kept());
  }

  /** Returns what remains of the data stored by {@link #putWrites}. */
  protected static String writes(TransientStore store, String txId) {
    List<PrivatePayload> found = find(store, txId, "secrets");
    assertThat(found).hasSize(1);
    return found.getFirst().rwset().toUtf8();
  }

  /**
   * Reports a committed block that purges keys. Skips the test if the store does not support
   * purging.
   *
   * @param keys the keys to purge, each mapped to the position of its transaction in the block
   */
  protected static void purge(
      TransientStore store,
      long block,
      List<String> txIds,
      String collection,
      Map<String, Long> keys) {
    Map<Bytes, Long> hashes = new HashMap<>();
    keys.forEach((key, position) -> hashes.put(TextWrites.hash(key), position));
    store.committed(CHANNEL, block, txIds);
    purge(store, block, List.of(new Purge("chaincode", collection, hashes)));
  }

  private static void purge(TransientStore store, long block, List<Purge> purges) {
    try {
      store.purge(CHANNEL, block, purges, WRITES);
    } catch (UnsupportedOperationException unable) {
      Assumptions.abort(String.valueOf(unable.getMessage()));
    }
  }

  // ---- use

  @Test
  @DisplayName("a closed store throws IllegalStateException")
  void aClosedStoreSaysSo() {
    TransientStore store = open(SPACE);
    store.close();
    store.close();
    assertThatThrownBy(() -> find(store, "tx1", "secrets"))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("closed");
  }

  @Test
  @DisplayName("a closed store also rejects put, committed and txIdAt")
  void closedStoreRejectsEveryCall() {
    TransientStore store = open(SPACE);
    PrivatePayload data = writes(5, "tx1", "secrets", "alice=1");
    List<Runnable> calls =
        List.of(
            () -> store.put(CHANNEL, data, LONG, WRITES),
            () -> store.put(CHANNEL, data, LONG, WRITES),
            () -> store.committed(CHANNEL, 7, List.of("tx1")),
            () -> store.txIdAt(CHANNEL, 7, 0));
    try (store) {
      calls.forEach(Runnable::run);
    }

    assertThat(calls)
        .allSatisfy(
            call -> assertThatThrownBy(call::run).isInstanceOf(IllegalStateException.class));
  }

  @Test
  @DisplayName("the store is thread-safe")
  void manyThreadsMayUseIt() {
    try (TransientStore store = open(1_000_000)) {
      IntStream.range(0, 200)
          .parallel()
          .forEach(i -> {
            store.put(CHANNEL, data("tx" + i, "secrets", 5, 100), LONG, WRITES);
            store.committed(CHANNEL, i, List.of("tx" + i));
          });
      for (int i = 0; i < 200; i++) {
        assertThat(find(store, "tx" + i, "secrets")).hasSize(1);
        assertThat(store.txIdAt(CHANNEL, i, 0)).contains("tx" + i);
      }
    }
  }

  /**
   * Returns data for a collection of the chaincode {@code chaincode}. The same size always gives
   * the same bytes.
   */
  protected static PrivatePayload data(String txId, String collection, long height, int size) {
    byte[] rwset = new byte[size];
    new Random(size).nextBytes(rwset);
    return new PrivatePayload(
        collection, "chaincode", txId, Bytes.wrap(rwset), height, Bytes.utf8("configuration"));
  }

  /**
   * Returns the stored data for a collection of the chaincode {@code chaincode} in {@link
   * #CHANNEL}.
   */
  protected static List<PrivatePayload> find(TransientStore store, String txId, String collection) {
    return store.find(CHANNEL, txId, "chaincode", collection);
  }

  private static List<Boolean> putLarge(TransientStore store, String... txIds) {
    return Stream.of(txIds)
        .map(txId -> store.put(CHANNEL, data(txId, "secrets", 5, LARGE), LONG, WRITES))
        .map(outcome -> outcome instanceof Outcome.Kept)
        .toList();
  }

  private static List<Boolean> found(TransientStore store, String... txIds) {
    return Stream.of(txIds).map(txId -> !find(store, txId, "secrets").isEmpty()).toList();
  }
}
