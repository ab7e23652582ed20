// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.it.HighS;
import dev.hearsay.bootstrap.it.SigningPeer;
import dev.hearsay.domain.handshake.HandshakeMessages;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content.ConnEstablish;
import dev.hearsay.domain.message.Content.DataDigest;
import dev.hearsay.domain.message.Content.GossipHello;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.wire.gossip.Empty;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestMethodOrder;

/** How a Fabric peer treats connections. The order of each test is its number in pitfalls B.5. */
@TestMethodOrder(OrderAnnotation.class)
class ConnectionConformanceTest {
  private static final int KEEPALIVE_SECONDS = 10;

  @FabricTest
  @Order(1)
  void pingNeedsNoStream(FabricNetwork network) {
    FabricPeer peer = network.peer(1, 0);
    ManagedChannel channel =
        GrpcChannels.to(peer.port(), peer.tlsRoot(), network.newPeer(1).member()).build();
    try {
      assertThat(GrpcChannels.ping(channel)).isEqualTo(Empty.getDefaultInstance());
    } finally {
      channel.shutdownNow();
    }
  }

  @FabricTest
  @Order(2)
  void handshakeWithAnotherTlsHashEndsTheStream(FabricNetwork network) {
    SigningPeer peer1 = network.newPeer(1);
    Envelope handshake =
        peer1.sign(HandshakeMessages.own(peer1.self(), network.newPeer(1).tlsHash(), false));
    try (ManualStream stream = ManualStream.openWith(peer1, network.peer(1, 0), handshake)) {
      assertThat(stream.awaitEnd().isOk()).isFalse();
    }
  }

  @FabricTest
  @Order(3)
  void missingHandshakeEndsTheStream(FabricNetwork network) {
    try (ManualStream stream = ManualStream.open(network.newPeer(1), network.peer(1, 0))) {
      assertThat(stream.awaitEnd().isOk()).isFalse();
    }
  }

  @FabricTest
  @Order(4)
  void handshakeWithHighSEndsTheStream(FabricNetwork network) {
    SigningPeer peer1 = network.newPeer(1);
    Envelope high = HighS.of(peer1.handshake());
    try (ManualStream stream = ManualStream.openWith(peer1, network.peer(1, 0), high)) {
      assertThat(stream.awaitEnd().isOk()).isFalse();
    }
  }

  @FabricTest
  @Order(5)
  void probeReceivesTheIdentity(FabricNetwork network) {
    SigningPeer peer1 = network.newPeer(1);
    Envelope probe = peer1.sign(HandshakeMessages.own(peer1.self(), peer1.tlsHash(), true));
    try (ManualStream stream = ManualStream.openWith(peer1, network.peer(1, 0), probe)) {
      assertThat(stream.awaitEnd().isOk()).isTrue();
      assertThat(stream.received(ConnEstablish.class))
          .extracting(ConnEstablish::pkiId)
          .containsExactly(network.pkiIdOf(1, 0));
    }
  }

  @FabricTest
  @Order(17)
  void secondStreamEndsTheFirstOrBothStreams(FabricNetwork network) {
    SigningPeer peer1 = network.newPeer(1);
    try (ManualStream first = ManualStream.connect(peer1, network.peer(1, 0))) {
      // The peer sends its handshake before it registers the stream.
      assertIsServed(first);
      try (ManualStream second = ManualStream.connect(peer1, network.peer(1, 0))) {
        first.awaitEnd();
        if (FabricPrograms.find().orElseThrow().areOlderThan("3.1.6")) {
          second.awaitEnd();
        } else {
          assertIsServed(second);
        }
      }
    }
  }

  private static void assertIsServed(ManualStream stream) {
    stream.send(GossipMessage.of(new GossipHello(42, Bytes.EMPTY, PullType.IDENTITY)));
    assertThat(stream.await(DataDigest.class).nonce()).isEqualTo(42);
  }

  @FabricTest
  @Order(18)
  void tooFrequentKeepalivesEndTheConnection(FabricNetwork network) {
    FabricPeer peer = network.peer(1, 0);
    ManagedChannel channel =
        GrpcChannels.to(peer.port(), peer.tlsRoot(), network.newPeer(1).member())
            .keepAliveTime(KEEPALIVE_SECONDS, TimeUnit.SECONDS)
            .keepAliveWithoutCalls(true)
            .build();
    try {
      GrpcChannels.ping(channel);
      assertThat(channel.getState(false)).isEqualTo(ConnectivityState.READY);

      await("the peer closes the connection")
          .atMost(Duration.ofSeconds(6 * KEEPALIVE_SECONDS))
          .until(() -> channel.getState(false) != ConnectivityState.READY);
    } finally {
      channel.shutdownNow();
    }
  }
}
