// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.loop.SeededRandomness;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.memory.Imposed;
import dev.hearsay.testkit.memory.WireSize;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When messages arrive under delays and bandwidth limits. */
class DelayConditionsTest extends LinkFixture {

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final List<Envelope> SENT = envelopes(50);

  private final Randomness randomness = new SeededRandomness(5);

  @Test
  void delayIsAddedToTheLatency() {
    connect();
    fromAlice(new Delay(randomness, SECOND, Duration.ZERO));

    alice.writeAll(OF_ALICE, SENT);
    run(SECOND);
    assertThat(receivedByBob()).isEmpty();
    run(LATENCY);

    assertThat(receivedByBob()).isEqualTo(SENT);
    assertThat(acted).isEqualTo(SENT.size());
  }

  @Test
  void jitterDoesNotReorderALink() {
    connect();
    fromAlice(new Delay(randomness, Duration.ZERO, SECOND));

    alice.writeAll(OF_ALICE, SENT);
    run(SECOND.dividedBy(20));
    assertThat(receivedByBob()).hasSizeLessThan(10);
    run(SECOND);

    assertThat(receivedByBob()).isEqualTo(SENT);
  }

  @Test
  void delayAffectsDialsAndTheirAnswers() {
    fromAlice(new Delay(randomness, SECOND, Duration.ZERO));
    fromBob(new Delay(randomness, SECOND, Duration.ZERO));

    alice.comm().dial(OF_ALICE, bob.endpoint());
    run(SECOND.multipliedBy(2));
    assertThat(alice.recorder().reports()).isEmpty();
    run(LATENCY.multipliedBy(2));

    assertThat(alice.recorder().reports(CommReport.Up.class)).hasSize(1);
  }

  @Test
  void liftingADelayDoesNotReorderALink() {
    connect();
    Imposed delay = fromAlice(new Delay(randomness, SECOND, Duration.ZERO));
    alice.writeAll(OF_ALICE, SENT.subList(0, 25));

    delay.lift();
    write(SENT.subList(25, 50));

    assertThat(receivedByBob()).isEqualTo(SENT);
  }

  @Test
  void throttleLimitsBytesPerSecond() {
    connect();
    int size = WireSize.of(SENT.getFirst());
    fromAlice(new Throttle(time::elapsed, size, Duration.ofDays(1)));

    alice.writeAll(OF_ALICE, SENT.subList(0, 10));
    run(SECOND.multipliedBy(4).plus(LATENCY));

    assertThat(receivedByBob()).isEqualTo(SENT.subList(0, 4));
  }

  @Test
  void throttleDoesNotAccumulateUnusedBandwidth() {
    connect();
    int size = WireSize.of(SENT.getFirst());
    fromAlice(new Throttle(time::elapsed, size, Duration.ofDays(1)));
    run();

    alice.writeAll(OF_ALICE, SENT.subList(0, 3));
    run(SECOND.multipliedBy(2).plus(LATENCY));

    assertThat(receivedByBob()).hasSize(2);
  }

  @Test
  void queuedMessagesArriveInOrderAtTheEndOfAThrottle() {
    connect();
    int size = WireSize.of(SENT.getFirst());
    Duration end = time.elapsed().plus(SECOND.multipliedBy(4)).plus(LATENCY);
    Imposed throttle = fromAlice(new Throttle(time::elapsed, size, end));

    alice.writeAll(OF_ALICE, SENT.subList(0, 20));
    run(SECOND.multipliedBy(4).plus(LATENCY));
    throttle.lift();
    alice.writeAll(OF_ALICE, SENT.subList(20, 25));
    run(LATENCY);

    assertThat(receivedByBob()).isEqualTo(SENT.subList(0, 25));
  }

  @Test
  void messagesQueuedByAThrottleFillTheWindow() {
    connect();
    fromAlice(new Throttle(time::elapsed, 10_000, Duration.ofDays(1)));
    Envelope large = Envelope.unsigned(Bytes.wrap(new byte[40_000]));

    assertThat(alice.comm().write(OF_ALICE, large)).isTrue();
    assertThat(alice.comm().write(OF_ALICE, large)).isFalse();
    run(SECOND.multipliedBy(3));
    assertThat(alice.recorder().reports(CommReport.Writable.class)).isEmpty();
    run(SECOND.multipliedBy(2));

    assertThat(alice.recorder().reports(CommReport.Writable.class)).hasSize(1);
  }
}
