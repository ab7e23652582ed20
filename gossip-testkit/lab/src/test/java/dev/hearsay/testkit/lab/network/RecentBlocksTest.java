// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content.Payload;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecentBlocksTest {
  private final RecentBlocks blocks = new RecentBlocks();

  private void add(int count, int bytes) {
    for (int number = 1; number <= count; number++) {
      blocks.add(new Payload(number, Bytes.wrap(new byte[bytes]), List.of()));
    }
  }

  @Test
  void givesTheBlocksFromANumberOnInTheirOrder() {
    add(5, 10);

    assertThat(blocks.from(3)).extracting(Payload::number).containsExactly(3L, 4L, 5L);
    assertThat(blocks.from(9)).extracting(Payload::number).containsExactly(5L);
  }

  @Test
  void forgetsTheOldestBlocksIfAllAreTooLarge() {
    add(50, 1 << 20);

    assertThat(blocks.from(1)).extracting(Payload::number).containsExactly(47L, 48L, 49L, 50L);
  }

  @Test
  void keepsTheLastBlockOfAnySize() {
    add(2, 8 << 20);

    assertThat(blocks.from(1)).extracting(Payload::number).containsExactly(2L);
  }
}
