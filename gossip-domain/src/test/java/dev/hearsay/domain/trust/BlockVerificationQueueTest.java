// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.trust;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.BlockEncoding;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.testing.FakeCodec;
import dev.hearsay.domain.testing.ManualOffload;
import dev.hearsay.domain.testing.TestIdentities;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.RateLimiter;
import dev.hearsay.domain.trust.VerificationQueue.Completed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BlockVerificationQueueTest {

  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final int MOST_FOR_ONE = BlockVerificationQueue.MAX_SHARED_CHECKS / 2;
  private static final long MAX_SHARED_BYTES = 100_000_000;
  private static final int BURST = 8_000;
  private static final Bytes FORGED = Bytes.utf8("forged");

  private record Copy(Bytes block, PkiId from) {}

  private final CountingCrypto crypto = new CountingCrypto();
  private final ManualOffload<Completed<VerifiedBlock>> offload = new ManualOffload<>();
  private final List<GossipEvent> events = new ArrayList<>();
  private final Map<Copy, VerificationResult<VerifiedBlock>> answers = new LinkedHashMap<>();
  private Now now = new Now(0, Instant.EPOCH);
  private final BlockVerificationQueue queue =
      new BlockVerificationQueue(
          new MessageVerifier(crypto, new FakeCodec()),
          offload,
          events::add,
          RateLimiter.perSecond(4_000, BURST, 100),
          MAX_SHARED_BYTES);

  @Test
  void blockIsVerifiedOnceForAllWhoBroughtIt() {
    ask(CountingCrypto.GOOD, 1);
    ask(CountingCrypto.GOOD, 2);

    assertThat(offload.waiting()).isEqualTo(1);
    work();

    assertThat(crypto.blocksVerified).isEqualTo(1);
    assertThat(answers).hasSize(2);
    assertThat(answers.values()).allMatch(VerificationResult.Passed.class::isInstance);
  }

  @Test
  void anotherBlockWithTheSameNumberIsAnotherCheck() {
    ask(FORGED, 1);
    ask(CountingCrypto.GOOD, 2);

    work();

    assertThat(answers.get(new Copy(FORGED, peer(1))))
        .isEqualTo(new VerificationResult.Failed<>(Rejection.BAD_BLOCK, "not the orderers' block"));
    assertThat(answers.get(new Copy(CountingCrypto.GOOD, peer(2))))
        .isInstanceOf(VerificationResult.Passed.class);
  }

  @Test
  void checkOfASmallBlockIsAShortJob() {
    ask(CountingCrypto.GOOD, 1);
    assertThat(offload.shortJobs()).isEqualTo(1);

    ask(Bytes.wrap(new byte[100_000]), 1);
    assertThat(offload.waiting()).isEqualTo(2);
    assertThat(offload.shortJobs()).isEqualTo(1);
  }

  @Test
  void timeFromRequestToResultIsReported() {
    ask(CountingCrypto.GOOD, 1);
    now = new Now(5_000_000, Instant.EPOCH);

    work();

    assertThat(events)
        .containsExactly(
            new GossipEvent.SignaturesChecked(1),
            new GossipEvent.Verified(Lane.BLOCKS, Duration.ofMillis(5)));
  }

  @Test
  void checkIsRepeatedIfTrustChangesMeanwhile() {
    ask(CountingCrypto.GOOD, 1);
    queue.invalidatePending();

    queue.complete(offload.next(), now);

    assertThat(answers).isEmpty();
    assertThat(offload.waiting()).isEqualTo(1);
    work();
    assertThat(answers.get(new Copy(CountingCrypto.GOOD, peer(1))))
        .isInstanceOf(VerificationResult.Passed.class);
    assertThat(crypto.blocksVerified).isEqualTo(2);
  }

  @Test
  void thereIsAlwaysRoomForTheFirstBlockOfOneMorePeer() {
    int asked = 0;
    for (int peer = 1; peer <= 20; peer++) {
      for (int i = 0; i < BlockVerificationQueue.MAX_SHARED_CHECKS; i++) {
        asked++;
        ask(Bytes.utf8("block " + asked), peer);
      }
    }
    int running = offload.waiting();
    assertThat(running).isLessThan(BlockVerificationQueue.MAX_SHARED_CHECKS + 20);

    ask(CountingCrypto.GOOD, 21);

    assertThat(offload.waiting()).isEqualTo(running + 1);
  }

  @Test
  void largeBlockDoesNotShutOutTheSmallBlocksOfTheSamePeer() {
    ask(Bytes.wrap(new byte[(int) MAX_SHARED_BYTES / 2]), 1);

    ask(FORGED, 1);
    ask(CountingCrypto.GOOD, 1);

    assertThat(offload.waiting()).isEqualTo(3);
  }

  @Test
  void onePeerGetsAtMostHalfOfTheSharedChecks() {
    for (int i = 0; i < MOST_FOR_ONE; i++) {
      ask(Bytes.utf8("block " + i), 1);
    }

    ask(CountingCrypto.GOOD, 1);
    queue.deliverReady(now);
    assertThat(answers.get(new Copy(CountingCrypto.GOOD, peer(1))))
        .isEqualTo(new VerificationResult.Failed<>(Rejection.OVERLOADED, ""));

    ask(CountingCrypto.GOOD, 2);
    assertThat(offload.waiting()).isEqualTo(MOST_FOR_ONE + 1);
  }

  @Test
  void blocksPushedAboveTheRateAreRejected() {
    for (int i = 0; i < BURST; i++) {
      ask(Bytes.utf8("block " + i), 1);
      work();
    }

    ask(CountingCrypto.GOOD, 1);
    work();
    assertThat(answers.get(new Copy(CountingCrypto.GOOD, peer(1))))
        .isEqualTo(new VerificationResult.Failed<>(Rejection.OVERLOADED, ""));

    now = new Now(Duration.ofSeconds(1).toNanos(), Instant.EPOCH);
    ask(CountingCrypto.GOOD, 1);
    work();
    assertThat(answers.get(new Copy(CountingCrypto.GOOD, peer(1))))
        .isInstanceOf(VerificationResult.Passed.class);
  }

  @Test
  void largeBlocksOfOnePeerAreBoundedInBytes() {
    int third = (int) (MAX_SHARED_BYTES / 3);
    Bytes large = Bytes.wrap(new byte[third + 1]);
    Bytes another = Bytes.wrap(new byte[third + 2]);
    ask(large, 1);

    ask(another, 1);
    queue.deliverReady(now);

    assertThat(answers.get(new Copy(another, peer(1))))
        .isEqualTo(new VerificationResult.Failed<>(Rejection.OVERLOADED, ""));
    ask(another, 2);
    assertThat(offload.waiting()).isEqualTo(2);
  }

  @Test
  void peerMaySendMoreWhenItsChecksAreDone() {
    for (int i = 0; i < MOST_FOR_ONE; i++) {
      ask(Bytes.utf8("block " + i), 1);
    }
    work();

    ask(CountingCrypto.GOOD, 1);
    work();

    assertThat(answers.get(new Copy(CountingCrypto.GOOD, peer(1))))
        .isInstanceOf(VerificationResult.Passed.class);
  }

  @Test
  void resultThatNobodyWaitsForIsIgnored() {
    ask(CountingCrypto.GOOD, 1);
    Completed<VerifiedBlock> answer = offload.next();
    queue.complete(answer, now);
    answers.clear();

    queue.complete(answer, now);

    assertThat(answers).isEmpty();
  }

  @Test
  void firstBlocksOfManyPeersAreBoundedInBytes() {
    Bytes large = Bytes.wrap(new byte[(int) MAX_SHARED_BYTES / 4 + 20]);
    for (int peer = 1; peer <= 10; peer++) {
      ask(large.slice(0, large.length() - peer), peer);
    }

    assertThat(offload.waiting()).isEqualTo(8);
  }

  @Test
  void copiesThatWaitForACheckAreBoundedInBytes() {
    Bytes large = Bytes.wrap(new byte[(int) MAX_SHARED_BYTES / 2]);
    for (int copy = 0; copy < 3; copy++) {
      ask(large, 1);
    }
    queue.deliverReady(now);

    assertThat(answers.values())
        .containsExactly(new VerificationResult.Failed<>(Rejection.OVERLOADED, ""));
  }

  private void ask(Bytes block, int from) {
    PkiId peer = peer(from);
    queue.verify(
        check(block), peer, now, (result, later) -> answers.put(new Copy(block, peer), result));
  }

  private void work() {
    while (offload.waiting() > 0) {
      queue.complete(offload.next(), now);
    }
    queue.deliverReady(now);
  }

  private static PkiId peer(int number) {
    return TestIdentities.pki("peer " + number);
  }

  private static BlockCheck check(Bytes block) {
    Content.DataMessage data = new Content.DataMessage(new Content.Payload(7, block, List.of()));
    GossipMessage message = new GossipMessage(0, CHANNEL, Tag.CHAN_AND_ORG, data);
    return new BlockCheck(
        CHANNEL,
        new SignedMessage(envelope(block), message),
        data,
        BlockRoute.PUSHED,
        0,
        BlockEncoding.NONE);
  }

  private static Envelope envelope(Bytes block) {
    return Envelope.unsigned(block);
  }
}
