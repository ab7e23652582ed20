// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import static dev.hearsay.testkit.memory.Stations.started;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.contracts.CommStation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Faults of the network, and its behavior when deliveries are delayed or reordered. */
class MemoryNetworkTest {

  private static final LinkId FIRST = LinkId.outbound(1);
  private static final LinkId SECOND = LinkId.outbound(2);

  private final MemoryNetwork network = new MemoryNetwork(Delivery.immediate());
  private final CommStation alice = started(network, "alice");
  private final CommStation bob = started(network, "bob");
  private int lapses;

  @Test
  void cutLinkFailsOnBothSidesAndNodesCanDialAgain() {
    alice.connect(1, bob);

    network.cut("bob", "alice");

    assertThat(alice.recorder().awaitDown(FIRST).cause()).isEqualTo(LinkEnd.FAILED);
    assertThat(bob.recorder().awaitDown(LinkId.inbound(1)).cause()).isEqualTo(LinkEnd.FAILED);
    alice.connect(2, bob);
  }

  @Test
  void separatedNodesCannotReachEachOtherUntilTheyRejoin() {
    CommStation carol = started(network, "carol");
    alice.connect(1, bob);

    network.separate("alice", "bob");

    assertThat(alice.recorder().awaitDown(FIRST).cause()).isEqualTo(LinkEnd.FAILED);
    alice.comm().dial(SECOND, bob.endpoint());
    assertThat(alice.recorder().awaitDown(SECOND).cause()).isEqualTo(LinkEnd.DIAL_FAILED);
    bob.comm().ping(1, alice.endpoint());
    assertThat(bob.recorder().reports(CommReport.Pinged.class).getFirst().answered()).isFalse();
    alice.connect(3, carol);

    network.rejoin("bob", "alice");
    alice.connect(4, bob);
  }

  @Test
  void unreachableEndpointFailsDialsAndKeepsOpenLinks() {
    alice.connect(1, bob);

    network.setReachable(bob.endpoint(), false);
    alice.comm().dial(SECOND, bob.endpoint());

    assertThat(alice.recorder().awaitDown(SECOND).cause()).isEqualTo(LinkEnd.DIAL_FAILED);
    assertThat(bob.recorder().reports(CommReport.Down.class)).isEmpty();
    network.setReachable(bob.endpoint(), true);
    alice.connect(3, bob);
  }

  @Test
  void nodeServesAtAllItsEndpoints() {
    Endpoint inner = Endpoint.of("10.0.0.1", 7051);
    Endpoint outer = Endpoint.of("carol.example", 7051);
    CommStation carol = CommStation.of(network.join("carol", inner, outer), () -> outer).start();

    alice.comm().dial(FIRST, inner);
    alice.comm().dial(SECOND, outer);

    assertThat(alice.recorder().awaitUp(FIRST).info().remoteTlsHash())
        .isEqualTo(alice.recorder().awaitUp(SECOND).info().remoteTlsHash())
        .isEqualTo(MemoryNetwork.tlsHash("carol"));
    assertThat(carol.recorder().reports(CommReport.Up.class)).hasSize(2);
  }

  @Test
  void newCertificateIsUsedOnNewLinksOnly() {
    alice.comm().dial(FIRST, bob.endpoint());
    Bytes before = alice.recorder().awaitUp(FIRST).info().remoteTlsHash();

    network.swapCertificate("bob");
    alice.comm().dial(SECOND, bob.endpoint());

    Bytes after = alice.recorder().awaitUp(SECOND).info().remoteTlsHash();
    assertThat(after).isNotEqualTo(before);
    assertThat(bob.recorder().reports(CommReport.Up.class))
        .extracting(up -> up.info().ownTlsHash())
        .containsExactly(before, after);
    assertThat(alice.recorder().reports(CommReport.Down.class)).isEmpty();
  }

  @Test
  void linkWithoutAClientCertificateHasAnEmptyHash() {
    Runnable end = network.lapse("alice", TlsLapse.NO_CERTIFICATE, this::lapsed);

    alice.connect(1, bob);
    end.run();
    alice.connect(2, bob);

    assertThat(bob.recorder().reports(CommReport.Up.class))
        .extracting(up -> up.info().remoteTlsHash())
        .containsExactly(Bytes.EMPTY, MemoryNetwork.tlsHash("alice"));
    assertThat(lapses).isEqualTo(1);
  }

  @Test
  void nodeWithTlsAndNodeWithoutItCannotConnect() {
    network.lapse("alice", TlsLapse.NO_TLS, this::lapsed);

    alice.comm().dial(FIRST, bob.endpoint());
    alice.comm().ping(3, bob.endpoint());
    bob.comm().dial(FIRST, alice.endpoint());

    assertThat(alice.recorder().awaitDown(FIRST).cause()).isEqualTo(LinkEnd.DIAL_FAILED);
    assertThat(bob.recorder().awaitDown(FIRST).cause()).isEqualTo(LinkEnd.DIAL_FAILED);
    assertThat(bob.recorder().reports(CommReport.Refused.class))
        .hasSize(2)
        .allMatch(report -> report.reason() == Rejection.TLS_HANDSHAKE_FAILED)
        .allMatch(report -> report.remoteHost().equals("alice"));
    assertThat(alice.recorder().reports(CommReport.Refused.class)).isEmpty();
    assertThat(lapses).isEqualTo(3);
  }

