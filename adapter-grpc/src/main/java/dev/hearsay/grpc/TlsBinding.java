// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.domain.port.LinkInfo;
import io.grpc.Attributes;
import io.grpc.Grpc;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.function.Function;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * A helper that determines a connection's remote address and its two TLS certificate hashes. The
 * gossip handshake binds the identities of both peers to these hashes (wire §8).
 */
final class TlsBinding {

  private static final String UNKNOWN_ADDRESS = "unknown";

  private final @Nullable TlsContexts tls;

  /** Creates a binding for a node with the given TLS contexts, or {@code null} for plaintext. */
  TlsBinding(@Nullable TlsContexts tls) {
    this.tls = tls;
  }

  /** Describes the connection of a stream that this node opened to {@code endpoint}. */
  LinkInfo outbound(Attributes attributes, Endpoint endpoint) {
    return linkInfo(attributes, TlsContexts::clientHash, endpoint.text());
  }

  /** Describes the connection of a stream that a remote node opened. */
  LinkInfo inbound(Attributes attributes) {
    return linkInfo(attributes, TlsContexts::serverHash, UNKNOWN_ADDRESS);
  }

  /**
   * Describes a connection. If the node uses TLS but the application's server accepted a plaintext
   * stream, the remote hash is empty and the gossip handshake rejects the stream.
   */
  private LinkInfo linkInfo(
      Attributes attributes, Function<TlsContexts, Bytes> ownHash, String defaultAddress) {
    String address = address(attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR), defaultAddress);
    if (tls == null) {
      return new LinkInfo(false, Bytes.EMPTY, Bytes.EMPTY, address);
    }
    return new LinkInfo(true, ownHash.apply(tls), remoteHash(attributes), address);
  }

  private static Bytes remoteHash(Attributes attributes) {
    X509Certificate[] chain = remoteChain(attributes);
    return chain.length == 0 ? Bytes.EMPTY : hash(chain[0]);
  }

  /** Returns the remote side's certificates, which are missing if it did not present any. */
  static X509Certificate[] remoteChain(Attributes attributes) {
    SSLSession session = attributes.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    try {
      Certificate[] chain = session == null ? new Certificate[0] : session.getPeerCertificates();
      return Arrays.copyOf(chain, chain.length, X509Certificate[].class);
    } catch (SSLPeerUnverifiedException noCertificate) {
      return new X509Certificate[0];
    }
  }

  /** Returns the SHA-256 hash of a certificate's DER encoding. */
  static Bytes hash(Certificate certificate) {
    try {
      return Bytes.wrap(Sha256.digest().digest(certificate.getEncoded()));
    } catch (CertificateEncodingException e) {
      return Bytes.EMPTY;
    }
  }

  /** Returns the address without its port, in the format of {@link LinkInfo#remoteHost()}. */
  static String host(@Nullable SocketAddress address) {
    return new LinkInfo(false, Bytes.EMPTY, Bytes.EMPTY, address(address, UNKNOWN_ADDRESS))
        .remoteHost();
  }

  private static String address(@Nullable SocketAddress address, String defaultAddress) {
    if (address instanceof InetSocketAddress socket) {
      String host =
          socket.isUnresolved() ? socket.getHostString() : socket.getAddress().getHostAddress();
      return Endpoint.of(host, socket.getPort()).text();
    }
    return address == null ? defaultAddress : address.toString();
  }
}
