// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.service.Await;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.node.BlockTail;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.InlineListener;
import dev.hearsay.ledger.BlockLog;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import dev.hearsay.recording.Replay;
import dev.hearsay.recording.ReplayReport;
import dev.hearsay.testkit.memory.RecordingMetrics;
import dev.hearsay.wire.ProtobufCodec;
import dev.hearsay.wire.der.PemFile;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A process uses renewed files without a restart. */
@Tag("slow")
class NodeRenewalTest extends NodeFixture {

  // ---- nodes

  private static void renew(NodeProcess node) throws Exception {
    Await.result(node.renew(), TIMEOUT);
  }

  private static PkiId id(NodeProcess node) {
    return node.service().selfMembershipInfo().pkiId();
  }

  /** Waits until the only peer that a node knows is another one. */
  private static void awaitOnly(NodeProcess peer, NodeProcess node) {
    await()
        .atMost(TIMEOUT)
        .until(() ->
            node.service().peers().stream()
                .map(NetworkMember::pkiId)
                .toList()
                .equals(List.of(id(peer))));
  }

  // ---- membership

  /** The renewed node is the bootstrap peer of the other one, and has none itself. */
  @Test
  @Tag("smoke")
  void nodesFindEachOtherAgainAfterTheIdentityOfTheBootstrapPeerWasRenewed() throws Exception {
    try (NodeProcess first = start()) {
      configureFollower();
      try (NodeProcess other = start()) {
        awaitOnly(other, first);
        PkiId former = id(first);

        RenewedFiles.renewIdentity(folder.peer(0), folder.firstOrg());
        renew(first);

        assertThat(id(first)).isNotEqualTo(former);
        assertThat(first.introduction()).contains("as " + id(first) + " of Org1MSP");
        awaitOnly(first, other);
        awaitOnly(other, first);
      }
    }
  }

  @Test
  void othersDoNotMissANodeWhoseTlsCertificateIsRenewed() throws Exception {
    RecordingMetrics events = new RecordingMetrics();
    try (NodeProcess first = start()) {
      configureFollower();
      try (NodeProcess other = start(NodeOptions.joining(List.of()), events)) {
        awaitOnly(first, other);
        PkiId former = id(first);

        RenewedFiles.renewTls(folder.peer(0), folder.firstOrg());
        renew(first);
        awaitOnly(other, first);

        assertThat(id(first)).isEqualTo(former);
        awaitOnly(first, other);
        assertThat(events.count(GossipEvent.MemberDead.class)).isZero();
      }
    }
  }

  @Test
  void gaugesDerivedFromEventsStayCorrect() throws Exception {
    PrometheusGossipMetrics derived = new PrometheusGossipMetrics();
    GossipMetrics plugin = event -> derived.on(event); // Has a queue, like any other backend.
    try (NodeProcess first = start(NodeOptions.joining(List.of()), plugin)) {
      configureFollower();
      try (NodeProcess other = start()) {
        awaitOnly(other, first);
        RenewedFiles.renewTls(folder.peer(0), folder.firstOrg());
        renew(first);
        awaitOnly(other, first);
      }
      RenewedFiles.renewTls(folder.peer(0), folder.firstOrg());
      renew(first);

      Set<String> gauges =
          Set.of("gossip_comm_links", "gossip_identities", "gossip_membership_members");
      assertThat(derived.registry().scrape(gauges::contains))
          .hasSameSizeAs(gauges)
          .flatMap(gauge -> ((GaugeSnapshot) gauge).getDataPoints())
          .allMatch(point -> point.getValue() == 0);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"grpc", "tcp"})
  void portThatTheSystemHasChosenStaysTheSame(String transport) throws Exception {
    folder.with("hearsay.transport", transport).with("peer.listenAddress", "127.0.0.1:0");
    try (NodeProcess node = start()) {
      String address = node.introduction().replaceFirst(" as .*", "");
      assertThat(address).doesNotEndWith(":0");

      RenewedFiles.renewTls(folder.peer(0), folder.firstOrg());
      renew(node);

      assertThat(node.introduction()).startsWith(address + " as ");
    }
  }

