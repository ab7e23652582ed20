// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.memory.ForgottenLinks;
import dev.hearsay.testkit.memory.Imposed;
import dev.hearsay.testkit.memory.LinkBreak;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What both sides report of links that break, fall silent or are half-open. */
class LinkBreakTest extends LinkFixture {

  private static final List<Envelope> SENT = envelopes(3);
  private static final LinkId SECOND = LinkId.outbound(2);

  @Test
  void failButDeliverReportsAFailureAndDeliversTheMessage() {
    connect();
    fromAlice(new Breakage(probability(ALL), LinkBreak.WRITER));

    write(SENT.subList(0, 1));

    assertThat(ends(alice)).containsExactly(LinkEnd.FAILED);
    assertThat(receivedByBob()).isEqualTo(SENT.subList(0, 1));
    assertThat(ends(bob)).containsExactly(LinkEnd.FAILED);
    assertThat(acted).isEqualTo(1);
  }

  @Test
  void resetLosesMessagesInTransit() {
    connect();
    alice.writeAll(OF_ALICE, SENT.subList(0, 1));
    fromAlice(new Breakage(probability(ALL), LinkBreak.BOTH));

    write(SENT.subList(1, 2));

    assertThat(receivedByBob()).isEmpty();
    assertThat(ends(alice)).containsExactly(LinkEnd.FAILED);
    assertThat(ends(bob)).containsExactly(LinkEnd.FAILED);
  }

  @Test
  void nodesCanDialAgainAfterAReset() {
    connect();
    fromAlice(new Breakage(probability(ALL), LinkBreak.BOTH));
    write(SENT);

    alice.comm().dial(SECOND, bob.endpoint());
    run();

    assertThat(alice.recorder().awaitUp(SECOND).link()).isEqualTo(SECOND);
  }

  @Test
  void silenceLosesMessagesWithoutAReport() {
    connect();
    fromAlice(new Blackhole());

    write(SENT);

    assertThat(receivedByBob()).isEmpty();
    assertThat(ends(alice)).isEmpty();
    assertThat(acted).isEqualTo(SENT.size());
  }

  @Test
  void silenceInOneDirectionDoesNotAffectTheOther() {
    connect();
    fromAlice(new Blackhole());

    bob.writeAll(OF_BOB, SENT);
    run();

    assertThat(alice.recorder().envelopes(OF_ALICE)).isEqualTo(SENT);
  }

  @Test
  void dialsTimeOutIfEitherDirectionIsSilent() {
    fromAlice(new Blackhole());

    alice.comm().dial(OF_ALICE, bob.endpoint());
    bob.comm().dial(SECOND, alice.endpoint());
    run(Duration.ofMillis(2_999));
    assertThat(ends(alice)).isEmpty();
    run();

    assertThat(alice.recorder().awaitDown(OF_ALICE).cause()).isEqualTo(LinkEnd.DIAL_FAILED);
    assertThat(bob.recorder().awaitDown(SECOND).cause()).isEqualTo(LinkEnd.DIAL_FAILED);
  }

  @Test
  void acceptedLinkFailsWhenItsDiallerTimesOut() {
    fromBob(new Blackhole());

    alice.comm().dial(OF_ALICE, bob.endpoint());
    run();

    assertThat(bob.recorder().awaitUp(OF_BOB).link()).isEqualTo(OF_BOB);
    assertThat(ends(bob)).containsExactly(LinkEnd.FAILED);
  }

  @Test
  void pingsTimeOutIfEitherDirectionIsSilent() {
    fromAlice(new Blackhole());

    alice.comm().ping(1, bob.endpoint());
    bob.comm().ping(2, alice.endpoint());
    run();

    assertThat(alice.recorder().reports()).containsExactly(unanswered(1));
    assertThat(bob.recorder().reports()).containsExactly(unanswered(2));
  }

  private static CommReport unanswered(long token) {
    return new CommReport.Pinged(token, false, "timed out");
  }

  @Test
  void writerLearnsOfALinkThatWasClosedInSilenceAfterwards() {
    connect();
    Imposed silence = fromBob(new Blackhole());
    bob.comm().abort(OF_BOB, "no more");
    run();
    assertThat(ends(alice)).isEmpty();

    silence.lift();
    write(SENT);

    assertThat(ends(alice)).containsExactly(LinkEnd.FAILED);
  }

  @Test
  void writerInSilenceIsNotStalledForever() {
    connect();
    Imposed silence = fromBob(new Blackhole());
    alice.writeAll(OF_ALICE, envelopes(5_000));

    run();
    silence.lift();

    assertThat(alice.recorder().reports(CommReport.Writable.class)).hasSize(1);
    assertThat(receivedByBob()).hasSize(5_000);
  }

  @Test
  void halfOpenLinkIsUpOnOneSideOnly() {
    connect();

    ForgottenLinks forgotten = network.forgetLinks("bob", "alice");
    write(SENT);

    assertThat(forgotten.count()).isEqualTo(1);
    assertThat(ends(bob)).containsExactly(LinkEnd.FAILED);
    assertThat(ends(alice)).isEmpty();
    assertThat(receivedByBob()).isEmpty();
  }

  @Test
  void halfOpenLinkFailsAtTheFirstMessageAfterHealing() {
    connect();
    ForgottenLinks forgotten = network.forgetLinks("bob", "alice");
    write(SENT);

    forgotten.heal();
    run();
    assertThat(ends(alice)).isEmpty();
    write(SENT);

    assertThat(ends(alice)).containsExactly(LinkEnd.FAILED);
  }

  @Test
  void newLinkCanBeOpenedBesideAHalfOpenOne() {
    connect();
    network.forgetLinks("bob", "alice");

    bob.comm().dial(SECOND, alice.endpoint());
    run();

    assertThat(bob.recorder().awaitUp(SECOND).link()).isEqualTo(SECOND);
  }
}
