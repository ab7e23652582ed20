// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.TlsFailure;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.pki.FabricTrustManager;
import dev.hearsay.pki.FailureText;
import dev.hearsay.pki.TlsFileReader;
import dev.hearsay.pki.TlsName;
import dev.hearsay.pki.UnderscoreHostName;
import dev.hearsay.wire.HashFunction;
import dev.hearsay.wire.der.PemFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.SignatureException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * A TLS certificate that was read from a file or presented by a server.
 *
 * @param chain the certificate, followed by any CA certificates that came with it; never empty
 */
record TlsCertificate(List<X509Certificate> chain) {
  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;

  /** The extended key usages of RFC 5280 §4.2.1.12. */
  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";

  private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
  private static final String ANY_USAGE = "2.5.29.37.0";

  /** Copies the list. */
  TlsCertificate {
    chain = List.copyOf(chain);
  }

  // ---- sources

  /**
   * Reads a certificate from a file, or returns empty if the node would find no certificate in it.
   */
  static Optional<TlsCertificate> in(Path file) {
    return Optional.of(parse(PemFile.read(file)))
        .filter(chain -> !chain.isEmpty())
        .map(TlsCertificate::new);
  }

  private static List<X509Certificate> parse(Bytes content) {
    try {
      return TlsFileReader.parse(content);
    } catch (CertificateException damaged) {
      return List.of();
    }
  }

