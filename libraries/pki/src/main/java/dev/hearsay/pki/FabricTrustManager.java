// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pki;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.der.Der;
import dev.hearsay.wire.der.DerLimit;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertStore;
import java.security.cert.CertificateException;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * A trust manager that extends the JDK's PKIX checks. It also accepts the following certificates,
 * which the JDK rejects but which Fabric and other Go programs accept:
 *
 * <ul>
 *   <li>certificates whose key usage does not include digital signature (many OpenSSL tutorials
 *       produce such certificates)
 *   <li>certificates whose Netscape certificate type is for the opposite side of a connection
 *   <li>certificates that refer to the serial number of their CA's previous certificate
 * </ul>
 *
 * <p>These certificates still undergo every check that Fabric performs: the chain, its dates and
 * signatures, the extended key usage and the server's host name. Thread-safe.
 */
public final class FabricTrustManager extends X509ExtendedTrustManager {

  /** The authentication type that the JDK itself uses for TLS 1.3. */
  public static final String ANY_KEY_EXCHANGE = "UNKNOWN";

  /** The extended key usages of RFC 5280 §4.2.1.12. */
  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";

  private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
  private static final String ANY_USAGE = "2.5.29.37.0";

  private static final String NAME_CONSTRAINTS = "2.5.29.30";
  private static final int CERTIFICATE_SIGN = 5;

  private final List<X509Certificate> roots;
  private final X509ExtendedTrustManager jdk;
  private final boolean listsIssuers;

  /** Creates a trust manager that trusts {@code roots} and the certificates that they issued. */
  public FabricTrustManager(Collection<X509Certificate> roots) {
    this(roots, true);
  }

  private FabricTrustManager(Collection<X509Certificate> roots, boolean listsIssuers) {
    this.roots = List.copyOf(roots);
    this.jdk = trusting(this.roots);
    this.listsIssuers = listsIssuers;
  }

  /**
   * Creates a trust manager that does not tell the remote side which CAs it accepts. With hundreds
   * of organizations, that list would exceed the size limit for a handshake message.
   */
  public static FabricTrustManager withoutIssuerList(Collection<X509Certificate> roots) {
    return new FabricTrustManager(roots, false);
  }

  private static X509ExtendedTrustManager trusting(List<X509Certificate> roots) {
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      for (int i = 0; i < roots.size(); i++) {
        store.setCertificateEntry("root-" + i, roots.get(i));
      }
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(store);
      return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("the JDK cannot create a trust manager", e);
    }
  }

  /** One of the checks of a trust manager. */
  private interface Check {
    void by(X509ExtendedTrustManager manager, X509Certificate[] chain) throws CertificateException;
  }

  private void verify(X509Certificate[] chain, String purpose, Check check)
      throws CertificateException {
    for (X509Certificate certificate : chain) {
      requireWithinLimit(certificate);
    }
    try {
      verifyPath(chain, purpose, check);
    } catch (CertificateException refusal) {
      throw RefusedChain.explain(refusal, chain);
    }
  }

  private void verifyPath(X509Certificate[] chain, String purpose, Check check)
      throws CertificateException {
    try {
      check.by(jdk, chain);
    } catch (CertificateException refusal) {
      List<X509Certificate> path = pathToRoot(chain);
      if (path.isEmpty()) {
        throw refusal;
      }
      for (X509Certificate certificate : path) {
        requirePurpose(certificate, purpose);
      }
      // Pass the certificate as its own trusted root, so that the JDK checks only the host name.
      check.by(trusting(List.of(chain[0])), new X509Certificate[] {chain[0]});
    }
  }

  /**
   * Rejects malformed or overly complex certificates. With BoringSSL, the remote side's
   * certificates are not parsed until they are first used.
   */
  private static void requireWithinLimit(X509Certificate certificate) throws CertificateException {
    Bytes der = Bytes.wrap(certificate.getEncoded());
    if (der.isEmpty() || der.at(0) != Der.SEQUENCE || !DerLimit.SINGLE.allows(der)) {
      throw new CertificateException("a certificate is malformed or has too many ASN.1 values");
    }
  }

  /**
   * Returns the path from the first certificate up to, but not including, a root. The list is empty
   * if there is no such path.
   */
  private List<X509Certificate> pathToRoot(X509Certificate[] chain) {
    // Create the trust anchors without certificates, so that the JDK does not compare serial
    // numbers.
    Set<TrustAnchor> authorities =
        roots.stream()
            .filter(FabricTrustManager::mayIssue)
            .map(root -> new TrustAnchor(root.getSubjectX500Principal(), root.getPublicKey(), null))
            .collect(Collectors.toSet());
    if (authorities.isEmpty()) {
      return List.of();
    }
    try {
      X509CertSelector leaf = new X509CertSelector();
      leaf.setCertificate(chain[0]);
      PKIXBuilderParameters parameters = new PKIXBuilderParameters(authorities, leaf);
      parameters.setRevocationEnabled(false);
      parameters.addCertStore(
          CertStore.getInstance("Collection", new CollectionCertStoreParameters(List.of(chain))));
      List<X509Certificate> path =
          CertPathBuilder.getInstance("PKIX")
              .build(parameters)
              .getCertPath()
              .getCertificates()
              .stream()
              .map(X509Certificate.class::cast)
              .toList();
      return path.stream().anyMatch(FabricTrustManager::isSignedWithSha1) ? List.of() : path;
    } catch (GeneralSecurityException none) {
      return List.of();
    }
  }

  /**
   * Returns whether a root can currently issue certificates. Returns false for a root that has name
   * constraints.
   */
  private static boolean mayIssue(X509Certificate root) {
    boolean[] usage = root.getKeyUsage();
    try {
      root.checkValidity();
    } catch (CertificateException ended) {
      return false;
    }
    return (root.getVersion() < 3 || root.getBasicConstraints() >= 0)
        && (usage == null || usage[CERTIFICATE_SIGN])
        && root.getExtensionValue(NAME_CONSTRAINTS) == null;
  }

  private static boolean isSignedWithSha1(X509Certificate certificate) {
    return certificate.getSigAlgName().startsWith("SHA1");
  }

  private static void requirePurpose(X509Certificate certificate, String purpose)
      throws CertificateException {
    List<String> usages = certificate.getExtendedKeyUsage();
    if (usages != null && !usages.contains(purpose) && !usages.contains(ANY_USAGE)) {
      throw new CertificateException(
          "the extended key usage of '%s' is not valid for TLS %s"
              .formatted(
                  certificate.getSubjectX500Principal(),
                  purpose.equals(SERVER_AUTH) ? "servers" : "clients"));
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, @Nullable SSLEngine engine)
      throws CertificateException {
    verify(chain, CLIENT_AUTH, (manager, part) -> manager.checkClientTrusted(part, type, engine));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable SSLEngine engine)
      throws CertificateException {
    verify(chain, SERVER_AUTH, (manager, part) -> manager.checkServerTrusted(part, type, engine));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, @Nullable Socket socket)
      throws CertificateException {
    verify(chain, CLIENT_AUTH, (manager, part) -> manager.checkClientTrusted(part, type, socket));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable Socket socket)
      throws CertificateException {
    verify(chain, SERVER_AUTH, (manager, part) -> manager.checkServerTrusted(part, type, socket));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    verify(chain, CLIENT_AUTH, (manager, part) -> manager.checkClientTrusted(part, type));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    verify(chain, SERVER_AUTH, (manager, part) -> manager.checkServerTrusted(part, type));
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return listsIssuers ? jdk.getAcceptedIssuers() : new X509Certificate[0];
  }
}
