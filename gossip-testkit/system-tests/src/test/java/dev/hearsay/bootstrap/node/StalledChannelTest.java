// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.inject.Module;
import dev.hearsay.application.base.Closer;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.bootstrap.Cli;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.configuration.PeerSettingsReader;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.crypto.block.BlockHeadline;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.peer.delivery.Stall.Cause;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.grpc.TestOrderer;
import dev.hearsay.ledger.peer.ChannelFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Puts a real node into each state in which a channel makes no progress, and checks everything that
 * reports the state. The nodes all start first, because some states take 30 s to be recognized.
 * {@link MonitoringFilesTest} checks that the metric raises an alert.
 */
@Timeout(300)
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
class StalledChannelTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final int SERVICE_UNAVAILABLE = 503;

  private final Closer closer = new Closer();
  private final HttpClient client = closer.register(HttpClient.newHttpClient());
  private final LogCapture log = closer.register(new LogCapture("hearsay.node"));
  private final Map<Cause, Network> networks = new EnumMap<>(Cause.class);
  private final Map<Cause, String> explanations = new EnumMap<>(Cause.class);

  /** A network whose first peer is about to stall. */
  private final class Network {
    private final int operations = TestPorts.next();
    private final String admin = "127.0.0.1:" + TestPorts.next();
    private final Path directory;
    private final NodeFolder folder;
    private final ChannelFile genesis;

    Network(Path directory) {
      this.directory = directory;
      this.folder =
          new NodeFolder(directory)
              .with("metrics.address", "127.0.0.1:" + operations)
              .with("hearsay.adminAddress", admin)
              .with("hearsay.dissemination", "prefix-tree-whole");
      this.genesis = folder.channels("mychannel").getFirst();
    }

    /** Returns the text that explains the stall. */
    String stall(Cause cause) throws IOException {
      return switch (cause) {
        case JOIN_BLOCK_UNUSABLE -> {
          Files.writeString(
              Files.createDirectory(directory.resolve("blocks")).resolve("a"), "text");
          folder.with("hearsay.channelDirectory", "blocks");
          start(List.of());
          yield "contains text";
        }
        case NOT_A_MEMBER -> {
          lead(SampleOrderer.sending(folder, genesis.block(), removal(folder.administrators())));
          yield "does not accept this node's organization";
        }
        case CANNOT_STORE -> {
          start(
              List.of(genesis),
              binder -> binder.bind(LedgerStore.class).toInstance(new FullDisk()));
          publish(admin, "1000");
          yield "No space left on device";
        }
        case BLOCK_REJECTED -> {
          Bytes unauthorized = removal(List.of(folder.administrators().getLast()));
          lead(SampleOrderer.sending(folder, genesis.block(), unauthorized));
          yield "/Channel/Application";
        }
        case BLOCK_TOO_LARGE -> {
          folder.with("peer.maxRecvMsgSize", "100000");
          start(List.of(genesis));
          folder.without("peer.maxRecvMsgSize");
          startSecondPeer(List.of(genesis));
          publish(folder.value("hearsay.adminAddress"), "200000");
          yield "increase the heap, or raise peer.maxRecvMsgSize";
        }
        case BLOCK_MISSING -> {
          start(List.of(genesis));
          var _ = startSecondPeer(List.of(genesis)).service().updateLedgerHeight(9, CHANNEL);
          yield "block 1 has not arrived, and the peers that report it have";
        }
        case NO_ORDERER -> {
          lead(SampleOrderer.answering(folder, DeliveryEnd.SERVICE_UNAVAILABLE));
          yield "127.0.0.1:";
        }
        case NO_PEERS -> {
          start(List.of(genesis));
          startSecondPeer(List.of());
          yield "is not a leader";
        }
      };
    }

    private NodeProcess start(List<ChannelFile> channels, Module... overrides) {
      return closer.register(
          NodeProcess.start(
              new PeerSettingsReader().read(folder.write("core.yaml")),
              NodeOptions.joining(channels),
              List.of(overrides)));
    }

    private void lead(TestOrderer orderer) {
      closer.register(orderer);
      folder.with("peer.gossip.orgLeader", "true");
      start(List.of(genesis));
    }

    private NodeProcess startSecondPeer(List<ChannelFile> channels) {
      folder
          .with("peer.gossip.bootstrap", folder.value("peer.gossip.endpoint"))
          .configureSecondPeer()
          .without("metrics.address")
          .with("hearsay.adminAddress", "127.0.0.1:" + TestPorts.next());
      return start(channels);
    }

    private void publish(String address, String size) {
      String orderer = folder.ordererOrganization().toString();
      var _ =
          Cli.run(
              "publish",
              "--admin=" + address,
              "--channel=mychannel",
              "--orderer=" + orderer,
              "--block-size=" + size,
              "--blocks=1");
    }

    /** Returns a block that removes the node's organization from the channel. */
    private Bytes removal(List<SigningIdentity> signers) {
      BlockHeadline head = BlockHeadline.of(genesis.block()).orElseThrow();
      return folder
          .blockMaker(CHANNEL)
          .after(head.number(), head.hash(), head.lastConfiguration())
          .configuring(
              NewConfigurations.after(genesis.block(), JoinAndLeaveTest::withoutFirstOrg, signers))
          .serialized();
    }

    HttpResponse<String> get(String path) throws IOException, InterruptedException {
      URI uri = URI.create("http://127.0.0.1:" + operations + path);
      return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
    }
  }

  /** A disk that has room only for the genesis block. */
  static final class FullDisk implements LedgerStore, Ledger {
    private volatile Optional<Bytes> genesis = Optional.empty();

    @Override
    public Ledger open(JoinBlock channel) {
      genesis = Optional.of(channel.block());
      return this;
    }

    @Override
    public boolean isOptional() {
      return true;
    }

    @Override
    public long first() {
      return 0;
    }

    @Override
    public long height() {
      return 1;
    }

    @Override
    public Optional<Bytes> configuration() {
      return genesis;
    }

    @Override
    public Optional<Bytes> read(long number) {
      return genesis.filter(block -> number == 0);
    }

    @Override
    public void append(long number, Bytes block, boolean configures) {
      throw new UncheckedIOException("No space left on device", new IOException());
    }

    @Override
    public void force() {}

    @Override
    public void close() {}
  }

  @BeforeAll
  void stallOneNodeForEachCause(@TempDir Path temporary) throws IOException {
    for (Cause cause : Cause.values()) {
      Network network = new Network(Files.createDirectory(temporary.resolve(cause.name())));
      networks.put(cause, network);
      explanations.put(cause, network.stall(cause));
    }
  }

  @AfterAll
  void stopNodes() {
    closer.close();
  }

  @ParameterizedTest
  @EnumSource
  void stallIsReportedEverywhereWithItsCause(Cause cause) throws Exception {
    Network network = Objects.requireNonNull(networks.get(cause));
    String explanation = Objects.requireNonNull(explanations.get(cause));
    String report = "makes no progress (" + cause + ")";

    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> network.get("/metrics").body().contains("stalled{cause=\"" + cause));

    HttpResponse<String> readiness = network.get("/readyz");
    assertThat(readiness.statusCode()).isEqualTo(SERVICE_UNAVAILABLE);
    assertThat(readiness.body()).contains(report, explanation);
    assertThat(Cli.run("channels", "--admin", network.admin).out()).contains(report, explanation);
    assertThat(log.lines()).anyMatch(line -> line.contains(report) && line.contains(explanation));
    assertThat(network.get("/healthz").statusCode()).as("a restart would not help").isEqualTo(200);
    if (cause != Cause.JOIN_BLOCK_UNUSABLE) {
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() ->
              assertThat(network.get("/metrics").body())
                  .contains(
                      "gossip_state_height{channel=\"mychannel\"} "
                          + (cause == Cause.NOT_A_MEMBER ? 2 : 1)));
    }
  }
}
