// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockAdmission;
import dev.hearsay.domain.block.BlockFixture;
import dev.hearsay.domain.block.BlockFixture.Node;
import dev.hearsay.domain.block.BlockName;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.testing.FakeCrypto;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** How blocks are pulled that were not pushed. */
class BlockPullTest {

  private static final Duration INTERVAL = Duration.ofSeconds(4);
  private static final Duration ROUND = Duration.ofMillis(42);

  private final BlockFixture fixture = new BlockFixture();
  private final Node a = fixture.node("a");
  private final Node b = fixture.node("b");

  private static List<Bytes> names(String... names) {
    List<Bytes> list = new ArrayList<>();
    for (String name : names) {
      list.add(Bytes.utf8(name));
    }
    return list;
  }

  /** Lets a ask b, and b's own answers go astray. */
  private long helloFromAToB() {
    a.knows(b).started();
    fixture.lost = message -> true;
    fixture.advance(INTERVAL);
    return fixture.sent(Content.GossipHello.class).getLast().nonce();
  }

  private long requestFromAToB(String... names) {
    long nonce = helloFromAToB();
    a.receive(b, new Content.DataDigest(nonce, names(names), PullType.BLOCK));
    return nonce;
  }

  private void update(long nonce, SignedMessage... blocks) {
    List<Envelope> items = new ArrayList<>();
    for (SignedMessage block : blocks) {
      items.add(block.envelope());
    }
    a.receive(b, new Content.DataUpdate(nonce, items, PullType.BLOCK));
    fixture.advanceMillis(5);
  }

  private List<String> requested() {
    return fixture.sent(Content.DataRequest.class).stream()
        .flatMap(request -> request.digests().stream())
        .map(Bytes::toUtf8)
        .toList();
  }

  // ---- exchange

  @Test
  void pulledBlocksAreDeliveredAndOfferedButNotForwarded() {
    b.has(0, 1, 2);
    a.knows(b).started();
    fixture.advance(INTERVAL.plus(ROUND));

    assertThat(a.delivered).containsExactly(0L, 1L, 2L);
    assertThat(a.routes()).containsOnly(BlockRoute.PULLED);
    assertThat(a.forwarded).isEmpty();
    assertThat(a.store.numbers()).containsExactly(0L, 1L, 2L);
    assertThat(a.rejections()).isEmpty();
  }

  @Test
  void blocksAreServedWithTheirOriginalBytes() {
    SignedMessage block = fixture.block(0);
    b.publish(block);
    a.knows(b).started();
    fixture.advance(INTERVAL.plus(ROUND));

    assertThat(fixture.sent(Content.DataUpdate.class).getLast().data())
        .containsExactly(block.envelope());
  }

  @Test
  void helloStatesTheHeightBelowWhichNoBlocksAreOffered() {
    b.has(0, 1, 2, 3, 4);
    a.blocks.ledgerHeight(3, Bytes.EMPTY, fixture.time.now());
    a.knows(b).started();
    fixture.advance(INTERVAL.plus(ROUND));

    assertThat(fixture.sent(Content.GossipHello.class).getFirst().metadata())
        .isEqualTo(Bytes.utf8("3"));
    assertThat(fixture.sent(Content.DataDigest.class).getFirst().digests())
        .isEqualTo(names("3", "4"));
    assertThat(a.delivered).containsExactly(3L, 4L);
  }

  @Test
  void helloWithoutHeightIsAnsweredWithTheBlocksAndIgnoredIfThereAreNone() {
    b.receive(a, new Content.GossipHello(7, Bytes.EMPTY, PullType.BLOCK));
    assertThat(fixture.sent).isEmpty();

    b.has(8, 9, 10);
    b.receive(a, new Content.GossipHello(8, Bytes.EMPTY, PullType.BLOCK));
    b.receive(a, new Content.GossipHello(9, Bytes.utf8("no number"), PullType.BLOCK));
    assertThat(fixture.sent(Content.DataDigest.class))
        .hasSize(2)
        .allSatisfy(digest -> assertThat(digest.digests()).isEqualTo(names("8", "9", "10")));
  }

