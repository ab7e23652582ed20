// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.testkit.contracts.BlockReaderContract;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link BlockReaderContract} finds each planted bug, and names the rule that the bug breaks. */
@Tag("slow")
class BlockReaderContractTest {

  /** A bug and the contract test that finds it. */
  enum Bug {
    READS_THE_NEXT_BLOCK("storedBlocksAreReturnedUnchanged"),
    FILLS_GAPS_WITH_THE_PREVIOUS_BLOCK("readingAMissingBlockReturnsEmpty"),
    RETURNS_NO_BYTES_FOR_A_MISSING_BLOCK("emptyLedgerHasNoBlocks"),
    READS_BY_32_BITS("readingAMissingBlockReturnsEmpty"),
    READS_ONLY_SIGNED_NUMBERS("blockNumbersAreUnsigned"),
    RETURNS_TEXT("binaryBlockIsReturnedExactly"),
    TRUNCATES_LARGE_BLOCKS("largeBlockIsReturnedExactly"),
    REUSES_ITS_BUFFER("returnedBlockIsNotOverwritten"),
    IS_CONFINED_TO_ONE_THREAD("blocksCanBeReadConcurrently");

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

  static class Contract extends BlockReaderContract {
    @RegisterExtension final PlantedBug planted = new PlantedBug();

    @Override
    protected BlockReader ledger(Map<Long, Bytes> blocks) {
      NavigableMap<Long, Bytes> sorted = new TreeMap<>(blocks);
      BlockReader correct = number -> Optional.ofNullable(sorted.get(number));
      UnaryOperator<Bytes> buffer = Damage.reusedBuffer();
      Runnable confinement = Damage.confinedToThisThread();
      return number ->
          switch (planted.get(Bug.class)) {
            case READS_THE_NEXT_BLOCK -> correct.read(number + 1);
            case FILLS_GAPS_WITH_THE_PREVIOUS_BLOCK ->
                Optional.ofNullable(sorted.floorEntry(number)).map(Map.Entry::getValue);
            case RETURNS_NO_BYTES_FOR_A_MISSING_BLOCK ->
                correct.read(number).or(() -> Optional.of(Bytes.EMPTY));
            case READS_BY_32_BITS -> correct.read(number & 0xFFFF_FFFFL);
            case READS_ONLY_SIGNED_NUMBERS -> correct.read(number).filter(block -> number >= 0);
            case RETURNS_TEXT -> correct.read(number).map(Damage::asText);
            case TRUNCATES_LARGE_BLOCKS -> correct.read(number).map(Damage::truncated);
            case REUSES_ITS_BUFFER -> correct.read(number).map(buffer);
            case IS_CONFINED_TO_ONE_THREAD -> {
              confinement.run();
              yield correct.read(number);
            }
            case null -> correct.read(number);
          };
    }
  }
}
