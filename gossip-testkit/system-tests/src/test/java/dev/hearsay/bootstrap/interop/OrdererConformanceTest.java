// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static dev.hearsay.bootstrap.interop.ConfigUpdateRequest.maintenance;
import static dev.hearsay.bootstrap.interop.OrdererCluster.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.bootstrap.it.HighS;
import dev.hearsay.bootstrap.it.SigningPeer;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.grpc.GrpcOrdererClient;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.testkit.contracts.OrdererRecorder;
import dev.hearsay.wire.DeliverCodec;
import dev.hearsay.wire.config.ConfigBlocks;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.hyperledger.fabric.protos.orderer.ConsensusType.State;
import org.hyperledger.fabric.protos.orderer.DeliverResponse;
import org.junit.jupiter.api.AfterEach;

/** How Fabric's orderers answer requests for blocks (orderer delivery §11, §12). */
class OrdererConformanceTest {
  private static final int SMALL = 100;
  private static final int LARGE = 5 * 1024 * 1024;

  private final GrpcTransports transports = new GrpcTransports(2);
  private final OrdererRecorder recorder = new OrdererRecorder();
  private final AtomicLong numbers = new AtomicLong(100);

  @AfterEach
  void close() {
    transports.close();
  }

  /** What the channel's configuration says about an orderer. */
  private static Orderer address(OrdererCluster cluster, int number) {
    List<Orderer> orderers =
        ConfigBlocks.orderingService(cluster.genesis()).orElseThrow().orderers();
    assertThat(orderers)
        .extracting(Orderer::endpoint)
        .isEqualTo(cluster.orderers().stream().map(FabricOrderer::endpoint).toList());
    return orderers.get(number);
  }

  private GrpcOrdererClient client(SigningPeer peer) {
    return client(peer, peer.crypto()::sign, InstantSource.system());
  }

  private GrpcOrdererClient client(
      SigningPeer peer, UnaryOperator<Bytes> sign, InstantSource clock) {
    GrpcOrdererClient client = OrdererCluster.client(peer, sign, clock, transports);
    client.start(recorder);
    return client;
  }

  private static DeliverRequest blocksFrom(long first) {
    return DeliverRequest.from(CHANNEL, first, Content.BLOCKS);
  }

  private static void assertLinked(SigningPeer peer, List<Bytes> blocks) {
    for (int i = 1; i < blocks.size(); i++) {
      assertThat(peer.crypto().linkOf(blocks.get(i)).previousHash())
          .isEqualTo(peer.crypto().linkOf(blocks.get(i - 1)).hash());
    }
  }

  private void assertEnd(
      GrpcOrdererClient client, Orderer orderer, DeliverRequest request, DeliveryEnd end) {
    long delivery = numbers.incrementAndGet();
    client.deliver(delivery, orderer, request);
    assertThat(recorder.awaitEnd(delivery).cause()).isEqualTo(end);
  }

  @FabricTest
  void everyOrdererDeliversTheSameChainAndThenNewBlocks(OrdererCluster cluster) {
    SigningPeer peer = cluster.peer(1);
    cluster.order(SMALL);
    try (GrpcOrdererClient client = client(peer)) {
      List<Bytes> chain = List.of();
      for (int number = 0; number < 3; number++) {
        client.deliver(number, address(cluster, number), blocksFrom(0));
        client.request(number, 1_000);
        List<Bytes> received = recorder.awaitBlocks(number, (int) cluster.height());
        assertThat(received).startsWith(cluster.genesis());
        assertLinked(peer, received);
        chain = received;
      }
      cluster.order(LARGE);
      for (int number = 0; number < 3; number++) {
        Bytes added = recorder.awaitBlocks(number, 1).getFirst();
        assertThat(added.length()).isGreaterThan(LARGE);
        assertLinked(peer, List.of(chain.getLast(), added));
      }
    }
  }

