// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.pki.FabricTrustManager;
import dev.hearsay.pki.UnderscoreHostName;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSslCertificateException;
import io.grpc.netty.shaded.io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.grpc.netty.shaded.io.netty.internal.tcnative.CertificateVerifier;
import java.net.Socket;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.PKIXReason;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * A trust manager that verifies TLS certificate chains and server host names like {@link
 * FabricTrustManager}, but whose trusted CAs can be replaced at any time. Each TLS handshake uses
 * the CAs that are current at that moment. If there are no CAs, every chain is rejected.
 * Thread-safe.
 */
final class ReplaceableTrustManager extends X509ExtendedTrustManager {

  private final List<X509Certificate> fixed;
  private final AtomicReference<Set<X509Certificate>> replaceable;
  private volatile boolean hasRemoved;
  private volatile @Nullable X509ExtendedTrustManager current;

  /**
   * Creates a trust manager that always trusts {@code fixed}, and trusts {@code initial} until
   * {@link #replace} is called.
   */
  ReplaceableTrustManager(Collection<X509Certificate> fixed, Collection<X509Certificate> initial) {
    this.fixed = List.copyOf(fixed);
    this.replaceable = new AtomicReference<>(Set.copyOf(initial));
    this.current = together(initial);
  }

  /**
   * Replaces the previously trusted CAs with {@code authorities}.
   *
   * @return whether a CA was removed
   */
  boolean replace(Collection<X509Certificate> authorities) {
    Set<X509Certificate> next = Set.copyOf(authorities);
    current = together(authorities);
    boolean removes = !next.containsAll(replaceable.getAndSet(next));
    if (removes) {
      hasRemoved = true;
    }
    return removes;
  }

  /** Returns whether a server's chain, which passed a TLS handshake earlier, is still trusted. */
  boolean stillTrustsServer(X509Certificate[] chain) {
    return stillPasses(() -> checkServerTrusted(chain, FabricTrustManager.ANY_KEY_EXCHANGE));
  }

  /** Returns whether a client's chain, which passed a TLS handshake earlier, is still trusted. */
  boolean stillTrustsClient(X509Certificate[] chain) {
    return stillPasses(() -> checkClientTrusted(chain, FabricTrustManager.ANY_KEY_EXCHANGE));
  }

  private boolean stillPasses(Verification verification) {
    try {
      if (hasRemoved) {
        verification.run();
      }
      return true;
    } catch (CertificateException untrusted) {
      return false;
    }
  }

  private @Nullable X509ExtendedTrustManager together(Collection<X509Certificate> authorities) {
    List<X509Certificate> roots = Stream.concat(fixed.stream(), authorities.stream()).toList();
    return roots.isEmpty() ? null : new FabricTrustManager(roots);
  }

  private X509ExtendedTrustManager current() throws CertificateException {
    X509ExtendedTrustManager manager = current;
    if (manager == null) {
      throw new CertificateException("no TLS root certificate is trusted");
    }
    return manager;
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, @Nullable SSLEngine engine)
      throws CertificateException {
    X509ExtendedTrustManager manager = current();
    verify(engine, () -> manager.checkClientTrusted(chain, type, engine));
    forbidResumption(engine);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable SSLEngine engine)
      throws CertificateException {
    X509ExtendedTrustManager manager = current();
    String host = UnderscoreHostName.dialedBy(engine);
    if (host == null) {
      verify(engine, () -> manager.checkServerTrusted(chain, type, engine));
    } else {
      verify(engine, () -> manager.checkServerTrusted(chain, type));
      UnderscoreHostName.verify(host, chain[0]);
    }
    forbidResumption(engine);
  }

  private interface Verification {
    void run() throws CertificateException;
  }

  /**
   * Runs a verification, and makes sure that the remote side receives the unknown_ca alert if its
   * CA is not trusted. To produce that alert, the exception must carry an error code, because
   * BoringSSL sends internal_error for exceptions without one.
   */
  private static void verify(@Nullable SSLEngine engine, Verification verification)
      throws CertificateException {
    try {
      verification.run();
    } catch (CertificateException e) {
      if (isUnknownCa(e) && engine instanceof ReferenceCountedOpenSslEngine) {
        throw new OpenSslCertificateException(
            e, CertificateVerifier.X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY);
      }
      throw e;
    }
  }

  private static boolean isUnknownCa(CertificateException refusal) {
    return refusal.getCause() instanceof CertPathBuilderException
        || (refusal.getCause() instanceof CertPathValidatorException path
            && path.getReason() == PKIXReason.NO_TRUST_ANCHOR);
  }

  /**
   * Prevents session resumption. A resumed session is not verified again, even if its CA has been
   * removed.
   */
  private static void forbidResumption(@Nullable SSLEngine engine) {
    if (engine != null) {
      engine.getHandshakeSession().invalidate();
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, @Nullable Socket socket)
      throws CertificateException {
    current().checkClientTrusted(chain, type, socket);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable Socket socket)
      throws CertificateException {
    current().checkServerTrusted(chain, type, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    current().checkClientTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    current().checkServerTrusted(chain, type);
  }

  /**
   * Returns an empty array, so that the server does not send clients a list of the CAs that it
   * accepts. If the server sent such a list, a client whose CA was not on it would not send its
   * certificate.
   */
  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
