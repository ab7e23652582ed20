// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.pki;

import dev.hearsay.domain.InternalApi;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Sorts the certificates of a file by their names alone. Nothing is verified here. */
@InternalApi
public final class ChainOrder {

  private ChainOrder() {}

  /** Returns the first certificate that is not a CA, or else the first that issued no other. */
  public static <C> Optional<C> leafOf(
      List<C> all, Predicate<C> mayBeCa, Function<C, Object> subject, Function<C, Object> issuer) {
    Set<Object> issuers =
        all.stream()
            .filter(each -> !subject.apply(each).equals(issuer.apply(each)))
            .map(issuer)
            .collect(Collectors.toSet());
    return all.stream()
        .filter(mayBeCa.negate())
        .findFirst()
        .or(() -> all.stream().filter(each -> !issuers.contains(subject.apply(each))).findFirst())
        .or(() -> all.stream().findFirst());
  }

  /** Returns the leaf, then each certificate's issuer, and then any unrelated certificates. */
  static List<X509Certificate> leafFirst(List<X509Certificate> all) {
    List<X509Certificate> rest = new ArrayList<>(all);
    List<X509Certificate> chain = new ArrayList<>();
    Optional<X509Certificate> next =
        leafOf(
            all,
            each -> each.getBasicConstraints() >= 0 || each.getVersion() < 3,
            X509Certificate::getSubjectX500Principal,
            X509Certificate::getIssuerX500Principal);
    while (next.isPresent()) {
      X509Certificate last = next.get();
      rest.remove(last);
      chain.add(last);
      next =
          rest.stream()
              .filter(each -> each.getSubjectX500Principal().equals(last.getIssuerX500Principal()))
              .findFirst();
    }
    chain.addAll(rest);
    return List.copyOf(chain);
  }
}
