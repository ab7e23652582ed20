// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.testkit.contracts.TlsAuthority.Flaw;
import dev.hearsay.wire.der.PemBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The part of {@link TransportContract} that covers certificates: which ones a transport accepts,
 * and which hashes it reports. Unlike {@link TlsTrustContract}, it issues the certificates itself.
 * The tests are skipped for a transport that does not use TLS.
 */
abstract class TransportTlsContract extends ByteStreamContract {

  private long dials = 100;

  /** Returns the CA that has issued Alice's and Bob's certificates, and that both trust. */
  abstract TlsAuthority authority();

  /** Creates a root CA with a new key, even if another CA has the same name. */
  abstract TlsAuthority newAuthority(String name);

  /** Creates a transport without starting it. */
  abstract TransportAdapter create(TlsCredentials files);

  /** Starts a transport, which is closed after the test. */
  abstract CommStation start(TransportAdapter adapter);

  // ---- the server's certificate

  @Test
  @DisplayName("a server's certificate must be valid for the dialed host")
  void serverCertificateMustBeValidForTheDialedHost() {
    assumeTls();

    assertDialsOnlyTheFirst(bob(), authority().issue("other.invalid", authority()));
  }

  @Test
  @DisplayName("an expired server certificate is rejected")
  void serverCertificateMustNotHaveExpired() {
    assertRejects(Flaw.EXPIRED);
  }

  @Test
  @DisplayName("a server certificate that is not valid yet is rejected")
  void serverCertificateMustBeValidAlready() {
    assertRejects(Flaw.NOT_YET_VALID);
  }

  @Test
  @DisplayName("a server's certificate must be signed with the key of the CA that it names")
  void serverCertificateMustHaveTheSignatureOfItsCa() {
    assertRejects(Flaw.SIGNED_WITH_ANOTHER_KEY);
  }

  @Test
  @DisplayName("a chain may contain an intermediate certificate, but only if that is a CA's")
  void onlyACaCanBeAnIntermediate() {
    assumeTls();
    TlsAuthority ca = authority().intermediate("intermediate", true);
    TlsAuthority noCa = authority().intermediate("member", false);

    assertDialsOnlyTheFirst(start(ca.issue(HOST, authority())), noCa.issue(HOST, authority()));
  }

  // ---- hashes

  @Test
  @DisplayName(
      "the hashes match the dialer's client certificate and the acceptor's server certificate")
  void tlsHashesMatchTheClientAndServerCertificates() throws IOException {
    assumeTls();

    assertHashes(authority());
  }

  @Test
  @DisplayName("the hash of a chain is the hash of its leaf certificate")
  void tlsHashesIgnoreIntermediateCertificates() throws IOException {
    assumeTls();

    assertHashes(authority().intermediate("intermediate", true));
  }

  // ---- the trusted CAs

  /** The node passes the configured CAs back whenever it joins or leaves a channel. */
  @Test
  @DisplayName("all configured roots are trusted, and configured() always returns exactly those")
  void configuredRootsCanBeRestored() {
    assumeTls();
    TlsAuthority second = newAuthority("second");
    TlsAuthority added = newAuthority("added");
    TlsCredentials own = credentials();
    TransportAdapter adapter =
        create(
            new TlsCredentials(
                own.certificate(),
                own.key(),
                own.clientCertificate(),
                own.clientKey(),
                List.of(authority().root(), second.root())));
    CommStation dialer = start(adapter);
    CommStation ofSecond = start(second.issue(HOST, authority()));
    CommStation ofAdded = start(added.issue(HOST, authority()));
    assertDials(dialer, ofSecond, "a server of the second configured CA");
    adapter.trust().replaceTrusted(List.of(added.pem()));
    assertDials(dialer, ofAdded, "a server of an added CA");

    adapter.trust().replaceTrusted(adapter.trust().configured());

    assertDials(dialer, bob(), "a server of the first CA, with configured() trusted");
    assertDials(dialer, ofSecond, "a server of the second CA, with configured() trusted");
    assertDoesNotDial(dialer, ofAdded, "a server of the added CA, with configured() trusted");
  }

  @Test
  @DisplayName("the trusted CAs can be replaced before the transport starts")
  void replacementBeforeTheStartApplies() {
    assumeTls();
    TlsAuthority second = newAuthority("second");
    TransportAdapter adapter = create(credentials());

    adapter.trust().replaceTrusted(List.of(second.pem()));

    CommStation dialer = start(adapter);
    assertDials(dialer, start(second.issue(HOST, authority())), "a server of the added CA");
    assertDoesNotDial(dialer, bob(), "a server of the removed CA");
  }

  @Test
  @DisplayName("each node has its own trusted CAs, even if it shares a provider with other nodes")
  void replacementAppliesToOneNodeOnly() {
    assumeTls();
    TlsAuthority second = newAuthority("second");
    CommStation server = start(second.issue(HOST, authority()));
    TransportAdapter adapter = create(credentials());
    CommStation dialer = start(adapter);

    adapter.trust().replaceTrusted(List.of(authority().pem(), second.pem()));

    assertDials(dialer, server, "a server of the added CA");
    assertDoesNotDial(alice(), server, "a server of a CA that only another node has added");
  }

