// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.application.privatedata.InMemoryTransientStore;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.port.TransientStore;
import dev.hearsay.testkit.contracts.TransientStoreContract;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * {@link TransientStoreContract} finds each planted bug, and names the rule that the bug breaks.
 */
@Tag("slow")
class TransientStoreContractTest {

  /** A bug and the contract test that finds it. */
  enum Bug {
    FINDS_DATA_OF_ANY_CHANNEL("dataAreFoundByTransactionNamespaceAndCollection"),
    FINDS_THE_OLDEST_VERSION_FIRST(
        "differentDataOfATransactionAreAllKeptAndTheNewestAreFoundFirst"),
    KEEPS_ONE_VERSION_PER_HEIGHT("versionsOfTheSameHeightAreAllKept"),
    FINDS_DUPLICATES_IN_OTHER_NAMESPACES("namespacesAreSeparate"),
    IGNORES_THE_OFFSET_OF_A_VIEW("viewOfALargerArrayIsStoredExactly"),
    IGNORES_BLOCK_TO_LIVE("dataInABlockAreReadableForAsManyBlocksAsTheirCollectionPermits"),
    ADDS_BLOCK_TO_LIVE_TO_THE_HEIGHT("lifetimeEndsAtItsHeightDespiteBlockToLive"),
    IGNORES_BLOCKS_WITH_THE_SIGN_BIT("numbersHave64Bits"),
    TRUNCATES_POSITIONS("numbersHave64Bits"),
    FINDS_POSITIONS_IN_OTHER_CHANNELS("blockOfAnotherChannelCommitsNothing"),
    HAS_A_LIMIT_PER_CHANNEL("channelsShareTheSpace"),
    ACCEPTS_ANYTHING_WHILE_EMPTY("dataLargerThanTheStoreIsRejected"),
    CHECKS_ITS_SPACE_BEFORE_DUPLICATES("fullStoreAcceptsADuplicate"),
    PURGES_REGARDLESS_OF_POSITION("aPurgeRemovesAKeyFromTheDataOfItsTransactionAndOfAllBefore"),
    PURGES_OTHER_NAMESPACES("purgeSparesOtherNamespaces"),
    APPLIES_ONLY_THE_FIRST_PURGE("everyPurgeOfABlockIsApplied"),
    PURGES_ALL_KEYS_UP_TO_THE_LAST_POSITION("everyPurgeOfABlockIsApplied"),
    PURGES_UP_TO_THE_LATEST_BLOCK("purgeMayBeReportedAgain"),
    ACCEPTS_PURGED_KEYS("dataEndorsedBeforeAPurgeAreRefusedAfterIt"),
    CHECKS_ONLY_THE_FIRST_KEY("lateDataIsCheckedForEveryKey"),
    REJECTS_KEYS_PURGED_IN_OTHER_CHANNELS("lateDataOfOtherCollectionsIsAccepted"),
    IGNORES_SKIPPED_BLOCKS("dataThatASkippedBlockCouldHavePurgedIsNotFound"),
    IGNORES_BLOCKS_WHEN_CLOSED("closedStoreRejectsEveryCall");

    private final String test;

    Bug(String test) {
      this.test = test;
    }
  }

  @ParameterizedTest
  @EnumSource
  void contractFindsTheBug(Bug bug) {
    BrokenRule.assertReported(Contract.class, bug, bug.test);
  }

  @Test
  void sameTestsPassWithoutABug() {
    PlantedBug.assertPassesWithoutABug(
        Contract.class, Stream.of(Bug.values()).map(bug -> bug.test));
  }

  static class Contract extends TransientStoreContract {
    @RegisterExtension final PlantedBug planted = new PlantedBug();

    @Override
    protected TransientStore open(long maxBytes) {
      return new BuggyStore(planted.get(Bug.class), maxBytes);
    }
  }

