// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockFixture;
import dev.hearsay.domain.block.BlockName;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.block.RequiredBlocks;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.testing.FakeCrypto;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When missing blocks are skipped because no peer has them. */
final class LostBlockDetectorTest {

  private static final BlockSettings SETTINGS = BlockSettings.defaults();
  private static final Duration SOON = SETTINGS.lossTimeout();
  private static final Duration A_FEW_ROUNDS = Duration.ofSeconds(15);
  private static final Duration LIFETIME = SETTINGS.store().ttl();

  private final BlockFixture fixture = new BlockFixture();
  private final BlockFixture.Node a = fixture.node("a");
  private final BlockFixture.Node b = fixture.node("b");
  private final BlockFixture.Node c = fixture.node("c");

  @Test
  void blocksThatNoPeerOffersAreSkippedAfterALateJoin() {
    b.has(8, 9, 10);
    a.knows(b, c).started();
    fixture.advance(SOON);
    assertThat(a.delivered).containsExactly(8L, 9L, 10L);
    assertThat(a.givenUp).isEmpty();

    fixture.advance(A_FEW_ROUNDS);

    assertThat(a.givenUp).containsExactly("0 to 7");
    assertThat(a.height()).isEqualTo(11);
    assertThat(a.events.of(GossipEvent.BlocksSkipped.class))
        .containsExactly(new GossipEvent.BlocksSkipped(BlockFixture.CHANNEL, 8, 8));
    a.push(3);
    assertThat(a.rejections()).containsExactly(Rejection.OLD_BLOCK);
  }

  @Test
  void channelThatRequiresEveryBlockWaitsAndEventuallyForgetsAFarBlock() {
    a.blocks.require(RequiredBlocks.ALL, fixture.time.now());
    a.knows(b, c).started();
    a.push(1_000_000);

    fixture.advance(LIFETIME.minus(A_FEW_ROUNDS));
    assertThat(a.blocks.status().provenHeight()).isEqualTo(1_000_001);
    a.push(0);
    fixture.advance(A_FEW_ROUNDS.multipliedBy(2));

    assertThat(a.givenUp).isEmpty();
    assertThat(a.delivered).containsExactly(1_000_000L, 0L);
    assertThat(a.blocks.status().provenHeight()).isEqualTo(1);
  }

  @Test
  void unwantedHistoryIsSkippedEvenIfItsFirstCopyMetABusyNode() {
    LongStream.range(1, 500).forEach(number -> b.ledger.put(number, Bytes.utf8("unverifiable")));
    b.ledger.put(500L, FakeCrypto.block(BlockFixture.CHANNEL, 500));
    a.commit(1);
    a.blocks.require(new RequiredBlocks(500, true, 500, 499), fixture.time.now());
    a.knows(b).started().statedHeights.put(b, 501L);
    a.overloaded = true;
    a.blocks.heightClaimed(501);
    fixture.advanceMillis(500);
    assertThat(a.rejections()).contains(Rejection.OVERLOADED);

    a.overloaded = false;
    a.pushFrom("b", fixture.forged(1));
    fixture.advance(A_FEW_ROUNDS);

    assertThat(a.givenUp).containsExactly("1 to 499");
  }

  @Test
  void noBlockIsSkippedEarlyIfAPeerDoesNotAnswer() {
    b.has(8);
    fixture.lost = message -> message.from().equals("c");
    a.knows(b, c).started();

    fixture.advance(LIFETIME);
    assertThat(a.givenUp).isEmpty();

    fixture.advance(A_FEW_ROUNDS);
    assertThat(a.givenUp).containsExactly("0 to 7");
  }

  /** The only peer with a block is disconnected for a while. */
  @Test
  void blockOfAnAbsentPeerIsDeliveredWhenThePeerReturns() {
    c.has(5);
    fixture.lost = message -> message.content() instanceof Content.DataUpdate;
    a.knows(b, c).started();
    a.push(8);
    fixture.advance(SOON.plus(A_FEW_ROUNDS));
    assertThat(a.givenUp).containsExactly("0 to 4");

    a.known.remove(c);
    fixture.advance(SOON.plus(A_FEW_ROUNDS));
    assertThat(a.givenUp).containsExactly("0 to 4");

    fixture.lost = message -> false;
    a.known.add(c);
    fixture.advance(A_FEW_ROUNDS);
    assertThat(a.delivered).containsExactly(8L, 5L);
  }

