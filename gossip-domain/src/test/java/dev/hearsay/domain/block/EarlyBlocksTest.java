// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockFixture.Node;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.testing.FakeCrypto;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Blocks that are signed as a configuration demands that the ledger does not have yet. */
final class EarlyBlocksTest {

  private static final Duration CHECK = Duration.ofMillis(1);

  private final BlockFixture fixture = new BlockFixture();
  private final Node node = fixture.node("node");

  private SignedMessage under(long configuration, long number) {
    return fixture.message(
        BlockFixture.CHANNEL,
        number,
        FakeCrypto.blockUnder(configuration, BlockFixture.CHANNEL, number));
  }

  @Test
  void pushedBlockIsEarlyUntilTheLedgerHasItsConfiguration() {
    node.commit(5);
    node.push(under(5, 7));
    fixture.advance(CHECK);

    assertThat(node.rejections()).containsExactly(Rejection.EARLY_BLOCK);
    assertThat(node.delivered).isEmpty();
    assertThat(node.forwarded).isEmpty();

    node.commit(6);
    node.push(under(5, 7));
    fixture.advance(CHECK);

    assertThat(node.delivered).containsExactly(7L);
  }

  @Test
  void forgedBlockIsBadIfTheLedgerHasItsConfiguration() {
    node.commit(6);
    node.push(fixture.message(BlockFixture.CHANNEL, 7, Bytes.utf8("forged under 5")));
    fixture.advance(CHECK);

    assertThat(node.rejections()).containsExactly(Rejection.BAD_BLOCK);
  }

  @Test
  void withoutALedgerNoBlockIsEarly() {
    node.push(under(5, 7));
    fixture.advance(CHECK);

    assertThat(node.rejections()).containsExactly(Rejection.BAD_BLOCK);
  }

  /** Each 50th block has a configuration that demands other signatures. */
  @Test
  void ledgerCatchesUpAcrossConfigurations() {
    long height = 500;
    Node source = fixture.node("source").started();
    LongStream.range(0, height)
        .forEach(n ->
            source.ledger.put(
                n, FakeCrypto.blockUnder((n - 1) / 50 * 50, BlockFixture.CHANNEL, n)));
    node.knows(source).statedHeights.put(source, height);
    node.commit(1);
    node.started().blocks.heightClaimed(height);

    for (int i = 0; i < 1_000; i++) {
      fixture.advanceMillis(10);
      node.commit(node.height());
    }

    assertThat(node.height()).isEqualTo(height);
    assertThat(node.rejections()).containsOnly(Rejection.EARLY_BLOCK).hasSizeLessThan(500);
  }

  @Test
  void earlyBlocksThatArePulledDoNotPauseRangeRequests() {
    Node source = fixture.node("source").started();
    source.publish(under(5, 7));
    node.knows(source).statedHeights.put(source, 8L);
    node.commit(1);
    node.started().blocks.heightClaimed(8);
    fixture.advance(Duration.ofSeconds(20));

    source.ledger.put(1L, FakeCrypto.blockUnder(0, BlockFixture.CHANNEL, 1));
    // The node remembers for a minute that the source lacked the block.
    fixture.advance(Duration.ofMinutes(1));

    assertThat(node.delivered).containsExactly(1L);
  }
}
