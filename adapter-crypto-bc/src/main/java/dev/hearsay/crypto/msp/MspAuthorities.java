// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.msp.MspConfiguration.Authorities;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.crypto.x509.ChainVerifier;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.HashFunction;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The CAs of an organization, with their CRLs. The CA certificates are validated on construction,
 * and their signatures are normalized to low S. Immutable.
 */
final class MspAuthorities {

  /** What becomes of a configured certificate that depends on an unsupported algorithm. */
  enum Unsupported {
    /** The configuration is invalid. This suits files that the node's operator can correct. */
    REFUSED,
    /** The certificate vouches for nobody. A channel must outlast what other organizations add. */
    POWERLESS
  }

  private final List<Certificate> certificates;
  private final ChainVerifier chains;
  private final Set<Certificate> withIntermediates;
  private final Revocations revocations;

  private MspAuthorities(
      List<Certificate> roots, List<Certificate> intermediates, Revocations revocations) {
    this.certificates = Stream.concat(roots.stream(), intermediates.stream()).toList();
    this.chains = new ChainVerifier(roots, intermediates, revocations.signatures());
    this.withIntermediates = new HashSet<>();
    this.revocations = revocations;
    for (Certificate intermediate : intermediates) {
      if (chains.verify(intermediate) instanceof ChainVerifier.Valid(List<Certificate> chain)) {
        withIntermediates.addAll(chain.subList(1, chain.size()));
      }
    }
  }

  private MspAuthorities(
      List<Certificate> certificates, ChainVerifier chains, Revocations revocations) {
    this.certificates = certificates;
    this.chains = chains;
    this.withIntermediates = Set.of();
    this.revocations = revocations;
  }

  /**
   * Returns the CAs of a CA bundle. Each of them is a trust anchor and may issue identities. A CA
   * is checked only as part of a chain, so an unrelated or expired one does no harm.
   */
  static MspAuthorities ofBundle(Authorities bundle, Revocations revocations, InstantSource clock) {
    List<Certificate> roots = parse(bundle.roots());
    List<Certificate> intermediates = parse(bundle.intermediates());
    ChainVerifier chains = new ChainVerifier(roots, intermediates, revocations.signatures());
    return new MspAuthorities(
        Stream.concat(roots.stream(), intermediates.stream()).toList(),
        chains.forBundle(clock),
        revocations);
  }

  private static List<Certificate> parse(List<MspPart> parts) {
    return certificates(parts.stream().map(Authority::parse).toList());
  }

  /**
   * Validates the CAs of a configuration.
   *
   * @throws CryptoConfigurationException if one of them is not a valid CA
   */
  static MspAuthorities of(
      Authorities configured, Revocations revocations, Unsupported unsupported) {
    List<Authority> roots = configured.roots().stream().map(Authority::parse).toList();
    List<Authority> intermediates =
        configured.intermediates().stream().map(Authority::parse).toList();
    ChainVerifier chains =
        new ChainVerifier(
            certificates(roots), certificates(intermediates), revocations.signatures());
    return new MspAuthorities(
        checked(roots, chains, revocations, unsupported),
        checked(intermediates, chains, revocations, unsupported),
        revocations);
  }

  /** A CA certificate and the place where it was configured. */
  private record Authority(String origin, Certificate certificate) {

    static Authority parse(MspPart part) {
      Certificate certificate =
          part.requireCertificate("provide one PEM block of type CERTIFICATE");
      return new Authority(part.origin(), certificate);
    }

    CryptoConfigurationException unusable(String reason) {
      return new CryptoConfigurationException(
          origin,
          "the certificate " + certificate + " cannot be used as a CA: " + reason,
          "replace or remove it");
    }
  }

  private static List<Certificate> certificates(List<Authority> authorities) {
    return authorities.stream().map(Authority::certificate).toList();
  }