  /** Most messages are lost, and the only peer that answers has no blocks. */
  @Test
  void noBlockIsSkippedBeforeTheStateInfoOfAPushingPeerIsKnown() {
    c.has(5);
    a.knows(b).started();
    a.fetcher.onPushFrom(c.identity.pkiId());
    a.push(8);
    fixture.advance(SOON.plus(A_FEW_ROUNDS));
    assertThat(a.givenUp).isEmpty();

    a.known.add(c);
    fixture.advance(A_FEW_ROUNDS);

    assertThat(a.delivered).containsExactly(8L, 5L);
    assertThat(a.givenUp).containsExactly("0 to 4");
  }

  @Test
  void blocksAreSkippedInTheEndIfThePushingPeerStaysUnknown() {
    a.knows(b).started();
    a.fetcher.onPushFrom(c.identity.pkiId());
    a.push(8);

    fixture.advance(LIFETIME);
    assertThat(a.givenUp).isEmpty();

    fixture.advance(A_FEW_ROUNDS);
    assertThat(a.givenUp).containsExactly("0 to 7");
  }

  @Test
  void noBlockIsSkippedWithoutAnyAnswer() {
    fixture.lost = message -> true;
    a.knows(b, c).started();
    a.push(8);

    fixture.advance(LIFETIME.multipliedBy(3));

    assertThat(a.givenUp).isEmpty();
  }

  @Test
  void offeredBlockIsSkippedOnlyAfterItsTimeToLive() {
    a.push(8);
    c.has(5);
    fixture.lost = message -> message.content() instanceof Content.DataUpdate;
    a.knows(b, c).started();

    fixture.advance(SOON.plus(A_FEW_ROUNDS));
    assertThat(a.givenUp).containsExactly("0 to 4");

    fixture.advance(LIFETIME.minus(A_FEW_ROUNDS));
    assertThat(a.givenUp).hasSize(1);
    fixture.advance(A_FEW_ROUNDS.multipliedBy(2));
    assertThat(a.givenUp).containsExactly("0 to 4", "5 to 7");
  }

  @Test
  void blockPublishedAfterTheJoinIsSkippedOnlyAfterItsTimeToLive() {
    a.knows(b, c).started();
    a.push(0, 1, 3);

    fixture.advance(LIFETIME);
    assertThat(a.givenUp).isEmpty();

    fixture.advance(A_FEW_ROUNDS);
    assertThat(a.givenUp).containsExactly("2 to 2");
  }

  @Test
  @Tag("slow")
  void fullDigestDoesNotProveThatABlockIsLost() {
    int full = SETTINGS.pull().limits().maxDigests();
    List<Bytes> names = LongStream.range(20, 20 + full).mapToObj(BlockName::of).toList();
    a.push(8);
    fixture.lost =
        message -> {
          if (message.content() instanceof Content.GossipHello hello) {
            fixture.time.after(
                fixture.latency,
                now -> a.receive(b, new Content.DataDigest(hello.nonce(), names, PullType.BLOCK)));
          }
          return true;
        };
    a.knows(b).started();

    fixture.advance(LIFETIME.multipliedBy(2));

    assertThat(a.givenUp).isEmpty();
  }

  @Test
  void waitStartsOverWhileNoPeerIsAlive() {
    a.knows(b).started();
    a.push(0, 1, 3);
    fixture.advance(A_FEW_ROUNDS);
    a.known.remove(b);
    fixture.advance(LIFETIME.multipliedBy(2));

    a.known.add(b);
    fixture.advance(LIFETIME.minus(A_FEW_ROUNDS));
    assertThat(a.givenUp).isEmpty();

    fixture.advance(A_FEW_ROUNDS.multipliedBy(2));
    assertThat(a.givenUp).containsExactly("2 to 2");
  }

  @Test
  void peerThatLacksTheBlocksIsNotAwaitedAfterItLeaves() {
    a.foreign.add(c);
    a.statedHeights.put(c, 9L);
    a.knows(b).started();
    a.push(8);
    fixture.lost = message -> message.from().equals("b");
    fixture.advance(SOON.plus(A_FEW_ROUNDS));
    assertThat(a.givenUp).isEmpty();

    a.foreign.remove(c);
    fixture.lost = message -> false;
    fixture.advance(A_FEW_ROUNDS);

    assertThat(a.givenUp).containsExactly("0 to 7");
  }

  @Test
  void peerThatThisNodeHasOvertakenIsNotAwaited() {
    a.foreign.add(c);
    a.statedHeights.put(c, 2L);
    fixture.lost = message -> message.from().equals("c");
    a.knows(b).started();
    a.push(8);
    fixture.advance(SOON);

    a.push(0, 1);
    fixture.advance(SOON.plus(A_FEW_ROUNDS));

    assertThat(a.givenUp).containsExactly("2 to 7");
  }
}