  @Test
  void peerWithoutNewBlocksSendsAnEmptyDigestThatEndsTheRound() {
    a.has(0);
    b.has(0);
    a.knows(b).started();
    fixture.advance(INTERVAL.plusMillis(25));

    assertThat(fixture.sent(Content.DataDigest.class).getFirst().digests()).isEmpty();
    assertThat(fixture.sent(Content.DataRequest.class)).isEmpty();
  }

  @Test
  void deliveredAndCommittedBlocksAreNotRequested() {
    a.blocks.ledgerHeight(3, Bytes.EMPTY, fixture.time.now());
    a.push(5);
    requestFromAToB("1", "2", "3", "4", "5", "6");

    assertThat(requested()).containsExactly("3", "4", "6");
  }

  @Test
  @org.junit.jupiter.api.Tag("slow")
  void fullStoreOffersItsNewestBlocksAndSomeOfTheOthers() {
    BlockSettings d = BlockSettings.defaults();
    int limit = d.pull().limits().maxDigests();
    for (long number = 0; number < 2L * limit; number++) {
      b.publish(fixture.block(number));
    }
    b.receive(a, new Content.GossipHello(7, Bytes.utf8("0"), PullType.BLOCK));

    List<Bytes> offered = fixture.sent(Content.DataDigest.class).getFirst().digests();
    assertThat(offered).hasSize(limit).doesNotHaveDuplicates();
    List<Bytes> newest =
        b.store.numbers().reversed().stream().limit(limit / 2).map(BlockName::of).toList();
    assertThat(offered).containsAll(newest);
    b.receive(a, new Content.GossipHello(8, Bytes.utf8("0"), PullType.BLOCK));
    List<Bytes> later = fixture.sent(Content.DataDigest.class).getLast().digests();
    assertThat(later).hasSize(limit).containsAll(newest).isNotEqualTo(offered);
  }

  // ---- invalid messages and failures

  @Test
  void invalidBlockNumbersInADigestAreRejectedAndTheOthersAreUsed() {
    requestFromAToB("-1", "007", "seven", "", "18446744073709551616", "7");

    assertThat(requested()).containsExactly("7");
    assertThat(a.rejections()).hasSize(5).containsOnly(Rejection.UNEXPECTED_ELEMENT);
  }

  @Test
  void existingBlockIsPulledDespiteAThousandInventedNumbers() {
    Node malicious = fixture.node("malicious");
    b.has(0);
    a.knows(malicious, b).started();
    fixture.lost =
        message -> {
          if (message.to().equals("malicious")
              && message.content() instanceof Content.GossipHello h) {
            String[] lies = new String[1_000];
            for (int i = 0; i < lies.length; i++) {
              lies[i] = Integer.toString(1_000_000 + i);
            }
            a.receive(malicious, new Content.DataDigest(h.nonce(), names(lies), PullType.BLOCK));
          }
          return message.to().equals("malicious");
        };
    fixture.advance(INTERVAL.plus(ROUND));

    assertThat(a.delivered).containsExactly(0L);
    assertThat(a.height()).isEqualTo(1);
  }

  @Test
  void updateWithAWrongNonceIsRejectedAsUnsolicited() {
    long nonce = requestFromAToB("0");
    update(nonce + 1, fixture.block(0));

    assertThat(a.rejections()).containsExactly(Rejection.UNSOLICITED);
    assertThat(a.delivered).isEmpty();
  }

  @Test
  void updateWithoutARequestIsRejectedAsUnsolicited() {
    a.started();
    update(1, fixture.block(0));

    assertThat(a.rejections()).containsExactly(Rejection.UNSOLICITED);
    assertThat(a.checks).isZero();
  }

  @Test
  void blockOfAnotherChannelIsRejectedAndTheOthersAreDelivered() {
    long nonce = requestFromAToB("0", "1");
    update(
        nonce,
        fixture.message(BlockFixture.OTHER, 0, FakeCrypto.block(BlockFixture.OTHER, 0)),
        fixture.block(1));

    assertThat(a.rejections()).containsExactly(Rejection.UNEXPECTED_ELEMENT);
    assertThat(a.delivered).containsExactly(1L);
  }