  private static final class BuggyStore implements TransientStore {
    private final @Nullable Bug bug;
    private final long maxBytes;
    private final TransientStore store;
    private final Map<ChannelId, TransientStore> storePerChannel = new HashMap<>();
    private final Set<ChannelId> channels = new HashSet<>();
    private final Set<String> namespaces = new HashSet<>();
    private final Set<Bytes> purged = new HashSet<>();
    private final List<PrivatePayload> stored = new ArrayList<>();
    private ChannelId purgingChannel = ChannelId.NONE;
    private long latestBlock;
    private boolean wasFull;
    private boolean isClosed;

    BuggyStore(@Nullable Bug bug, long maxBytes) {
      this.bug = bug;
      this.maxBytes = maxBytes;
      this.store = new InMemoryTransientStore(maxBytes);
    }

    private TransientStore of(ChannelId channel) {
      return bug == Bug.HAS_A_LIMIT_PER_CHANNEL && !isClosed
          ? storePerChannel.computeIfAbsent(channel, any -> new InMemoryTransientStore(maxBytes))
          : store;
    }

    private Outcome keep(
        ChannelId channel, PrivatePayload data, Lifetime lifetime, WriteSets writeSets) {
      channels.add(channel);
      if (pretendsToKeep(channel, data)) {
        return new Outcome.Kept();
      }
      if (bug == Bug.CHECKS_ITS_SPACE_BEFORE_DUPLICATES
          && wasFull
          && find(channel, data).contains(data)) {
        return new Outcome.Refused("the store is full");
      }
      Outcome outcome = of(channel).put(channel, changed(data), changed(lifetime), writeSets);
      wasFull = outcome instanceof Outcome.Refused;
      stored.add(data);
      return outcome;
    }

    private boolean pretendsToKeep(ChannelId channel, PrivatePayload data) {
      return switch (bug) {
        case KEEPS_ONE_VERSION_PER_HEIGHT ->
            find(channel, data).stream()
                .anyMatch(known -> known.simulationHeight() == data.simulationHeight());
        case FINDS_DUPLICATES_IN_OTHER_NAMESPACES ->
            stored.stream()
                .anyMatch(known ->
                    known.txId().equals(data.txId())
                        && known.rwset().equals(data.rwset())
                        && !known.namespace().equals(data.namespace()));
        case ACCEPTS_ANYTHING_WHILE_EMPTY ->
            data.rwset().length() > maxBytes
                && stored.stream().allMatch(known -> find(channel, known).isEmpty());
        case null, default -> false;
      };
    }

    private PrivatePayload changed(PrivatePayload data) {
      return new PrivatePayload(
          data.collection(),
          data.namespace(),
          data.txId(),
          bug == Bug.IGNORES_THE_OFFSET_OF_A_VIEW
              ? Damage.withoutOffset(data.rwset())
              : data.rwset(),
          data.simulationHeight(),
          data.collectionConfigs());
    }

    private Lifetime changed(Lifetime lifetime) {
      return switch (bug) {
        case IGNORES_BLOCK_TO_LIVE -> new Lifetime(lifetime.height(), 0);
        case ADDS_BLOCK_TO_LIVE_TO_THE_HEIGHT ->
            new Lifetime(lifetime.height() + lifetime.blockToLive(), lifetime.blockToLive());
        case null, default -> lifetime;
      };
    }

    @Override
    public synchronized Outcome put(
        ChannelId channel, PrivatePayload data, Lifetime lifetime, WriteSets writeSets) {
      namespaces.add(data.namespace());
      Stream<Bytes> keys = writeSets.keyHashes(data.rwset());
      return switch (bug) {
        case ACCEPTS_PURGED_KEYS -> keep(channel, data, lifetime, withoutKeys(writeSets));
        case CHECKS_ONLY_THE_FIRST_KEY ->
            !purged.isEmpty() && keys.limit(1).noneMatch(purged::contains)
                ? keep(channel, data, lifetime, withoutKeys(writeSets))
                : keep(channel, data, lifetime, writeSets);
        case REJECTS_KEYS_PURGED_IN_OTHER_CHANNELS ->
            !channel.equals(purgingChannel) && keys.anyMatch(purged::contains)
                ? new Outcome.Refused("a key was purged")
                : keep(channel, data, lifetime, writeSets);
        case null, default -> keep(channel, data, lifetime, writeSets);
      };
    }

