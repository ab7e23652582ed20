// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static dev.hearsay.bootstrap.interop.ConfigUpdateRequest.in;
import static dev.hearsay.bootstrap.interop.ConfigUpdateRequest.withValue;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.application.delivery.OrdererDelivery;
import dev.hearsay.application.ledger.BlockSink;
import dev.hearsay.application.ledger.LedgerFollower;
import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.bootstrap.it.SigningPeer;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.delivery.DeliverySettings;
import dev.hearsay.domain.delivery.DeliveryView;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.OrdererAddresses;
import dev.hearsay.wire.config.ConfigBlocks;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A node gets every block once although orderers stop, or are no longer named. */
class ChangingOrderersInteropTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int BYTES = 1_000;

  /** A node that fetches the blocks of the channel from the orderers in its configuration. */
  private static final class Follower implements AutoCloseable {
    private final OrdererCluster cluster;
    private final GrpcTransports transports = new GrpcTransports(2);
    private final EmbeddedNode node;
    private final LedgerFollower ledger;
    private final OrdererDelivery delivery;
    private volatile OrderingService orderers;

    Follower(OrdererCluster cluster) {
      this.cluster = cluster;
      SigningPeer peer = cluster.peer(1);
      Path tls = peer.member().tlsFolder();
      BcCrypto crypto =
          BcCrypto.open(
              CryptoSettings.of(peer.member().mspFolder(), "Org1MSP"),
              SignatureProvider.select(ProviderPreference.AUTO),
              Instant.now());
      orderers = ConfigBlocks.orderingService(cluster.genesis()).orElseThrow();
      node =
          EmbeddedNode.crypto(crypto.service(), crypto.advisor(), crypto.channels())
              .endpoint("localhost:0")
              .tls(tls.resolve("server.crt"), tls.resolve("server.key"), tls.resolve("ca.crt"))
              .start();
      ledger =
          LedgerFollower.join(
                  node.service(),
                  ConfigBlocks.read(cluster.genesis()).orElseThrow(),
                  new ConfiguringSink())
              .toCompletableFuture()
              .join();
      delivery =
          new OrdererDelivery(
              node.service(),
              crypto.service(),
              OrdererCluster.client(peer, peer.crypto()::sign, InstantSource.system(), transports),
              DeliverySettings.defaults(),
              false);
      delivery.start(ledger, () -> orderers);
    }

    /** Counts blocks, and reads which orderers they name. */
    private final class ConfiguringSink implements BlockSink {
      private final BlockSink counting = BlockSink.counting(1);

      @Override
      public long height() {
        return counting.height();
      }

      @Override
      public void append(long number, Bytes block) {
        ConfigBlocks.orderingService(block).ifPresent(named -> orderers = named);
        counting.append(number, block);
      }

      @Override
      public Optional<Bytes> read(long number) {
        return Optional.empty();
      }

      @Override
      public void close() {
        counting.close();
      }
    }

    /** Has blocks created, and waits for them. */
    void follow(int blocks) {
      for (int i = 0; i < blocks; i++) {
        cluster.order(BYTES);
      }
      awaitAll();
    }

    void awaitAll() {
      await("each block once")
          .atMost(TIMEOUT)
          .until(
              () -> ledger.height() == cluster.height() && view().blocks() == cluster.height() - 1);
    }

    DeliveryView view() {
      return delivery.views().getFirst();
    }

    /** The orderer that sends blocks. */
    FabricOrderer sender() {
      Endpoint endpoint =
          await("an orderer that sends blocks")
              .atMost(TIMEOUT)
              .until(() -> view().orderer(), found -> !found.isNone());
      return cluster.orderers().stream()
          .filter(orderer -> orderer.endpoint().equals(endpoint))
          .findFirst()
          .orElseThrow();
    }

    @Override
    public void close() {
      delivery.close();
      ledger.close();
      node.close();
      transports.close();
    }
  }

  @FabricTest
  void nodeGoesOnWithAnotherOrdererAndAfterAllHaveStopped(OrdererCluster cluster) {
    try (Follower follower = new Follower(cluster)) {
      follower.follow(20);

      FabricOrderer first = follower.sender();
      first.stop();
      follower.follow(20);
      assertThat(follower.sender()).isNotEqualTo(first);

      cluster.orderers().forEach(FabricOrderer::stop);
      await("nobody sends").atMost(TIMEOUT).until(() -> follower.view().orderer().isNone());
      cluster.orderers().forEach(FabricOrderer::start);
      follower.follow(20);
    }
  }

  @FabricTest
  void nodeLeavesAnOrdererThatTheConfigurationNoLongerNames(OrdererCluster cluster)
      throws InvalidProtocolBufferException {
    try (Follower follower = new Follower(cluster)) {
      follower.follow(5);
      FabricOrderer removed = follower.sender();
      List<String> others =
          cluster.orderers().stream()
              .filter(orderer -> orderer != removed)
              .map(orderer -> orderer.endpoint().text())
              .toList();

      cluster.configure(
          ConfigUpdateRequest.of(cluster.genesis(), named(others), cluster.organization()));

      follower.awaitAll();
      await("another orderer")
          .atMost(TIMEOUT)
          .until(() -> others.contains(follower.view().orderer().text()));
      follower.follow(5);
    }
  }

  /** Has the organization of the orderers name only these addresses. */
  private static UnaryOperator<ConfigGroup.Builder> named(List<String> addresses) {
    OrdererAddresses value = OrdererAddresses.newBuilder().addAllAddresses(addresses).build();
    return in("Orderer", in("OrdererMSP", withValue("Endpoints", value)));
  }
}
