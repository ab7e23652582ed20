// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.privatedata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.privatedata.WaitingBlocks.WaitingBlock;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.ChannelId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class WaitingBlocksTest {
  private static final ChannelId ONE = ChannelId.of("one");
  private static final ChannelId OTHER = ChannelId.of("other");

  private final WaitingBlocks waiting = new WaitingBlocks(10_000);
  private final List<WaitingBlock> taken = new ArrayList<>();

  private static WaitingBlock block(ChannelId channel, long number, int transactions) {
    return new WaitingBlock(
        channel,
        number,
        Collections.nCopies(transactions, "transaction"),
        List.of(),
        /* gap= */ null);
  }

  @Test
  void aBlockStaysTheFirstUntilItIsTaken() {
    waiting.add(block(ONE, 1, 1));
    waiting.add(block(OTHER, 1, 1));
    assertThatThrownBy(() ->
            waiting.forEach(block -> {
              throw new IllegalStateException("not yet");
            }))
        .hasMessage("not yet");

    waiting.forEach(taken::add);
    waiting.forEach(taken::add);
    assertThat(taken).containsExactly(block(ONE, 1, 1), block(OTHER, 1, 1));
  }

  @Test
  void failureInOneChannelDoesNotHoldUpAnother() {
    waiting.add(block(ONE, 1, 1));
    waiting.add(block(ONE, 2, 1));
    waiting.add(block(OTHER, 1, 1));

    assertThatThrownBy(() ->
            waiting.forEach(block -> {
              if (block.equals(block(ONE, 1, 1))) {
                throw new IllegalStateException("locked");
              }
              taken.add(block);
            }))
        .hasMessage("locked");

    assertThat(taken).containsExactly(block(OTHER, 1, 1));
  }

  @Test
  void tooManyBlocksAreReplacedByTheLastOfAllInEachChannel() {
    waiting.add(block(ONE, 1, 50));
    waiting.add(block(ONE, 2, 1));
    waiting.add(block(OTHER, 1, 50));
    waiting.add(block(ONE, 3, 1));

    waiting.forEach(taken::add);
    assertThat(taken)
        .containsExactly(
            block(ONE, BlockNumbers.HIGHEST, 0),
            block(OTHER, BlockNumbers.HIGHEST, 0),
            block(ONE, 3, 1));
  }

  @Test
  void oneLargeBlockMayWait() {
    waiting.add(block(ONE, 1, 1_000));

    waiting.forEach(taken::add);
    assertThat(taken).containsExactly(block(ONE, 1, 1_000));
  }
}
