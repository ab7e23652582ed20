// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.accept;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DuplicatePushDetectorTest {

  private final DuplicatePushDetector copies = new DuplicatePushDetector();

  private void blocks(int count, int copiesOfEach) {
    for (int block = 0; block < count; block++) {
      copies.nextBlock();
      for (int copy = 0; copy < copiesOfEach; copy++) {
        copies.add();
      }
    }
  }

  @Test
  void areManyIfTwoComeForEachBlock() {
    blocks(1_000, 1);
    assertThat(copies.areMany()).isFalse();

    blocks(20, 2);
    assertThat(copies.areMany()).isTrue();
  }

  @Test
  void areNotManyAnyMoreSoonAfterTheLast() {
    blocks(1_000, 3);
    assertThat(copies.areMany()).isTrue();

    blocks(12, 0);
    assertThat(copies.areMany()).isFalse();
  }
}
