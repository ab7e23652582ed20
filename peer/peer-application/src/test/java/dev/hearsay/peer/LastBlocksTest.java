// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LastBlocksTest {
  private final LastBlocks<String> blocks = new LastBlocks<>(3, 6, String::length);

  @Test
  void oldestBlocksAreDroppedIfThereAreTooMany() {
    List.of("a", "b", "c", "d").forEach(blocks::add);

    assertThat(blocks.all()).containsExactly("b", "c", "d");
  }

  @Test
  void oldestBlocksAreDroppedIfAllAreTooLarge() {
    List.of("aaa", "bbb", "ccc").forEach(blocks::add);

    assertThat(blocks.all()).containsExactly("bbb", "ccc");
  }

  @Test
  void lastBlockStaysHoweverLarge() {
    List.of("a", "too large").forEach(blocks::add);

    assertThat(blocks.all()).containsExactly("too large");
  }
}
