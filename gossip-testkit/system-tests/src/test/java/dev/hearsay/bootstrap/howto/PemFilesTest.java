// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.inject.Guice;
import com.google.inject.Module;
import com.google.inject.util.Modules;
import dev.hearsay.application.node.TopicReport;
import dev.hearsay.application.service.Await;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.Topic;
import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.bootstrap.gossip.GossipModule;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.generate.ExampleNetwork;
import dev.hearsay.crypto.msp.MspConfigCodec;
import dev.hearsay.crypto.msp.MspFolder;
import dev.hearsay.crypto.msp.PemIdentity;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.pki.DraftCertificate;
import dev.hearsay.pki.KeyType;
import dev.hearsay.pki.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes that have only a certificate, its key and a CA bundle. */
@Timeout(300)
class PemFilesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final Path directory;
  private final TestAuthority root;
  private final TestAuthority issuer;
  private final TestAuthority stranger;

  PemFilesTest(@TempDir Path directory) {
    this.directory = directory;
    root = new TestAuthority(directory, "root", KeyType.RSA);
    issuer = root.intermediate("issuer");
    stranger = new TestAuthority(directory, "stranger");
  }

  /** Concatenates the named certificates, with the line endings of Windows. */
  private Path file(String names, TestAuthority.Issued leaf) throws IOException {
    Map<String, String> texts =
        Map.of(
            "leaf",
            Files.readString(leaf.certificate()),
            "issuer",
            issuer.rootPem(),
            "root",
            root.rootPem(),
            "stranger",
            stranger.rootPem());
    String text = Stream.of(names.split(" ")).map(texts::get).collect(Collectors.joining());
    return Files.writeString(
        Files.createTempFile(directory, "", ".pem"),
        text.lines().collect(Collectors.joining("\r\n")));
  }

  private BcCrypto open(TestAuthority.Issued leaf, String chain, String bundle) throws IOException {
    return BcCrypto.fromPem("shop", file(chain, leaf), leaf.key(), file(bundle, leaf));
  }

  private static EmbeddedNode embedded(Path certificate, Path key, Path caBundle) {
    return EmbeddedNode.pem("shop", certificate, key, caBundle).endpoint("localhost:0").start();
  }

  private GossipService wired(Path certificate, Path key, Path caBundle, String bootstrap) {
    var crypto = BcCrypto.fromPem("shop", certificate, key, caBundle);
    var tls = new TlsCredentials(certificate, key, certificate, key, List.of(caBundle));
    Module pem =
        binder -> {
          binder.bind(BcCrypto.class).toInstance(crypto);
          binder.bind(TlsCredentials.class).toInstance(tls);
        };
    var module = new GossipModule("shop", directory, "localhost:0").bootstrap(bootstrap);
    return Guice.createInjector(Modules.override(module).with(pem))
        .getInstance(GossipService.class);
  }

  @ParameterizedTest
  @CsvSource({
    "RSA, leaf issuer root, root",
    "P256, root issuer leaf, root issuer",
    "P384, issuer leaf root, stranger issuer",
    "RSA, stranger root leaf, issuer root"
  })
  void nodesInvalidateACache(KeyType type, String chain, String bundle) throws Exception {
    var one = issuer.issue(type, "one", "localhost");
    var two = issuer.issue("two", "localhost");
    Map<Bytes, Bytes> cache = new ConcurrentHashMap<>();
    Map<Bytes, Bytes> other =
        new ConcurrentHashMap<>(
            Map.of(Bytes.utf8("price"), Bytes.utf8("9"), Bytes.utf8("stock"), Bytes.utf8("5")));
    try (var node = embedded(file(chain, one), one.key(), file(bundle, one));
        var second = wired(file(chain, two), two.key(), file(bundle, two), node.endpoint())) {
      var _ = openCache(second, other);
      Topic topic = openCache(node.service(), cache);
      var member = topic.awaitMembers(1, TIMEOUT).getFirst();

      TopicReport report = Await.result(topic.broadcast(Bytes.utf8("price")), TIMEOUT);
      Bytes stock = Await.result(topic.ask(member, Bytes.utf8("stock"), TIMEOUT), TIMEOUT);

      assertThat(report.recipients()).containsExactly(member);
      assertThat(other).containsExactly(Map.entry(Bytes.utf8("stock"), stock));
    }
  }

  private static Topic openCache(GossipService service, Map<Bytes, Bytes> cache) {
    return service.topic(
        ChannelId.NONE,
        "cache",
        (from, key) -> cache.remove(key),
        (from, key) -> cache.getOrDefault(key, Bytes.EMPTY));
  }

  @Test
  void certificateFileAddsNoTrustAnchor() throws IOException {
    var outsider = stranger.issue("outsider");
    PeerIdentity foreign = open(outsider, "leaf", "stranger").service().self().identity();
    BcCrypto own = open(issuer.issue("own"), "leaf issuer stranger", "root");

    assertThat(own.service().validate(foreign)).isInstanceOf(IdentityVerdict.Refused.class);
    assertThatThrownBy(() -> open(outsider, "leaf stranger", "root"))
        .hasMessageContaining("not signed by any of the organization's CAs");
  }

  @Test
  void rootMayIssueCertificatesNextToItsIntermediate() throws IOException {
    PeerIdentity direct = open(root.issue("direct"), "leaf", "root").service().self().identity();

    assertThat(open(issuer.issue("own"), "leaf issuer", "root").service().validate(direct))
        .isInstanceOf(IdentityVerdict.Valid.class);
  }

  @Test
  void channelStillRefusesRsaIdentities() throws IOException {
    var admin = root.issue(KeyType.RSA, "admin");
    var network = new ExampleNetwork(directory.resolve("network"), 1);
    Path msp = network.peer("Org1MSP", 0).resolve("msp");
    Files.copy(
        admin.certificate(), Files.createDirectories(msp.resolve("admincerts")).resolve("rsa.pem"));
    Bytes encoded = MspConfigCodec.encode(MspFolder.organization(msp, "Org1MSP"));
    var member =
        new ChannelConfig.Organization(new OrgId("Org1MSP"), encoded, List.of(), List.of());
    var channel = new ChannelConfig(ChannelId.of("mychannel"), 1, List.of(member), List.of());
    BcCrypto crypto = open(admin, "leaf", "root");

    assertThatThrownBy(() -> crypto.channels().accept(channel))
        .hasMessageContaining("is not supported");
  }

  @Test
  void mismatchedKeyIsNamed() {
    var leaf =
        new TestAuthority.Issued(issuer.issue("one").certificate(), issuer.issue("two").key());

    assertThatThrownBy(() -> open(leaf, "leaf issuer", "root"))
        .hasMessageContaining(leaf.key() + " does not match the certificate");
  }

  @Test
  void expiredCertificateIsNamed() {
    var leaf = root.issue("old");
    SignatureProvider provider = SignatureProvider.select(ProviderPreference.AUTO);

    assertThatThrownBy(() ->
            PemIdentity.read(
                "shop", leaf.certificate(), leaf.key(), root.root(), provider, () -> Instant.MAX))
        .hasMessageContainingAll(leaf.certificate().toString(), "expired at");
  }

  @Test
  void nodeWarnsThatItsCertificateWillExpire() {
    var ca = DraftCertificate.root("ca", Instant.now());
    var leaf = ca.leaf("short-lived").days(-5, 1);
    Path certificate = DraftCertificate.write(directory, leaf.chain());
    Path bundle = DraftCertificate.write(directory, List.of(ca));

    try (var log = new LogCapture("hearsay.node");
        var _ = embedded(certificate, leaf.writeKey(directory), bundle)) {
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(log.lines())
                  .anyMatch(line -> line.contains("this node (short-lived) expires in 0 days")));
    }
  }
}
