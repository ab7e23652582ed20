// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.testkit.contracts.LedgerContract;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link LedgerContract} finds each planted bug, and names the rule that the bug breaks. */
@Tag("slow")
class LedgerContractTest {

  /** A bug and the contract test that finds it. */
  enum Bug {
    FORGETS_BLOCKS_AT_A_RESTART("blocksAreThereAfterARestart"),
    FORGETS_THE_CONFIGURATION_AT_A_RESTART("latestConfigurationIsReturned"),
    SAVES_ONLY_ITS_FIRST_SESSION("blocksAreThereAfterEveryRestart"),
    SAVES_ONLY_WHEN_IT_IS_CLOSED("forcedBlocksSurviveACrash"),
    CANNOT_FORCE_WITHOUT_BLOCKS("emptyLedgerIsStillEmptyAfterARestart"),
    COUNTS_ONLY_FORCED_BLOCKS("blockIsVisibleBeforeItIsDurable"),
    SHOWS_ONLY_A_FORCED_CONFIGURATION("blockIsVisibleBeforeItIsDurable"),
    OVERWRITES_THE_LAST_BLOCK("blockIsNotAppendedTwice"),
    OVERWRITES_OLDER_BLOCKS("numberBelowTheHeightIsRejected"),
    ACCEPTS_A_BLOCK_BELOW_THE_FIRST("numberBelowTheHeightIsRejected"),
    OVERWRITES_AFTER_A_RESTART("numberBelowTheHeightIsRejected"),
    ACCEPTS_THE_SAME_BLOCK_AGAIN("numberBelowTheHeightIsRejected"),
    OVERWRITES_WITH_AN_INVALID_CONFIGURATION("invalidConfigurationBelowTheHeightIsRejected"),
    ADOPTS_A_REJECTED_CONFIGURATION("blockIsNotAppendedTwice"),
    ADOPTS_AN_INVALID_CONFIGURATION("invalidConfigurationIsStoredButNeverTakesEffect"),
    ADOPTS_AN_INVALID_CONFIGURATION_UNTIL_A_RESTART(
        "invalidConfigurationIsStoredButNeverTakesEffect"),
    INHERITS_APPEND_INVALID_CONFIGURATION("invalidConfigurationDoesNotTakeEffectAfterACrash"),
    KEEPS_ITS_FIRST_CONFIGURATION("latestConfigurationIsReturned"),
    LOSES_THE_CONFIGURATION_AT_A_GAP("ledgerRestartsAfterAGap"),
    IGNORES_A_CONFIGURATION_AFTER_A_GAP("configurationMayFollowAGap"),
    STORES_AN_INVALID_CONFIGURATION_AT_THE_HEIGHT("configurationMayFollowAGap"),
    IGNORES_GAPS("ledgerRestartsAfterAGap"),
    IGNORES_A_GAP_OF_ONE_BLOCK("ledgerRestartsAfterEveryGap"),
    FILLS_GAPS_WITH_THE_NEXT_BLOCK("blockThatWasNeverAppendedIsMissing"),
    READS_BY_32_BITS("blockThatWasNeverAppendedIsMissing"),
    COMPARES_SIGNED_NUMBERS("numberBelowAnUnsignedHeightIsRejected"),
    SORTS_SIGNED_NUMBERS_AT_A_RESTART("orderOfBlocksSurvivesARestart"),
    SORTS_NUMBERS_AS_TEXT_AT_A_RESTART("orderOfBlocksSurvivesARestart"),
    STORES_TEXT("binaryBlockIsStoredExactly"),
    IGNORES_THE_OFFSET_OF_A_VIEW("viewOfALargerArrayIsStoredExactly"),
    TRUNCATES_LARGE_BLOCKS("largeBlockIsStoredExactly"),
    REUSES_ITS_READ_BUFFER("returnedBlockIsNotOverwritten"),
    IS_CONFINED_TO_ONE_THREAD("blocksCanBeReadWhileOthersAreAppended"),
    CLEARS_AN_INTERRUPT("interruptedThreadCanAppendAndRead"),
    CANNOT_BE_CLOSED_TWICE("closingOrReadingAClosedLedgerDoesNotThrow"),
    CANNOT_BE_READ_WHEN_CLOSED("closingOrReadingAClosedLedgerDoesNotThrow");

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