  @FabricTest
  void nextBlockIsAwaitedAndLaterOnesAreNotFound(OrdererCluster cluster) {
    cluster.order(SMALL);
    Orderer orderer = address(cluster, 0);
    try (GrpcOrdererClient client = client(cluster.peer(1))) {
      client.deliver(-1, orderer, blocksFrom(cluster.height() - 1));
      client.request(-1, 2);
      assertThat(recorder.awaitBlocks(-1, 1)).hasSize(1);

      assertEnd(client, orderer, blocksFrom(cluster.height() + 1), DeliveryEnd.NOT_FOUND);
      client.deliver(-2, orderer, blocksFrom(cluster.height()));
      client.request(-2, 1);
      cluster.order(SMALL);

      assertThat(recorder.awaitBlocks(-2, 1)).isEqualTo(recorder.awaitBlocks(-1, 1));
    }
  }

  @FabricTest
  void unknownChannelIsNotFound(OrdererCluster cluster) {
    try (GrpcOrdererClient client = client(cluster.peer(1))) {
      assertEnd(
          client,
          address(cluster, 0),
          DeliverRequest.from(ChannelId.of("other"), 0, Content.BLOCKS),
          DeliveryEnd.NOT_FOUND);
    }
  }

  @FabricTest
  void requestsOfAWrongTimeAreBad(OrdererCluster cluster) {
    SigningPeer peer = cluster.peer(1);
    for (int minutes : List.of(-16, 16)) {
      InstantSource clock =
          () -> InstantSource.system().instant().plus(Duration.ofMinutes(minutes));
      try (GrpcOrdererClient client = client(peer, peer.crypto()::sign, clock)) {
        assertEnd(client, address(cluster, 0), blocksFrom(0), DeliveryEnd.BAD_REQUEST);
      }
    }
  }

  @FabricTest
  void othersThanMembersAreForbiddenToRead(OrdererCluster cluster) {
    try (GrpcOrdererClient client = client(cluster.peer(3))) {
      // the first orderer does not even accept its TLS certificate
      assertEnd(client, address(cluster, 1), blocksFrom(0), DeliveryEnd.FORBIDDEN);
      assertEnd(client, address(cluster, 0), blocksFrom(0), DeliveryEnd.UNREACHABLE);
    }
  }

  @FabricTest
  void signatureWithHighSIsForbidden(OrdererCluster cluster) {
    SigningPeer peer = cluster.peer(1);
    UnaryOperator<Bytes> highS = payload -> HighS.of(peer.crypto().sign(payload));
    try (GrpcOrdererClient client = client(peer, highS, InstantSource.system())) {
      assertEnd(client, address(cluster, 0), blocksFrom(0), DeliveryEnd.FORBIDDEN);
    }
  }

  @FabricTest
  void tlsHashCountsOnlyWhereClientCertificatesAreRequired(OrdererCluster cluster) {
    SigningPeer peer = cluster.peer(1);
    for (Bytes hash : List.of(Bytes.EMPTY, Bytes.utf8("other"))) {
      assertThat(statusFor(cluster.orderers().getFirst(), peer, hash))
          .isEqualTo(Status.BAD_REQUEST);
      assertThat(statusFor(cluster.orderers().getLast(), peer, hash)).isEqualTo(Status.UNKNOWN);
    }
  }

  /** What an orderer answers to a request with this hash; unknown if it sends a block. */
  private static Status statusFor(FabricOrderer orderer, SigningPeer peer, Bytes tlsHash) {
    DeliverCodec.Sender sender =
        new DeliverCodec.Sender(peer.self().identity(), tlsHash, peer.crypto()::sign);
    Bytes request = DeliverCodec.encode(blocksFrom(0), sender, Instant.now(), Bytes.utf8("nonce"));
    ManagedChannel channel =
        GrpcChannels.to(orderer.endpoint().port(), orderer.tlsRoot(), peer.member()).build();
    try {
      CompletableFuture<DeliverResponse> response = new CompletableFuture<>();
      AtomicBroadcastGrpc.newStub(channel)
          .deliver(GrpcChannels.firstResponse(response))
          .onNext(Envelope.parseFrom(request.toArray()));
      return response.orTimeout(20, TimeUnit.SECONDS).join().getStatus();
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    } finally {
      channel.shutdownNow();
    }
  }

