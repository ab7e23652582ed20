// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import static dev.hearsay.testkit.memory.Stations.startedInVirtualTime;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.contracts.CommStation;
import dev.hearsay.testkit.simulation.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Alice sends to Bob and Carol at one kilobyte per millisecond, with a latency of 10 ms. */
class UplinkTest {

  private static final long RATE = 1_000_000;
  private static final Duration LATENCY = Duration.ofMillis(10);
  private static final LinkId TO_BOB = LinkId.outbound(1);
  private static final LinkId TO_CAROL = LinkId.outbound(2);

  private final EventQueue time = new EventQueue(Instant.EPOCH);
  private final MemoryNetwork network =
      new MemoryNetwork(
          new Delivery() {
            @Override
            public void deliver(Transit transit, Runnable action) {
              time.plan(transit.delay().plus(transit.isLocal() ? Duration.ZERO : LATENCY), action);
            }

            @Override
            public long moment() {
              return time.elapsed().toNanos();
            }
          });
  private final CommStation bob = startedInVirtualTime(network, "bob");
  private final CommStation carol = startedInVirtualTime(network, "carol");
  private CommStation alice = startedInVirtualTime(network, "alice");
  private Duration begin = Duration.ZERO;

  @BeforeEach
  void limitAndConnect() {
    network.limitUplink("alice", RATE);
    connect(TO_BOB, bob, LinkId.inbound(1));
    connect(TO_CAROL, carol, LinkId.inbound(1));
  }

  private void connect(LinkId link, CommStation to, LinkId accepted) {
    alice.comm().dial(link, to.endpoint());
    time.run(Duration.ofSeconds(1));
    alice.comm().request(link, 1_000);
    to.comm().request(accepted, 1_000);
    begin = time.elapsed();
  }

  private static Envelope kilobytes(int count) {
    Envelope bare = Envelope.unsigned(Bytes.wrap(new byte[count * 1_000]));
    int framing = WireSize.of(bare) - count * 1_000;
    return Envelope.unsigned(Bytes.wrap(new byte[count * 1_000 - framing]));
  }

  private static List<CommReport.Received> received(CommStation station) {
    return station.recorder().reports(CommReport.Received.class);
  }

  /** Runs until a station has so many reports of a kind, and returns the milliseconds passed. */
  private long millisUntil(CommStation station, Class<? extends CommReport> kind, int count) {
    while (station.recorder().reports(kind).size() < count) {
      assertThat(time.step()).as("more events").isTrue();
    }
    return time.elapsed().minus(begin).toMillis();
  }

  private long arrival(CommStation station, int count) {
    return millisUntil(station, CommReport.Received.class, count);
  }

  @Test
  void messageArrivesOneLatencyAfterItsLastByteWasSent() {
    alice.comm().write(TO_BOB, kilobytes(500));

    assertThat(arrival(bob, 1)).isEqualTo(510);
  }

  @Test
  void busyLinksShareTheRateEquallyUntilOneIsDone() {
    alice.comm().write(TO_BOB, kilobytes(500));
    alice.comm().write(TO_CAROL, kilobytes(100));

    assertThat(arrival(carol, 1)).isEqualTo(210);
    assertThat(arrival(bob, 1)).isEqualTo(610);
  }

  @Test
  void linkThatBecomesBusyLaterGetsNoCreditForItsIdleTime() {
    alice.comm().write(TO_BOB, kilobytes(500));
    time.run(Duration.ofMillis(200));
    alice.comm().write(TO_CAROL, kilobytes(50));

    assertThat(arrival(carol, 1)).isEqualTo(310);
    assertThat(arrival(bob, 1)).isEqualTo(560);
  }

  @Test
  void largeMessageBlocksTheMessagesBehindItOnItsLink() {
    alice.writeAll(TO_BOB, List.of(kilobytes(50), kilobytes(1)));

    assertThat(arrival(bob, 1)).isEqualTo(60);
    assertThat(arrival(bob, 2)).isEqualTo(61);
  }

  @Test
  void linkStaysUnwritableUntilALargeMessageWasRead() {
    assertThat(alice.comm().write(TO_BOB, kilobytes(500))).isFalse();

    assertThat(millisUntil(alice, CommReport.Writable.class, 1)).isEqualTo(520);
  }

  @Test
  void newRateAppliesToTheRestOfAMessage() {
    alice.comm().write(TO_BOB, kilobytes(500));
    time.run(Duration.ofMillis(100));
    network.limitUplink("alice", 4 * RATE);

    assertThat(arrival(bob, 1)).isEqualTo(210);
  }

  @Test
  void otherNodesAreNotLimited() {
    bob.comm().write(LinkId.inbound(1), kilobytes(500));

    assertThat(arrival(alice, 1)).isEqualTo(10);
  }

  @Test
  void abortedLinkStopsUsingTheUplink() {
    alice.comm().write(TO_BOB, kilobytes(500));
    alice.comm().write(TO_CAROL, kilobytes(500));
    time.run(Duration.ofMillis(200));
    alice.comm().abort(TO_BOB, "test");

    assertThat(millisUntil(bob, CommReport.Down.class, 1)).isEqualTo(210);
    assertThat(arrival(carol, 1)).isEqualTo(610);
    assertThat(received(bob)).isEmpty();
  }

  @Test
  void finishedLinkDeliversWhatWasWrittenBeforeItEnds() {
    alice.comm().write(TO_BOB, kilobytes(500));
    alice.comm().finish(TO_BOB);

    assertThat(millisUntil(bob, CommReport.Down.class, 1)).isEqualTo(510);
    assertThat(received(bob)).hasSize(1);
  }

  @Test
  void finishedLinkStopsUsingTheUplinkWhenItsReaderIsGone() {
    alice.comm().write(TO_BOB, kilobytes(500));
    alice.comm().write(TO_CAROL, kilobytes(500));
    alice.comm().finish(TO_BOB);
    time.run(Duration.ofMillis(190));
    bob.comm().close();

    assertThat(arrival(carol, 1)).isEqualTo(610);
  }

  @Test
  void limitSurvivesARestartButQueuedMessagesDoNot() {
    alice.comm().write(TO_CAROL, kilobytes(5_000));
    alice.comm().close();
    alice = startedInVirtualTime(network, "alice");
    connect(TO_BOB, bob, LinkId.inbound(2));
    alice.comm().write(TO_BOB, kilobytes(500));

    assertThat(arrival(bob, 1)).isEqualTo(510);
  }

  @Test
  void conditionsApplyAfterTheUplink() {
    LinkCondition delay =
        new LinkCondition() {
          @Override
          public List<Passage> pass(Passage passage) {
            return List.of(passage.later(Duration.ofMillis(100)));
          }
        };
    network.impose("alice", "bob", delay, () -> {});
    alice.comm().write(TO_BOB, kilobytes(500));

    assertThat(arrival(bob, 1)).isEqualTo(610);
  }

  @Test
  void rateMustBePositive() {
    assertThatIllegalArgumentException().isThrownBy(() -> network.limitUplink("alice", 0));
  }

  @Test
  void networkWithoutAClockCannotLimitUplinks() {
    MemoryNetwork clockless = new MemoryNetwork(Delivery.immediate());

    assertThatIllegalStateException().isThrownBy(() -> clockless.limitUplink("alice", RATE));
  }
}
