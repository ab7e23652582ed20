// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.tls;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.testkit.examples.pem.PemReader;
import dev.hearsay.testkit.examples.pem.PemReader.CertifiedKey;
import dev.hearsay.testkit.examples.pem.UnusableMaterialException;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/**
 * A factory for TLS sockets that use the node's certificate. Each side must present a certificate
 * that the other side trusts, and the server's certificate must be valid for the dialed host. The
 * JDK checks this during the handshake. Thread-safe.
 */
final class TlsContext {

  private static final char[] NO_PASSWORD = {};

  private final KeyManager[] ownKey;
  private final Bytes ownHash;
  private final String[] versions;
  private volatile SSLContext current;

  /**
   * Reads the certificates and the key.
   *
   * @throws CommException if a file cannot be used; the message identifies the file
   */
  TlsContext(TlsFiles files, List<String> versions) {
    try {
      CertifiedKey own = PemReader.certifiedKey(files.certificate(), files.key());
      List<X509Certificate> roots =
          files.roots().stream().flatMap(file -> PemReader.certificates(file).stream()).toList();
      this.ownKey = keyManagers(own);
      this.ownHash = hash(own.certificate());
      this.versions = versions.toArray(String[]::new);
      this.current = contextTrusting(roots);
    } catch (UnusableMaterialException e) {
      throw new CommException("TLS: " + e.getMessage(), e);
    }
  }

  private static KeyManager[] keyManagers(CertifiedKey own) {
    try {
      KeyStore store = emptyKeyStore();
      store.setKeyEntry("own", own.key(), NO_PASSWORD, own.chain().toArray(Certificate[]::new));
      KeyManagerFactory factory =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      factory.init(store, NO_PASSWORD);
      return factory.getKeyManagers();
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("the JDK does not accept the TLS key", e);
    }
  }

  private static KeyStore emptyKeyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  /** Replaces the trusted root certificates for all future handshakes. */
  void trust(List<X509Certificate> roots) {
    current = contextTrusting(roots);
  }

  /**
   * Creates a context that trusts the given roots. A new context has no cached sessions, so
   * sessions that were established under the previous roots cannot be resumed.
   */
  private SSLContext contextTrusting(List<X509Certificate> roots) {
    try {
      KeyStore store = emptyKeyStore();
      for (X509Certificate root : roots) {
        store.setCertificateEntry("root-" + store.size(), root);
      }
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(ownKey, factory.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("the JDK does not accept the TLS root certificates", e);
    }
  }

  /** Wraps a socket that is connected to {@code endpoint}, without sending anything yet. */
  SSLSocket clientSocket(Socket socket, Endpoint endpoint) throws IOException {
    SSLSocket tls = wrap(socket, endpoint.host(), endpoint.port());
    SSLParameters parameters = tls.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    tls.setSSLParameters(parameters);
    return tls;
  }

  /** Wraps a socket that a server has accepted, without sending anything yet. */
  SSLSocket serverSocket(Socket socket) throws IOException {
    SSLSocket tls = wrap(socket, socket.getInetAddress().getHostAddress(), socket.getPort());
    tls.setUseClientMode(false);
    tls.setNeedClientAuth(true);
    return tls;
  }

  private SSLSocket wrap(Socket socket, String host, int port) throws IOException {
    SSLSocket tls = (SSLSocket) current.getSocketFactory().createSocket(socket, host, port, true);
    tls.setEnabledProtocols(versions);
    return tls;
  }

  /** Describes a connection after its handshake. */
  LinkInfo linkInfo(SSLSocket socket) throws IOException {
    Endpoint remote = Endpoint.of(socket.getInetAddress().getHostAddress(), socket.getPort());
    Bytes remoteHash = hash(socket.getSession().getPeerCertificates()[0]);
    return new LinkInfo(true, ownHash, remoteHash, remote.text());
  }

  private static Bytes hash(Certificate certificate) {
    try {
      return Bytes.wrap(Sha256.digest().digest(certificate.getEncoded()));
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException("a certificate that was decoded cannot be encoded", e);
    }
  }
}
