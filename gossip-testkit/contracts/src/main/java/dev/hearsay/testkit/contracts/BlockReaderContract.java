// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Contract tests for {@link BlockReader}: every block in the ledger can be read by its number. */
@ExtendWith(FailFast.class)
public abstract class BlockReaderContract {

  private static final int THREADS = 4;
  private static final int BLOCKS = 100;

  /** Creates a ledger that contains the given blocks, which are sorted by block number. */
  protected abstract BlockReader ledger(Map<Long, Bytes> blocks);

  private static Map<Long, Bytes> blocks(LongStream numbers) {
    Map<Long, Bytes> blocks = new TreeMap<>();
    numbers.forEach(number -> blocks.put(number, Bytes.utf8("block ".repeat(50) + number)));
    return blocks;
  }

  @Test
  void storedBlocksAreReturnedUnchanged() {
    Map<Long, Bytes> blocks = blocks(LongStream.range(1, BLOCKS));
    BlockReader ledger = ledger(blocks);

    blocks.forEach((number, block) -> assertThat(ledger.read(number)).contains(block));
  }

  @Test
  void readingAMissingBlockReturnsEmpty() {
    BlockReader ledger = ledger(blocks(LongStream.of(5, 6, 9)));

    assertThat(LongStream.of(0, 4, 7, 8, 10, Long.MAX_VALUE, -1))
        .allSatisfy(number -> assertThat(ledger.read(number)).isEmpty());
    assertThat(ledger.read(9)).isPresent();
  }

  @Test
  void emptyLedgerHasNoBlocks() {
    assertThat(ledger(Map.of()).read(0)).isEmpty();
  }

  @Test
  void blocksCanBeReadConcurrently() {
    Map<Long, Bytes> blocks = blocks(LongStream.range(0, BLOCKS));
    BlockReader ledger = ledger(blocks);
    List<CompletableFuture<Void>> readers = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      for (int i = 0; i < THREADS; i++) {
        readers.add(
            CompletableFuture.runAsync(
                () -> blocks.forEach((n, block) -> assertThat(ledger.read(n)).contains(block)),
                threads));
      }
      readers.forEach(CompletableFuture::join);
    }
  }
}
