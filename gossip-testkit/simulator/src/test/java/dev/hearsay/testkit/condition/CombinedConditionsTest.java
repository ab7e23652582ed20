// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.loop.SeededRandomness;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.contracts.CommStation;
import dev.hearsay.testkit.memory.Imposed;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Several conditions at the same time, and their ends. */
class CombinedConditionsTest extends LinkFixture {

  private static final List<Envelope> SENT = envelopes(100);

  @Test
  void severalConditionsAreAppliedOneAfterTheOther() {
    connect();
    fromAlice(new Duplication(probability(ALL)));
    fromAlice(new Duplication(probability(ALL)));
    fromAlice(new Delay(new SeededRandomness(1), Duration.ofSeconds(1), Duration.ZERO));
    fromAlice(new Delay(new SeededRandomness(1), Duration.ofSeconds(1), Duration.ZERO));

    alice.writeAll(OF_ALICE, SENT);
    run(Duration.ofSeconds(2));
    assertThat(receivedByBob()).isEmpty();
    run(LATENCY);

    assertThat(receivedByBob()).hasSize(4 * SENT.size());
  }

  @Test
  void conditionImposedEverywhereAffectsLaterLinks() {
    network.imposeEverywhere(() -> new Loss(probability(ALL)), () -> acted++);
    connect();

    write(SENT);

    assertThat(receivedByBob()).isEmpty();
    assertThat(acted).isEqualTo(SENT.size());
  }

  @Test
  void neighboursHaveOpenLinks() {
    assertThat(network.neighbours("alice")).isEmpty();

    connect();

    assertThat(network.neighbours("alice")).containsExactly("bob");
    assertThat(network.neighbours("bob")).containsExactly("alice");
    assertThat(network.neighbours("carol")).isEmpty();
  }

  @Test
  void laterConditionReceivesWhatEarlierOnesPassOn() {
    connect();
    fromAlice(new Loss(probability(ALL)));
    fromAlice(new Duplication(probability(ALL)));

    write(SENT);

    assertThat(receivedByBob()).isEmpty();
    assertThat(acted).isEqualTo(SENT.size());
  }

  @Test
  void liftingAConditionLeavesEqualOnesInForce() {
    connect();
    Imposed one = fromAlice(new Blackhole());
    Imposed other = fromAlice(new Blackhole());

    one.lift();
    one.lift();
    write(SENT);
    assertThat(receivedByBob()).isEmpty();
    other.lift();
    write(SENT);

    assertThat(receivedByBob()).isEqualTo(SENT);
  }

  @Test
  void nodesSeparatedTwiceMustRejoinTwice() {
    network.separate("alice", "bob");
    network.separate("bob", "alice");

    network.rejoin("alice", "bob");
    alice.comm().dial(OF_ALICE, bob.endpoint());
    run();
    assertThat(ends(alice)).containsExactly(LinkEnd.DIAL_FAILED);
    network.rejoin("alice", "bob");
    network.rejoin("alice", "bob");
    alice.comm().dial(LinkId.outbound(2), bob.endpoint());
    run();

    assertThat(alice.recorder().reports(CommReport.Up.class)).hasSize(1);
  }

  @Test
  void conditionStaysInForceWhenANodeRestarts() {
    connect();
    fromAlice(new Loss(probability(ALL)));
    bob.comm().close();
    CommStation returned =
        CommStation.of(network.join("bob", bob.endpoint()), bob::endpoint).start();

    alice.comm().dial(LinkId.outbound(2), bob.endpoint());
    run();
    returned.comm().request(OF_BOB, 100);
    alice.writeAll(LinkId.outbound(2), SENT);
    run();

    assertThat(returned.recorder().envelopes(OF_BOB)).isEmpty();
    assertThat(acted).isEqualTo(SENT.size());
  }

  @Test
  void equalSeedsLoseTheSameEnvelopes() {
    assertThat(delivered(new SeededRandomness(4)))
        .isEqualTo(delivered(new SeededRandomness(4)))
        .isNotEqualTo(delivered(new SeededRandomness(5)));
  }

  private static List<Envelope> delivered(SeededRandomness randomness) {
    CombinedConditionsTest fixture = new CombinedConditionsTest();
    fixture.connect();
    fixture.fromAlice(new Loss(new Probability(randomness, HALF)));
    fixture.write(SENT);
    return fixture.receivedByBob();
  }

  @Test
  void probabilityOutOfRangeIsRejected() {
    assertThatThrownBy(() -> probability(1_001)).hasMessageContaining("1001");
    assertThatThrownBy(() -> probability(-1)).hasMessageContaining("-1");
    assertThatThrownBy(() -> new Throttle(time::elapsed, 0, Duration.ofDays(1)))
        .hasMessageContaining("0 bytes");
  }
}
