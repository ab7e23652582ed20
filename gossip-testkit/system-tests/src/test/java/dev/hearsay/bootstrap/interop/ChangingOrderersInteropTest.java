// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static dev.hearsay.bootstrap.interop.ConfigUpdateRequest.in;
import static dev.hearsay.bootstrap.interop.ConfigUpdateRequest.withValue;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.inject.Module;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.application.base.Closer;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.bootstrap.it.SigningPeer;
import dev.hearsay.bootstrap.wiring.Assembly;
import dev.hearsay.bootstrap.wiring.HearsayModule;
import dev.hearsay.bootstrap.wiring.LedgerModule;
import dev.hearsay.bootstrap.wiring.NodePlan;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.peer.delivery.DeliveryView;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.peer.channel.ChannelManager;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.startup.FullNode;
import dev.hearsay.peer.startup.NodeStartup;
import dev.hearsay.peer.startup.StartupPlan;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.OrdererAddresses;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.UnaryOperator;

/** A node gets every block once although orderers stop, or are no longer named. */
class ChangingOrderersInteropTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int BYTES = 1_000;

  /** A node that fetches the blocks of the channel from the orderers in its configuration. */
  private static final class Follower implements AutoCloseable {
    private final OrdererCluster cluster;
    private final Closer closer = new Closer();
    private final ChannelManager channels;
    private final FullNode node;

    Follower(OrdererCluster cluster) {
      this.cluster = cluster;
      SigningPeer peer = cluster.peer(1);
      BcCrypto crypto =
          BcCrypto.open(
              CryptoSettings.of(peer.member().mspFolder(), "Org1MSP"),
              SignatureProvider.select(ProviderPreference.AUTO),
              Instant.now());
      GrpcTransports transports = closer.register(new GrpcTransports(2));
      NodeRuntime runtime = closer.register(new NodeRuntime());
      channels =
          closer.register(
              new ChannelManager(
                  List.of(
                      ChannelFile.parse(
                          "genesis", cluster.genesis(), SignatureProvider::hashNamed))));
      Endpoint endpoint = Endpoint.of("peer", 7051);
      Comm alone = new MemoryNetwork(Delivery.immediate()).join("peer", endpoint);
      Module adapters =
          binder -> {
            binder.bind(CryptoAdapter.class).toInstance(crypto.adapter());
            binder
                .bind(TransportAdapter.class)
                .toInstance(TransportAdapter.withoutTls(alone, endpoint::port));
            binder
                .bind(OrdererClient.class)
                .toInstance(
                    OrdererCluster.client(
                        peer, peer.crypto()::sign, InstantSource.system(), transports));
          };
      Module leader =
          new HearsayModule(
              new NodePlan(NodeSettings.defaults(), endpoint, Endpoint.NONE),
              new StartupPlan(
                  List.of(), channels, DeliveryClientSettings.defaults(Leadership.STATIC)),
              runtime,
              List.of(adapters, LedgerModule.none()));
      node = closer.register(Assembly.injector(leader).getInstance(NodeStartup.class).start());
    }

    private long height() {
      return channels.all().getFirst().committer().height();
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
          .until(() -> height() == cluster.height() && view().blocks() == cluster.height() - 1);
    }

    DeliveryView view() {
      return node.deliveries().getFirst();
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
      closer.close();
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
