// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.testkit.contracts.CommReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What arrives of envelopes that are lost, copied, overtaken or changed. */
class MessageConditionsTest extends LinkFixture {

  private static final List<Envelope> SENT = envelopes(400);
  private static final int MB = 1 << 20;

  private static final Envelope WITH_SECRET =
      Envelope.signed(Bytes.utf8("public"), Bytes.utf8("by alice"))
          .withSecret(new SecretEnvelope(Bytes.utf8("secret"), Bytes.utf8("alice too")));

  @BeforeEach
  void connected() {
    connect();
  }

  @Test
  void envelopesThatAreNotLostArriveInOrder() {
    fromAlice(new Loss(probability(300)));

    write(SENT);

    assertThat(receivedByBob()).isSubsetOf(SENT).isEqualTo(commonWith(receivedByBob(), SENT));
    assertThat(receivedByBob()).hasSizeBetween(240, 320);
    assertThat(acted).isEqualTo(SENT.size() - receivedByBob().size());
  }

  @Test
  void lossIsNotReported() {
    fromAlice(new Loss(probability(ALL)));

    write(SENT);

    assertThat(receivedByBob()).isEmpty();
    assertThat(ends(alice)).isEmpty();
    assertThat(ends(bob)).isEmpty();
  }

  @Test
  void lostEnvelopesDoNotFillTheWindow() {
    fromAlice(new Loss(probability(ALL)));
    Envelope big = Envelope.unsigned(Bytes.wrap(new byte[MB]));

    assertThat(alice.comm().write(OF_ALICE, big)).isFalse();
    run();

    assertThat(alice.recorder().reports(CommReport.Writable.class)).hasSize(1);
    assertThat(alice.comm().write(OF_ALICE, SENT.getFirst())).isTrue();
  }

  @Test
  void conditionDoesNotAffectTheOtherDirection() {
    fromAlice(new Loss(probability(ALL)));

    bob.writeAll(OF_BOB, SENT);
    run();

    assertThat(alice.recorder().envelopes(OF_ALICE)).isEqualTo(SENT);
    assertThat(acted).isZero();
  }

  @Test
  void duplicatesFollowTheirOriginals() {
    fromAlice(new Duplication(probability(ALL)));

    write(SENT);

    assertThat(receivedByBob())
        .isEqualTo(SENT.stream().flatMap(sent -> Stream.of(sent, sent)).toList());
    assertThat(acted).isEqualTo(SENT.size());
  }

  @Test
  void duplicateDoesNotCountForTheWindow() {
    fromAlice(new Duplication(probability(ALL)));
    Envelope big = Envelope.unsigned(Bytes.wrap(new byte[MB]));

    alice.comm().write(OF_ALICE, big);
    run();
    bob.comm().request(OF_BOB, 1);

    assertThat(alice.comm().write(OF_ALICE, big)).isFalse();
  }

  @Test
  void overtakenEnvelopesAllArrive() {
    fromAlice(new Reordering(probability(HALF), LATENCY.multipliedBy(50)));

    write(SENT);

    assertThat(receivedByBob()).containsExactlyInAnyOrderElementsOf(SENT).isNotEqualTo(SENT);
    assertThat(acted).isBetween(150, 250);
  }

  @Test
  void overtakenEnvelopeDoesNotDelayOthers() {
    fromAlice(new Reordering(probability(HALF), LATENCY.multipliedBy(50)));

    alice.writeAll(OF_ALICE, SENT);
    run(LATENCY);

    assertThat(receivedByBob()).hasSizeGreaterThanOrEqualTo(SENT.size() - acted);
  }

  @Test
  void corruptionFlipsOneBitOfACopy() {
    fromAlice(Damage.flippedBit(probability(ALL)));

    write(SENT);

    assertThat(receivedByBob()).hasSameSizeAs(SENT).doesNotContainAnyElementsOf(SENT);
    for (int i = 0; i < SENT.size(); i++) {
      assertThat(differentBits(SENT.get(i), receivedByBob().get(i))).isEqualTo(1);
    }
    assertThat(SENT).isEqualTo(envelopes(SENT.size()));
  }

  @Test
  void everyPartOfAnEnvelopeMayBeCorrupted() {
    fromAlice(Damage.flippedBit(probability(ALL)));

    write(Collections.nCopies(100, WITH_SECRET));

    assertThat(changedParts()).containsExactlyInAnyOrder(0, 1, 2, 3);
  }

  @Test
  void everyPartOfAnEnvelopeMayBeTruncated() {
    fromAlice(Damage.truncation(probability(ALL)));

    write(Collections.nCopies(100, WITH_SECRET));

    assertThat(changedParts()).containsExactlyInAnyOrder(0, 1, 2, 3);
    assertThat(receivedByBob()).allMatch(arrived -> arrived.weight() < WITH_SECRET.weight());
  }

  @Test
  void truncationCutsOffTheEnd() {
    fromAlice(Damage.truncation(probability(HALF)));

    write(SENT);

    for (int i = 0; i < SENT.size(); i++) {
      Envelope arrived = receivedByBob().get(i);
      assertThat(SENT.get(i).payload().toUtf8()).startsWith(arrived.payload().toUtf8());
      assertThat(SENT.get(i).signature().toUtf8()).startsWith(arrived.signature().toUtf8());
    }
    assertThat(acted).isBetween(150, 250);
  }

  @Test
  void emptyEnvelopeIsNotChanged() {
    fromAlice(Damage.truncation(probability(ALL)));

    write(List.of(Envelope.unsigned(Bytes.EMPTY)));

    assertThat(receivedByBob()).containsExactly(Envelope.unsigned(Bytes.EMPTY));
    assertThat(acted).isZero();
  }

  private Set<Integer> changedParts() {
    Set<Integer> changed = new TreeSet<>();
    for (Envelope arrived : receivedByBob()) {
      List<Bytes> original = parts(WITH_SECRET);
      List<Bytes> parts = parts(arrived);
      for (int i = 0; i < original.size(); i++) {
        if (!parts.get(i).equals(original.get(i))) {
          changed.add(i);
        }
      }
    }
    return changed;
  }

  private static List<Bytes> parts(Envelope envelope) {
    List<Bytes> parts = new ArrayList<>(List.of(envelope.payload(), envelope.signature()));
    envelope
        .secret()
        .ifPresent(secret -> {
          parts.add(secret.payload());
          parts.add(secret.signature());
        });
    return parts;
  }

  private static int differentBits(Envelope one, Envelope other) {
    int bits = 0;
    for (int part = 0; part < 2; part++) {
      Bytes mine = parts(one).get(part);
      Bytes yours = parts(other).get(part);
      for (int i = 0; i < mine.length(); i++) {
        bits += Integer.bitCount((mine.at(i) ^ yours.at(i)) & 0xff);
      }
    }
    return bits;
  }
}
