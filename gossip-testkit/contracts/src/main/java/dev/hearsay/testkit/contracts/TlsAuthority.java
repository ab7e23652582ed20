// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static dev.hearsay.testkit.contracts.TestCertificate.CA_START;
import static dev.hearsay.testkit.contracts.TestCertificate.END;
import static dev.hearsay.testkit.contracts.TestCertificate.MEMBER_START;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.provider.TlsCredentials;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A TLS CA for tests, which writes P-256 keys and certificates to PEM files. */
@InternalApi
public final class TlsAuthority {

  private static final int IP_ADDRESS = 7;

  /** The one thing that is wrong with a certificate. */
  enum Flaw {
    NONE,
    EXPIRED,
    NOT_YET_VALID,
    SIGNED_WITH_ANOTHER_KEY
  }

  private final Path directory;
  private final String name;
  private final TestCertificate certificate;
  private final Path root;

  /** The intermediate certificates, in PEM format, that a node sends after its own certificate. */
  private final Bytes chain;

  private int issued;

  /** Creates a CA that writes its files to {@code directory}. */
  public TlsAuthority(Path directory, String name) {
    this(directory, name, TestCertificate.root(name, newKey()), Bytes.EMPTY);
  }

  private TlsAuthority(Path directory, String name, TestCertificate certificate, Bytes chain) {
    this.directory = directory;
    this.name = name;
    this.certificate = certificate;
    this.chain = chain;
    this.root = write(name + ".crt", certificate.pem());
  }

  /**
   * Issues the certificate of an intermediate CA.
   *
   * @param isCa whether the certificate allows its owner to issue certificates
   */
  TlsAuthority intermediate(String subject, boolean isCa) {
    TestCertificate below = certificate.issueCa(subject, newKey()).withCaFlag(isCa);
    return new TlsAuthority(directory, subject, below, Damage.append(below.pem(), chain));
  }

  /** Returns the PEM file of this CA's certificate. */
  public Path root() {
    return root;
  }

  /** Returns this CA's certificate in DER format. */
  public Bytes der() {
    return certificate.der();
  }

  /** Returns this CA's certificate in PEM format. */
  public Bytes pem() {
    return certificate.pem();
  }

  /**
   * Issues a server certificate and a separate client certificate for a node.
   *
   * @param host the DNS name or IPv4 address for which the server certificate is valid
   * @param trusted the CA that the node trusts
   */
  public TlsCredentials issue(String host, TlsAuthority trusted) {
    return issue(host, trusted, Flaw.NONE);
  }

  /** Issues a node's certificates, of which only the server certificate has the flaw. */
  TlsCredentials issue(String host, TlsAuthority trusted, Flaw flaw) {
    String server = issueFiles(host, flaw);
    String client = issueFiles("client.invalid", Flaw.NONE);
    return new TlsCredentials(
        directory.resolve(server + ".crt"),
        directory.resolve(server + ".key"),
        directory.resolve(client + ".crt"),
        directory.resolve(client + ".key"),
        List.of(trusted.root));
  }

  /** Writes a certificate and its key, and returns their file name without the extension. */
  private String issueFiles(String host, Flaw flaw) {
    String subject = name + "-" + ++issued;
    TestCertificate valid = forHost(certificate.issue(subject, newKey()), host);
    TestCertificate node =
        switch (flaw) {
          case NONE -> valid;
          case EXPIRED -> valid.withValidity(CA_START, MEMBER_START);
          case NOT_YET_VALID -> valid.withValidity(END.minusSeconds(60), END);
          case SIGNED_WITH_ANOTHER_KEY -> valid.withIssuerKey(newKey());
        };
    write(subject + ".crt", Damage.append(node.pem(), chain));
    write(subject + ".key", node.key().pem());
    return subject;
  }

  private static TestCertificate forHost(TestCertificate node, String host) {
    try {
      return Character.isDigit(host.charAt(0))
          ? node.withAlternativeNames(
              Asn1.implicit(IP_ADDRESS, InetAddress.getByName(host).getAddress()))
          : node.withDnsNames(host);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static TestKey newKey() {
    return TestAlgorithm.P256.newKey();
  }

  private Path write(String file, Bytes pem) {
    try {
      return Files.write(directory.resolve(file), pem.toArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