  @Test
  void blockThatWasNotRequestedIsRejectedAndTheOthersAreDelivered() {
    long nonce = requestFromAToB("0", "1");
    update(nonce, fixture.block(5), fixture.block(1));

    assertThat(a.rejections()).containsExactly(Rejection.UNEXPECTED_ELEMENT);
    assertThat(a.delivered).containsExactly(1L);
  }

  @Test
  void malformedItemsAreRejectedAndTheOthersAreDelivered() {
    long nonce = requestFromAToB("0", "1", "2", "3");
    SignedMessage noBlock =
        fixture.message(
            new GossipMessage(0, BlockFixture.CHANNEL, Tag.CHAN_AND_ORG, new Content.Empty()));
    SignedMessage wronglyTagged =
        fixture.message(
            new GossipMessage(0, BlockFixture.CHANNEL, Tag.EMPTY, fixture.block(0).content()));
    SignedMessage nonsense =
        new SignedMessage(Envelope.unsigned(Bytes.utf8("?")), fixture.block(2).message());
    update(nonce, noBlock, wronglyTagged, nonsense, fixture.block(3));

    assertThat(a.rejections())
        .containsExactly(
            Rejection.UNEXPECTED_ELEMENT, Rejection.ILLEGAL_TAG, Rejection.MALFORMED_MESSAGE);
    assertThat(a.delivered).containsExactly(3L);
  }

  @Test
  void forgedBlockIsRequestedFromAnotherPeer() {
    Node c = fixture.node("c").has(0);
    a.knows(b, c).started();
    fixture.lost =
        message -> {
          if (message.to().equals("b") && message.content() instanceof Content.GossipHello h) {
            a.receive(b, new Content.DataDigest(h.nonce(), names("0", "1"), PullType.BLOCK));
          }
          if (message.to().equals("b") && message.content() instanceof Content.DataRequest r) {
            a.receive(
                b,
                new Content.DataUpdate(
                    r.nonce(),
                    List.of(fixture.forged(0).envelope(), fixture.block(1).envelope()),
                    PullType.BLOCK));
          }
          return message.to().equals("b");
        };
    for (int i = 0; i < 5; i++) {
      fixture.advance(INTERVAL);
    }

    assertThat(a.delivered).containsExactlyInAnyOrder(0L, 1L);
    assertThat(c.store.numbers()).containsExactly(0L);
  }

  @Test
  void blockThatIsPushedAndPulledIsDeliveredOnce() {
    long nonce = requestFromAToB("0");
    SignedMessage block = fixture.block(0);
    a.push(block);
    update(nonce, block);
    update(nonce, block);

    assertThat(a.delivered).containsExactly(0L);
    assertThat(a.checks).isEqualTo(1);
  }

  @Test
  void requestedBlockThatWasPushedMeanwhileIsRejectedAsKnown() {
    long nonce = requestFromAToB("0", "1");
    a.push(fixture.block(0));
    fixture.advanceMillis(5);
    update(nonce, fixture.block(0), fixture.block(1));

    assertThat(a.rejections()).containsExactly(Rejection.KNOWN_BLOCK);
    assertThat(a.delivered).containsExactly(0L, 1L);
  }

  @Test
  void blockRejectedByOverloadIsRequestedAgainInALaterRound() {
    b.has(0);
    a.knows(b).started();
    a.overloaded = true;
    fixture.advance(INTERVAL.plus(ROUND));
    assertThat(a.rejections()).containsExactly(Rejection.OVERLOADED);
    assertThat(fixture.sent(Content.DataRequest.class)).hasSize(1);

    a.overloaded = false;
    fixture.advance(INTERVAL.plus(ROUND));
    assertThat(a.delivered).containsExactly(0L);
  }

  @Test
  void noBlocksAreRequestedOrAcceptedWhileASubscriberLags() {
    long nonce = requestFromAToB("0");
    a.blocks.setAdmission(BlockAdmission.MISSING, fixture.time.now());
    update(nonce, fixture.block(0));
    assertThat(a.rejections()).containsExactly(Rejection.SUBSCRIBER_FULL);

    fixture.advance(INTERVAL);
    long next = fixture.sent(Content.GossipHello.class).getLast().nonce();
    a.receive(b, new Content.DataDigest(next, names("0", "1"), PullType.BLOCK));
    assertThat(fixture.sent(Content.DataRequest.class)).hasSize(1);
    assertThat(a.delivered).isEmpty();
  }