  /**
   * Fetches a server's certificate by performing a TLS handshake in which this side trusts any
   * server and does not send a client certificate.
   *
   * @param socket a connected socket, which the caller must close
   * @throws IOException if the server does not speak TLS
   */
  static TlsCertificate presentedTo(Socket socket, String host) throws IOException {
    Presented presented = new Presented();
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {presented}, null);
      SSLSocket tls =
          (SSLSocket)
              context
                  .getSocketFactory()
                  .createSocket(socket, TlsName.of(host), socket.getPort(), false);
      SSLParameters parameters = tls.getSSLParameters();
      parameters.setApplicationProtocols(new String[] {"h2"});
      TlsName.indicate(host, parameters);
      tls.setSSLParameters(parameters);
      tls.startHandshake();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has TLS", e);
    } catch (IOException e) {
      // A server that aborts the handshake for lack of a client certificate has already presented
      // its own certificate.
      if (presented.chain.isEmpty()) {
        throw e;
      }
    }
    return new TlsCertificate(presented.chain);
  }

  /** A trust manager that accepts and records the server's certificate. */
  private static final class Presented implements X509TrustManager {
    private List<X509Certificate> chain = List.of();

    @Override
    public void checkServerTrusted(X509Certificate[] presented, String type) {
      chain = List.of(presented);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] presented, String type)
        throws CertificateException {
      throw new CertificateException("this is not a server");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }

  // ---- contents

  private X509Certificate leaf() {
    return chain.getFirst();
  }

  /** Returns the start of the validity period. */
  Instant begin() {
    return leaf().getNotBefore().toInstant();
  }

  /** Returns the end of the validity period (inclusive). */
  Instant end() {
    return leaf().getNotAfter().toInstant();
  }

  /** Returns the DER-encoded certificate. */
  Bytes encoded() {
    try {
      return Bytes.wrap(leaf().getEncoded());
    } catch (CertificateException e) {
      throw new IllegalStateException("a parsed certificate has an encoding", e);
    }
  }

  /** Returns the hash to which peers bind their handshakes. */
  Bytes hash() {
    return HashFunction.SHA256.hash(encoded());
  }

  /**
   * Returns why a node that trusts {@code authorities} refuses this chain from a server, in the
   * node's words, or empty if it accepts the chain. Each authority may be PEM- or DER-encoded.
   */
  Optional<Finding> refusalBy(Collection<Bytes> authorities) {
    List<X509Certificate> roots =
        authorities.stream().flatMap(authority -> parse(authority).stream()).toList();
    if (roots.isEmpty()) {
      return Optional.of(new Finding(Problem.TLS_ROOTS_MISSING, "no TLS CA is trusted"));
    }
    try {
      new FabricTrustManager(roots)
          .checkServerTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
      return Optional.empty();
    } catch (CertificateException refusal) {
      return Optional.of(new Finding(problemOf(refusal), FailureText.rootCause(refusal)));
    }
  }

  private static Problem problemOf(CertificateException refusal) {
    return switch (FailureText.root(refusal)) {
      case CertificateExpiredException _ -> Problem.CERTIFICATE_ENDS;
      case CertificateNotYetValidException _ -> Problem.CLOCK_OFF;
      // A trusted CA has the issuer's name, but another key.
      case SignatureException _ -> Problem.TLS_ROOTS_MISSING;
      case InvalidKeyException _ -> Problem.TLS_ROOTS_MISSING;
      default ->
          FailureText.tlsFailure(refusal).isPresent()
              ? Problem.TLS_ROOTS_MISSING
              : Problem.CERTIFICATE_PURPOSE;
    };
  }

  /** Returns whether this certificate is valid for server authentication. */
  boolean isForServers() {
    return hasUsage(SERVER_AUTH);
  }

  /**
   * Returns whether the remote side closed a TLS connection because this node presented a
   * server-only certificate.
   */
  static boolean isRefusedAsClient(@Nullable TlsCredentials tls, @Nullable TlsFailure failure) {
    return (failure == TlsFailure.CERTIFICATE_REJECTED || failure == TlsFailure.REMOTE_ERROR)
        && tls != null
        && in(tls.clientCertificate()).filter(own -> !own.hasUsage(CLIENT_AUTH)).isPresent();
  }

  private boolean hasUsage(String usage) {
    try {
      List<String> usages = leaf().getExtendedKeyUsage();
      return usages == null || usages.contains(usage) || usages.contains(ANY_USAGE);
    } catch (CertificateException unreadable) {
      return false;
    }
  }

  /**
   * Returns whether this certificate is valid for {@code host}. As in Go, the subject is ignored.
   */
  boolean isFor(String host) {
    if (TlsName.isAddress(host)) {
      return alternativeNames().stream()
          .filter(name -> name.get(0).equals(IP_ADDRESS))
          .anyMatch(name -> isAddress(String.valueOf(name.get(1)), host));
    }
    try {
      UnderscoreHostName.verify(TlsName.of(host), leaf()); // Its rules hold for any DNS name.
      return true;
    } catch (CertificateException mismatch) {
      return false;
    }
  }

  private static boolean isAddress(String address, String host) {
    try {
      return InetAddress.getByName(address).equals(InetAddress.getByName(host));
    } catch (UnknownHostException e) {
      return false;
    }
  }

  private Collection<List<?>> alternativeNames() {
    try {
      Collection<List<?>> names = leaf().getSubjectAlternativeNames();
      return names == null ? List.of() : names;
    } catch (CertificateException unreadable) {
      return List.of();
    }
  }

  /** Returns a description of the hosts for which this certificate is valid. */
  String hosts() {
    List<String> hosts =
        alternativeNames().stream()
            .filter(name -> name.get(1) instanceof String)
            .map(name -> describe((Integer) name.get(0), String.valueOf(name.get(1))))
            .toList();
    return hosts.isEmpty() ? "no host: it has no subjectAltName" : String.join(", ", hosts);
  }

  private static String describe(int type, String name) {
    return type == DNS_NAME && TlsName.isAddress(name)
        ? "%1$s as a DNS name instead of IP:%1$s".formatted(name)
        : name;
  }

  /** Returns the subject and the issuer. */
  @Override
  public String toString() {
    return "'%s', issued by '%s'"
        .formatted(leaf().getSubjectX500Principal(), leaf().getIssuerX500Principal());
  }
}
