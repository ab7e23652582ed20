// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.service.Await;
import dev.hearsay.bootstrap.Cli;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.configuration.PeerSettings.HardwareModule;
import dev.hearsay.bootstrap.configuration.PeerSettingsReader;
import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.bootstrap.embed.NodeBuilder;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.msp.PrivateKeySource.Found;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.fixtures.process.CommandResult;
import dev.hearsay.peer.operate.CredentialRenewal;
import dev.hearsay.pkcs11.SoftHsm;
import dev.hearsay.pkcs11.TokenKey;
import dev.hearsay.pkcs11.TokenSettings;
import dev.hearsay.pkcs11.WithSoftHsm;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.helpers.NOPLogger;

/** Nodes whose private key is in an HSM. */
@WithSoftHsm
@Tag("slow")
class HsmKeysTest extends NodeFixture {

  @BeforeEach
  void configure() {
    folder
        .with("peer.gossip.aliveTimeInterval", "200ms")
        .with("peer.gossip.aliveExpirationTimeout", "2s")
        .with("peer.BCCSP.Default", "PKCS11")
        .with("peer.BCCSP.PKCS11.Library", SoftHsm.library())
        .with("peer.BCCSP.PKCS11.Label", SoftHsm.TOKEN)
        .with("peer.BCCSP.PKCS11.Pin", SoftHsm.PIN);
  }

  @Test
  void nodeReportsThatItsHsmIsDisconnectedAndRecovers() throws Exception {
    SoftHsm.moveKey(folder.peer(0).mspFolder());
    SoftHsm.moveKey(folder.peer(1).mspFolder());
    String channel = folder.channel("mychannel");
    int port = TestPorts.next();
    folder.with("metrics.address", "127.0.0.1:" + port);
    CopyOnWriteArrayList<String> failures = new CopyOnWriteArrayList<>();
    try (LogCapture log = new LogCapture("hearsay.node");
        NodeProcess first =
            StartedNode.of(
                folder.write("core.yaml"),
                channel,
                event -> {
                  if (event instanceof GossipEvent.SigningFailed(String detail)) {
                    failures.add(detail);
                  }
                })) {
      configureFollower();
      try (NodeProcess second = start(genesis("mychannel"))) {
        await().atMost(TIMEOUT).until(() -> knows(second));

        assertThat(health(port)).startsWith("200 ");

        SoftHsm.setConnected(false);
        try {
          await().atMost(TIMEOUT).until(() -> !failures.isEmpty() && !knows(second));
          assertThat(health(port)).startsWith("503 ").contains("cannot sign");
          assertThat(ScrapedMetrics.of(port).value("gossip_signing_failures_total")).isPositive();
        } finally {
          SoftHsm.setConnected(true);
        }

        await().atMost(TIMEOUT).until(() -> knows(second) && knows(first));
        await().atMost(TIMEOUT).until(() -> health(port).startsWith("200 "));
        assertThat(failures.getFirst()).startsWith("signing failed: ").doesNotContain(SoftHsm.PIN);
        assertThat(log.contains("ERROR cannot sign with this node's key: signing failed: ", 1))
            .isTrue();
        assertThat(log.contains(SoftHsm.PIN, 1)).isFalse();
      }
    }
  }

