// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.ledger.BlockLog;
import dev.hearsay.application.recording.Replay;
import dev.hearsay.application.recording.ReplayReport;
import dev.hearsay.application.service.Await;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.node.BlockTail;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.port.InlineListener;
import dev.hearsay.ledger.ChannelFile;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import dev.hearsay.testkit.memory.RecordingMetrics;
import dev.hearsay.wire.ProtobufCodec;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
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
    try (NodeProcess first = start(NodeOptions.joining(List.of()), derived::on)) {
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
  @ValueSource(strings = {"grpc", "tls-socket"})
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
      var ignored = node.renew();

      assertThat(node.termination().toCompletableFuture())
          .failsWithin(TIMEOUT)
          .withThrowableThat()
          .withMessageContaining("cannot continue with its new keys and certificates");
    }
  }
}