  @Test
  void nodeKeepsItsIdentityWhileTheNewFilesDoNotFit() throws Exception {
    try (NodeProcess node = start()) {
      PkiId former = id(node);
      Path keystore = folder.peer(0).mspFolder().resolve("keystore");
      NodeFolder.replace(keystore, folder.peer(1).mspFolder().resolve("keystore"));

      renew(node);

      assertThat(id(node)).isEqualTo(former);
      assertThat(node.service().view().stopped()).isFalse();
      assertThat(node.termination().toCompletableFuture()).isNotDone();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"grpc", "tcp"})
  void nodeKeepsRunningBetweenTheFilesOfEachPair(String transport) throws Exception {
    folder.with("hearsay.transport", transport);
    Path msp = folder.peer(0).mspFolder();
    Path certificate = msp.resolve("signcerts/" + folder.peer(0).name() + "-cert.pem");
    Path key = msp.resolve("keystore/priv_sk");
    Path tls = folder.peer(0).tlsFolder();
    List<Path> files =
        List.of(certificate, key, tls.resolve("server.crt"), tls.resolve("server.key"));
    try (NodeProcess node = start()) {
      for (List<Path> order : List.of(files, files.reversed())) {
        PkiId former = id(node);
        List<byte[]> old = order.stream().map(file -> PemFile.read(file).toArray()).toList();
        RenewedFiles.renewIdentity(folder.peer(0), folder.firstOrg());
        RenewedFiles.renewTls(folder.peer(0), folder.firstOrg());
        List<byte[]> renewed = order.stream().map(file -> PemFile.read(file).toArray()).toList();
        for (int i = 0; i < order.size(); i++) {
          Files.write(order.get(i), old.get(i));
        }

        for (int i = 0; i < order.size(); i++) {
          Files.write(order.get(i), renewed.get(i));
          renew(node);
          assertThat(node.hasFailed()).isFalse();
        }

        assertThat(id(node)).isNotEqualTo(former);
      }
    }
  }

  // ---- in the middle of a renewal

  /** Holds a renewal while the old node has stopped and the new one is joining its channel. */
  private static final class Gate implements InlineListener {
    private final AtomicInteger joins = new AtomicInteger();
    private final CompletableFuture<Void> reached = new CompletableFuture<>();
    private final CompletableFuture<Void> opened = new CompletableFuture<>();

    @Override
    public void on(GossipEvent event) {
      if (event instanceof GossipEvent.ChannelConfigured && joins.incrementAndGet() == 2) {
        reached.complete(null);
        opened.join();
      }
    }

    /** Opens the gate once a thread is waiting inside the given package or method. */
    void openWhenWaitingIn(String method) {
      try {
        await()
            .atMost(TIMEOUT)
            .until(() ->
                Thread.getAllStackTraces().entrySet().stream()
                    .filter(thread -> thread.getKey().getState() != Thread.State.RUNNABLE)
                    .anyMatch(thread -> Arrays.toString(thread.getValue()).contains(method)));
      } finally {
        opened.complete(null);
      }
    }
  }

  private CompletionStage<Void> renewUntil(Gate gate, NodeProcess node) {
    RenewedFiles.renewIdentity(folder.peer(0), folder.firstOrg());
    CompletionStage<Void> renewal = node.renew();
    assertThat(gate.reached).succeedsWithin(TIMEOUT);
    return renewal;
  }

  @ParameterizedTest
  @ValueSource(strings = {"publish", "join", "leave"})
  void adminRequestWaitsForTheNewNode(String request) throws InterruptedException {
    Gate gate = new Gate();
    Endpoint address = chooseAdminAddress();
    ChannelFile other = genesis("other");
    try (NodeProcess node = start(NodeOptions.joining(List.of(genesis("mychannel"))), gate);
        AdminClient admin = new AdminClient(address)) {
      CompletionStage<Void> renewal = renewUntil(gate, node);
      Thread.ofPlatform().start(() -> gate.openWhenWaitingIn("dev.hearsay.http."));

      switch (request) {
        case "publish" -> admin.publish(CHANNEL, folder.blockMaker(CHANNEL).next(100).serialized());
        case "join" -> admin.join(other.channel(), other.block());
        default -> admin.leave(CHANNEL);
      }

      assertThat(gate.opened).isDone();
      assertThat(renewal).succeedsWithin(TIMEOUT);
      switch (request) {
        case "publish" -> awaitHeight(node, 2);
        case "join" -> assertThat(node.service().view().channel(other.channel())).isPresent();
        default -> assertThat(node.service().view().channel(CHANNEL)).isEmpty();
      }
    }
  }

