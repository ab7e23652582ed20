// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.docs;

import static dev.hearsay.docs.VectorEntry.FABRIC_MESSAGES;
import static dev.hearsay.docs.VectorEntry.HEARSAY;
import static dev.hearsay.docs.VectorReceiver.CODEC;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.hearsay.bootstrap.Repository;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.handshake.HandshakeMessages;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.MessageCryptoService;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x9.ECNamedCurveTable;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks {@code hearsay-vectors.json}, and the page that quotes it. */
final class WorkedHandshakeTest {
  private static final VectorEntry HANDSHAKE = HEARSAY.entry("handshake");
  private static final HexFormat HEX = HexFormat.of();
  private static final LinkId WORKED_LINK = LinkId.inbound(1);
  private static final LinkId FABRIC_LINK = LinkId.inbound(2);

  /** A name on the page, and its value up to the next name, empty line or code fence. */
  private static final Pattern DEFINITION =
      Pattern.compile("(?m)^(\\w++) =\\n((?:[ \\w-](?!\\w*+ =\\n).*+\\n)++)");

  private static final Pattern REFERENCE = Pattern.compile("<(\\w++)>");

  @Test
  void valuesFollowFromTheKeyAndTheCertificates() throws GeneralSecurityException {
    String mspId = hexOf(HANDSHAKE.text("mspid"));
    String pem = hexOf(HANDSHAKE.text("certificate_pem"));
    String pkiId = sha256(mspId + pem);
    String tlsHash = sha256(HEX.formatHex(der("tls_certificate_pem")));
    String identity = field(1, mspId) + field(2, pem);
    String payload = "1801" + field(14, field(1, pkiId) + field(2, identity) + field(3, tlsHash));
    String digest = sha256(payload);

    ECPrivateKey key =
        (ECPrivateKey)
            KeyFactory.getInstance("EC")
                .generatePrivate(new PKCS8EncodedKeySpec(der("private_key_pem")));
    BigInteger n = key.getParams().getOrder();
    HMacDSAKCalculator rfc6979 = new HMacDSAKCalculator(new SHA256Digest());
    rfc6979.init(n, key.getS(), HEX.parseHex(digest));
    BigInteger k = rfc6979.nextK();
    BigInteger r =
        ECNamedCurveTable.getByName("P-256")
            .getG()
            .multiply(k)
            .normalize()
            .getAffineXCoord()
            .toBigInteger()
            .mod(n);
    BigInteger s =
        new BigInteger(digest, 16).add(r.multiply(key.getS())).multiply(k.modInverse(n)).mod(n);
    String signature = signature(r, n.subtract(s));

    assertThat(s).isGreaterThan(n.shiftRight(1));
    assertStored("pki_id", pkiId);
    assertStored("tls_cert_hash", tlsHash);
    assertStored("identity", identity);
    assertStored("payload", payload);
    assertStored("digest", digest);
    assertStored("n", String.format(Locale.ROOT, "%064x", n));
    assertStored("k", String.format(Locale.ROOT, "%064x", k));
    assertStored("r", String.format(Locale.ROOT, "%064x", r));
    assertStored("high_s", String.format(Locale.ROOT, "%064x", s));
    assertStored("low_s", String.format(Locale.ROOT, "%064x", n.subtract(s)));
    assertStored("high_s_signature", signature(r, s));
    assertStored("signature", signature);
    assertStored("envelope", field(1, payload) + field(2, signature));
  }

  @ParameterizedTest
  @ValueSource(strings = {"signature", "high_s_signature"})
  void signatureIsValidEcdsa(String name) throws GeneralSecurityException {
    Signature verifier = Signature.getInstance("SHA256withECDSA");
    verifier.initVerify(
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(der("certificate_pem"))));
    verifier.update(stored("payload").toArray());