  private static String health(int port) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/healthz")).build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
      return response.statusCode() + " " + response.body();
    }
  }

  private static boolean knows(NodeProcess node) {
    return node.service().peers().size() == 1;
  }

  /** A leader without peers signs nothing but its requests to orderers. */
  @Test
  void requestToAnOrdererThatCannotBeSignedIsReported() throws Exception {
    SoftHsm.moveKey(folder.peer(0).mspFolder());
    int port = TestPorts.next();
    folder.with("metrics.address", "127.0.0.1:" + port).with("peer.gossip.orgLeader", "true");
    useSilentOrderer();
    try (LogCapture log = new LogCapture("dev.hearsay.peer.delivery");
        NodeProcess _ = start(genesis("mychannel"))) {
      // Wait for the signatures of the start, so that the failure below is not one of theirs.
      awaitLog(log, "is not sending blocks", 1);
      SoftHsm.setConnected(false);
      try {
        await().atMost(TIMEOUT).until(() -> health(port).startsWith("503 "));
      } finally {
        SoftHsm.setConnected(true);
      }

      await().atMost(TIMEOUT).until(() -> health(port).startsWith("200 "));
    }
  }

  @Test
  void renewedCertificateHasItsKeyInTheHsm() throws Exception {
    Path msp = folder.peer(0).mspFolder();
    SoftHsm.moveKey(msp);
    try (NodeProcess node = start(genesis("mychannel"))) {
      PkiId former = node.service().selfMembershipInfo().pkiId();

      RenewedFiles.renewIdentity(folder.peer(0), folder.firstOrg());
      SoftHsm.moveKey(msp);
      Await.result(node.renew(), TIMEOUT);

      assertThat(node.service().selfMembershipInfo().pkiId()).isNotEqualTo(former);
    }
  }

  @Test
  void keyMayReachTheHsmAfterItsCertificate() throws IOException {
    Path msp = folder.peer(0).mspFolder();
    Path other = folder.peer(1).mspFolder();
    SoftHsm.moveKey(msp);
    TokenSettings token = new TokenSettings(SoftHsm.library(), SoftHsm.TOKEN, SoftHsm.PIN);
    HsmKeys keys = new HsmKeys(new HardwareModule(token, ski -> ski));
    SignatureProvider provider = SignatureProvider.select(ProviderPreference.AUTO);
    List<BcCrypto> taken = new ArrayList<>();
    try (CredentialWatcher watcher =
        new CredentialWatcher(
            new CredentialFiles(new PeerSettingsReader().read(folder.write("core.yaml"))),
            Clock.systemUTC(),
            () -> {
              BcCrypto crypto =
                  BcCrypto.open(CryptoSettings.of(msp, "Org1MSP"), keys, provider, Instant.now());
              return () -> taken.add(crypto);
            },
            failure -> {})) {
      Files.write(
          msp.resolve("signcerts/" + folder.peer(0).name() + "-cert.pem"),
          Files.readAllBytes(other.resolve("signcerts/" + folder.peer(1).name() + "-cert.pem")));
      watcher.poll();
      watcher.poll();
      assertThat(taken).isEmpty();

      SoftHsm.moveKey(other);
      for (int poll = 0; poll < CredentialRenewal.POLLS_BEFORE_WARNING; poll++) {
        watcher.poll();
      }

      assertThat(taken).hasSize(1);
    }
  }

  @Test
  void renewalThatFailedBecauseTheHsmWasUnavailableIsRetried() {
    Bytes id = Bytes.hex(SoftHsm.moveKey(folder.peer(0).mspFolder()));
    TokenSettings token = new TokenSettings(SoftHsm.library(), SoftHsm.TOKEN, SoftHsm.PIN);
    HsmKeys keys = new HsmKeys(new HardwareModule(token, ski -> ski));
    List<Found> taken = new ArrayList<>();
    CredentialRenewal renewal =
        new CredentialRenewal(
            Bytes.utf8("old"),
            () -> Bytes.utf8("new"),
            () -> {
              Found key = keys.find(id);
              return () -> taken.add(key);
            },
            KeyOutage::caused,
            NOPLogger.NOP_LOGGER);
    SoftHsm.setConnected(false);
    try {
      renewal.poll();
      renewal.poll();
    } finally {
      SoftHsm.setConnected(true);
    }
    assertThat(taken).isEmpty();

    for (int look = 0; look < CredentialRenewal.POLLS_BEFORE_WARNING; look++) {
      renewal.poll();
    }

    assertThat(taken).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"node", "check", "doctor"})
  void unavailableHsmIsNotAnInvalidConfiguration(String command) {
    SoftHsm.moveKey(folder.peer(0).mspFolder());
    String configuration = config();
    SoftHsm.setConnected(false);
    try {
      CommandResult result = Cli.run(command, "--config", configuration);

      assertThat(result.exitCode()).isEqualTo(1);
      assertThat(result.err().lines())
          .singleElement()
          .asString()
          .startsWith("hearsay: ")
          .contains("check the HSM")
          .doesNotContain(SoftHsm.PIN);
    } finally {
      SoftHsm.setConnected(true);
    }
  }

  /**
   * SoftHSM blocks in {@code C_Initialize} while another process has locked a token's file. Its
   * configuration file is a pipe, which shows when that call has begun. SoftHSM must not block on
   * the pipe itself, because with a recent glibc, no process can exit while it is in {@code fgets}.
   */
  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs mkfifo")
  void nodeCanBeStoppedWhileItsHsmBlocksTheStart() throws Exception {
    Path pipe = temporary.resolve("softhsm2.conf");
    ChildProcess.of("mkfifo", pipe.toString()).run().expectSuccess();
    Path tokens = temporary.resolve("tokens");
    Path file = Files.createDirectories(tokens.resolve("locked")).resolve("generation");
    try (FileChannel token = FileChannel.open(Files.createFile(file), StandardOpenOption.WRITE);
        FileLock _ = token.lock();
        ChildProcess node =
            Cli.process("node", "--config", config())
                .environment(Map.of("SOFTHSM2_CONF", pipe.toString()))
                .start()) {
      try (OutputStream configuration = openOnceItIsRead(pipe)) {
        configuration.write(
            ("directories.tokendir = " + tokens + "\n").getBytes(StandardCharsets.UTF_8));
      }
      if (OS.LINUX.isCurrentOs()) {
        await().atMost(TIMEOUT).until(() -> isWaitingForALock(node));
      }

      node.terminate();

      assertThat(node.awaitExit()).as(node.output()).isZero();
    }
  }

  private static boolean isWaitingForALock(ChildProcess process) throws IOException {
    return Files.readAllLines(Path.of("/proc/locks")).stream()
        .anyMatch(line -> line.contains("->") && line.contains(" " + process.handle().pid() + " "));
  }

  private static OutputStream openOnceItIsRead(Path pipe) throws Exception {
    FutureTask<OutputStream> opening = new FutureTask<>(() -> Files.newOutputStream(pipe));
    Thread.ofPlatform().daemon().start(opening);
    return opening.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  @Test
  @Tag("smoke")
  void embeddedNodeUsesAKeyThatNobodyCanRead() {
    Member member = folder.peer(0);
    String id = SoftHsm.moveKey(member.mspFolder());
    TokenSettings token = new TokenSettings(SoftHsm.library(), SoftHsm.TOKEN, SoftHsm.PIN);
    TokenKey key = TokenKey.open(token, Bytes.hex(id));

    try (EmbeddedNode first =
            embedded(member).privateKey(key, TokenKey.provider()).endpoint("localhost:0").start();
        EmbeddedNode second =
            embedded(folder.peer(1)).endpoint("localhost:0").bootstrap(first.endpoint()).start()) {
      await().atMost(TIMEOUT).until(() -> second.service().peers().size() == 1);
    }
  }

  private static NodeBuilder embedded(Member member) {
    return EmbeddedNode.member("Org1MSP", member.mspFolder().resolveSibling(""));
  }

  @Test
  void keyThatIsNotInTheHsmIsReported() {
    assertThat(startupError())
        .startsWith("hearsay: peer.BCCSP.PKCS11: token 'peers' of ")
        .contains("has no private key with the ID ", "; ")
        .doesNotContain(SoftHsm.PIN);
  }

  @Test
  void doctorSignsWithTheKeyInTheHsm() {
    SoftHsm.moveKey(folder.peer(0).mspFolder());
    String channel = folder.channel("mychannel", folder.firstOrgInChannel());

    CommandResult result = Cli.run("doctor", "--config", config(), "--channel", channel);

    assertThat(result.text()).contains("peer0.org1 of Org1MSP").doesNotContain(SoftHsm.PIN);
  }
}
