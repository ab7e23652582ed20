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
  @ValueSource(ints = {1_024, 429_700, 430_000, 1 << 20, 2_000_000})
  void randomDataOfAnySizeIsIncompressible(int bytes) {
    assertThat(compressionRatio(BlockContent.random(bytes).data(0))).isLessThan(1);
  }

  @Test
  void transactionsCompressLikeRealOnes() {
    Bytes data = BlockContent.transactions(2_000_000).data(1);

    assertThat(data.length()).isBetween(2_000_000, 2_004_300);
    assertThat(compressionRatio(data)).isBetween(6.0, 6.7);
  }

  @Test
  void contentDependsOnTheBlockNumber() {
    assertThat(BlockContent.random(100).data(2))
        .isEqualTo(BlockContent.random(100).data(2))
        .isNotEqualTo(BlockContent.random(100).data(3));
  }

  private static double compressionRatio(Bytes data) {
    return (double) data.length() / new ZeroRunCompressor().compress(data).length();
  }
}
