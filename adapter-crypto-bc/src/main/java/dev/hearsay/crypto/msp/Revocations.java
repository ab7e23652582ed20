// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.msp.MspValidation.Rejected;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.crypto.x509.CertificateSignatureVerifier;
import dev.hearsay.crypto.x509.RevocationList;
import dev.hearsay.domain.message.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The CRLs of an organization (identities §3.5). A CRL applies to a CA's certificates if it has the
 * CA's key identifier and signature. Immutable.
 *
 * <p>There are two checks. {@link #check} needs a signature that a certificate could have too, and
 * applies everywhere. {@link #checkLiveChain} also accepts the weaker signatures that Fabric allows
 * on CRLs. It applies only to live identities, because ledgers can contain configurations and
 * signatures that such a CRL would invalidate, and must remain readable.
 *
 * @param local the CRLs in the node's own files, or null for an organization in a channel
 */
record Revocations(
    List<RevocationList> lists,
    @Nullable LocalRevocations local,
    CertificateSignatureVerifier signatures) {

  private static final String NO_CA =
      "this CRL revokes nothing, because %s; get a correct CRL from the CA, or delete this one if"
          + " its CA was removed, in which case it is harmless";

  /**
   * Parses the CRLs of a configuration.
   *
   * @throws CryptoConfigurationException if one of them is malformed
   */
  static Revocations parse(
      List<MspPart> parts,
      @Nullable List<MspPart> localFiles,
      CertificateSignatureVerifier signatures) {
    return new Revocations(
        parts.stream().map(Revocations::parse).toList(),
        localFiles == null ? null : new LocalRevocations(localFiles, signatures),
        signatures);
  }

  private static RevocationList parse(MspPart part) {
    return RevocationList.parse(part.content())
        .orElseThrow(() ->
            part.unusable(
                "contains no valid revocation list",
                "provide one X.509 CRL in PEM or DER format, or remove the file"));
  }

  /**
   * Rejects a certificate that its issuer has revoked. As in Fabric, a CRL without an authority key
   * identifier invalidates all of the organization's identities.
   */
  Optional<Rejected> check(Certificate certificate, Certificate issuer) {
    for (RevocationList list : lists) {
      if (!list.hasAuthorityExtension()) {
        return Optional.of(Rejected.invalid("a revocation list has no authority key identifier"));
      }
      if (names(list, certificate, issuer) && list.isSignedBy(issuer, signatures)) {
        return Optional.of(revoked(certificate, issuer));
      }
    }
    return Optional.empty();
  }

  /** Rejects a live identity if its certificate, or a CA in its chain, is revoked. */
  Optional<Rejected> checkLiveChain(List<Certificate> chain) {
    return IntStream.range(1, chain.size())
        .filter(issuer -> isRevokedLeniently(chain.get(issuer - 1), chain.get(issuer)))
        .mapToObj(issuer -> revoked(chain.get(issuer - 1), chain.get(issuer)))
        .findFirst();
  }

  private boolean isRevokedLeniently(Certificate certificate, Certificate issuer) {
    return (local != null && local.isRevoked(certificate, issuer))
        || lists.stream()
            .anyMatch(list ->
                names(list, certificate, issuer) && list.isLenientlySignedBy(issuer, signatures));
  }

  private static boolean names(RevocationList list, Certificate certificate, Certificate issuer) {
    return list.refersTo(issuer) && list.revokes(certificate.serial());
  }

  private static Rejected revoked(Certificate certificate, Certificate issuer) {
    return new Rejected(
        MspValidation.Step.VALIDATION,
        Rejection.REVOKED_IDENTITY,
        certificate + " was revoked by " + issuer);
  }

  /**
   * Returns the CRLs that are skipped, or that invalidate everything.
   *
   * @param parts the parts from which this instance was parsed
   * @param authorities all of the organization's CAs, including those for TLS
   */
  List<CrlProblem> problems(List<MspPart> parts, List<Certificate> authorities) {
    List<CrlProblem> problems = new ArrayList<>();
    for (int index = 0; index < lists.size(); index++) {
      MspPart part = parts.get(index);
      Optional<String> problem = problemOf(lists.get(index), authorities);
      if (problem.isPresent()) {
        problems.add(new CrlProblem(index, part.origin(), problem.get()));
      }
      if (local == null && RevocationList.countIn(part.content()) > 1) {
        problems.add(
            new CrlProblem(
                index,
                part.origin(),
                "only one of its CRLs applies, the first in PEM format, as in Fabric; give each CRL"
                    + " its own file or entry"));
      }
    }
    return Stream.concat(
            problems.stream(), local == null ? Stream.empty() : local.problems(authorities))
        .toList();
  }

  private Optional<String> problemOf(RevocationList list, List<Certificate> authorities) {
    if (!list.hasAuthorityExtension()) {
      return Optional.of(
          "this CRL invalidates every member, as in Fabric, because it has no authority key"
              + " identifier; replace it with a CRL that has one");
    }
    boolean applies =
        authorities.stream()
            .filter(list::refersTo)
            .anyMatch(authority -> list.isLenientlySignedBy(authority, signatures));
    return applies || local != null
        ? Optional.empty()
        : Optional.of(whyUnsigned(list, authorities));
  }

  /** Explains why a CRL applies to none of the CAs. */
  static String whyUnsigned(RevocationList list, List<Certificate> authorities) {
    if (list.authorityKeyIdentifier().isEmpty()) {
      return NO_CA.formatted("it does not name its CA by a key identifier");
    }
    return NO_CA.formatted(
        authorities.stream().anyMatch(list::refersTo)
            ? "its signature does not verify or has an unsupported algorithm"
            : "no CA has its authority key identifier");
  }
}
