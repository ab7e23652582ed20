// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.crypto.x509.CertificateSignatureVerifier;
import dev.hearsay.crypto.x509.RevocationList;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Every CRL in a node's own files, including those that Fabric would ignore because of their place
 * or key identifier. Such a CRL revokes the certificates that it lists if their issuer has signed
 * it, and has no other effect. These files judge no blocks, so no ledger can stall. Immutable.
 */
final class LocalRevocations {
  private record Entry(String origin, RevocationList list) {}

  private final List<Entry> entries = new ArrayList<>();
  private final List<CrlProblem> damaged = new ArrayList<>();
  private final CertificateSignatureVerifier signatures;

  LocalRevocations(List<MspPart> files, CertificateSignatureVerifier signatures) {
    this.signatures = signatures;
    for (MspPart file : files) {
      List<RevocationList> lists = RevocationList.allIn(file.content());
      lists.forEach(list -> entries.add(new Entry(file.origin(), list)));
      if (lists.size() < RevocationList.countIn(file.content())) {
        damaged.add(
            new CrlProblem(
                0,
                file.origin(),
                "a CRL in this file is damaged, and revokes nothing; get it from the CA again"));
      }
    }
  }

  /** Returns whether {@code issuer} has signed a CRL that lists the certificate. */
  boolean isRevoked(Certificate certificate, Certificate issuer) {
    return entries.stream()
        .map(Entry::list)
        .anyMatch(list ->
            list.revokes(certificate.serial()) && list.isLenientlySignedBy(issuer, signatures));
  }

  /** Returns the CRLs that are damaged, or that none of the CAs has signed. */
  Stream<CrlProblem> problems(List<Certificate> authorities) {
    return Stream.concat(
        damaged.stream(),
        entries.stream()
            .filter(entry ->
                authorities.stream()
                    .noneMatch(
                        authority -> entry.list().isLenientlySignedBy(authority, signatures)))
            .map(entry ->
                new CrlProblem(
                    0, entry.origin(), Revocations.whyUnsigned(entry.list(), authorities))));
  }
}
