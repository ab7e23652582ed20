// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pki;

import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * A host name verifier for servers whose names contain an underscore, such as {@code peer0_org1}.
 * Such names are common with Docker Compose, but the JDK rejects them no matter what the
 * certificate says. All other names are verified by the JDK.
 */
public final class UnderscoreHostName {

  /** The type code for DNS names in {@link X509Certificate#getSubjectAlternativeNames}. */
  private static final Integer DNS_NAME = 2;

  private static final String ANY_LABEL = "*.";

  private UnderscoreHostName() {}

  /**
   * Returns the name of the host that a client is connecting to, or {@code null} if the name does
   * not contain an underscore.
   */
  public static @Nullable String dialedBy(@Nullable SSLEngine client) {
    String host = client == null ? null : client.getPeerHost();
    return host != null && appliesTo(host) ? host : null;
  }

  /** Returns whether {@code host} must be verified by this class instead of the JDK. */
  public static boolean appliesTo(String host) {
    return host.indexOf('_') >= 0;
  }

  /**
   * Verifies that a certificate is valid for {@code host}. One of its DNS names must match, either
   * exactly or with a wildcard as the first label. The certificate's subject is ignored.
   *
   * @throws CertificateException if no name matches
   */
  public static void verify(String host, X509Certificate certificate) throws CertificateException {
    for (List<?> name : alternativeNames(certificate)) {
      if (DNS_NAME.equals(name.get(0)) && matches(host, String.valueOf(name.get(1)))) {
        return;
      }
    }
    throw RefusedChain.explain(
        new CertificateException("No subject alternative DNS name matching " + host + " found."),
        certificate);
  }

  private static Collection<List<?>> alternativeNames(X509Certificate certificate)
      throws CertificateParsingException {
    Collection<List<?>> names = certificate.getSubjectAlternativeNames();
    return names == null ? List.of() : names;
  }

  private static boolean matches(String host, String name) {
    if (!name.startsWith(ANY_LABEL)) {
      return name.equalsIgnoreCase(host);
    }
    int dot = host.indexOf('.');
    return dot > 0 && name.substring(1).equalsIgnoreCase(host.substring(dot));
  }
}