  private static List<Certificate> checked(
      List<Authority> authorities,
      ChainVerifier chains,
      Revocations revocations,
      Unsupported unsupported) {
    List<Certificate> checked = new ArrayList<>();
    for (Authority authority : authorities) {
      Certificate certificate = authority.certificate();
      if (!certificate.isCa()) {
        throw authority.unusable("it is not a CA certificate");
      }
      if (unsupported == Unsupported.REFUSED) {
        revocations.signatures().requireSupported(authority.origin(), certificate);
      }
      if (certificate.subjectKeyIdentifier().isEmpty()) {
        throw authority.unusable("it has no subject key identifier");
      }
      Certificate issuer =
          switch (chains.verify(certificate)) {
            case ChainVerifier.Valid(List<Certificate> chain) when chain.size() == 1 -> certificate;
            case ChainVerifier.Valid(List<Certificate> chain) -> chain.get(1);
            case ChainVerifier.Invalid invalid
                when invalid.unsupported() && unsupported == Unsupported.POWERLESS ->
                certificate;
            case ChainVerifier.Invalid invalid -> throw authority.unusable(invalid.reason());
          };
      if (!issuer.equals(certificate)) {
        Optional<MspValidation.Rejected> revoked = revocations.check(certificate, issuer);
        if (revoked.isPresent()) {
          throw authority.unusable(revoked.get().detail());
        }
      }
      checked.add(certificate.withLowS(issuer));
    }
    return checked;
  }

  ChainVerifier.Result verifyChain(Certificate certificate) {
    return chains.verify(certificate);
  }

  boolean hasPassed(Instant end) {
    return chains.hasPassed(end);
  }

  /** See {@link ChainVerifier#endOf}. */
  Instant endOf(List<Certificate> chain) {
    return chains.endOf(chain);
  }

  /** See {@link ChainVerifier#problemWithLiveNames}. */
  Optional<String> problemWithLiveNames(List<Certificate> chain) {
    return chains.problemWithLiveNames(chain);
  }

  /** Returns whether there are intermediate CAs below {@code authority}. */
  boolean hasIntermediates(Certificate authority) {
    return withIntermediates.contains(authority);
  }

  /** Rejects {@code certificate} if {@code issuer} has revoked it. */
  Optional<MspValidation.Rejected> checkRevocation(Certificate certificate, Certificate issuer) {
    return revocations.check(certificate, issuer);
  }

  /** See {@link Revocations#checkLiveChain}. */
  Optional<MspValidation.Rejected> checkRevocationOfLiveChain(List<Certificate> chain) {
    return revocations.checkLiveChain(chain);
  }

  /** Returns the roots and the intermediates. */
  List<Certificate> all() {
    return certificates;
  }

  /**
   * Returns a CA's certifiers identifier, which is a hash of the CA's certificate chain, including
   * its own certificate. All certificates that the CA issues share this identifier. A CA without a
   * valid chain has an identifier that no member shares.
   *
   * @throws CryptoConfigurationException if {@code part} is not the certificate of one of the
   *     organization's CAs
   */
  Bytes certifiersIdentifier(MspPart part, HashFunction hash) {
    Certificate named = Authority.parse(part).certificate();
    return certificates.stream()
        .filter(named::equalsExceptSignature)
        .findFirst()
        .map(ca -> chains.verify(ca) instanceof ChainVerifier.Valid(var path) ? path : List.of(ca))
        .map(chain -> certifiersIdentifier(chain, hash))
        .orElseThrow(() ->
            part.unusable(
                "the certificate " + named + " is not one of this organization's CAs",
                "specify one of the root or intermediate certificates"));
  }

  /**
   * Returns a hash of the chain of CAs that issued a certificate, starting with its direct issuer.
   */
  static Bytes certifiersIdentifier(List<Certificate> issuers, HashFunction hash) {
    return hash.hash(issuers.stream().map(Certificate::encoded).toArray(Bytes[]::new));
  }
}