  @Test
  void shutdownWaitsForTheNewNodeAndStopsIt() {
    Gate gate = new Gate();
    ChannelFile channel = genesis("mychannel");
    NodeProcess node = start(NodeOptions.joining(List.of(channel)), gate);
    PkiId former = id(node);
    CompletionStage<Void> renewal = renewUntil(gate, node);
    Thread.ofPlatform().start(() -> gate.openWhenWaitingIn("NodeProcess.close"));

    node.close();

    assertThat(renewal).succeedsWithin(TIMEOUT);
    assertThat(node.termination()).succeedsWithin(TIMEOUT);
    assertThat(id(node)).isNotEqualTo(former);
    assertThat(node.service().view().stopped()).isTrue();
    start(channel).close(); // The port and the ledger are free.
  }

  // ---- blocks

  @Test
  void blockLogContinuesAndNoBlockIsPrintedTwice() throws Exception {
    BlockMaker maker = folder.blockMaker(CHANNEL);
    Path log = temporary.resolve("blocks.log");
    ChannelFile channel = genesis("mychannel");
    List<String> lines = new CopyOnWriteArrayList<>();
    Endpoint address = chooseAdminAddress();
    try (NodeProcess publisher = start(genesis("mychannel"));
        AdminClient admin = new AdminClient(address)) {
      configureFollower();
      NodeOptions options =
          new NodeOptions(List.of(channel), log, null, List.of(new BlockTail(lines::add)));
      try (NodeProcess follower = start(options)) {
        admin.publish(CHANNEL, maker.next(100).serialized());
        await().atMost(TIMEOUT).until(() -> lines.size() == 1);

        RenewedFiles.renewIdentity(folder.peer(1), folder.firstOrg());
        renew(follower);
        admin.publish(CHANNEL, maker.next(100).serialized());
        await().atMost(TIMEOUT).until(() -> lines.size() == 2);

        awaitOnly(follower, publisher);
      }
    }
    assertThat(lines)
        .extracting(line -> line.substring(0, 12))
        .containsExactly("mychannel #1", "mychannel #2");
    try (BlockLog reopened = BlockLog.open(log, 1)) {
      assertThat(reopened.height()).isEqualTo(3);
    }
  }

  @Test
  void publishedBlocksThatNoPeerHasYetAreNotLost() throws Exception {
    Endpoint address = chooseAdminAddress();
    try (NodeProcess publisher = start(genesis("mychannel"));
        AdminClient admin = new AdminClient(address)) {
      admin.publish(CHANNEL, folder.blockMaker(CHANNEL).next(100).serialized());

      RenewedFiles.renewIdentity(folder.peer(0), folder.firstOrg());
      renew(publisher);

      assertThat(admin.ledger(CHANNEL).height()).isEqualTo(2);
      configureFollower();
      try (NodeProcess follower = start(genesis("mychannel"))) {
        awaitHeight(follower, 2);
      }
    }
  }

  // ---- recordings

  @Test
  void eachNodeOfAProcessHasARecordingOfItsOwn() throws Exception {
    Path recording = temporary.resolve("node.rec");
    try (NodeProcess node = start(new NodeOptions(List.of(), null, recording, List.of()))) {
      RenewedFiles.renewIdentity(folder.peer(0), folder.firstOrg());
      renew(node);
    }

    for (Path file : List.of(recording, temporary.resolve("node.rec.2"))) {
      assertThat(Replay.of(file, new ProtobufCodec(), Replay.ALL)).matches(ReplayReport::isSame);
    }
  }

  // ---- failure

  @Test
  void processEndsWithTheReasonIfTheNewNodeCannotStart() throws Exception {
    AtomicInteger joins = new AtomicInteger();
    // Only this error stops a node, and only an inline listener throws it during the join.
    InlineListener failing =
        event -> {
          if (event instanceof GossipEvent.ChannelConfigured && joins.incrementAndGet() == 2) {
            throw new OutOfMemoryError("planted");
          }
        };
    try (NodeProcess node = start(NodeOptions.joining(folder.channels("mychannel")), failing)) {
      RenewedFiles.renewIdentity(folder.peer(0), folder.firstOrg());
      var _ = node.renew();

      assertThat(node.termination().toCompletableFuture())
          .failsWithin(TIMEOUT)
          .withThrowableThat()
          .withMessageContaining("cannot continue with its new keys and certificates");
    }
  }
}