  static class Contract extends LedgerContract {
    @RegisterExtension final PlantedBug planted = new PlantedBug();

    private boolean hasMarkedABlockAsInvalid;
    private Map<Long, Bytes> savedBlocks = Map.of();
    private Optional<Bytes> savedConfiguration = Optional.empty();

    @Override
    protected Ledger open() {
      return new BuggyLedger(planted.get(Bug.class));
    }

    @Override
    protected void simulateCrash(Ledger ledger) {
      // Block 1 is a configuration in every test with a crash, and the recovery recognizes it.
      if (!hasMarkedABlockAsInvalid && savedBlocks.containsKey(1L)) {
        savedConfiguration = ledger.read(1);
      }
    }

    private final class BuggyLedger implements Ledger {
      private final @Nullable Bug bug;
      private final NavigableMap<Long, Bytes> blocks =
          new ConcurrentSkipListMap<>(Long::compareUnsigned);
      private final UnaryOperator<Bytes> buffer = Damage.reusedBuffer();
      private final Runnable confinement = Damage.confinedToThisThread();
      private final boolean wasEmpty = savedBlocks.isEmpty();
      private Optional<Bytes> configuration = Optional.empty();
      private Optional<Bytes> invalid = Optional.empty();
      private long height;
      private long forcedHeight;
      private boolean hasAppended;
      private boolean isClosed;

      BuggyLedger(@Nullable Bug bug) {
        this.bug = bug;
        if (bug != Bug.FORGETS_BLOCKS_AT_A_RESTART) {
          blocks.putAll(savedBlocks);
        }
        if (bug != Bug.FORGETS_THE_CONFIGURATION_AT_A_RESTART) {
          configuration = savedConfiguration;
        }
        Comparator<Long> order =
            switch (bug) {
              case SORTS_SIGNED_NUMBERS_AT_A_RESTART -> Long::compare;
              case SORTS_NUMBERS_AS_TEXT_AT_A_RESTART -> Comparator.comparing(String::valueOf);
              case null, default -> Long::compareUnsigned;
            };
        height = blocks.keySet().stream().max(order).map(last -> last + 1).orElse(0L);
        forcedHeight = height;
      }

      @Override
      public long first() {
        if (bug == Bug.IGNORES_GAPS && !blocks.isEmpty()) {
          return blocks.firstKey();
        }
        long first = height;
        while (blocks.containsKey(first - 1)
            || (bug == Bug.IGNORES_A_GAP_OF_ONE_BLOCK && blocks.containsKey(first - 2))) {
          first--;
        }
        return first;
      }

      @Override
      public long height() {
        return bug == Bug.COUNTS_ONLY_FORCED_BLOCKS ? forcedHeight : height;
      }

      @Override
      public Optional<Bytes> configuration() {
        return switch (bug) {
          case SHOWS_ONLY_A_FORCED_CONFIGURATION -> savedConfiguration;
          case ADOPTS_AN_INVALID_CONFIGURATION_UNTIL_A_RESTART -> invalid.or(() -> configuration);
          case null, default -> configuration;
        };
      }

      @Override
      public Optional<Bytes> read(long number) {
        failIf(bug == Bug.CANNOT_BE_READ_WHEN_CLOSED && isClosed);
        if (bug == Bug.IS_CONFINED_TO_ONE_THREAD) {
          confinement.run();
        }
        Optional<Bytes> stored = Optional.ofNullable(blocks.get(number));
        return switch (bug) {
          case FILLS_GAPS_WITH_THE_NEXT_BLOCK ->
              Optional.ofNullable(blocks.ceilingEntry(number)).map(Map.Entry::getValue);
          case READS_BY_32_BITS ->
              stored.or(() -> Optional.ofNullable(blocks.get(number & 0xFFFF_FFFFL)));
          case REUSES_ITS_READ_BUFFER -> stored.map(buffer);
          case null, default -> stored;
        };
      }

