// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import static dev.hearsay.domain.connection.ConnectionsFixture.ANN;
import static dev.hearsay.domain.connection.ConnectionsFixture.SELF;
import static dev.hearsay.domain.connection.ConnectionsFixture.ZOE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.handshake.HandshakeMessages;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.ConnEstablish;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.testing.FakeCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Two and three nodes on a network that delivers in a different order for each seed. */
class ConnectedNodesTest {

  private static LongStream seeds() {
    return LongStream.range(0, 12);
  }

  /** Three nodes that can reach each other. */
  private static final class Cluster {
    private final FakeCodec codec = new FakeCodec();
    private final FakeNetwork network;
    private final List<ValidatedIdentity> identities = List.of(ANN, SELF, ZOE);
    private final List<ConnectionsFixture> nodes = new ArrayList<>();

    private Cluster(long seed) {
      network = new FakeNetwork(seed);
      for (ValidatedIdentity identity : identities) {
        nodes.add(network.addNode(identity, codec, seed + nodes.size()));
      }
    }

    private void send(int from, int to, long nonce) {
      Bytes payload =
          codec.encode(
              GossipMessage.of(
                  nonce, new Content.MembershipRequest(Envelope.unsigned(Bytes.EMPTY), List.of())));
      ConnectionsFixture sender = nodes.get(from);
      PeerAddress target = ConnectionsFixture.addressOf(identities.get(to));
      sender.connections.send(target, Envelope.unsigned(payload), Lane.MEMBERSHIP, sender.now());
    }

    private List<Long> noncesAt(int node, int from) {
      return nodes.get(node).listener.received.stream()
          .filter(message -> message.from().peer().equals(identities.get(from)))
          .map(message -> message.signed().message().nonce())
          .toList();
    }

    private String trace() {
      List<String> lines = new ArrayList<>();
      nodes.forEach(node -> lines.addAll(node.comm.calls));
      return String.join("\n", lines);
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void simultaneousDialsLeaveOneLinkAndLoseNoMessage(long seed) {
    Cluster cluster = new Cluster(seed);
    cluster.send(0, 1, 1);
    cluster.send(1, 0, 1);
    cluster.network.deliverAll();
    cluster.send(0, 1, 2);
    cluster.send(1, 0, 2);
    cluster.network.advance(Duration.ofSeconds(10));
    cluster.send(0, 1, 3);
    cluster.send(1, 0, 3);
    cluster.network.advance(Duration.ofSeconds(10));

    assertThat(cluster.noncesAt(1, 0)).containsExactlyInAnyOrder(1L, 2L, 3L);
    assertThat(cluster.noncesAt(0, 1)).containsExactlyInAnyOrder(1L, 2L, 3L);
    assertThat(cluster.nodes.get(0).connections.links()).isOne();
    assertThat(cluster.nodes.get(1).connections.links()).isOne();
    assertThat(cluster.nodes.get(0).rejections()).isEmpty();
    assertThat(cluster.nodes.get(1).rejections()).isEmpty();
    assertThat(cluster.nodes.get(0).comm.dials.size() + cluster.nodes.get(1).comm.dials.size())
        .isLessThanOrEqualTo(2);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void identifyingARunningNodeAlwaysSucceeds(long seed) {
    Cluster cluster = new Cluster(seed);
    ConnectionsFixture ann = cluster.nodes.get(0);
    ann.connections.identify(ConnectionsFixture.endpointOf(ZOE), ann.now());
    cluster.network.advance(Duration.ofSeconds(10));

    assertThat(ann.listener.reports)
        .containsExactly("proved zoe@Org1", "identified zoe.Org1:7051 zoe@Org1");
    assertThat(cluster.nodes.get(2).listener.reports).containsExactly("proved ann@Org1");
    assertThat(cluster.nodes.get(2).connections.links()).isZero();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void nodesReconnectAfterRandomFaults(long seed) {
    Cluster cluster = runWithRandomFaults(seed);
    cluster.network.advance(Duration.ofSeconds(60));
    for (int i = 0; i < 3; i++) {
      cluster.send(i, (i + 1) % 3, 1_000);
    }
    cluster.network.advance(Duration.ofSeconds(60));

    for (int i = 0; i < 3; i++) {
      assertThat(cluster.noncesAt((i + 1) % 3, i)).contains(1_000L);
    }
    cluster.nodes.forEach(node -> assertThat(node.connections.links()).isBetween(1, 2));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void handshakeIsTheFirstMessageOnEachLinkAndSentOnce(long seed) {
    Cluster cluster = runWithRandomFaults(seed);

    for (ConnectionsFixture node : cluster.nodes) {
      assertThat(node.comm.written).isNotEmpty();
      for (Map.Entry<LinkId, List<Envelope>> link : node.comm.written.entrySet()) {
        List<Boolean> handshakes =
            link.getValue().stream()
                .map(cluster.codec::messageOf)
                .map(message -> message.content() instanceof ConnEstablish)
                .toList();
        assertThat(handshakes.getFirst()).isTrue();
        assertThat(handshakes.stream().skip(1)).doesNotContain(true);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void sameSeedGivesTheSameCalls(long seed) {
    assertThat(runWithRandomFaults(seed).trace()).isEqualTo(runWithRandomFaults(seed).trace());
  }

  /** Three nodes exchange messages, while links break and nodes disconnect at random. */
  private static Cluster runWithRandomFaults(long seed) {
    Cluster cluster = new Cluster(seed);
    Random random = new Random(seed);
    for (int i = 0; i < 300; i++) {
      int from = random.nextInt(3);
      int to = (from + 1 + random.nextInt(2)) % 3;
      switch (random.nextInt(12)) {
        case 0 -> cluster.network.breakRandomLink();
        case 1 -> disconnect(cluster.nodes.get(from), cluster.identities.get(to));
        case 2 -> cluster.network.advance(Duration.ofMillis(random.nextInt(3_000)));
        case 3, 4, 5 -> cluster.send(from, to, i);
        default -> cluster.network.deliverOne();
      }
      cluster.nodes.forEach(ConnectedNodesTest::assertAtMostOneOwnLinkPerPeer);
    }
    return cluster;
  }

  private static void disconnect(ConnectionsFixture node, ValidatedIdentity peer) {
    node.connections.disconnect(peer.pkiId(), "test", node.now());
  }

  /** A dial starts only when all earlier links that this node dialled to that peer are gone. */
  private static void assertAtMostOneOwnLinkPerPeer(ConnectionsFixture node) {
    for (ValidatedIdentity peer : List.of(ANN, SELF, ZOE)) {
      long links =
          node.comm.dials.entrySet().stream()
              .filter(dial -> dial.getValue().equals(ConnectionsFixture.endpointOf(peer)))
              .filter(dial -> !node.downLinks.contains(dial.getKey()))
              .filter(dial -> !node.comm.aborted.containsKey(dial.getKey()))
              .count();
      assertThat(links).isLessThanOrEqualTo(1);
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void handshakeIsSignedOnceForAllLinksOfANode(long seed) {
    Cluster cluster = runWithRandomFaults(seed);

    for (int i = 0; i < 3; i++) {
      ConnectionsFixture node = cluster.nodes.get(i);
      assertThat(node.signedHandshakes).hasSizeLessThanOrEqualTo(1);
      ValidatedIdentity self = cluster.identities.get(i);
      assertThat(node.comm.written.values())
          .allSatisfy(envelopes ->
              assertThat(cluster.codec.messageOf(envelopes.getFirst()))
                  .isEqualTo(
                      HandshakeMessages.own(self, ConnectionsFixture.tlsHashOf(self), false)));
    }
  }
}