    private static WriteSets withoutKeys(WriteSets parser) {
      return new WriteSets() {
        @Override
        public List<Purge> purges(Bytes block) {
          return parser.purges(block);
        }

        @Override
        public Stream<Bytes> keyHashes(Bytes rwset) {
          return Stream.empty();
        }

        @Override
        public Bytes without(Bytes rwset, Predicate<Bytes> isRemoved) {
          return parser.without(rwset, isRemoved);
        }
      };
    }

    private List<PrivatePayload> find(ChannelId channel, PrivatePayload data) {
      return find(channel, data.txId(), data.namespace(), data.collection());
    }

    @Override
    public synchronized List<PrivatePayload> find(
        ChannelId channel, String txId, String namespace, String collection) {
      List<PrivatePayload> found = of(channel).find(channel, txId, namespace, collection);
      return switch (bug) {
        case FINDS_DATA_OF_ANY_CHANNEL ->
            channels.stream()
                .flatMap(any -> store.find(any, txId, namespace, collection).stream())
                .toList();
        case FINDS_THE_OLDEST_VERSION_FIRST -> found.reversed();
        case null, default -> found;
      };
    }

    @Override
    public synchronized Optional<String> txIdAt(ChannelId channel, long block, long position) {
      if (bug == Bug.FINDS_POSITIONS_IN_OTHER_CHANNELS && channels.contains(channel)) {
        return channels.stream()
            .flatMap(any -> store.txIdAt(any, block, position).stream())
            .findAny();
      }
      return of(channel)
          .txIdAt(channel, block, bug == Bug.TRUNCATES_POSITIONS ? (int) position : position);
    }

    @Override
    public synchronized void committed(ChannelId channel, long block, List<String> txIds) {
      if ((bug == Bug.IGNORES_BLOCKS_WHEN_CLOSED && isClosed)
          || (bug == Bug.IGNORES_BLOCKS_WITH_THE_SIGN_BIT && block < 0)) {
        return;
      }
      latestBlock = Math.max(latestBlock, block);
      of(channel).committed(channel, block, txIds);
    }

    @Override
    public synchronized void skippedTo(ChannelId channel, long next) {
      if (bug != Bug.IGNORES_SKIPPED_BLOCKS) {
        of(channel).skippedTo(channel, next);
      }
    }

    @Override
    public synchronized void purge(
        ChannelId channel, long block, List<Purge> purges, WriteSets writeSets) {
      purgingChannel = channel;
      purges.forEach(purge -> purged.addAll(purge.keys().keySet()));
      of(channel)
          .purge(
              channel,
              bug == Bug.PURGES_UP_TO_THE_LATEST_BLOCK ? latestBlock : block,
              purges.stream()
                  .limit(bug == Bug.APPLIES_ONLY_THE_FIRST_PURGE ? 1 : purges.size())
                  .flatMap(this::changed)
                  .toList(),
              writeSets);
    }

    private Stream<Purge> changed(Purge purge) {
      return switch (bug) {
        case PURGES_REGARDLESS_OF_POSITION -> Stream.of(upTo(Long.MAX_VALUE, purge));
        case PURGES_ALL_KEYS_UP_TO_THE_LAST_POSITION ->
            Stream.of(upTo(Collections.max(purge.keys().values()), purge));
        case PURGES_OTHER_NAMESPACES ->
            Stream.concat(Stream.of(purge.namespace()), namespaces.stream())
                .map(any -> new Purge(any, purge.collection(), purge.keys()));
        case null, default -> Stream.of(purge);
      };
    }

    private static Purge upTo(long position, Purge purge) {
      Map<Bytes, Long> keys = new HashMap<>(purge.keys());
      keys.replaceAll((key, former) -> position);
      return new Purge(purge.namespace(), purge.collection(), keys);
    }

    @Override
    public synchronized void close() {
      isClosed = true;
      store.close();
    }
  }
}
