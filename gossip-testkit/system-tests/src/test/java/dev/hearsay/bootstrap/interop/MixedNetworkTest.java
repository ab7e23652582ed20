// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.it.SigningPeer;
import dev.hearsay.bootstrap.node.RenewedFiles;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.MembershipResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/**
 * Each organization has two Fabric peers and one Hearsay node. The first organization's node hides
 * from service discovery, and the second organization's node is listed.
 */
@TestInstance(Lifecycle.PER_CLASS)
class MixedNetworkTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private @Nullable HearsayPeers hearsayPeers;

  /** The Hearsay nodes of both organizations. */
  private record HearsayPeers(HearsayPeer first, HearsayPeer second) implements AutoCloseable {
    Stream<HearsayPeer> all() {
      return Stream.of(first, second);
    }

    @Override
    public void close() {
      all().forEach(HearsayPeer::close);
    }
  }

  /** Starts the Hearsay nodes for the first test, and waits until all peers see each other. */
  private HearsayPeers join(FabricNetwork network) {
    HearsayPeers joined = hearsayPeers;
    if (joined == null) {
      joined = new HearsayPeers(HearsayPeer.hidden(network, 1), HearsayPeer.of(network, 2));
      hearsayPeers = joined;
    }
    network.restore();
    awaitAllPeers(network);
    return joined;
  }

  @AfterAll
  void leave() {
    if (hearsayPeers != null) {
      hearsayPeers.close();
    }
  }

  private void awaitAllPeers(FabricNetwork network) {
    HearsayPeers nodes = Objects.requireNonNull(hearsayPeers);
    List<Endpoint> listedPeers =
        Stream.concat(
                network.peers().stream().map(FabricPeer::endpoint),
                Stream.of(nodes.second().endpoint()))
            .sorted()
            .toList();
    for (FabricPeer peer : network.peers()) {
      await(peer.member().name() + " lists all peers except the hidden node")
          .atMost(TIMEOUT)
          .until(() -> List.copyOf(peer.members().keySet()), listedPeers::equals);
    }
    nodes
        .all()
        .forEach(node ->
            await(node.member().name() + " lists all other peers in the channel")
                .atMost(TIMEOUT)
                .until(() -> node.peers().size(), size -> size == network.peers().size() + 1));
  }

  @FabricTest
  @Tag("fabric-core")
  void peersOfBothKindsSeeEachOtherInTheChannel(FabricNetwork network) {
    HearsayPeers nodes = join(network);

    assertThat(nodes.first().peers())
        .contains(network.pkiIdOf(1, 0), network.pkiIdOf(1, 1), network.pkiIdOf(2, 0));
    assertThat(nodes.second().peers()).contains(network.pkiIdOf(1, 0), nodes.first().pkiId());
  }

  @FabricTest
  @Tag("fabric-core")
  void hearsayReceivesBlocksAndPublishesItsHeight(FabricNetwork network) {
    HearsayPeers nodes = join(network);

    network.addBlocks(20);

    nodes.all().forEach(network::awaitHeightOf);
    assertThat(nodes.all()).allMatch(node -> node.routes().containsValue(BlockRoute.PUSHED));
  }

  @FabricTest
  @Tag("fabric-core")
  void blocksOfANodeReachAFabricPeerByPush(FabricNetwork network) throws InterruptedException {
    HearsayPeers nodes = join(network);
    network.peer(1, 0).stop();
    FabricPeer follower = network.peer(1, 1);
    FabricLog log = follower.log().fromNow();

    for (int i = 0; i < 5; i++) {
      nodes.first().publish(network.addBlockFor(1));
    }

    follower.awaitHeight(FabricNetwork.CHANNEL, network.height());
    log.awaitLine(nodes.first().pkiId().value().toHex() + " sent us", "Block message");
  }

  @FabricTest
  @Tag("fabric-core")
  void fabricPeerPullsWhatItMissedFromHearsayAlone(FabricNetwork network) {
    HearsayPeers nodes = join(network);
    FabricPeer follower = network.peer(1, 1);
    follower.stop();
    network.addBlocks(5);
    nodes.all().forEach(network::awaitHeightOf);
    network.peers().forEach(FabricPeer::stop);
    FabricLog log = follower.log().fromNow();

    follower.start(Map.of("CORE_PEER_GOSSIP_STATE_ENABLED", "false"));

    follower.awaitHeight(FabricNetwork.CHANNEL, network.height());
    String sentByFirst = nodes.first().pkiId().value().toHex() + " sent us";
    log.awaitLine(sentByFirst, "DataUpdate: Type: BLOCK_MSG");
    log.awaitLine(sentByFirst, "StateInfoSnapshot");
    await("identities come from one of the Hearsay nodes")
        .atMost(TIMEOUT)
        .until(() -> nodes.all().anyMatch(node -> sentIdentities(node, log)));
    follower.stop();
    follower.start(Map.of());
  }

  private static boolean sentIdentities(HearsayPeer node, FabricLog log) {
    String name = node.pkiId().value().toHex();
    return !log.linesWith(name + " sent us", "DataUpdate: Type: IDENTITY_MSG").isEmpty();
  }

  /** Fabric's peers offer only the newest eleven blocks by pull. */
  @FabricTest
  void lateHearsayNodeReceivesAllBlocks(FabricNetwork network) {
    HearsayPeers nodes = join(network);
    HearsayPeer node = nodes.second();
    node.stop();
    network.addBlocks(40);

    node.start();

    network.awaitHeightOf(node);
    assertThat(node.blocksSkipped()).isZero();
  }

  @FabricTest
  void membershipRecoversAfterEveryRestart(FabricNetwork network) {
    HearsayPeers nodes = join(network);
    for (FabricPeer peer : network.peers()) {
      peer.stop();
      peer.start();
      awaitAllPeers(network);
    }
    nodes
        .all()
        .forEach(node -> {
          node.stop();
          node.start();
          awaitAllPeers(network);
        });
    network.addBlocks(3);
    nodes.all().forEach(network::awaitHeightOf);
  }

  /** For Fabric's peers its new incarnation is older than the one of the other start. */
  @FabricTest
  void nodeReturnsAfterItsIdentityWasUsedElsewhereWithAClockAhead(FabricNetwork network) {
    HearsayPeers nodes = join(network);
    HearsayPeer node = nodes.first();
    SigningPeer elsewhere = network.testPeer(1, node.member());
    node.stop();
    long ahead = PeerMessages.nanosNow() + Duration.ofHours(1).toNanos();
    PeerMessages messages = new PeerMessages(elsewhere, PeerMessages.UNUSED_ENDPOINT, ahead);
    try (ManualStream stream = ManualStream.connect(elsewhere, network.peer(1, 0))) {
      stream.send(messages.signedAlive());
      stream.send(messages.membershipRequest(1));
      stream.await(MembershipResponse.class);
    }

    node.start();

    awaitAllPeers(network);
    HiddenNodeInteropTest.awaitPush(network, node);
  }

  @FabricTest
  void renewedFabricPeerReplacesItsOldIdentity(FabricNetwork network) {
    HearsayPeers nodes = join(network);
    FabricPeer peer = network.peer(1, 1);
    PkiId old = network.pkiIdOf(1, 1);

    peer.stop();
    RenewedFiles.renewIdentity(peer.member(), network.organization(1));
    peer.start();

    awaitAllPeers(network);
    assertThat(network.pkiIdOf(1, 1)).isNotEqualTo(old);
    nodes
        .all()
        .forEach(
            node -> assertThat(node.peers()).contains(network.pkiIdOf(1, 1)).doesNotContain(old));
  }

  @FabricTest
  void renewedHearsayNodeReplacesItsOldIdentity(FabricNetwork network) {
    HearsayPeers nodes = join(network);
    HearsayPeer node = nodes.first();
    PkiId old = node.pkiId();

    node.stop();
    RenewedFiles.renewIdentity(node.member(), network.organization(1));
    node.start();

    awaitAllPeers(network);
    assertThat(node.pkiId()).isNotEqualTo(old);
    assertThat(nodes.second().peers()).contains(node.pkiId()).doesNotContain(old);
    network.addBlocks(3);
    network.awaitHeightOf(node);
  }

  @FabricTest
  void peersWithEd25519CertificatesForTlsConnect(FabricNetwork network) {
    HearsayPeers nodes = join(network);
    HearsayPeer node = nodes.first();
    FabricPeer peer = network.peer(1, 1);
    node.stop();
    peer.stop();
    RenewedFiles.renewTls(node.member(), network.organization(1), KeyAlgorithm.ED25519);
    RenewedFiles.renewTls(peer.member(), network.organization(1), KeyAlgorithm.ED25519);
    FabricLog log = peer.log().fromNow();

    peer.start();
    node.start();

    awaitAllPeers(network);
    log.awaitLine(node.pkiId().value().toHex() + " sent us");
  }

  @FabricTest
  void hearsayNodeUsesRenewedFilesWithoutARestart(FabricNetwork network) {
    HearsayPeers nodes = join(network);
    HearsayPeer node = nodes.second();
    PkiId old = node.pkiId();

    String certificate = RenewedFiles.renewIdentity(node.member(), network.organization(2));

    for (FabricPeer peer : network.peers()) {
      await(peer.member().name() + " lists the node with its new certificate")
          .atMost(TIMEOUT)
          .until(() -> peer.certificates().get(node.endpoint()), certificate::equals);
    }
    awaitAllPeers(network);
    assertThat(node.pkiId()).isNotEqualTo(old);
    assertThat(nodes.first().peers()).contains(node.pkiId()).doesNotContain(old);
    network.addBlocks(3);
    network.awaitHeightOf(node);
    assertThat(node.blocksSkipped()).isZero();
  }
}
