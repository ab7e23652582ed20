// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.crypto.msp;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.msp.MspConfiguration.Authorities;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.crypto.signature.SigningKey;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.CertificateDates.Validity;
import dev.hearsay.pki.ChainExpiry;
import dev.hearsay.pki.TlsFileReader;
import dev.hearsay.wire.der.PemBlock;
import dev.hearsay.wire.der.PemFile;
import java.nio.file.Path;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.jspecify.annotations.Nullable;

/**
 * A node's identity and its organization, read from the three files that it also uses for TLS.
 *
 * @param msp accepts every certificate that has a chain to the CA bundle
 * @param earlierCa the first CA in the node's chain to expire, or null if the node expires first
 */
@InternalApi
public record PemIdentity(Msp msp, SigningIdentity self, @Nullable Validity earlierCa) {

  /** Reads the files as {@link dev.hearsay.crypto.BcCrypto#fromPem} describes. */
  public static PemIdentity read(
      String mspId,
      Path certificate,
      Path key,
      Path caBundle,
      SignatureProvider provider,
      InstantSource clock) {
    TlsFileReader.CertifiedKey pair = TlsFileReader.certifiedKey(certificate, key);
    List<MspPart> chain = parts(certificate, pair.chain());
    List<X509Certificate> bundle = TlsFileReader.certificates(caBundle);
    List<MspPart> files =
        Stream.of(certificate, caBundle)
            .distinct()
            .map(file -> new MspPart(file.toString(), PemFile.read(file)))
            .toList();
    List<MspPart> anchors = parts(caBundle, bundle);
    Msp msp =
        Msp.ofBundle(
            mspId,
            new Authorities(anchors, chain.subList(1, chain.size())),
            files,
            provider,
            clock);

    String fix =
        bundle.contains(pair.chain().getFirst())
            ? "use a certificate that a CA has issued, and put that CA in " + caBundle
            : "correct that certificate, or use a TLS server certificate from a valid CA in "
                + caBundle
                + ", and include its intermediates";
    Member member = SigningIdentity.validate(chain.getFirst(), msp, provider, clock.instant(), fix);
    PrivateKeyInfo secret = PrivateKeyInfo.getInstance(pair.key().getEncoded());
    SigningKey signer =
        provider
            .signingKey(secret, member.certificate().publicKey(), msp.hashFamily())
            .orElseThrow(() ->
                new CryptoConfigurationException(
                    key.toString(),
                    "the key cannot be used for signing",
                    "convert it with 'openssl pkey'"));
    // The node reports the expiration of its CA separately.
    ValidatedIdentity self =
        new ValidatedIdentity(
            member.identity().pkiId(),
            member.identity().identity(),
            msp.org(),
            member.certificate().notAfter());
    return new PemIdentity(
        msp,
        new SigningIdentity(self, signer),
        ChainExpiry.earlierCa(pair.chain(), bundle).orElse(null));
  }

  private static List<MspPart> parts(Path file, List<X509Certificate> certificates) {
    return certificates.stream().map(each -> part(file, each)).toList();
  }

  private static MspPart part(Path file, X509Certificate certificate) {
    try {
      return new MspPart(
          file.toString(), PemBlock.encode(PemBlock.CERTIFICATE, certificate.getEncoded()));
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException("a parsed certificate has no encoding", e);
    }
  }
}
