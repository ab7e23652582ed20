// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import java.nio.file.Path;
import java.util.List;

/** The security mode of a node's connections: plaintext or mutual TLS. */
public sealed interface TransportSecurity {

  /**
   * Plaintext without TLS. The gossip handshake is not bound to the connection.
   *
   * @param remedy how the user turns TLS on, or empty. It is added to the description of a failure
   *     that a peer or orderer with TLS may have caused
   */
  record Plaintext(String remedy) implements TransportSecurity {

    /** Creates the mode without a remedy. */
    public Plaintext() {
      this("");
    }
  }

  /**
   * TLS with certificates on both sides.
   *
   * @param server the certificate that this node presents as a server
   * @param client the certificate that this node presents as a client, which is usually the same
   * @param roots the PEM files of the CAs that this node trusts until {@link
   *     GrpcComm#replaceTrusted} replaces them
   * @param clientAuth how client certificates are verified
   * @param versions the allowed TLS versions, at least one
   */
  record MutualTls(
      KeyFiles server,
      KeyFiles client,
      List<Path> roots,
      ClientAuth clientAuth,
      List<TlsVersion> versions)
      implements TransportSecurity {

    /** Copies the lists and checks that at least one version is allowed. */
    public MutualTls {
      roots = List.copyOf(roots);
      versions = List.copyOf(versions);
      if (versions.isEmpty()) {
        throw new IllegalArgumentException("no TLS version is allowed: specify at least one");
      }
    }

    /**
     * Returns settings that use one certificate for both the server and client roles, allow TLS 1.2
     * and 1.3, and accept any client certificate.
     */
    public static MutualTls of(KeyFiles files, List<Path> roots) {
      return new MutualTls(
          files, files, roots, new ClientAuth.HashOnly(), List.of(TlsVersion.values()));
    }
  }

  /**
   * A certificate and its private key.
   *
   * @param certificate a PEM file with the leaf certificate, followed by any intermediate
   *     certificates
   * @param key a PEM file with the unencrypted key in PKCS #8, SEC 1 or PKCS #1 format; it can be
   *     the same file as the certificate
   */
  record KeyFiles(Path certificate, Path key) {}

  /** The policy for verifying client certificates. */
  sealed interface ClientAuth {

    /**
     * A policy that accepts any client certificate, because the gossip handshake binds the
     * certificate's hash to a verified identity. That handshake also rejects clients that have no
     * certificate.
     */
    record HashOnly() implements ClientAuth {}

    /**
     * A policy that fails the TLS handshake unless the certificate was issued by a trusted CA.
     *
     * @param clientRoots the PEM files of CAs that are trusted for clients only, in addition to
     *     {@link MutualTls#roots()}
     */
    record Required(List<Path> clientRoots) implements ClientAuth {

      /** Copies the list. */
      public Required {
        clientRoots = List.copyOf(clientRoots);
      }
    }
  }

  /** A TLS version that Fabric supports. */
  enum TlsVersion {
    /** TLS 1.2. */
    V1_2("TLSv1.2"),
    /** TLS 1.3. */
    V1_3("TLSv1.3");

    private final String protocol;

    TlsVersion(String protocol) {
      this.protocol = protocol;
    }

    /** Returns the protocol name used by the Java Secure Socket Extension (JSSE). */
    public String protocol() {
      return protocol;
    }
  }
}
