// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content.AliveMessage;
import dev.hearsay.domain.message.Content.Member;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.testing.FakeCodec;
import dev.hearsay.domain.testing.ManualOffload;
import dev.hearsay.domain.testing.TestIdentities;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.RateLimiter;
import dev.hearsay.domain.trust.VerificationResult.Failed;
import dev.hearsay.domain.trust.VerificationResult.Passed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MessageVerificationQueueTest {

  private static final ValidatedIdentity AUTHOR =
      TestIdentities.peer("author", TestIdentities.ORG1);
  private static final PkiId FIRST = TestIdentities.pki("first");
  private static final PkiId SECOND = TestIdentities.pki("second");
  private static final SecretEnvelope SECRET =
      new SecretEnvelope(Bytes.utf8("inside:7051"), CountingCrypto.GOOD);
  private static final SecretEnvelope FORGED_SECRET =
      new SecretEnvelope(Bytes.utf8("elsewhere:7051"), Bytes.utf8("forged"));

  private final CountingCrypto crypto = new CountingCrypto();
  private final ManualOffload<VerificationQueue.Completed<VerifiedMessage>> offload =
      new ManualOffload<>();
  private final List<GossipEvent> events = new ArrayList<>();
  private final Map<PkiId, VerificationResult<VerifiedMessage>> answers = new LinkedHashMap<>();
  private Now now = new Now(0, Instant.EPOCH);
  private final MessageVerificationQueue queue =
      new MessageVerificationQueue(
          new MessageVerifier(crypto, new FakeCodec()),
          offload,
          events::add,
          RateLimiter.perSecond(4_000, 8_000, 100),
          100_000_000);

  @Test
  void messageIsVerifiedAndTheCallbackGetsTheResult() {
    ask(queue, request(signed(CountingCrypto.GOOD)), FIRST);

    work();

    assertThat(answers.get(FIRST)).isInstanceOf(Passed.class);
    assertThat(crypto.verified).isEqualTo(1);
    assertThat(events).contains(new GossipEvent.SignaturesChecked(1));
  }

  @Test
  void timeFromRequestToResultIsReported() {
    now = new Now(1_000, Instant.EPOCH);
    ask(queue, request(signed(CountingCrypto.GOOD)), FIRST);
    now = new Now(5_000, Instant.EPOCH);

    work();

    assertThat(events).contains(new GossipEvent.Verified(Lane.MEMBERSHIP, Duration.ofNanos(4_000)));
  }

  @Test
  void secondCopyJoinsTheCheckThatIsRunning() {
    ask(queue, request(signed(CountingCrypto.GOOD)), FIRST);
    ask(queue, request(signed(CountingCrypto.GOOD)), SECOND);

    assertThat(offload.waiting()).isEqualTo(1);
    work();

    assertThat(answers).containsOnlyKeys(FIRST, SECOND);
    assertThat(answers.values()).allMatch(Passed.class::isInstance);
    assertThat(crypto.verified).isEqualTo(1);
  }

  @Test
  void anotherSignatureOverTheSamePayloadIsAnotherCheck() {
    crypto.valid = AUTHOR;
    ask(queue, request(signed(Bytes.utf8("forged"))), FIRST);
    ask(queue, request(signed(CountingCrypto.GOOD)), SECOND);

    work();

    assertThat(answers.get(FIRST))
        .isInstanceOfSatisfying(
            Failed.class, failed -> assertThat(failed.reason()).isEqualTo(Rejection.BAD_SIGNATURE));
    assertThat(answers.get(SECOND)).isInstanceOf(Passed.class);
  }

  @Test
  void copyWithoutSecretGetsTheResultOfACopyWithOne() {
    ask(queue, request(signed(CountingCrypto.GOOD).withSecret(SECRET)), FIRST);
    ask(queue, request(signed(CountingCrypto.GOOD)), SECOND);

    work();

    assertThat(answers.values()).allMatch(Passed.class::isInstance);
    assertThat(crypto.verified).isEqualTo(2);
    assertThat(events).contains(new GossipEvent.SignaturesChecked(2));
  }

  @Test
  void copyWithASecretIsCheckedAfterOneWithout() {
    ask(queue, request(signed(CountingCrypto.GOOD)), FIRST);
    ask(queue, request(signed(CountingCrypto.GOOD).withSecret(SECRET)), SECOND);

    work();

    assertThat(verified(SECOND).secret()).isPresent();
  }

  @Test
  void forgedSecretDoesNotRejectACopyWithTheGenuineOne() {
    ask(queue, request(signed(CountingCrypto.GOOD).withSecret(FORGED_SECRET)), FIRST);
    ask(queue, request(signed(CountingCrypto.GOOD).withSecret(SECRET)), SECOND);

    work();

    assertThat(answers.get(FIRST))
        .isEqualTo(new Failed<>(Rejection.BAD_SECRET_SIGNATURE, SignatureFailure.OF_SECRET));
    assertThat(answers.get(SECOND)).isInstanceOf(Passed.class);
  }

  @Test
  void requestsBeyondTheLimitOfWaitersAreRejectedAsOverloaded() {
    Envelope envelope = signed(CountingCrypto.GOOD);
    for (int i = 0; i < 256; i++) {
      ask(queue, request(envelope), FIRST);
    }
    ask(queue, request(envelope), SECOND);

    queue.deliverReady(now);

    assertThat(answers).containsOnlyKeys(SECOND);
    assertThat(answers.get(SECOND)).isEqualTo(new Failed<>(Rejection.OVERLOADED, ""));
  }

  @Test
  void verifiedSecretIsNotVerifiedAgain() {
    ask(queue, request(signed(CountingCrypto.GOOD).withSecret(SECRET)), FIRST);
    work();
    crypto.verified = 0;

    ask(queue, request(another(CountingCrypto.GOOD).withSecret(SECRET)), SECOND);
    work();

    assertThat(crypto.verified).isEqualTo(1);
    assertThat(verified(SECOND).secret()).isPresent();
  }

  @Test
  void verifiedMessageWithAVerifiedSecretNeedsNoCheck() {
    ask(queue, request(another(CountingCrypto.GOOD).withSecret(SECRET)), FIRST);
    ask(queue, request(signed(CountingCrypto.GOOD)), FIRST);
    work();
    crypto.verified = 0;

    ask(queue, request(signed(CountingCrypto.GOOD).withSecret(SECRET)), SECOND);
    assertThat(offload.waiting()).isZero();
    queue.deliverReady(now);

    assertThat(crypto.verified).isZero();
    assertThat(verified(SECOND).secret()).isPresent();
  }

  @Test
  void verifiedMessageWithAnotherSecretIsVerified() {
    ask(queue, request(signed(CountingCrypto.GOOD)), FIRST);
    work();

    ask(queue, request(signed(CountingCrypto.GOOD).withSecret(FORGED_SECRET)), SECOND);
    work();

    assertThat(answers.get(SECOND))
        .isEqualTo(new Failed<>(Rejection.BAD_SECRET_SIGNATURE, SignatureFailure.OF_SECRET));
  }

  @Test
  void cachedMessageIsRejectedOnceTheCertificateOfItsAuthorHasExpired() {
    ValidatedIdentity expiring =
        TestIdentities.peer("author", TestIdentities.ORG1, Instant.EPOCH.plusSeconds(1));
    MessageCheck check =
        new MessageCheck(
            request(signed(CountingCrypto.GOOD)).message(),
            expiring.pkiId(),
            new MessageCheck.Signer.Known(expiring));
    ask(queue, check, FIRST);
    work();
    now = new Now(0, Instant.EPOCH.plusSeconds(2));

    ask(queue, check, SECOND);
    work();

    assertThat(answers.get(FIRST)).isInstanceOf(Passed.class);
    assertThat(answers.get(SECOND))
        .isInstanceOfSatisfying(
            Failed.class,
            failed -> assertThat(failed.reason()).isEqualTo(Rejection.EXPIRED_IDENTITY));
  }

  @Test
  void emptyPayloadAndMissingSignatureAreRejectedWithoutASignatureCheck() {
    ask(queue, request(Envelope.signed(Bytes.EMPTY, CountingCrypto.GOOD)), FIRST);
    ask(queue, request(signed(Bytes.EMPTY)), SECOND);

    work();

    assertThat(answers.get(FIRST)).isEqualTo(new Failed<>(Rejection.EMPTY_PAYLOAD, ""));
    assertThat(answers.get(SECOND)).isEqualTo(new Failed<>(Rejection.MISSING_SIGNATURE, ""));
    assertThat(crypto.verified).isZero();
  }

  @Test
  void checkIsNotRepeatedIfAnotherAuthorIsForgottenMeanwhile() {
    ask(queue, request(signed(CountingCrypto.GOOD)), FIRST);

    queue.forget(SECOND);
    work();

    assertThat(answers.get(FIRST)).isInstanceOf(Passed.class);
    assertThat(crypto.verified).isOne();
  }

  @Test
  void messagesOfAForgottenAuthorAreVerifiedAgain() {
    ask(queue, request(signed(CountingCrypto.GOOD)), FIRST);
    work();

    queue.forget(AUTHOR.pkiId());
    ask(queue, request(signed(CountingCrypto.GOOD)), SECOND);

    assertThat(offload.waiting()).isEqualTo(1);
  }

  @Test
  void checkIsRepeatedIfItsAuthorIsForgottenMeanwhile() {
    ask(queue, request(signed(CountingCrypto.GOOD)), FIRST);

    queue.forget(AUTHOR.pkiId());
    work();

    assertThat(answers.get(FIRST))
        .isEqualTo(new Failed<>(Rejection.INVALID_IDENTITY, "never valid"));
  }

  @Test
  void onePeerGetsAtMostAnEighthOfTheChecks() {
    for (int i = 0; i < 1_024; i++) {
      ask(queue, request(Envelope.signed(Bytes.utf8("flood " + i), CountingCrypto.GOOD)), FIRST);
    }
    ask(queue, request(Envelope.signed(Bytes.utf8("one more"), CountingCrypto.GOOD)), FIRST);
    ask(queue, request(signed(CountingCrypto.GOOD)), SECOND);

    queue.deliverReady(now);
    assertThat(answers).containsOnlyKeys(FIRST);
    assertThat(answers.get(FIRST)).isEqualTo(new Failed<>(Rejection.OVERLOADED, ""));
    work();
    assertThat(answers.get(SECOND)).isInstanceOf(Passed.class);
  }

  @Test
  void floodOfManyPeersLeavesRoomForOneMore() {
    for (int peer = 0; peer < 20; peer++) {
      for (int i = 0; i < 1_024; i++) {
        Envelope flood = Envelope.signed(Bytes.utf8(peer + " " + i), CountingCrypto.GOOD);
        ask(queue, request(flood), TestIdentities.pki("peer " + peer));
      }
    }
    int running = offload.waiting();

    ask(queue, request(signed(CountingCrypto.GOOD)), SECOND);

    assertThat(offload.waiting()).isEqualTo(running + 1);
  }

  @Test
  void peerWithTooManyChecksMayStillSendCopiesAndNewMessagesLater() {
    for (int i = 0; i < 1_024; i++) {
      ask(queue, request(Envelope.signed(Bytes.utf8("flood " + i), CountingCrypto.GOOD)), FIRST);
    }
    ask(queue, request(signed(CountingCrypto.GOOD)), SECOND);
    ask(queue, request(signed(CountingCrypto.GOOD)), FIRST);
    queue.deliverReady(now);
    assertThat(answers).isEmpty();

    work();
    ask(queue, request(another(CountingCrypto.GOOD)), FIRST);

    assertThat(offload.waiting()).isEqualTo(1);
  }

  @Test
  void peerThatCausesTooManyChecksPerSecondIsRejectedUntilTimeHasPassed() {
    MessageVerificationQueue strict =
        new MessageVerificationQueue(
            new MessageVerifier(crypto, new FakeCodec()),
            offload,
            events::add,
            RateLimiter.perSecond(10, 2, 100),
            100_000_000);
    now = new Now(0, Instant.EPOCH);
    ask(strict, request(signed(CountingCrypto.GOOD)), FIRST);
    ask(strict, request(another(CountingCrypto.GOOD)), FIRST);
    ask(strict, request(forged(1)), FIRST);
    ask(strict, request(forged(2)), SECOND);

    strict.deliverReady(now);
    assertThat(answers).containsExactly(entry(FIRST, new Failed<>(Rejection.OVERLOADED, "")));
    assertThat(offload.waiting()).isEqualTo(3);

    now = new Now(Duration.ofMillis(100).toNanos(), Instant.EPOCH);
    ask(strict, request(forged(1)), FIRST);
    assertThat(offload.waiting()).isEqualTo(4);
  }

  @Test
  void copiesAndVerifiedMessagesDoNotCountTowardsTheRate() {
    MessageVerificationQueue strict =
        new MessageVerificationQueue(
            new MessageVerifier(crypto, new FakeCodec()),
            offload,
            events::add,
            RateLimiter.perSecond(10, 1, 100),
            100_000_000);
    ask(strict, request(signed(CountingCrypto.GOOD)), FIRST);
    ask(strict, request(signed(CountingCrypto.GOOD)), FIRST);
    strict.complete(offload.next(), now);
    ask(strict, request(signed(CountingCrypto.GOOD)), FIRST);

    strict.deliverReady(now);

    assertThat(answers.get(FIRST)).isInstanceOf(Passed.class);
  }

  private VerifiedMessage verified(PkiId from) {
    if (answers.get(from) instanceof Passed<VerifiedMessage>(VerifiedMessage message)) {
      return message;
    }
    throw new AssertionError(from + " got " + answers.get(from));
  }

  private static Envelope forged(int number) {
    return Envelope.signed(Bytes.utf8("invented " + number), Bytes.utf8("forged"));
  }

  private void ask(MessageVerificationQueue asked, MessageCheck request, PkiId from) {
    asked.verify(request, from, now, (result, later) -> answers.put(from, result));
  }

  private void work() {
    while (offload.waiting() > 0) {
      queue.complete(offload.next(), now);
    }
  }

  @Test
  void readersRuleIsCheckedEvenIfTheMessageWasVerified() {
    ask(queue, request(signed(CountingCrypto.GOOD)), FIRST);
    work();

    ask(queue, byReadersRule(signed(CountingCrypto.GOOD)), SECOND);
    work();

    assertThat(crypto.askedByChannel).isEqualTo(1);
    assertThat(answers.get(SECOND)).isInstanceOf(Passed.class);
  }

  @Test
  void checkByTheReadersRuleIsNotCached() {
    ask(queue, byReadersRule(signed(CountingCrypto.GOOD)), FIRST);
    work();

    ask(queue, request(signed(CountingCrypto.GOOD)), SECOND);
    work();

    assertThat(crypto.verified).isEqualTo(1);
  }

  @Test
  void checkByTheReadersRuleIsRepeatedIfTrustChangesMeanwhile() {
    ask(queue, byReadersRule(signed(CountingCrypto.GOOD)), FIRST);
    queue.invalidatePending();

    work();

    assertThat(crypto.askedByChannel).isEqualTo(2);
    assertThat(answers.get(FIRST)).isInstanceOf(Passed.class);
  }

  @Test
  void checkByTheReadersRuleDoesNotJoinAnOrdinaryOne() {
    ask(queue, request(signed(CountingCrypto.GOOD)), FIRST);
    ask(queue, byReadersRule(signed(CountingCrypto.GOOD)), SECOND);

    assertThat(offload.waiting()).isEqualTo(2);
    work();

    assertThat(crypto.verified).isEqualTo(1);
    assertThat(crypto.askedByChannel).isEqualTo(1);
  }

  private static MessageCheck byReadersRule(Envelope envelope) {
    MessageCheck request = request(envelope);
    return new MessageCheck(
        request.message(),
        request.claimed(),
        new MessageCheck.Signer.Reader(AUTHOR, ChannelId.of("mychannel")));
  }

  private static Envelope signed(Bytes signature) {
    return Envelope.signed(Bytes.utf8("payload"), signature);
  }

  private static Envelope another(Bytes signature) {
    return Envelope.signed(Bytes.utf8("another payload"), signature);
  }

  private static MessageCheck request(Envelope envelope) {
    GossipMessage alive =
        GossipMessage.of(
            new AliveMessage(
                new Member(Endpoint.NONE, Bytes.EMPTY, AUTHOR.pkiId()),
                new PeerTime(1, 1),
                PeerIdentity.NONE));
    return new MessageCheck(
        new SignedMessage(envelope, alive), AUTHOR.pkiId(), new MessageCheck.Signer.Known(AUTHOR));
  }
}
