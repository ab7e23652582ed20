// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.operations;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.grpc.PemSslContext;
import dev.hearsay.grpc.TransportSecurity.KeyFiles;
import dev.hearsay.wire.der.PemFile;
import java.security.KeyManagementException;
import java.security.SecureRandom;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS of the operations endpoint. Each new connection uses the files as they are then; if they
 * cannot be used, such as a key whose certificate is not written yet, the earlier ones stay in use.
 * Thread-safe.
 */
public final class OperationsTls {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final String[] VERSIONS = {"TLSv1.3", "TLSv1.2"};

  private final HttpSecurity.Tls settings;

  /** The contents of the files that were read last. */
  private List<Bytes> contents;

  /** The context of the last files that could be used. */
  private SSLContext context;

  private OperationsTls(HttpSecurity.Tls settings) {
    this.settings = settings;
    this.contents = contents();
    this.context = read();
  }

  /**
   * What a server with these settings asks of clients; null if it does not use TLS.
   *
   * @throws CommException if the files cannot be used
   */
  public static @Nullable HttpsConfigurator configurator(HttpSecurity security) {
    return switch (security) {
      case HttpSecurity.Plaintext ignored -> null;
      case HttpSecurity.Tls files -> new OperationsTls(files).configurator();
    };
  }

  private SSLContext read() {
    return PemSslContext.of(
        new KeyFiles(settings.certificate(), settings.key()), settings.clientRoots());
  }

  /** What is in the files now; nothing for those that cannot be read. */
  private List<Bytes> contents() {
    return Stream.concat(
            Stream.of(settings.certificate(), settings.key()), settings.clientRoots().stream())
        .map(PemFile::read)
        .toList();
  }

  private synchronized SSLContext current() {
    List<Bytes> now = contents();
    if (!now.equals(contents)) {
      contents = now;
      try {
        context = read();
      } catch (CommException unusable) {
        LOG.warn("operations.tls: {}; the earlier files stay in use", unusable.getMessage());
      }
    }
    return context;
  }

  /** As in Fabric, a certificate that a client presents must be valid, also if none is required. */
  private HttpsConfigurator configurator() {
    SSLContext renewed =
        new SSLContext(new Renewed(), context.getProvider(), context.getProtocol()) {};
    return new HttpsConfigurator(renewed) {
      @Override
      public void configure(HttpsParameters parameters) {
        SSLParameters tls = new SSLParameters();
        tls.setProtocols(VERSIONS);
        if (settings.clientAuthRequired()) {
          tls.setNeedClientAuth(true);
        } else {
          tls.setWantClientAuth(true);
        }
        parameters.setSSLParameters(tls);
      }
    };
  }

  /** Passes everything on to the context with the current files. */
  private final class Renewed extends SSLContextSpi {
    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random)
        throws KeyManagementException {
      throw new KeyManagementException("the context has its keys already");
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
      return current().createSSLEngine();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
      return current().createSSLEngine(host, port);
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
      return current().getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
      return current().getServerSocketFactory();
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
      return current().getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
      return current().getClientSessionContext();
    }
  }
}