  @Test
  void nodesWithoutTlsConnectWithoutIt() {
    network.lapse("alice", TlsLapse.NO_TLS, this::lapsed);
    network.lapse("bob", TlsLapse.NO_TLS, this::lapsed);

    alice.connect(1, bob);

    assertThat(bob.recorder().awaitInbound().info().secured()).isFalse();
    assertThat(lapses).isZero();
  }

  @Test
  void tlsFaultsOfOneNodeEndSeparately() {
    Runnable first = network.lapse("alice", TlsLapse.NO_TLS, this::lapsed);
    Runnable last = network.lapse("alice", TlsLapse.NO_TLS, this::lapsed);

    first.run();
    alice.comm().dial(FIRST, bob.endpoint());
    last.run();
    alice.connect(2, bob);

    assertThat(alice.recorder().awaitDown(FIRST).cause()).isEqualTo(LinkEnd.DIAL_FAILED);
  }

  private void lapsed() {
    lapses++;
  }

  @Test
  void closedNodeCanJoinAgainWithItsNameAndAddress() {
    bob.comm().close();

    alice.connect(1, started(network, "bob"));
  }

  @Test
  void nameOfARunningNodeIsRejected() {
    CommStation twin = CommStation.of(network.join("bob"), () -> Endpoint.NONE);

    assertThatThrownBy(twin::start).isInstanceOf(CommException.class).hasMessageContaining("'bob'");
  }

  @Test
  void linkKeepsItsOrderWhateverTheOrderOfDeliveries() {
    Shuffling delivery = new Shuffling(7);
    MemoryNetwork shuffled = new MemoryNetwork(delivery);
    CommStation carol = started(shuffled, "carol");
    CommStation dave = started(shuffled, "dave");
    carol.comm().dial(FIRST, dave.endpoint());
    delivery.runAll();
    dave.comm().request(LinkId.inbound(1), 100);

    List<Envelope> sent = envelopes(50);
    carol.writeAll(FIRST, sent);
    carol.comm().finish(FIRST);
    delivery.runAll();

    assertThat(dave.recorder().envelopes(LinkId.inbound(1))).isEqualTo(sent);
    assertThat(dave.recorder().awaitDown(LinkId.inbound(1)).cause()).isEqualTo(LinkEnd.COMPLETED);
    carol.recorder().assertOrderly();
    dave.recorder().assertOrderly();
  }

  @Test
  void equalSeedsGiveEqualReports() {
    assertThat(reportsOf(11)).isEqualTo(reportsOf(11));
  }

  @Test
  void transitHasSenderReceiverAndSize() {
    List<Transit> seen = new ArrayList<>();
    Delivery immediate = Delivery.immediate();
    MemoryNetwork watched =
        new MemoryNetwork((transit, action) -> {
          seen.add(transit);
          immediate.deliver(transit, action);
        });
    CommStation carol = started(watched, "carol");
    CommStation dave = started(watched, "dave");
    carol.connect(1, dave);
    seen.clear();

    carol.comm().write(FIRST, Envelope.signed(Bytes.utf8("12345"), Bytes.utf8("678")));

    assertThat(seen).containsExactly(new Transit("carol", "dave", 8));
  }

  @Test
  void nodesWithThreadsCanShareANetwork() throws InterruptedException {
    alice.connect(1, bob);
    alice.comm().request(FIRST, 1000);
    bob.comm().request(LinkId.inbound(1), 1000);

    Thread one = Thread.ofPlatform().start(() -> alice.writeAll(FIRST, envelopes(1000)));
    Thread other =
        Thread.ofPlatform().start(() -> bob.writeAll(LinkId.inbound(1), envelopes(1000)));
    one.join();
    other.join();

    assertThat(alice.recorder().awaitEnvelopes(FIRST, 1000)).isEqualTo(envelopes(1000));
    assertThat(bob.recorder().awaitEnvelopes(LinkId.inbound(1), 1000)).isEqualTo(envelopes(1000));
    alice.recorder().assertOrderly();
    bob.recorder().assertOrderly();
  }

  private static List<CommReport> reportsOf(long seed) {
    Shuffling delivery = new Shuffling(seed);
    MemoryNetwork shuffled = new MemoryNetwork(delivery);
    List<CommStation> nodes = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      nodes.add(started(shuffled, "node" + i));
    }
    for (int i = 0; i < 20; i++) {
      nodes.get(i % 5).comm().dial(LinkId.outbound(i), nodes.get((i + 1 + i / 5) % 5).endpoint());
    }
    delivery.runAll();
    shuffled.cut("node1", "node2");
    delivery.runAll();
    List<CommReport> reports = new ArrayList<>();
    nodes.forEach(node -> reports.addAll(node.recorder().reports()));
    return reports;
  }

  private static List<Envelope> envelopes(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> Envelope.unsigned(Bytes.utf8("message " + i)))
        .toList();
  }

  /** Runs waiting deliveries in a random order. */
  private static final class Shuffling implements Delivery {

    private final Random random;
    private final List<Runnable> waiting = new ArrayList<>();

    Shuffling(long seed) {
      random = new Random(seed);
    }

    @Override
    public void deliver(Transit transit, Runnable action) {
      waiting.add(action);
    }

    void runAll() {
      while (!waiting.isEmpty()) {
        Collections.swap(waiting, random.nextInt(waiting.size()), waiting.size() - 1);
        waiting.removeLast().run();
      }
    }
  }
}