  @Test
  void rejectedBlocksArePulledWhenTheSubscriberHasCaughtUp() {
    b.has(0, 1, 2);
    a.knows(b).started();
    a.blocks.setAdmission(BlockAdmission.MISSING, fixture.time.now());
    a.push(0, 1, 2);
    fixture.advance(Duration.ofSeconds(20));
    assertThat(a.delivered).isEmpty();

    a.blocks.setAdmission(BlockAdmission.ALL, fixture.time.now());
    fixture.advance(ROUND.plusMillis(200));
    assertThat(a.delivered).containsExactly(0L, 1L, 2L);
  }

  @Test
  void peerWithAGreaterHeightIsPreferredAmongMany() {
    for (int i = 0; i < 30; i++) {
      a.knows(fixture.node("other" + i));
    }
    b.has(0);
    a.knows(b).started();
    a.statedHeights.put(b, 1L);

    a.blocks.heightClaimed(1);
    fixture.advance(Duration.ofMillis(500));

    assertThat(a.delivered).containsExactly(0L);
  }

  @Test
  void peerThatStatesNoHeightIsOfferedTheNewestElevenBlocks() {
    b.has(5, 20, 89, 90, 91, 92, 93, 94, 95, 97, 98, 99, 100);

    b.receive(a, new Content.GossipHello(1, Bytes.EMPTY, PullType.BLOCK));

    assertThat(fixture.sent(Content.DataDigest.class).getLast().digests())
        .isEqualTo(names("90", "91", "92", "93", "94", "95", "97", "98", "99", "100"));
  }

  @Test
  void peerThatStatesItsHeightIsOfferedAllBlocksFromThereOn() {
    b.has(5, 20, 89, 100);

    b.receive(a, new Content.GossipHello(1, Bytes.utf8("20"), PullType.BLOCK));

    assertThat(fixture.sent(Content.DataDigest.class).getLast().digests())
        .isEqualTo(names("20", "89", "100"));
  }

  @Test
  void missingBlocksArePulledOneByOneWhileMemoryIsShort() {
    b.has(0, 1, 2, 3, 4);
    a.knows(b).started().push(4);
    fixture.advanceMillis(5);
    a.blocks.setAdmission(BlockAdmission.NEXT, fixture.time.now());

    fixture.advance(INTERVAL);

    assertThat(a.delivered).containsExactly(4L, 0L, 1L, 2L, 3L);
    assertThat(a.rejections()).isEmpty();
  }

  @Test
  void roundTracksOnlyTheChannelsShareOfTheOfferedBlocks() {
    Node small =
        fixture.node(
            "small",
            BlockFixture.settings(new BlockSettings.Checks(1_000, 1_000, 3, 640 * 1_024), 0, 100));
    small.knows(b).started();
    fixture.lost = message -> true;
    fixture.advance(INTERVAL);
    long nonce = fixture.sent(Content.GossipHello.class).getLast().nonce();

    small.receive(
        b,
        new Content.DataDigest(
            nonce, LongStream.range(0, 100).mapToObj(BlockName::of).toList(), PullType.BLOCK));

    assertThat(requested()).hasSize(20);
  }

  @Test
  void requestForABlockThatHasLeftMemoryGetsAnEmptyUpdate() {
    b.has(9);
    b.receive(a, new Content.GossipHello(7, Bytes.utf8("0"), PullType.BLOCK));

    b.receive(a, new Content.DataRequest(7, names("8"), PullType.BLOCK));

    assertThat(fixture.sent(Content.DataUpdate.class))
        .containsExactly(new Content.DataUpdate(7, List.of(), PullType.BLOCK));
  }

  @Test
  void requestThatArrivesAfterItsHelloHasExpiredGetsAnEmptyUpdate() {
    b.has(9);
    b.receive(a, new Content.GossipHello(7, Bytes.utf8("0"), PullType.BLOCK));
    fixture.advance(Duration.ofMinutes(1));

    b.receive(a, new Content.DataRequest(7, names("9"), PullType.BLOCK));

    assertThat(fixture.sent(Content.DataUpdate.class))
        .containsExactly(new Content.DataUpdate(7, List.of(), PullType.BLOCK));
  }
}
