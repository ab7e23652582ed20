// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.Networks.ORG2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.CopyCheck;
import dev.hearsay.application.service.ForkedBlockException;
import dev.hearsay.application.service.GapPolicy;
import dev.hearsay.domain.block.serve.BlockDigests;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.testkit.simulation.Networks;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationSettings;
import dev.hearsay.wire.ProtobufCodec;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every confirmed block is in as many stores as the writer has asked for. */
@Tag("slow")
final class ConfirmedWritesTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");

  /** The longest latency, which is far below the emitter's delay of 10 ms. */
  private static final Duration HOP = Duration.ofNanos(100_000);

  /** How the nodes show which block they have. */
  enum Proof {
    HASH,
    /** The crypto adapter has no hashes. */
    DIGEST_OF_BYTES,
    /** The nodes do without Hearsay's extensions, as Fabric peers do. */
    READ_BACK
  }

  private static final class Network {
    final Simulation simulation;
    final List<FollowedMember> members = new ArrayList<>();
    final ChannelConfig config;
    final Proof proof;
    int entries;

    Network(long seed, Proof proof, int localNodes, int remoteNodes) {
      this(seed, proof, localNodes, remoteNodes, PushSettings.defaults());
    }

    Network(long seed, Proof proof, int localNodes, int remoteNodes, PushSettings push) {
      this.proof = proof;
      var settings =
          new SimulationSettings(
              seed, HOP.dividedBy(2), HOP, HOP, NodeSettings.defaults().with(push));
      simulation = new Simulation(settings, new ProtobufCodec(), List.of(ORG1, ORG2));
      Map<OrgId, List<Endpoint>> anchors = new LinkedHashMap<>();
      anchors.put(ORG1, List.of(Simulation.externalEndpoint("peer0")));
      anchors.put(ORG2, List.of(Simulation.externalEndpoint("peer" + localNodes)));
      var chain =
          new OrderedChain(simulation.authority(), CHANNEL, anchors, /* omitsLast= */ false);
      config = chain.joinBlock(0).config();
      for (int index = 0; index < localNodes + remoteNodes; index++) {
        members.add(newMember(simulation.add("peer" + index, index < localNodes ? ORG1 : ORG2)));
      }
      members.forEach(this::start);
      simulation.run(Duration.ofSeconds(15));
    }

    private FollowedMember newMember(SimulatedNode node) {
      FollowedMember member = new FollowedMember(simulation, node);
      node.configureFeatures(features -> features.extendsBlocks = proof != Proof.READ_BACK);
      if (proof == Proof.DIGEST_OF_BYTES) {
        member.cryptoWrapper = Network::withoutHashes;
        node.wrapCrypto(Network::withoutHashes);
      }
      return member;
    }

    private static MessageCryptoService withoutHashes(MessageCryptoService crypto) {
      return new ForwardingCryptoService(crypto) {
        @Override
        public BlockLink linkOf(Bytes block) {
          return BlockLink.UNKNOWN;
        }
      };
    }

    void start(FollowedMember member) {
      member.node.start();
      members.stream()
          .filter(other -> other != member && other.node.org().equals(member.node.org()))
          .forEach(other -> simulation.bootstrap(member.node, other.node));
      member.follow(config, GapPolicy.waitForEveryBlock());
      simulation.run(Duration.ofMillis(100));
    }

    /** Publishes a new entry after the writer's last block, and returns whether it is stored. */
    boolean publish(FollowedMember writer) {
      long number = writer.store.height();
      Bytes previous = writer.store.read(number - 1).orElse(Bytes.EMPTY);
      OrgId orderer = config.ordererOrgs().getFirst().org();
      Bytes entry = Bytes.utf8("entry " + entries++);
      Bytes block =
          simulation.authority().newOrderedBlock(CHANNEL, number, previous, orderer, 0, entry);
      var stored = writer.publish(number, block).toCompletableFuture();
      var _ = simulation.runUntil(stored::isDone, Duration.ofSeconds(1));
      return stored.isDone() && !stored.isCompletedExceptionally();
    }

    /** Waits as {@code awaitCopies} does, and checks the stores at the moment of a confirmation. */
    CopyCheck awaitCopies(FollowedMember writer, int peers, Duration timeout) {
      long number = writer.run().channel().height() - 1;
      Optional<Bytes> block = writer.store.read(number);
      var created = writer.run().channel().checkCopies(peers).toCompletableFuture();
      assertThat(simulation.runUntil(created::isDone, Duration.ofSeconds(1))).isPresent();
      CopyCheck check = created.join();
      long polls = timeout.dividedBy(CopyCheck.POLL_INTERVAL);
      for (long poll = 0; poll < polls && !check.isConfirmed(); poll++) {
        check.poll();
        var _ = simulation.runUntil(check::isConfirmed, CopyCheck.POLL_INTERVAL);
      }
      if (check.isConfirmed()) {
        assertThat(members)
            .as("the peers with confirmed block %s", number)
            .filteredOn(peer -> peer != writer && peer.store.read(number).equals(block))
            .hasSizeGreaterThanOrEqualTo(peers);
      }
      return check;
    }

    void replaceStore(int index) {
      members.get(index).kill();
      members.set(index, newMember(members.get(index).node));
    }

    /** Restarts a node without a store. It does not announce its new height. */
    void restartWithBlockInMemory(int index, long number, Bytes block) {
      replaceStore(index);
      SimulatedNode node = members.get(index).node;
      node.start();
      node.command(new Command.JoinChannel(config));
      var _ =
          node.discardOutbound(
              sent -> simulation.decode(sent).content() instanceof Content.StateInfo);
      simulation.run(Duration.ofMillis(100));
      node.command(simulation.gossip(CHANNEL, number, block));
    }
  }

  static LongStream manySeeds() {
    return LongStream.rangeClosed(100, 400);
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("manySeeds")
  void everySeedKeepsItsConfirmedBlocks(long seed) {
    writersCrashLoseTheirStoresAndTakeOver(seed);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9})
  void writersCrashLoseTheirStoresAndTakeOver(long seed) {
    Random random = new Random(seed);
    Network network = new Network(seed, Proof.values()[(int) (seed % 3)], 3, random.nextInt(3));
    int writer = 0;
    int confirmed = 0;
    for (int step = 0; step < 25; step++) {
      FollowedMember current = network.members.get(writer);
      if (network.publish(current)) {
        int peers = 1 + random.nextInt(2);
        boolean isConfirmed =
            network.awaitCopies(current, peers, Duration.ofSeconds(6)).isConfirmed();
        confirmed += isConfirmed ? 1 : 0;
      }
      int victim = random.nextInt(network.members.size());
      FollowedMember member = network.members.get(victim);
      switch (random.nextInt(step < 2 ? 1 : 7)) {
        case 1 -> member.isStoreFailing = !member.isStoreFailing;
        case 2 -> writer = victim;
        case 3 -> {
          member.isStoreFailing = false;
          member.node.kill();
          var _ = victim != writer && network.publish(current);
          network.start(member);
          writer = random.nextBoolean() ? victim : writer;
        }
        case 4 -> {
          network.replaceStore(victim);
          network.start(network.members.get(victim));
          network.members.get(victim).isStoreFailing = random.nextBoolean();
        }
        default -> {}
      }
    }
    assertThat(confirmed).isGreaterThanOrEqualTo(2);
  }

  @ParameterizedTest
  @EnumSource
  void peerWithAnotherBlockIsAForkUnlessEnoughOthersConfirm(Proof proof) {
    Network network = new Network(1, proof, 3, 0);
    FollowedMember stale = network.members.get(0);
    FollowedMember writer = network.members.get(1);
    FollowedMember reader = network.members.get(2);
    List.of(writer, reader).forEach(FollowedMember::kill);
    assertThat(network.publish(stale)).isTrue();
    stale.kill();
    List.of(writer, reader).forEach(network::start);
    assertThat(network.publish(writer)).isTrue();
    assertThat(network.awaitCopies(writer, 1, Duration.ofSeconds(30)).isConfirmed()).isTrue();
    network.start(stale);

    CopyCheck both = network.awaitCopies(writer, 2, Duration.ofSeconds(30));

    assertThatThrownBy(both::fail)
        .isInstanceOf(ForkedBlockException.class)
        .hasMessageContainingAll("is not confirmed", "only 1 of 2 peers", "peer0");
    assertThat(network.awaitCopies(writer, 1, Duration.ofSeconds(30)).isConfirmed()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void checksOfOneBlockDoNotDisplaceEachOther(Proof proof) {
    Network network = new Network(1, proof, 2, 0);
    FollowedMember writer = network.members.getFirst();
    FollowedMember peer = network.members.getLast();
    peer.isStoreFailing = proof != Proof.READ_BACK;
    assertThat(network.publish(writer)).isTrue();
    network.simulation.run(Duration.ofSeconds(10));
    var created = Stream.generate(() -> writer.run().channel().checkCopies(1)).limit(3).toList();
    network.simulation.run(Duration.ofSeconds(1));
    List<CopyCheck> checks = created.stream().map(it -> it.toCompletableFuture().join()).toList();

    checks.forEach(CopyCheck::poll);
    network.simulation.run(Duration.ofSeconds(1));
    peer.isStoreFailing = false;

    network.simulation.run(Duration.ofSeconds(5));
    assertThat(checks).allMatch(CopyCheck::isConfirmed);
  }

  /** The writer still knows the height from the peer's previous run. */
  @ParameterizedTest
  @EnumSource
  void restartedPeerDoesNotCountWhileTheBlockIsOnlyInItsMemory(Proof proof) {
    Network network = new Network(1, proof, 2, 0);
    FollowedMember writer = network.members.getFirst();
    assertThat(network.publish(writer)).isTrue();
    network.simulation.run(Duration.ofSeconds(10));
    network.restartWithBlockInMemory(1, 1, writer.store.read(1).orElseThrow());

    CopyCheck check = network.awaitCopies(writer, 1, Duration.ofSeconds(20));

    assertThatThrownBy(check::fail).isInstanceOf(TimeoutException.class);
  }

  /** The peer's first run has shown its incarnation, and has announced the second block. */
  @Test
  void earlierConfirmationDoesNotVouchForARestartedPeer() {
    Network network = new Network(1, Proof.READ_BACK, 2, 0);
    FollowedMember writer = network.members.getFirst();
    assertThat(network.publish(writer)).isTrue();
    assertThat(network.awaitCopies(writer, 1, Duration.ofSeconds(10)).isConfirmed()).isTrue();
    assertThat(network.publish(writer)).isTrue();
    network.simulation.run(Duration.ofSeconds(10));
    network.restartWithBlockInMemory(1, 2, writer.store.read(2).orElseThrow());

    CopyCheck check = network.awaitCopies(writer, 1, Duration.ofSeconds(20));

    assertThatThrownBy(check::fail).isInstanceOf(TimeoutException.class);
  }

  /** A request can wait in the writer's send queue until the peer is back. */
  @Test
  void blockThatALaterRunReturnsDoesNotCount() {
    Network network = new Network(1, Proof.READ_BACK, 2, 0);
    FollowedMember writer = network.members.getFirst();
    assertThat(network.publish(writer)).isTrue();
    network.simulation.run(Duration.ofSeconds(10));
    Bytes block = writer.store.read(1).orElseThrow();
    CompletableFuture<Void> peerIsBack = new CompletableFuture<>();
    MessageCryptoService crypto = writer.node.crypto();
    ChannelGossip delayed = fetchingAfter(peerIsBack, writer.run().gossip());
    CopyCheck check = new CopyCheck(delayed, crypto, 1, BlockDigests.of(block, crypto), 1);
    check.poll();
    network.simulation.run(Duration.ofSeconds(1));
    network.restartWithBlockInMemory(1, 1, block);
    network.simulation.run(Duration.ofSeconds(10));

    peerIsBack.complete(null);
    network.simulation.run(Duration.ofSeconds(10));

    assertThat(check.isConfirmed()).isFalse();
  }

  private static ChannelGossip fetchingAfter(CompletionStage<Void> gate, ChannelGossip node) {
    InvocationHandler handler =
        (_, method, arguments) ->
            method.getName().equals("fetch")
                ? gate.thenCompose(
                    _ -> node.fetch((PeerAddress) arguments[0], (RemoteStateRequest) arguments[1]))
                : method.invoke(node, arguments);
    Class<?>[] types = {ChannelGossip.class};
    return (ChannelGossip) Proxy.newProxyInstance(types[0].getClassLoader(), types, handler);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 8})
  void readingBackStaysWithinThePeersRateLimits(int nodes) {
    Network network = new Network(nodes, Proof.READ_BACK, nodes, 0);
    FollowedMember writer = network.members.getFirst();

    for (int block = 0; block < 30; block++) {
      assertThat(network.publish(writer)).isTrue();
      assertThat(network.awaitCopies(writer, 1, Duration.ofSeconds(1)).isConfirmed()).isTrue();
    }

    assertThat(network.members)
        .flatMap(member -> Networks.rejections(member.node))
        .doesNotContain(Rejection.OVERLOADED);
  }

  /** Each block follows the previous one at once, so Fabric's push would batch it. */
  @ParameterizedTest
  @CsvSource({"prefix-tree, 2, 1", "prefix-tree, 20, 19", "fabric-push, 3, 2", "fabric-push, 9, 5"})
  void confirmationWaitsForNoTimer(String strategy, int nodes, int peers) {
    PushSettings push = PushSettings.defaults().withStrategy(strategy);
    Network network = new Network(nodes, Proof.HASH, nodes, 0, push);
    FollowedMember writer = network.members.getFirst();
    Duration start = network.simulation.elapsed();

    for (int block = 0; block < 20; block++) {
      assertThat(network.publish(writer)).isTrue();
      assertThat(network.awaitCopies(writer, peers, Duration.ofSeconds(1)).isConfirmed()).isTrue();
    }

    assertThat(network.simulation.elapsed().minus(start).dividedBy(20))
        .isLessThan(HOP.multipliedBy(15));
  }

  @Test
  void otherOrganizationConfirmsWithoutWaitingForTheNextAnnouncement() {
    Network network = new Network(1, Proof.HASH, 1, 1);
    FollowedMember writer = network.members.getFirst();
    // The other organization first waits for a source of its own.
    assertThat(network.publish(writer)).isTrue();
    assertThat(network.awaitCopies(writer, 1, Duration.ofSeconds(30)).isConfirmed()).isTrue();
    Duration start = network.simulation.elapsed();

    for (int block = 0; block < 20; block++) {
      assertThat(network.publish(writer)).isTrue();
      assertThat(network.awaitCopies(writer, 1, Duration.ofSeconds(5)).isConfirmed()).isTrue();
    }

    assertThat(network.simulation.elapsed().minus(start).dividedBy(20))
        .isLessThan(Duration.ofMillis(15));
  }
}
