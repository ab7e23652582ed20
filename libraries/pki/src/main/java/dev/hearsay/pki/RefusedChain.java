// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pki;

import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.domain.port.CertificateRefusal;
import dev.hearsay.domain.port.TlsFailure;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;

/**
 * Names the certificate behind a failed TLS handshake, which the JDK does not do. It travels as a
 * suppressed exception, because the TLS libraries choose their alert by the failure's causes.
 */
final class RefusedChain extends Exception {
  private static final long serialVersionUID = 1L;

  /** Two names, the cause and the remedy must fit in {@link FailureText#oneLine}. */
  private static final int MAX_NAME_LENGTH = 40;

  private static final int MAX_CAUSE_LENGTH = 115;
  private static final Pattern COMMON_NAME = Pattern.compile("(?:^|,)CN=((?:[^,\\\\]|\\\\.)++)");

  private RefusedChain(String description) {
    super(description, null, false, false);
  }

  /**
   * Adds the description of a chain to the exception that refuses it, and returns the exception.
   */
  static CertificateException explain(CertificateException refusal, X509Certificate... chain) {
    try {
      refusal.addSuppressed(new RefusedChain(describe(refusal, chain)));
    } catch (CertificateException | RuntimeException malformed) {
      // BoringSSL parses certificates only on demand. The refusal itself must suffice.
    }
    return refusal;
  }

  private static String describe(CertificateException refusal, X509Certificate[] chain)
      throws CertificateException {
    String leaf =
        "%s from %s: ".formatted(nameOf(chain[0]), nameOf(chain[0].getIssuerX500Principal()));
    Throwable root = FailureText.root(refusal);
    if (root instanceof CertificateExpiredException
        || root instanceof CertificateNotYetValidException) {
      return CertificateRefusal.TLS.describe(
          leaf + firstInvalidPeriod(chain), "renew it, or correct the clocks");
    }
    if (FailureText.tlsFailure(refusal).equals(Optional.of(TlsFailure.UNTRUSTED_CERTIFICATE))) {
      return CertificateRefusal.TLS.describe(
          leaf + "the certificate was not issued by a CA that this node trusts",
          "if it is one of yours, check its intermediates and the CA files on both sides");
    }
    return CertificateRefusal.TLS.describe(
        leaf + abbreviated(FailureText.rootCause(refusal), MAX_CAUSE_LENGTH),
        root instanceof CertPathValidatorException
            ? "reissue it or the intermediate CA that has this problem"
            : "reissue it for its endpoint's host, serverAuth and clientAuth");
  }

  private static String firstInvalidPeriod(X509Certificate[] chain) throws CertificateException {
    for (X509Certificate certificate : chain) {
      try {
        certificate.checkValidity();
      } catch (CertificateExpiredException e) {
        return nameOf(certificate) + " expired at " + certificate.getNotAfter().toInstant();
      } catch (CertificateNotYetValidException e) {
        return nameOf(certificate)
            + " is not valid until "
            + certificate.getNotBefore().toInstant();
      }
    }
    return "it was outside its validity period";
  }

  private static String nameOf(X509Certificate certificate) throws CertificateException {
    Collection<List<?>> names = certificate.getSubjectAlternativeNames();
    return certificate.getSubjectX500Principal().getName().isEmpty() && names != null
        ? quoted(String.valueOf(names.iterator().next().get(1)))
        : nameOf(certificate.getSubjectX500Principal());
  }

  /** Returns the common name, or else the whole name. */
  private static String nameOf(X500Principal name) {
    Matcher common = COMMON_NAME.matcher(name.getName());
    return quoted(common.find() ? common.group(1) : name.getName());
  }

  private static String quoted(String name) {
    return "'" + abbreviated(name, MAX_NAME_LENGTH) + "'";
  }

  /** Keeps the end too, where the names of one organization tend to differ. */
  private static String abbreviated(String text, int maxLength) {
    int half = maxLength / 2;
    return PrintableText.of(
        text.length() <= maxLength
            ? text
            : text.substring(0, half) + "…" + text.substring(text.length() - half));
  }
}
