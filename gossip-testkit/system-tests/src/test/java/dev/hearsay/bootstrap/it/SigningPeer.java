// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.it;

import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.handshake.HandshakeMessages;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.trust.MessageSigner;
import dev.hearsay.wire.ProtobufCodec;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateFactory;
import java.time.Instant;
import java.util.Optional;

/**
 * A peer that signs messages of a test.
 *
 * @param member the member whose TLS certificate it uses
 * @param crypto its identity and key
 */
public record SigningPeer(Member member, MessageCryptoService crypto) {
  public static final MessageCodec CODEC = new ProtobufCodec();

  private static final SignatureProvider PROVIDER =
      SignatureProvider.select(ProviderPreference.AUTO);

  /** A peer with the keys of a member of an organization. */
  public static SigningPeer of(Organization organization, Member member) {
    return of(member, organization.plan().mspId(), PROVIDER, Instant.now());
  }

  /**
   * A peer with the keys of a member.
   *
   * @param mspId the organization in its identity
   * @param when a time at which its certificate is valid
   */
  public static SigningPeer of(
      Member member, String mspId, SignatureProvider provider, Instant when) {
    CryptoSettings settings = CryptoSettings.of(member.mspFolder(), mspId);
    return new SigningPeer(member, BcCrypto.open(settings, provider, when).service());
  }

  public ValidatedIdentity self() {
    return crypto.self();
  }

  /** SHA-256 of its TLS certificate. */
  public Bytes tlsHash() {
    Path ofClient = member.tlsFolder().resolve("client.crt");
    Path certificate = Files.exists(ofClient) ? ofClient : ofClient.resolveSibling("server.crt");
    try (InputStream file = Files.newInputStream(certificate)) {
      byte[] der = CertificateFactory.getInstance("X.509").generateCertificate(file).getEncoded();
      return Bytes.wrap(MessageDigest.getInstance("SHA-256").digest(der));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** A valid handshake. */
  public Envelope handshake() {
    return sign(HandshakeMessages.own(self(), tlsHash(), false));
  }

  public Envelope sign(GossipMessage message) {
    return new MessageSigner(crypto, CODEC).sign(message, Optional.empty()).envelope();
  }

  public static Bytes bytes(Envelope envelope) {
    return CODEC.encodeEnvelope(envelope);
  }
}
