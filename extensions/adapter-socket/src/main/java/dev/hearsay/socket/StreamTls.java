// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.pki.FabricTrustManager;
import dev.hearsay.pki.SingleKeyManager;
import dev.hearsay.pki.TlsFileReader;
import dev.hearsay.pki.TlsName;
import dev.hearsay.pki.UnderscoreHostName;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Mutual TLS between two nodes, inside a byte stream. Each side must present a certificate from a
 * CA that the other side trusts, and the server's certificate must be valid for the dialed host.
 * Thread-safe.
 */
final class StreamTls implements TlsTrust {

  private final KeyManager serverKey;
  private final KeyManager clientKey;
  private final List<Bytes> configured;
  private final String[] versions;

  /** The trust manager for new connections, or null if no CA is trusted. */
  private volatile @Nullable FabricTrustManager trust;

  /**
   * Reads the TLS files.
   *
   * @throws dev.hearsay.domain.port.CommException if a file cannot be used
   */
  StreamTls(TlsCredentials files, List<String> versions) {
    this.serverKey = keyManager(files.certificate(), files.key());
    this.clientKey = keyManager(files.clientCertificate(), files.clientKey());
    this.versions = versions.toArray(String[]::new);
    this.configured =
        files.roots().stream().map(file -> TlsFileReader.content(file, "certificate")).toList();
    trust(TlsFileReader.certificates(files.roots()));
  }

  private static KeyManager keyManager(Path certificate, Path key) {
    return new SingleKeyManager(TlsFileReader.certifiedKey(certificate, key));
  }

  @Override
  public List<Bytes> configured() {
    return configured;
  }

  @Override
  public void replaceTrusted(List<Bytes> certificates) {
    trust(TlsFileReader.authorities(certificates));
  }

  private void trust(List<X509Certificate> authorities) {
    trust = authorities.isEmpty() ? null : FabricTrustManager.withoutIssuerList(authorities);
  }

  /** Performs the handshake as the client of the node at {@code server}. */
  SSLSocket connect(Socket socket, Endpoint server) throws IOException {
    String host = TlsName.of(server.host());
    boolean jdkChecksHost = !UnderscoreHostName.appliesTo(host);
    SSLSocket tls = (SSLSocket) factory(clientKey).createSocket(socket, host, server.port(), true);
    SSLParameters parameters = tls.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm(jdkChecksHost ? "HTTPS" : null);
    TlsName.indicate(host, parameters);
    handshake(tls, parameters);
    if (!jdkChecksHost) {
      try {
        UnderscoreHostName.verify(
            host, (X509Certificate) tls.getSession().getPeerCertificates()[0]);
      } catch (CertificateException e) {
        throw new SSLException(e);
      }
    }
    return tls;
  }

  /** Performs the handshake as a server. */
  SSLSocket accept(Socket socket) throws IOException {
    SSLSocket tls = (SSLSocket) factory(serverKey).createSocket(socket, null, true);
    SSLParameters parameters = tls.getSSLParameters();
    parameters.setNeedClientAuth(true);
    handshake(tls, parameters);
    return tls;
  }

  private void handshake(SSLSocket tls, SSLParameters parameters) throws IOException {
    parameters.setProtocols(versions);
    tls.setSSLParameters(parameters);
    tls.startHandshake();
  }

  /** Returns whether the remote side of an established connection would still be trusted. */
  boolean stillTrusts(SSLSocket tls) {
    FabricTrustManager current = trust;
    if (current == null) {
      return false;
    }
    try {
      Certificate[] remote = tls.getSession().getPeerCertificates();
      X509Certificate[] chain = Arrays.copyOf(remote, remote.length, X509Certificate[].class);
      if (tls.getUseClientMode()) {
        current.checkServerTrusted(chain, FabricTrustManager.ANY_KEY_EXCHANGE);
      } else {
        current.checkClientTrusted(chain, FabricTrustManager.ANY_KEY_EXCHANGE);
      }
      return true;
    } catch (CertificateException | SSLException untrusted) {
      return false;
    }
  }

  /**
   * Creates a context for a single connection, so that no session is ever resumed. A resumed
   * session would not be verified again, even if its certificate had expired or its CA was removed.
   */
  private SSLSocketFactory factory(KeyManager key) throws SSLException {
    TrustManager current = trust;
    if (current == null) {
      throw new SSLException("no TLS root certificate is trusted");
    }
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {key}, new TrustManager[] {current}, null);
      return context.getSocketFactory();
    } catch (GeneralSecurityException e) {
      throw new SSLException(e);
    }
  }

  /** Returns the certificate hashes that bind the gossip handshake to this connection. */
  static LinkInfo describe(SSLSocket tls, String remoteAddress) throws SSLException {
    SSLSession session = tls.getSession();
    Certificate[] own = session.getLocalCertificates();
    if (own == null) {
      throw new SSLException("the other side does not accept this node's TLS key type");
    }
    return new LinkInfo(true, hash(own[0]), hash(session.getPeerCertificates()[0]), remoteAddress);
  }

  private static Bytes hash(Certificate certificate) throws SSLException {
    try {
      return Bytes.wrap(Sha256.digest().digest(certificate.getEncoded()));
    } catch (CertificateException e) {
      throw new SSLException(e);
    }
  }
}