      @Override
      public void append(long number, Bytes block, boolean configures) {
        if (rejects(number, block)) {
          if (bug == Bug.ADOPTS_A_REJECTED_CONFIGURATION && configures) {
            configuration = Optional.of(block);
          }
          throw new IllegalArgumentException("the block is below the height");
        }
        boolean followsAGap = number != height && !blocks.isEmpty();
        if (bug == Bug.LOSES_THE_CONFIGURATION_AT_A_GAP && followsAGap) {
          configuration = Optional.empty();
        }
        boolean ignores =
            (bug == Bug.KEEPS_ITS_FIRST_CONFIGURATION && configuration.isPresent())
                || (bug == Bug.IGNORES_A_CONFIGURATION_AFTER_A_GAP && followsAGap);
        if (configures && !ignores) {
          configuration = Optional.of(block);
        }
        store(number, block);
      }

      private boolean rejects(long number, Bytes block) {
        boolean isBelow = Long.compareUnsigned(number, height) < 0;
        return switch (bug) {
          case OVERWRITES_THE_LAST_BLOCK -> isBelow && number != height - 1;
          case OVERWRITES_OLDER_BLOCKS -> number == height - 1;
          case ACCEPTS_A_BLOCK_BELOW_THE_FIRST -> blocks.containsKey(number);
          case OVERWRITES_AFTER_A_RESTART -> isBelow && hasAppended;
          case ACCEPTS_THE_SAME_BLOCK_AGAIN -> isBelow && !block.equals(blocks.get(number));
          case COMPARES_SIGNED_NUMBERS -> number < height;
          case null, default -> isBelow;
        };
      }

      private void store(long number, Bytes block) {
        blocks.put(
            number,
            switch (bug) {
              case STORES_TEXT -> Damage.asText(block);
              case IGNORES_THE_OFFSET_OF_A_VIEW -> Damage.withoutOffset(block);
              case TRUNCATES_LARGE_BLOCKS -> Damage.truncated(block);
              case null, default -> block;
            });
        height = blocks.lastKey() + 1;
        hasAppended = true;
      }

      @Override
      public void appendInvalidConfiguration(long number, Bytes block) {
        if (bug == Bug.INHERITS_APPEND_INVALID_CONFIGURATION) {
          Ledger.super.appendInvalidConfiguration(number, block);
          return;
        }
        hasMarkedABlockAsInvalid = true;
        switch (bug) {
          case OVERWRITES_WITH_AN_INVALID_CONFIGURATION -> store(number, block);
          case STORES_AN_INVALID_CONFIGURATION_AT_THE_HEIGHT ->
              append(Math.min(number, height), block, false);
          case null, default -> append(number, block, bug == Bug.ADOPTS_AN_INVALID_CONFIGURATION);
        }
        invalid = Optional.of(block);
      }

      @Override
      public void force() {
        failIf(bug == Bug.CANNOT_FORCE_WITHOUT_BLOCKS && blocks.isEmpty());
        if (bug == Bug.CLEARS_AN_INTERRUPT) {
          Thread.interrupted();
        }
        forcedHeight = height;
        if (bug != Bug.SAVES_ONLY_WHEN_IT_IS_CLOSED) {
          save();
        }
      }

      @Override
      public void close() {
        failIf(bug == Bug.CANNOT_BE_CLOSED_TWICE && isClosed);
        isClosed = true;
        if (bug == Bug.SAVES_ONLY_WHEN_IT_IS_CLOSED) {
          save();
        }
      }

      private void save() {
        if (wasEmpty || bug != Bug.SAVES_ONLY_ITS_FIRST_SESSION) {
          savedBlocks = Map.copyOf(blocks);
          savedConfiguration = configuration;
        }
      }

      private static void failIf(boolean fails) {
        if (fails) {
          throw new UncheckedIOException(new IOException("the file is not open"));
        }
      }
    }
  }
}
