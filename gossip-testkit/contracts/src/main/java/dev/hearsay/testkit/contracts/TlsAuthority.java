// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.wire.der.Der;
import dev.hearsay.wire.der.PemBlock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Signature;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A TLS CA for tests, which writes P-256 keys and certificates to PEM files. It encodes the
 * certificates itself (RFC 5280 §4.1), so that adapter authors need no cryptography library.
 */
@InternalApi
public final class TlsAuthority {

  private static final int SET = 0x31;
  private static final int OBJECT_IDENTIFIER = 0x06;
  private static final int UTF8_STRING = 0x0c;
  private static final int UTC_TIME = 0x17;
  private static final int GENERALIZED_TIME = 0x18;
  private static final int VERSION = 0xa0;
  private static final int EXTENSIONS = 0xa3;
  private static final int KEY_IDENTIFIER = 0x80;
  private static final int DNS_NAME = 0x82;
  private static final int IP_ADDRESS = 0x87;

  private static final String ECDSA_WITH_SHA256 = "2a8648ce3d040302";
  private static final String COMMON_NAME = "550403";
  private static final String BASIC_CONSTRAINTS = "551d13";
  private static final String ALTERNATIVE_NAMES = "551d11";
  private static final String SUBJECT_KEY = "551d0e";
  private static final String AUTHORITY_KEY = "551d23";
  private static final Bytes TRUE = Bytes.hex("0101ff");

  /** The one thing that is wrong with a certificate. */
  enum Flaw {
    NONE,
    EXPIRED,
    NOT_YET_VALID,
    SIGNED_WITH_ANOTHER_KEY
  }

  private final Path directory;
  private final String name;
  private final KeyPair keys = newKeys();
  private final byte[] certificate;
  private final Path root;

  /** The intermediate certificates, in PEM format, that a node sends after its own certificate. */
  private final String chain;

  private long serial;

  /** Creates a CA that writes its files to {@code directory}. */
  public TlsAuthority(Path directory, String name) {
    this(directory, name, null, true);
  }

  private TlsAuthority(Path directory, String name, @Nullable TlsAuthority parent, boolean isCa) {
    this.directory = directory;
    this.name = name;
    byte[] constraints = extension(BASIC_CONSTRAINTS, isCa ? sequence(TRUE.toArray()) : sequence());
    this.certificate =
        (parent == null ? this : parent).sign(name, keys.getPublic(), constraints, Flaw.NONE);
    this.root = write(name + ".crt", pem().toUtf8());
    this.chain = parent == null ? "" : pem().toUtf8() + parent.chain;
  }

  /**
   * Issues the certificate of an intermediate CA.
   *
   * @param isCa whether the certificate allows its owner to issue certificates
   */
  TlsAuthority intermediate(String subject, boolean isCa) {
    return new TlsAuthority(directory, subject, this, isCa);
  }

  /** Returns the PEM file of this CA's certificate. */
  public Path root() {
    return root;
  }

  /** Returns this CA's certificate in DER format. */
  public Bytes der() {
    return Bytes.copyOf(certificate);
  }

  /** Returns this CA's certificate in PEM format. */
  public Bytes pem() {
    return PemBlock.encode(PemBlock.CERTIFICATE, certificate);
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
    String subject = name + "-" + serial;
    KeyPair issued = newKeys();
    byte[] names = extension(ALTERNATIVE_NAMES, sequence(alternativeName(host)));
    byte[] der = sign(subject, issued.getPublic(), names, flaw);
    write(subject + ".crt", PemBlock.encode(PemBlock.CERTIFICATE, der).toUtf8() + chain);
    write(
        subject + ".key",
        PemBlock.encode("PRIVATE KEY", issued.getPrivate().getEncoded()).toUtf8());
    return subject;
  }

  private static byte[] alternativeName(String host) {
    try {
      return Character.isDigit(host.charAt(0))
          ? Der.primitive(IP_ADDRESS, InetAddress.getByName(host).getAddress())
          : text(DNS_NAME, host);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private byte[] sign(String subject, PublicKey key, byte[] extension, Flaw flaw) {
    byte[] algorithm = sequence(identifier(ECDSA_WITH_SHA256));
    byte[] content =
        sequence(
            Der.primitive(VERSION, Der.integer(BigInteger.TWO)),
            Der.integer(BigInteger.valueOf(++serial)),
            algorithm,
            distinguishedName(name),
            sequence(
                flaw == Flaw.NOT_YET_VALID
                    ? text(GENERALIZED_TIME, "99990101000000Z")
                    : text(UTC_TIME, "200101000000Z"),
                flaw == Flaw.EXPIRED
                    ? text(UTC_TIME, "210101000000Z")
                    : text(GENERALIZED_TIME, "99991231235959Z")),
            distinguishedName(subject),
            key.getEncoded(),
            Der.primitive(
                EXTENSIONS,
                sequence(
                    extension,
                    extension(SUBJECT_KEY, Der.octetString(keyIdentifier(key))),
                    extension(
                        AUTHORITY_KEY,
                        sequence(
                            Der.primitive(KEY_IDENTIFIER, keyIdentifier(keys.getPublic())))))));
    try {
      Signature signature = Signature.getInstance("SHA256withECDSA");
      signature.initSign((flaw == Flaw.SIGNED_WITH_ANOTHER_KEY ? newKeys() : keys).getPrivate());
      signature.update(content);
      return sequence(content, algorithm, Der.bitString(signature.sign()));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK cannot sign a certificate", e);
    }
  }

  /** Some TLS libraries need key identifiers to distinguish CAs that have the same name. */
  private static byte[] keyIdentifier(PublicKey key) {
    return Sha256.digest().digest(key.getEncoded());
  }

  private static byte[] distinguishedName(String commonName) {
    return sequence(
        Der.primitive(SET, sequence(identifier(COMMON_NAME), text(UTF8_STRING, commonName))));
  }

  private static byte[] extension(String identifier, byte[] value) {
    return sequence(identifier(identifier), Der.octetString(value));
  }

  private static byte[] identifier(String hex) {
    return Der.primitive(OBJECT_IDENTIFIER, Bytes.hex(hex).toArray());
  }

  private static byte[] text(int tag, String text) {
    return Der.primitive(tag, Bytes.utf8(text).toArray());
  }

  private static byte[] sequence(byte[]... elements) {
    return Der.constructed(Der.SEQUENCE, List.of(elements));
  }

  private static KeyPair newKeys() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(256);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK cannot generate a P-256 key", e);
    }
  }

  private Path write(String file, String pem) {
    try {
      return Files.writeString(directory.resolve(file), pem);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
