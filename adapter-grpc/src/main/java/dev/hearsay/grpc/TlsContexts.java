// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import com.google.common.base.Suppliers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.grpc.TransportSecurity.MutualTls;
import dev.hearsay.pki.SingleKeyManager;
import dev.hearsay.pki.TlsFileReader;
import dev.hearsay.pki.TlsFileReader.CertifiedKey;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.DelegatingSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSslSessionContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.grpc.netty.shaded.io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.grpc.netty.shaded.io.netty.internal.tcnative.SSL;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * The TLS contexts of one node. Certificates and keys are read once, but the trusted CAs can be
 * replaced at any time.
 *
 * <p>Each context exists for both TLS libraries, and {@link TlsLibrary} chooses between them. The
 * JDK contexts take several megabytes, so they are created only when a connection first needs them.
 *
 * @param library the current choice of TLS library
 * @param server the BoringSSL server context, which requests client certificates
 * @param jdkServer the equivalent server context for the JDK's TLS
 * @param client the client context, which verifies server certificates and host names and presents
 *     the node's certificate
 * @param serverHash the hash of the certificate that the server presents
 * @param clientHash the hash of the certificate that the client presents
 * @param trustInServers the trust manager of the client context
 * @param trustInClients the trust manager of the server contexts, if they verify clients
 */