    assertThat(verifier.verify(stored(name).toArray())).isTrue();
  }

  @Test
  void hearsayEncodesTheSamePayload(@TempDir Path msp) throws IOException {
    ValidatedIdentity self = VectorReceiver.openMsp(msp, HANDSHAKE).service().self();

    assertThat(CODEC.encode(HandshakeMessages.own(self, stored("tls_cert_hash"), false)))
        .isEqualTo(stored("payload"));
  }

  @Test
  void nodeAcceptsTheLowS(@TempDir Path msp) throws IOException {
    VectorReceiver node = new VectorReceiver(msp);
    node.open(WORKED_LINK, stored("tls_cert_hash"));

    node.receive(WORKED_LINK, envelope(stored("envelope")));

    assertThat(node.events(GossipEvent.LinkOpened.class))
        .extracting(opened -> opened.peer().value())
        .containsExactly(stored("pki_id"));
  }

  @Test
  void nodeRejectsTheHighS(@TempDir Path msp) throws IOException {
    VectorReceiver node = new VectorReceiver(msp);
    node.open(WORKED_LINK, stored("tls_cert_hash"));

    node.receive(WORKED_LINK, Envelope.signed(stored("payload"), stored("high_s_signature")));

    assertThat(rejections(node)).containsExactly(Rejection.BAD_SIGNATURE);
    assertThat(node.hasClosed(WORKED_LINK)).isTrue();
  }

  @Test
  void pageQuotesEveryValue() {
    String page = Repository.read("docs/protocol/worked-handshake.md").replace("\r\n", "\n");
    Map<String, String> quoted = new HashMap<>(Map.of("mspid", HANDSHAKE.text("mspid")));
    for (MatchResult definition : DEFINITION.matcher(page).results().toList()) {
      String text = definition.group(2);
      boolean isPem = text.startsWith("-----");
      String name = definition.group(1) + (isPem ? "_pem" : "_hex");
      String value = isPem ? text : expand(text);
      assertThat(value).as(name).isEqualTo(HANDSHAKE.text(name));
      quoted.put(name, value);
    }

    assertThat(quoted).isEqualTo(HANDSHAKE.fields());
    assertThat(page).contains("The MSP ID is `" + HANDSHAKE.text("mspid") + "`");
  }

  /** Removes the comments and spaces from a value on the page, and resolves its references. */
  private static String expand(String text) {
    return REFERENCE
        .matcher(text.replaceAll("#.*+|\\s", ""))
        .replaceAll(reference ->
            HANDSHAKE
                .optional(reference.group(1) + "_hex")
                .orElseGet(() -> hexOf(HANDSHAKE.text(reference.group(1) + "_pem"))));
  }

  @Test
  void everyBadInputHasOneVerdict() {
    assertThat(HEARSAY.list("verdicts").stream().map(each -> each.text("name")))
        .containsExactlyElementsOf(
            FABRIC_MESSAGES.list("bad_inputs").stream().map(each -> each.text("name")).toList());
  }

  static Stream<Arguments> verdicts() {
    return HEARSAY.list("verdicts").stream().map(each -> argumentSet(each.text("name"), each));
  }

  @ParameterizedTest
  @MethodSource("verdicts")
  void nodeReachesTheVerdict(VectorEntry entry, @TempDir Path directory) throws IOException {
    String verdict = entry.optional("hearsay_verdict").orElse(entry.text("verdict"));
    if (Boolean.parseBoolean(entry.text("must"))) {
      assertThat(verdict).as("a Must allows no difference").isEqualTo(entry.text("verdict"));
    }
    List<Rejection> expected =
        entry.optional("hearsay_rejection").map(Rejection::valueOf).stream().toList();
    Bytes input = badInput(entry.text("name"));
    if (CODEC.decodeEnvelope(input) instanceof Decoded.Failed<Envelope> failed) {
      // This input never reaches a node. RejectedPeersTest shows that the transport ends the
      // stream.
      assertThat(verdict).isEqualTo("close");
      assertThat(expected).containsExactly(Rejection.of(failed.reason()));
      return;
    }
    VectorReceiver node = connectedReceiver(directory);
    entry.optional("after").ifPresent(name -> node.receive(FABRIC_LINK, envelope(badInput(name))));

    node.receive(FABRIC_LINK, envelope(input));

    assertThat(rejections(node)).isEqualTo(expected);
    assertThat(observedVerdict(node, envelope(input))).isEqualTo(verdict);
  }

  /**
   * Returns a node that is connected to the sender of the bad inputs. The peer of the worked
   * handshake is a live member, so that the node has a peer to which it can forward messages.
   */
  private static VectorReceiver connectedReceiver(Path directory) throws IOException {
    VectorReceiver node = new VectorReceiver(directory.resolve("receiver"));
    MessageCryptoService peer =
        VectorReceiver.openMsp(directory.resolve("peer"), HANDSHAKE).service();
    Content.Member member =
        new Content.Member(Endpoint.of("p0.example", 7051), Bytes.EMPTY, peer.self().pkiId());
    Bytes alive =
        CODEC.encode(
            GossipMessage.of(
                new Content.AliveMessage(member, new PeerTime(1, 1), PeerIdentity.NONE)));
    node.open(WORKED_LINK, stored("tls_cert_hash"));
    node.receive(WORKED_LINK, envelope(stored("envelope")));
    node.receive(WORKED_LINK, Envelope.signed(alive, peer.sign(alive)));
    assertThat(node.view().alive()).hasSize(1);

    VectorEntry conn = FABRIC_MESSAGES.find("messages", "name", "conn_establish");
    node.open(FABRIC_LINK, conn.entry("decoded").entry("conn").base64("tlsCertHash"));
    node.receive(FABRIC_LINK, envelope(conn.base64("envelope")));
    assertThat(node.events(GossipEvent.LinkOpened.class)).hasSize(1);
    return node;
  }

  private static String observedVerdict(VectorReceiver node, Envelope input) {
    if (node.hasClosed(FABRIC_LINK)) {
      return "close";
    }
    if (node.writtenTo(FABRIC_LINK).stream().anyMatch(WorkedHandshakeTest::isResponse)) {
      return "respond";
    }
    if (node.view().alive().stream().map(NetworkMember::envelope).anyMatch(input::equals)
        || node.view().channels().stream().anyMatch(channel -> !channel.peers().isEmpty())
        || !node.events(GossipEvent.IdentityLearned.class).isEmpty()
        || !node.events(GossipEvent.BlockDelivered.class).isEmpty()) {
      return "accept";
    }
    return node.writtenTo(WORKED_LINK).contains(input) ? "forward" : "drop";
  }

  private static boolean isResponse(Envelope envelope) {
    Content content = valueOf(CODEC.decode(envelope)).content();
    return content instanceof Content.MembershipResponse
        || content instanceof Content.DataDigest
        || content instanceof Content.StateInfoSnapshot
        || content instanceof Content.RemoteStateResponse;
  }

  private static List<Rejection> rejections(VectorReceiver node) {
    return node.events(GossipEvent.Rejected.class).stream()
        .map(GossipEvent.Rejected::reason)
        .toList();
  }

  private static Bytes badInput(String name) {
    return FABRIC_MESSAGES.find("bad_inputs", "name", name).base64("envelope");
  }

  private static Envelope envelope(Bytes bytes) {
    return valueOf(CODEC.decodeEnvelope(bytes));
  }

  private static <T> T valueOf(Decoded<T> decoded) {
    return ((Decoded.Value<T>) decoded).value();
  }

  private static Bytes stored(String name) {
    return Bytes.hex(HANDSHAKE.text(name + "_hex"));
  }

  private static void assertStored(String name, String computed) {
    assertThat(HANDSHAKE.text(name + "_hex")).as(name).isEqualTo(computed);
  }

  // The methods below compute on hexadecimal strings, and use none of Hearsay's code.

  private static byte[] der(String pem) {
    return Base64.getDecoder().decode(HANDSHAKE.text(pem).replaceAll("-----.*+|\\n", ""));
  }

  private static String hexOf(String text) {
    return HEX.formatHex(text.getBytes(UTF_8));
  }

  private static String sha256(String hex) throws GeneralSecurityException {
    return HEX.formatHex(MessageDigest.getInstance("SHA-256").digest(HEX.parseHex(hex)));
  }

  /** Encodes a length-delimited protobuf field. */
  private static String field(int number, String hex) {
    return varint((number << 3) | 2) + varint(hex.length() / 2) + hex;
  }

  private static String varint(int value) {
    return value < 128
        ? String.format(Locale.ROOT, "%02x", value)
        : String.format(Locale.ROOT, "%02x", (value & 127) | 128) + varint(value >> 7);
  }

  private static String signature(BigInteger r, BigInteger s) {
    String integers = integer(r) + integer(s);
    return String.format(Locale.ROOT, "30%02x%s", integers.length() / 2, integers);
  }

  private static String integer(BigInteger value) {
    byte[] bytes = value.toByteArray();
    return String.format(Locale.ROOT, "02%02x%s", bytes.length, HEX.formatHex(bytes));
  }
}
