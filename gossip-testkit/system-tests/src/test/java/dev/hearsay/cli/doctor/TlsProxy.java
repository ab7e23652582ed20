// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.pki.PemSslContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/** Ends the TLS connections of clients, and passes what they send on by connections of its own. */
public final class TlsProxy implements AutoCloseable {
  private final SSLContext upstreamContext;
  private final Endpoint target;
  private final SSLServerSocket server;
  private final Set<SSLSocket> sockets = ConcurrentHashMap.newKeySet();

  /**
   * A proxy before {@code target}.
   *
   * @param member whose TLS certificate it uses
   * @param root the file with the authority of the target
   * @param presents whether it presents this certificate to the target, too
   */
  public TlsProxy(Member member, Path root, Endpoint target, boolean presents) {
    Path tls = member.tlsFolder();
    SSLContext context =
        PemSslContext.of(tls.resolve("server.crt"), tls.resolve("server.key"), List.of(root));
    this.upstreamContext = presents ? context : withoutCertificate(root);
    this.target = target;
    try {
      this.server =
          (SSLServerSocket)
              context
                  .getServerSocketFactory()
                  .createServerSocket(0, 10, InetAddress.getLoopbackAddress());
      SSLParameters parameters = server.getSSLParameters();
      parameters.setApplicationProtocols(new String[] {"h2"});
      server.setSSLParameters(parameters);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    start(this::accept);
  }

  private static SSLContext withoutCertificate(Path root) {
    try (InputStream file = Files.newInputStream(root)) {
      KeyStore trusted = KeyStore.getInstance("PKCS12");
      trusted.load(null, null);
      trusted.setCertificateEntry(
          "root", CertificateFactory.getInstance("X.509").generateCertificate(file));
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(trusted);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void start(Runnable task) {
    var _ = Thread.ofVirtual().start(task);
  }

  /** Where it listens. */
  public Endpoint endpoint() {
    return Endpoint.of("localhost", server.getLocalPort());
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        SSLSocket client = (SSLSocket) server.accept();
        sockets.add(client);
        start(() -> connect(client));
      } catch (IOException closed) {
        // the loop ends if the proxy was closed
      }
    }
  }

  private void connect(SSLSocket client) {
    try {
      SSLSocket upstream =
          (SSLSocket) upstreamContext.getSocketFactory().createSocket(target.host(), target.port());
      sockets.add(upstream);
      SSLParameters parameters = upstream.getSSLParameters();
      parameters.setApplicationProtocols(new String[] {"h2"});
      upstream.setSSLParameters(parameters);
      start(() -> copy(client, upstream));
      copy(upstream, client);
    } catch (IOException refused) {
      close(client);
    }
  }

  /** Passes on bytes in one direction until one side closes its connection. */
  private static void copy(SSLSocket from, SSLSocket to) {
    try (from;
        to) {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      byte[] buffer = new byte[1 << 14];
      int length = in.read(buffer);
      while (length >= 0) {
        out.write(buffer, 0, length);
        out.flush();
        length = in.read(buffer);
      }
    } catch (IOException closed) {
      // so are both sockets now
    }
  }

  private static void close(SSLSocket socket) {
    try {
      socket.close();
    } catch (IOException _) {
      // it is of no use any more
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    sockets.forEach(TlsProxy::close);
  }
}