  /** Fabric's orderers leave out the data since version 3. */
  @FabricTest
  void headersHaveTheSignaturesOfTheirBlocks(OrdererCluster cluster)
      throws InvalidProtocolBufferException {
    cluster.order(SMALL);
    Orderer orderer = address(cluster, 0);
    try (GrpcOrdererClient client = client(cluster.peer(1))) {
      int height = (int) cluster.height();
      client.deliver(-1, orderer, blocksFrom(0));
      client.deliver(-2, orderer, DeliverRequest.from(CHANNEL, 0, Content.HEADERS));
      client.request(-1, height);
      client.request(-2, height);
      List<Bytes> blocks = recorder.awaitBlocks(-1, height);
      List<Bytes> headers = recorder.awaitBlocks(-2, height);
      for (int i = 0; i < height; i++) {
        Block block = Block.parseFrom(blocks.get(i).toArray());
        Block header = Block.parseFrom(headers.get(i).toArray());
        boolean mayLackData = ConfigBlocks.read(blocks.get(i)).isEmpty();
        assertThat(header)
            .isEqualTo(
                mayLackData && !header.hasData() ? block.toBuilder().clearData().build() : block);
      }
    }
  }

  @FabricTest
  void nobodyReadsWithoutAMajorityOfOrderersButEverybodyAfterwards(OrdererCluster cluster) {
    cluster.order(SMALL);
    long next = cluster.height();
    List<FabricOrderer> stopped = cluster.orderers().subList(1, 3);
    try (GrpcOrdererClient client = client(cluster.peer(1))) {
      for (int number = 0; number < 3; number++) {
        client.deliver(number, address(cluster, number), blocksFrom(next - 1));
        client.request(number, 5);
        assertThat(recorder.awaitBlocks(number, 1)).hasSize(1);
      }

      stopped.forEach(FabricOrderer::stop);

      assertThat(recorder.awaitEnd(0).cause()).isEqualTo(DeliveryEnd.SERVICE_UNAVAILABLE);
      assertEnd(client, address(cluster, 0), blocksFrom(0), DeliveryEnd.SERVICE_UNAVAILABLE);
      assertEnd(client, address(cluster, 1), blocksFrom(0), DeliveryEnd.UNREACHABLE);

      stopped.forEach(FabricOrderer::start);
      cluster.order(SMALL);

      client.deliver(-1, address(cluster, 0), blocksFrom(next));
      client.request(-1, 1);
      assertThat(recorder.awaitBlocks(-1, 1)).hasSize(1);
    }
  }

  @FabricTest
  void onlyOrderersReadDuringMaintenance(OrdererCluster cluster)
      throws InvalidProtocolBufferException {
    Orderer orderer = address(cluster, 0);
    long next = cluster.height();
    Organization orderers = cluster.organization();
    try (GrpcOrdererClient peer = client(cluster.peer(1));
        GrpcOrdererClient other = client(cluster.orderer())) {
      peer.deliver(-1, orderer, blocksFrom(next));
      peer.request(-1, 2);

      cluster.configure(
          ConfigUpdateRequest.of(
              cluster.genesis(), maintenance(State.STATE_MAINTENANCE), orderers));

      // not even the block with which it begins
      assertThat(recorder.awaitEnd(-1).cause()).isEqualTo(DeliveryEnd.FORBIDDEN);
      assertEnd(peer, orderer, blocksFrom(0), DeliveryEnd.FORBIDDEN);
      other.deliver(-2, orderer, blocksFrom(next));
      other.request(-2, 1);
      Bytes begun = recorder.awaitBlocks(-2, 1).getFirst();

      cluster.configure(ConfigUpdateRequest.of(begun, maintenance(State.STATE_NORMAL), orderers));

      other.request(-2, 1);
      assertThat(recorder.awaitBlocks(-2, 1)).hasSize(1);
      peer.deliver(-3, orderer, blocksFrom(next));
      peer.request(-3, 2);
      assertThat(recorder.awaitBlocks(-3, 2)).startsWith(begun);
    }
  }
}