record TlsContexts(
    TlsLibrary library,
    SslContext server,
    Supplier<SslContext> jdkServer,
    ClientTlsContext client,
    Bytes serverHash,
    Bytes clientHash,
    ReplaceableTrustManager trustInServers,
    ReplaceableTrustManager trustInClients) {

  /** The TLS 1.3 cipher suites, plus the forward-secret suites that Fabric servers support. */
  private static final List<String> CIPHERS =
      List.of(
          "TLS_AES_128_GCM_SHA256",
          "TLS_AES_256_GCM_SHA384",
          "TLS_CHACHA20_POLY1305_SHA256",
          "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
          "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
          "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
          "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384");

  /**
   * The type of the in-memory key store through which Netty passes the private key. The default
   * type, PKCS12, would run 10,000 hash rounds on the password, which would noticeably delay
   * startup.
   */
  private static final String KEY_STORE_TYPE = "JKS";

  /**
   * Reads all TLS files and creates the contexts.
   *
   * @throws CommException if a file cannot be used; the message identifies the file
   */
  static TlsContexts load(MutualTls settings) {
    CertifiedKey server =
        TlsFileReader.certifiedKey(settings.server().certificate(), settings.server().key());
    CertifiedKey client =
        settings.client().equals(settings.server())
            ? server
            : TlsFileReader.certifiedKey(settings.client().certificate(), settings.client().key());
    List<X509Certificate> roots = TlsFileReader.certificates(settings.roots());
    ReplaceableTrustManager trustInServers = new ReplaceableTrustManager(List.of(), roots);
    List<X509Certificate> clientRoots =
        TlsFileReader.certificates(clientRoots(settings.clientAuth()));
    ReplaceableTrustManager trustInClients = new ReplaceableTrustManager(clientRoots, roots);
    TlsLibrary library = new TlsLibrary();
    library.onOwnCertificate(server.chain().getFirst());
    library.onOwnCertificate(client.chain().getFirst());
    library.onAuthorities(roots);
    library.onAuthorities(clientRoots);
    Contexts servers =
        Contexts.of(library, tls -> serverContext(settings, server, trustInClients, tls));
    Contexts clients =
        Contexts.of(library, tls -> clientContext(settings, client, trustInServers, tls));
    return new TlsContexts(
        library,
        servers.preferred(),
        servers.jdk(),
        new ClientTlsContext(library, clients.preferred(), clients.jdk()),
        TlsBinding.hash(server.chain().getFirst()),
        TlsBinding.hash(client.chain().getFirst()),
        trustInServers,
        trustInClients);
  }

  /**
   * Equivalent contexts for the two TLS libraries.
   *
   * @param preferred the context for the library that the node uses at startup
   * @param jdk the context for the JDK's TLS, created on first use
   */
  private record Contexts(SslContext preferred, Supplier<SslContext> jdk) {

    static Contexts of(TlsLibrary library, Function<SslProvider, SslContext> create) {
      Supplier<SslContext> jdk = Suppliers.memoize(() -> create.apply(SslProvider.JDK));
      SslContext preferred = library.isBoringSsl() ? create.apply(SslProvider.OPENSSL) : jdk.get();
      return new Contexts(preferred, jdk);
    }
  }

  /**
   * Replaces the configured or previously trusted CAs with {@code authorities}.
   *
   * @return whether a CA was removed
   */
  boolean replaceTrusted(List<X509Certificate> authorities) {
    library.onAuthorities(authorities);
    trustInClients.replace(authorities);
    return trustInServers.replace(authorities);
  }

  private static List<Path> clientRoots(TransportSecurity.ClientAuth clientAuth) {
    return switch (clientAuth) {
      case TransportSecurity.ClientAuth.HashOnly _ -> List.of();
      case TransportSecurity.ClientAuth.Required required -> required.clientRoots();
    };
  }

  private static SslContext serverContext(
      MutualTls settings,
      CertifiedKey own,
      ReplaceableTrustManager trustInClients,
      SslProvider library) {
    SslContextBuilder builder =
        SslContextBuilder.forServer(own.key(), own.chain().toArray(X509Certificate[]::new));
    switch (settings.clientAuth()) {
      // Accept any certificate, because the gossip handshake binds its hash to a verified identity.
      case TransportSecurity.ClientAuth.HashOnly _ ->
          builder
              .clientAuth(ClientAuth.OPTIONAL)
              .trustManager(InsecureTrustManagerFactory.INSTANCE);
      case TransportSecurity.ClientAuth.Required _ ->
          builder.clientAuth(ClientAuth.REQUIRE).trustManager(trustInClients);
    }
    return build(builder, settings, own, library);
  }

  /**
   * Creates a context for a client that presents {@code own}, regardless of which CAs the server
   * lists.
   */
  static SslContext clientContext(
      MutualTls settings,
      CertifiedKey own,
      ReplaceableTrustManager trustInServers,
      SslProvider library) {
    return build(
        SslContextBuilder.forClient()
            .keyManager(own.key(), own.chain().toArray(X509Certificate[]::new))
            .trustManager(trustInServers),
        settings,
        own,
        library);
  }

  private static SslContext build(
      SslContextBuilder builder, MutualTls settings, CertifiedKey own, SslProvider library) {
    if (library == SslProvider.JDK) {
      builder.keyManager(new SingleKeyManager(own));
    }
    try {
      SslContext context =
          GrpcSslContexts.configure(builder, library)
              .keyStoreType(KEY_STORE_TYPE)
              .protocols(
                  settings.versions().stream().map(TransportSecurity.TlsVersion::protocol).toList())
              .ciphers(CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
              .build();
      return new WithoutTickets(context);
    } catch (SSLException e) {
      throw new CommException(
          StatusText.oneLine(
              "TLS cannot use the certificate in %s: %s; use an EC, RSA or Ed25519 certificate"
                  .formatted(settings.server().certificate(), e.getMessage())),
          e);
    }
  }

  /**
   * A context that neither issues nor accepts session tickets. A session that is resumed with a
   * ticket is not verified again, even if the trusted CAs have changed in the meantime. {@link
   * ReplaceableTrustManager} blocks the other ways to resume a session.
   */
  private static final class WithoutTickets extends DelegatingSslContext {

    /**
     * A session lifetime that disables tickets. The JDK does not use tickets if their lifetime
     * exceeds one week, the maximum that TLS allows.
     */
    private static final int EIGHT_DAYS = (int) Duration.ofDays(8).toSeconds();

    WithoutTickets(SslContext context) {
      super(context);
      if (context.sessionContext() instanceof OpenSslSessionContext openSsl) {
        openSsl.setSessionCacheEnabled(false);
      } else {
        context.sessionContext().setSessionTimeout(EIGHT_DAYS);
      }
    }

    /** Disables tickets, which Netty enables for each new connection. */
    @Override
    protected void initEngine(SSLEngine engine) {
      if (engine instanceof ReferenceCountedOpenSslEngine openSsl) {
        SSL.setOptions(openSsl.sslPointer(), SSL.SSL_OP_NO_TICKET);
      }
    }
  }
}
