// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.operations;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.peer.admin.HttpSecurity;
import dev.hearsay.pki.PemSslContext;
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
 * The TLS setup of the operations endpoint. Each new connection uses the current contents of the
 * certificate and key files. If those files cannot be used, for example because the key has been
 * replaced but the certificate has not, the previous contents stay in use. Thread-safe.
 */
public final class OperationsTls {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final String[] VERSIONS = {"TLSv1.3", "TLSv1.2"};

  private final HttpSecurity.Tls settings;

  /** The most recently read file contents. */
  private List<Bytes> contents;

  /** The context built from the last usable files. */
  private SSLContext context;

  private OperationsTls(HttpSecurity.Tls settings) {
    this.settings = settings;
    this.contents = contents();
    this.context = read();
  }

  /**
   * Returns the HTTPS configurator for these settings, or null if they do not use TLS.
   *
   * @throws CommException if the files cannot be used
   */
  public static @Nullable HttpsConfigurator configurator(HttpSecurity security) {
    return switch (security) {
      case HttpSecurity.Plaintext _ -> null;
      case HttpSecurity.Tls files -> new OperationsTls(files).configurator();
    };
  }

  private SSLContext read() {
    return PemSslContext.of(settings.certificate(), settings.key(), settings.clientRoots());
  }

  /** Returns the current contents of the files. An unreadable file yields empty contents. */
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
        LOG.warn("operations.tls: {}; the previous files remain in use", unusable.getMessage());
      }
    }
    return context;
  }

  /**
   * Creates the configurator. As in Fabric, any certificate that a client presents must be valid,
   * even if none is required.
   */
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

  /** Delegates to the SSL context that was built from the current files. */
  private final class Renewed extends SSLContextSpi {
    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random)
        throws KeyManagementException {
      throw new KeyManagementException("the context is already initialized");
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
