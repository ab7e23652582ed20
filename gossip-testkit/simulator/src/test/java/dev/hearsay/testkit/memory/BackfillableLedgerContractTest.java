// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.testkit.contracts.BackfillableLedgerContract;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * {@link BackfillableLedgerContract} finds each planted bug, and names the rule that the bug
 * breaks.
 */
@Tag("slow")
class BackfillableLedgerContractTest {

  /** A bug and the contract test that finds it. */
  enum Bug {
    FORGETS_PREPENDED_BLOCKS("prependedBlocksExtendTheLedgerAndSurviveARestart"),
    PREPENDS_WITH_A_GAP("onlyTheBlockDirectlyBelowTheFirstIsPrepended"),
    PREPENDS_BELOW_ZERO("onlyTheBlockDirectlyBelowTheFirstIsPrepended"),
    STORES_A_REFUSED_BLOCK("refusedBlockIsNotStored"),
    ADOPTS_A_PREPENDED_BLOCK("prependingDoesNotChangeTheConfiguration"),
    ADOPTS_A_PREPENDED_BLOCK_AT_A_RESTART("prependingDoesNotChangeTheConfiguration"),
    PREPENDS_ONLY_SIGNED_NUMBERS("prependedNumbersAreUnsigned"),
    PREPENDS_TEXT("prependedBlocksAreStoredExactly"),
    IGNORES_THE_OFFSET_OF_A_VIEW("prependedBlocksAreStoredExactly"),
    TRUNCATES_LARGE_BLOCKS("prependedBlocksAreStoredExactly"),
    COUNTS_APPENDED_BLOCKS_AS_UNVERIFIED("appendedBlocksAreVerified"),
    VERIFIES_EVERYTHING_AT_A_RESTART("prependedBlocksAreUnverifiedAfterARestart"),
    IGNORES_MARKS("markedBlocksAreVerified"),
    MARKS_EVERY_BLOCK("markedBlocksAreVerified"),
    MARKS_ONE_BLOCK_TOO_MANY("markedBlocksAreVerified"),
    ACCEPTS_A_MARK_ABOVE_THE_HEIGHT("markOutsideTheLedgerIsIgnored"),
    ACCEPTS_A_MARK_BELOW_THE_FIRST("markOutsideTheLedgerIsIgnored"),
    KEEPS_ITS_MARK_AFTER_A_GAP("marksDoNotCoverALaterGap"),
    PRETENDS_TO_REPLACE("resultOfReplaceSaysWhetherTheBlockWasStored"),
    DENIES_A_REPLACEMENT("resultOfReplaceSaysWhetherTheBlockWasStored"),
    FORGETS_A_REPLACEMENT("resultOfReplaceSaysWhetherTheBlockWasStored"),
    VERIFIES_EVERYTHING_WITH_A_REPLACEMENT("blocksBelowAReplacedBlockStayUnverified");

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

  static class Contract extends BackfillableLedgerContract {
    @RegisterExtension final PlantedBug planted = new PlantedBug();

    private final BuggyLedger ledger = new BuggyLedger();

    @Override
    protected BackfillableLedger open() {
      ledger.bug = planted.get(Bug.class);
      return ledger;
    }
  }

  /** A ledger that stays in memory when it is closed, except for what its bug loses. */
  private static final class BuggyLedger implements BackfillableLedger {
    private final Map<Long, Bytes> blocks = new ConcurrentHashMap<>();
    private final List<Runnable> atRestart = new ArrayList<>();
    private Optional<Bytes> configuration = Optional.empty();
    private @Nullable Bug bug;
    private long first;
    private long height;
    private long verified;

    @Override
    public boolean prepend(long number, Bytes block) {
      if (!accepts(number)) {
        if (bug == Bug.STORES_A_REFUSED_BLOCK && Long.compareUnsigned(number, first) < 0) {
          blocks.putIfAbsent(number, block);
        }
        return false;
      }
      long former = first;
      first = number;
      blocks.put(number, block);
      switch (bug) {
        case PREPENDS_TEXT -> blocks.put(number, Damage.asText(block));
        case IGNORES_THE_OFFSET_OF_A_VIEW -> blocks.put(number, Damage.withoutOffset(block));
        case TRUNCATES_LARGE_BLOCKS -> blocks.put(number, Damage.truncated(block));
        case ADOPTS_A_PREPENDED_BLOCK -> configuration = Optional.of(block);
        case ADOPTS_A_PREPENDED_BLOCK_AT_A_RESTART ->
            atRestart.add(() -> configuration = Optional.of(block));
        case FORGETS_PREPENDED_BLOCKS -> atRestart.addFirst(() -> first = former);
        case VERIFIES_EVERYTHING_AT_A_RESTART -> atRestart.add(() -> verified = first);
        case null, default -> {}
      }
      return true;
    }

    private boolean accepts(long number) {
      return switch (bug) {
        case PREPENDS_WITH_A_GAP -> Long.compareUnsigned(number, first) < 0;
        case PREPENDS_BELOW_ZERO -> number == first - 1;
        case PREPENDS_ONLY_SIGNED_NUMBERS -> number >= 0 && number == first - 1;
        case null, default -> first != 0 && number == first - 1;
      };
    }

    @Override
    public long firstVerified() {
      return bug == Bug.COUNTS_APPENDED_BLOCKS_AS_UNVERIFIED ? height : verified;
    }

    @Override
    public void markVerified(long number) {
      boolean isTooLow = Long.compareUnsigned(number, first) < 0;
      boolean isTooHigh = Long.compareUnsigned(number, height) >= 0;
      if ((isTooLow && bug != Bug.ACCEPTS_A_MARK_BELOW_THE_FIRST)
          || (isTooHigh && bug != Bug.ACCEPTS_A_MARK_ABOVE_THE_HEIGHT)) {
        return;
      }
      verified =
          switch (bug) {
            case IGNORES_MARKS -> verified;
            case MARKS_EVERY_BLOCK -> first;
            case MARKS_ONE_BLOCK_TOO_MANY -> number - 1;
            case null, default -> number;
          };
    }

    @Override
    public boolean replace(long number, Bytes block) {
      Bytes former = read(number).orElseThrow();
      switch (bug) {
        case PRETENDS_TO_REPLACE -> {
          return true;
        }
        case FORGETS_A_REPLACEMENT -> atRestart.add(() -> blocks.put(number, former));
        case VERIFIES_EVERYTHING_WITH_A_REPLACEMENT -> verified = first;
        case null, default -> {}
      }
      blocks.put(number, block);
      return bug != Bug.DENIES_A_REPLACEMENT;
    }

    @Override
    public void append(long number, Bytes block, boolean configures) {
      if (Long.compareUnsigned(number, height) < 0) {
        throw new IllegalArgumentException("the block is below the height");
      }
      if (number != height) {
        first = number;
        verified = bug == Bug.KEEPS_ITS_MARK_AFTER_A_GAP && height != 0 ? verified : number;
      }
      blocks.put(number, block);
      height = number + 1;
      configuration = configures ? Optional.of(block) : configuration;
    }

    @Override
    public long first() {
      return first;
    }

    @Override
    public long height() {
      return height;
    }

    @Override
    public Optional<Bytes> configuration() {
      return configuration;
    }

    @Override
    public Optional<Bytes> read(long number) {
      return Optional.ofNullable(blocks.get(number));
    }

    @Override
    public void force() {}

    @Override
    public void close() {
      atRestart.forEach(Runnable::run);
      atRestart.clear();
    }

    @Override
    public OptionalLong firstAppended() {
      return OptionalLong.empty();
    }
  }
}