  /** A CA that replaces its key keeps its name, and organizations may use the same default name. */
  @Test
  @DisplayName("CAs that have the same name are trusted and removed separately")
  void casWithTheSameNameAreDistinct() {
    assumeTls();
    TlsAuthority old = newAuthority("same");
    TlsAuthority renewed = newAuthority("same");
    CommStation ofOld = start(old.issue(HOST, authority()));
    CommStation ofRenewed = start(renewed.issue(HOST, authority()));
    TransportAdapter adapter = create(credentials());
    CommStation dialer = start(adapter);

    adapter.trust().replaceTrusted(List.of(old.pem(), renewed.pem()));
    assertDials(dialer, ofOld, "a server of the first CA");
    assertDials(dialer, ofRenewed, "a server of the second CA");

    adapter.trust().replaceTrusted(List.of(renewed.pem()));
    assertDoesNotDial(dialer, ofOld, "a server of the removed CA");
  }

  @Test
  @DisplayName("a server does not have to send an intermediate certificate that is trusted")
  void trustedIntermediateCompletesAChain() throws IOException {
    assumeTls();
    TlsAuthority intermediate = authority().intermediate("intermediate", true);
    TlsCredentials files = intermediate.issue(HOST, authority());
    Files.write(
        files.certificate(),
        PemBlock.encode(PemBlock.CERTIFICATE, leaf(files.certificate())).toArray());
    CommStation server = start(files);
    TransportAdapter adapter = create(credentials());
    CommStation dialer = start(adapter);

    adapter.trust().replaceTrusted(List.of(authority().pem(), intermediate.pem()));

    assertDials(dialer, server, "a server that sends only its own certificate");
  }

  @Test
  @DisplayName("a transport that verifies its clients uses the current CAs to do so")
  void replacementAppliesToClientsToo() {
    assumeTls();
    TlsAuthority second = newAuthority("second");
    CommStation client = start(second.issue(HOST, authority()));
    TransportAdapter adapter = create(credentials());
    CommStation server = start(adapter);
    boolean acceptsAnyCa = dials(client, server);

    adapter.trust().replaceTrusted(List.of(authority().pem(), second.pem()));
    assertDials(client, server, "a server that has added the client's CA");

    adapter.trust().replaceTrusted(List.of(authority().pem()));
    if (!acceptsAnyCa) {
      assertDoesNotDial(client, server, "a server that has removed the client's CA");
    }
  }

  // ---- the fixture

  /**
   * Returns whether the transport starts with a certificate that is invalid, for example because it
   * has expired. The default is true. Otherwise, the contract cannot create the impostors that a
   * dialing transport must reject, and skips those tests.
   */
  protected boolean presentsInvalidCertificates() {
    return true;
  }

  final void assumeTls() {
    assumeTrue(secured(), "the transport does not use TLS");
  }

  final TlsCredentials credentials() {
    return authority().issue(HOST, authority());
  }

  final CommStation start(TlsCredentials files) {
    return start(create(files));
  }

  /** Dials and returns whether the link came up. */
  final boolean dials(CommStation dialer, CommStation acceptor) {
    LinkId link = LinkId.outbound(++dials);
    dialer.comm().dial(link, acceptor.endpoint());
    return dialer.recorder().awaitDialled(link);
  }

  private void assertDials(CommStation dialer, CommStation acceptor, String what) {
    assertThat(dials(dialer, acceptor)).withFailMessage("no link opened to %s", what).isTrue();
  }

  private void assertDoesNotDial(CommStation dialer, CommStation acceptor, String what) {
    assertThat(dials(dialer, acceptor)).withFailMessage("a link opened to %s", what).isFalse();
  }

  private void assertRejects(Flaw flaw) {
    assumeTls();
    assertDialsOnlyTheFirst(bob(), authority().issue(HOST, authority(), flaw));
  }

  private void assertDialsOnlyTheFirst(CommStation valid, TlsCredentials invalid) {
    assertDials(alice(), valid, "a server with a valid certificate");
    assumeTrue(presentsInvalidCertificates(), "presentsInvalidCertificates() returns false");
    assertDoesNotDial(alice(), start(invalid), "a server with an invalid certificate");
  }

  private void assertHashes(TlsAuthority issuer) throws IOException {
    TlsCredentials client = issuer.issue(HOST, authority());
    TlsCredentials server = issuer.issue(HOST, authority());
    CommStation dialer = start(client);
    CommStation acceptor = start(server);
    assertDials(dialer, acceptor, "a server with a valid certificate");

    LinkInfo outbound = dialer.recorder().reports(CommReport.Up.class).getFirst().info();
    LinkInfo inbound = acceptor.recorder().awaitInbound().info();

    Bytes clientHash = hash(client.clientCertificate());
    Bytes serverHash = hash(server.certificate());
    assertThat(outbound.ownTlsHash()).as("the dialer's own hash").isEqualTo(clientHash);
    assertThat(outbound.remoteTlsHash()).as("the dialer's remote hash").isEqualTo(serverHash);
    assertThat(inbound.ownTlsHash()).as("the acceptor's own hash").isEqualTo(serverHash);
    assertThat(inbound.remoteTlsHash()).as("the acceptor's remote hash").isEqualTo(clientHash);
  }

  private static Bytes hash(Path certificate) throws IOException {
    return Bytes.wrap(Sha256.digest().digest(leaf(certificate)));
  }

  private static byte[] leaf(Path certificate) throws IOException {
    return PemBlock.first(Bytes.wrap(Files.readAllBytes(certificate)))
        .orElseThrow()
        .content()
        .toArray();
  }
}
