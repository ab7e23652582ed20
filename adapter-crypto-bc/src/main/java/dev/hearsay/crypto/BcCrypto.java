// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.msp.Msp;
import dev.hearsay.crypto.msp.MspConfiguration;
import dev.hearsay.crypto.msp.MspFolder;
import dev.hearsay.crypto.msp.PemIdentity;
import dev.hearsay.crypto.msp.PrivateKeySource;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.crypto.signature.SigningFunction;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.port.CertificateDates;
import dev.hearsay.domain.provider.CryptoAdapter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cryptography of one node. It consists of implementations of three domain ports, all of which
 * trust the same organizations.
 *
 * @param service validates identities, verifies signatures and blocks, and signs messages
 * @param advisor determines which organization an identity belongs to
 * @param channels receives channel configurations
 */
public record BcCrypto(
    BcMessageCryptoService service, BcSecurityAdvisor advisor, TrustRegistry channels) {

  private static final Logger LOG = LoggerFactory.getLogger(BcCrypto.class);

  /**
   * Loads and validates the MSP directories. Logs a warning for each expired CA certificate, and
   * for each CRL that is skipped.
   *
   * @param settings the MSP directories to load
   * @param provider the provider that creates keys; it may be shared by many nodes
   * @param now the current time, used to check that the node's certificate has not expired
   * @throws CryptoConfigurationException if a directory cannot be used; the one-line message gives
   *     the file, the reason and the fix
   */
  public static BcCrypto open(CryptoSettings settings, SignatureProvider provider, Instant now) {
    return open(settings, settings.mspFolder().resolve("keystore"), provider, now);
  }

  /**
   * Works like {@link #open(CryptoSettings, SignatureProvider, Instant)}, but for a private key
   * that is stored outside the MSP directory.
   *
   * @param keystore the directory that contains the private key
   */
  public static BcCrypto open(
      CryptoSettings settings, Path keystore, SignatureProvider provider, Instant now) {
    MspFolder folder = MspFolder.member(settings.mspFolder(), settings.mspId(), keystore);
    Msp own = Msp.ofDirectory(settings.mspFolder(), folder.configuration(), provider);
    SigningIdentity self = SigningIdentity.of(folder, own, provider, now);
    return open(folder, own, self, settings, provider, now);
  }

  /**
   * Works like {@link #open(CryptoSettings, SignatureProvider, Instant)}, but for a private key
   * that is not stored in a file, such as a key in an HSM.
   *
   * @param keys the source of the private key
   */
  public static BcCrypto open(
      CryptoSettings settings, PrivateKeySource keys, SignatureProvider provider, Instant now) {
    MspFolder folder = MspFolder.withoutKey(settings.mspFolder(), settings.mspId());
    Msp own = Msp.ofDirectory(settings.mspFolder(), folder.configuration(), provider);
    SigningIdentity self = SigningIdentity.of(folder, own, keys, provider, now);
    return open(folder, own, self, settings, provider, now);
  }

  private static BcCrypto open(
      MspFolder folder,
      Msp own,
      SigningIdentity self,
      CryptoSettings settings,
      SignatureProvider provider,
      Instant now) {
    warnAboutExpiredCas(folder.configuration(), now);
    List<Msp> direct =
        settings.trusted().stream()
            .map(org ->
                Msp.ofDirectory(
                    org.folder(), MspFolder.organization(org.folder(), org.mspId()), provider))
            .toList();

    PeerIdentity identity = self.identity().identity();
    int cached = settings.maxCachedMembers();
    var trust = new TrustRegistry(own, direct, provider, cached, identity, /* isFromPem= */ false);
    return of(self, trust, /* earlierCa= */ null);
  }

  /**
   * Loads an MSP directory that needs no private key, because a function signs for the node. The
   * function is called once to check that its key matches the certificate.
   *
   * @throws CryptoConfigurationException if the directory cannot be used, or that check fails
   */
  public static BcCrypto withSigner(CryptoSettings settings, SigningFunction signer) {
    return withSigner(
        settings, signer, SignatureProvider.select(ProviderPreference.AUTO), Instant.now());
  }

  /**
   * Works like {@link #withSigner(CryptoSettings, SigningFunction)}, with the provider that
   * verifies signatures and the current time.
   */
  public static BcCrypto withSigner(
      CryptoSettings settings, SigningFunction signer, SignatureProvider provider, Instant now) {
    Objects.requireNonNull(signer, "signer");
    MspFolder folder = MspFolder.withoutKey(settings.mspFolder(), settings.mspId());
    Msp own = Msp.ofDirectory(settings.mspFolder(), folder.configuration(), provider);
    SigningIdentity self = SigningIdentity.withSigner(folder, own, signer, provider, now);
    return open(folder, own, self, settings, provider, now);
  }

  /**
   * Loads an identity from a node's TLS files instead of an MSP directory. Every certificate with a
   * currently valid chain to the CA bundle is a member of the organization, unless a CRL in the
   * bundle revokes it. Channels keep Fabric's rules, so they accept neither RSA members nor blocks
   * with RSA signatures.
   *
   * @param mspId the organization's name, which must be the same on all of its nodes
   * @param certificate the node's certificate and any intermediates, in any order. None of them is
   *     trusted on its own
   * @param key the unencrypted EC or RSA key, in PKCS #8, SEC 1 or PKCS #1 format
   * @param caBundle the trust anchors. Peers send only their own certificates as identities, so the
   *     bundle also needs each of their intermediates that {@code certificate} lacks
   * @throws dev.hearsay.domain.port.CommException if a file cannot be read, or the key does not
   *     match the certificate
   * @throws CryptoConfigurationException if the certificate has expired, or has no valid chain
   */
  public static BcCrypto fromPem(String mspId, Path certificate, Path key, Path caBundle) {
    return fromPem(mspId, certificate, key, caBundle, InstantSource.system());
  }

  static BcCrypto fromPem(
      String mspId, Path certificate, Path key, Path caBundle, InstantSource clock) {
    SignatureProvider fabric = SignatureProvider.select(ProviderPreference.AUTO);
    PemIdentity own = PemIdentity.read(mspId, certificate, key, caBundle, fabric.withRsa(), clock);
    PeerIdentity identity = own.self().identity().identity();
    int cached = CryptoSettings.DEFAULT_CACHED_MEMBERS;
    var trust =
        new TrustRegistry(own.msp(), List.of(), fabric, cached, identity, /* isFromPem= */ true);
    return of(own.self(), trust, own.earlierCa());
  }

  private static BcCrypto of(
      SigningIdentity self, TrustRegistry trust, CertificateDates.@Nullable Validity earlierCa) {
    trust.crlWarnings().forEach(line -> LOG.warn("check the CRL in {}", line));
    return new BcCrypto(
        new BcMessageCryptoService(self, trust, earlierCa), new BcSecurityAdvisor(trust), trust);
  }

  /**
   * Returns the three ports as a {@link CryptoAdapter}, the form in which a crypto provider
   * supplies them.
   */
  public CryptoAdapter adapter() {
    return new CryptoAdapter(service, advisor, channels);
  }

  /**
   * Logs a warning for each expired CA. The certificates that such a CA has already issued remain
   * valid, but it cannot issue new ones.
   */
  private static void warnAboutExpiredCas(MspConfiguration configuration, Instant now) {
    Stream.of(configuration.authorities(), configuration.tlsAuthorities())
        .flatMap(group -> Stream.concat(group.roots().stream(), group.intermediates().stream()))
        .forEach(part ->
            Certificate.parsePem(part.content())
                .filter(certificate -> now.isAfter(certificate.notAfter()))
                .ifPresent(certificate ->
                    LOG.warn(
                        "{}: the CA certificate {} expired at {}; certificates that it issued"
                            + " earlier remain valid, but it should be renewed",
                        part.origin(),
                        certificate,
                        certificate.notAfter())));
  }
}
