// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import static dev.hearsay.testkit.memory.Stations.startedInVirtualTime;

import dev.hearsay.application.loop.SeededRandomness;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.contracts.CommStation;
import dev.hearsay.testkit.memory.Imposed;
import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.testkit.simulation.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;

/** Two nodes, Alice and Bob, in virtual time with a latency of one millisecond. */
class LinkFixture {

  static final Duration LATENCY = Duration.ofMillis(1);
  static final LinkId OF_ALICE = LinkId.outbound(1);
  static final LinkId OF_BOB = LinkId.inbound(1);

  /** Half of all envelopes. */
  static final int HALF = 500;

  static final int ALL = 1_000;

  final EventQueue time = new EventQueue(Instant.EPOCH);
  final MemoryNetwork network =
      new MemoryNetwork((transit, action) ->
          time.plan(transit.isLocal() ? transit.delay() : LATENCY.plus(transit.delay()), action));
  final CommStation alice = startedInVirtualTime(network, "alice");
  final CommStation bob = startedInVirtualTime(network, "bob");

  /** How often a condition reported an effect. */
  int acted;

  @AfterEach
  void reportsAreInOrder() {
    alice.recorder().assertOrderly();
    bob.recorder().assertOrderly();
  }

  static Probability probability(int perMille) {
    return new Probability(new SeededRandomness(perMille), perMille);
  }

  Imposed fromAlice(LinkCondition condition) {
    return network.impose("alice", "bob", condition, () -> acted++);
  }

  Imposed fromBob(LinkCondition condition) {
    return network.impose("bob", "alice", condition, () -> acted++);
  }

  void run(Duration duration) {
    time.run(duration);
  }

  void run() {
    run(Duration.ofMinutes(1));
  }

  /** Opens a link from Alice to Bob, on which both request messages. */
  void connect() {
    alice.comm().dial(OF_ALICE, bob.endpoint());
    run();
    alice.comm().request(OF_ALICE, 1_000_000);
    bob.comm().request(OF_BOB, 1_000_000);
  }

  /** Alice writes, and everything arrives that is going to. */
  void write(List<Envelope> envelopes) {
    alice.writeAll(OF_ALICE, envelopes);
    run();
  }

  List<Envelope> receivedByBob() {
    return bob.recorder().envelopes(OF_BOB);
  }

  static List<LinkEnd> ends(CommStation station) {
    return station.recorder().reports(CommReport.Down.class).stream()
        .map(CommReport.Down::cause)
        .toList();
  }

  static List<Envelope> envelopes(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> Envelope.signed(Bytes.utf8("message " + i), Bytes.utf8("signature " + i)))
        .toList();
  }

  /** The elements of {@code all} that are in {@code some}. */
  static List<Envelope> commonWith(List<Envelope> some, List<Envelope> all) {
    List<Envelope> common = new ArrayList<>(all);
    common.retainAll(some);
    return common;
  }
}
