// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.testkit.memory.ZeroRunCompressor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BlockContentTest {
  @ParameterizedTest
  @ValueSource(ints = {1_024, 430_000, 1 << 20, 2_000_000})
  void blocksOfRoundSizesAreIncompressible(int bytes) {
    assertThat(compressionRatio(BlockContent.of(0, bytes))).isLessThan(1);
  }

  @Test
  void transactionsCompressLikeRealOnes() {
    Bytes data = BlockContent.of(1, BlockContent.wholeTransactions(2_000_000));

    assertThat(data.length()).isBetween(2_000_000, 2_004_300);
    assertThat(compressionRatio(data)).isBetween(6.0, 6.7);
  }

  @Test
  void contentDependsOnTheBlockNumber() {
    assertThat(BlockContent.of(2, 100))
        .isEqualTo(BlockContent.of(2, 100))
        .isNotEqualTo(BlockContent.of(3, 100));
  }

  private static double compressionRatio(Bytes data) {
    return (double) data.length() / new ZeroRunCompressor().compress(data).length();
  }
}
