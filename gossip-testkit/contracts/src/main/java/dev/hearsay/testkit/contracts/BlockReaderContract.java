// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockReader;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Contract tests for {@link BlockReader}: every block in the ledger can be read by its number. */
@ExtendWith({FailFast.class, DisplayNameInFailure.class})
public abstract class BlockReaderContract {

  private static final int BLOCKS = 100;

  /** Creates a ledger that contains the given blocks, which are sorted by unsigned block number. */
  protected abstract BlockReader ledger(Map<Long, Bytes> blocks);

  private static Map<Long, Bytes> blocks(LongStream numbers) {
    Map<Long, Bytes> blocks = new TreeMap<>(Long::compareUnsigned);
    numbers.forEach(number -> blocks.put(number, Bytes.utf8("block ".repeat(50) + number)));
    return blocks;
  }

  @Test
  @DisplayName("every stored block is returned under its number")
  void storedBlocksAreReturnedUnchanged() {
    Map<Long, Bytes> blocks = blocks(LongStream.range(1, BLOCKS));
    BlockReader ledger = ledger(blocks);

    blocks.forEach((number, block) -> assertThat(ledger.read(number)).contains(block));
  }

  @Test
  @DisplayName("a block is binary data, and is returned byte for byte")
  void binaryBlockIsReturnedExactly() {
    assertReturnedExactly(Buffers.binary(300, 1));
  }

  @Test
  @DisplayName("a block may have several megabytes")
  void largeBlockIsReturnedExactly() {
    assertReturnedExactly(Bytes.utf8("block 2 ".repeat(Buffers.LARGE / 8)));
  }

  private void assertReturnedExactly(Bytes block) {
    Map<Long, Bytes> blocks = blocks(LongStream.of(1));
    blocks.put(2L, block);
    BlockReader ledger = ledger(blocks);

    blocks.forEach((number, stored) -> assertThat(ledger.read(number)).contains(stored));
  }

  @Test
  @DisplayName("block numbers are unsigned")
  void blockNumbersAreUnsigned() {
    Map<Long, Bytes> blocks = blocks(LongStream.of(Long.MAX_VALUE, Long.MIN_VALUE));
    BlockReader ledger = ledger(blocks);

    blocks.forEach((number, block) -> assertThat(ledger.read(number)).contains(block));
  }

  @Test
  @DisplayName("a block that was read is not changed by later reads")
  void returnedBlockIsNotOverwritten() {
    Map<Long, Bytes> blocks = blocks(LongStream.of(1, 2));
    BlockReader ledger = ledger(blocks);
    Bytes first = ledger.read(1).orElse(Bytes.EMPTY);
    Bytes expected = Buffers.copy(first);
    assertThat(first).isEqualTo(blocks.get(1L));

    assertThat(ledger.read(2)).isPresent();

    assertThat(first).isEqualTo(expected);
  }

  @Test
  @DisplayName("a missing block is returned as empty")
  void readingAMissingBlockReturnsEmpty() {
    BlockReader ledger = ledger(blocks(LongStream.of(5, 6, 9)));

    assertThat(LongStream.of(0, 4, 7, 8, 10, (1L << 32) + 5, Long.MAX_VALUE, -1))
        .allSatisfy(number -> assertThat(ledger.read(number)).isEmpty());
    assertThat(ledger.read(9)).isPresent();
  }

  @Test
  @DisplayName("an empty ledger has no blocks")
  void emptyLedgerHasNoBlocks() {
    assertThat(ledger(Map.of()).read(0)).isEmpty();
  }

  @Test
  @DisplayName("several threads can read at the same time")
  void blocksCanBeReadConcurrently() {
    Map<Long, Bytes> blocks = blocks(LongStream.range(0, BLOCKS));
    BlockReader ledger = ledger(blocks);

    Concurrently.run(thread ->
        blocks.forEach((number, block) -> assertThat(ledger.read(number)).contains(block)));
  }
}
