// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.pki.TlsFileReader;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * The TLS setup for connections to orderers. The node always presents its certificate, and trusts
 * only the CAs that the channel configuration lists for the orderer.
 */
final class OrdererTls {

  private final TransportSecurity.MutualTls settings;
  private final TlsFileReader.CertifiedKey own;
  private final TlsLibrary library = new TlsLibrary();

  /**
   * Reads the node's certificate and key.
   *
   * @throws dev.hearsay.domain.port.CommException if a file cannot be used; the message identifies
   *     the file
   */
  OrdererTls(TransportSecurity.MutualTls settings) {
    this.settings = settings;
    this.own = TlsFileReader.certifiedKey(settings.client().certificate(), settings.client().key());
    library.onOwnCertificate(own.chain().getFirst());
  }

  /** Returns the hash of the certificate that this node presents. */
  Bytes hash() {
    return TlsBinding.hash(own.chain().getFirst());
  }

  TlsLibrary library() {
    return library;
  }

  /**
   * Creates a TLS context for one connection.
   *
   * @throws IllegalArgumentException if the configuration lists no valid CA for the orderer
   */
  SslContext contextFor(Orderer orderer) {
    List<X509Certificate> authorities = TlsFileReader.authorities(orderer.tlsRoots());
    if (authorities.isEmpty()) {
      throw new IllegalArgumentException(
          "the channel configuration has no TLS CA for the orderer's organization, so the orderer"
              + " cannot be authenticated: add tls_root_certs to the organization's MSP");
    }
    library.onAuthorities(authorities);
    return TlsContexts.clientContext(
        settings,
        own,
        new ReplaceableTrustManager(authorities, List.of()),
        library.isBoringSsl() ? SslProvider.OPENSSL : SslProvider.JDK);
  }
}
