// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pki;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.CertificateDates.Validity;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the CA that ends a certificate's usefulness before the certificate itself expires. */
@InternalApi
public final class ChainExpiry {

  private ChainExpiry() {}

  /**
   * Returns the first CA above a leaf to expire, if the leaf outlives it. Of several certificates
   * with one subject and key, the latest expiration counts. The chain ends at the first CA in the
   * bundle.
   *
   * @param file the leaf and the other certificates in its file, in any order
   */
  public static Optional<Validity> earlierCa(
      List<X509Certificate> file, List<X509Certificate> bundle) {
    List<X509Certificate> chain = ChainOrder.leafFirst(file);
    X509Certificate leaf = chain.getFirst();
    List<X509Certificate> cas = new ArrayList<>(bundle);
    cas.addAll(chain.subList(1, chain.size()));
    X509Certificate first = leaf;
    X509Certificate last = leaf;
    boolean isAnchored = false;
    while (!isAnchored && anyExpiresBefore(first, cas)) {
      List<X509Certificate> issuers = issuersOf(last, cas);
      if (issuers.isEmpty()) {
        break;
      }
      cas.removeAll(issuers);
      last = Collections.max(issuers, Comparator.comparing(ChainExpiry::end));
      isAnchored = bundle.contains(last);
      first = end(last).isBefore(end(first)) ? last : first;
    }
    return Optional.of(first)
        .filter(ca -> !ca.equals(leaf))
        .map(ca ->
            new Validity(
                ca.getSubjectX500Principal().getName(), ca.getNotBefore().toInstant(), end(ca)));
  }

  private static boolean anyExpiresBefore(X509Certificate certificate, List<X509Certificate> cas) {
    return cas.stream().anyMatch(ca -> end(ca).isBefore(end(certificate)));
  }

  private static Instant end(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }

  private static List<X509Certificate> issuersOf(
      X509Certificate issued, List<X509Certificate> cas) {
    return cas.stream()
        .filter(ca -> ca.getSubjectX500Principal().equals(issued.getIssuerX500Principal()))
        .filter(ca -> isSignedBy(issued, ca))
        .toList();
  }

  private static boolean isSignedBy(X509Certificate issued, X509Certificate ca) {
    try {
      issued.verify(ca.getPublicKey());
      return true;
    } catch (GeneralSecurityException otherKey) {
      return false;
    }
  }
}
