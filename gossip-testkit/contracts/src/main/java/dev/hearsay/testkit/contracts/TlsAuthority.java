// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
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
  private static final int DNS_NAME = 0x82;
  private static final int IP_ADDRESS = 0x87;

  private static final String ECDSA_WITH_SHA256 = "2a8648ce3d040302";
  private static final String COMMON_NAME = "550403";
  private static final String BASIC_CONSTRAINTS = "551d13";
  private static final String ALTERNATIVE_NAMES = "551d11";
  private static final Bytes TRUE = Bytes.hex("0101ff");

  private final Path directory;
  private final String name;
  private final KeyPair keys = newKeys();
  private final byte[] certificate;
  private final Path root;
  private long serial;

  /** Creates a CA that writes its files to {@code directory}. */
  public TlsAuthority(Path directory, String name) {
    this.directory = directory;
    this.name = name;
    this.certificate =
        sign(name, keys.getPublic(), extension(BASIC_CONSTRAINTS, sequence(TRUE.toArray())));
    this.root = write(name + ".crt", PemBlock.CERTIFICATE, certificate);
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
    String server = issue(host);
    String client = issue("client.invalid");
    return new TlsCredentials(
        directory.resolve(server + ".crt"),
        directory.resolve(server + ".key"),
        directory.resolve(client + ".crt"),
        directory.resolve(client + ".key"),
        List.of(trusted.root));
  }

  /** Writes a certificate and its key, and returns their file name without the extension. */
  private String issue(String host) {
    String subject = name + "-" + serial;
    KeyPair issued = newKeys();
    byte[] names = extension(ALTERNATIVE_NAMES, sequence(alternativeName(host)));
    write(subject + ".crt", PemBlock.CERTIFICATE, sign(subject, issued.getPublic(), names));
    write(subject + ".key", "PRIVATE KEY", issued.getPrivate().getEncoded());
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

  private byte[] sign(String subject, PublicKey key, byte[] extension) {
    byte[] algorithm = sequence(identifier(ECDSA_WITH_SHA256));
    byte[] content =
        sequence(
            Der.primitive(VERSION, Der.integer(BigInteger.TWO)),
            Der.integer(BigInteger.valueOf(++serial)),
            algorithm,
            distinguishedName(name),
            sequence(text(UTC_TIME, "200101000000Z"), text(GENERALIZED_TIME, "99991231235959Z")),
            distinguishedName(subject),
            key.getEncoded(),
            Der.primitive(EXTENSIONS, sequence(extension)));
    try {
      Signature signature = Signature.getInstance("SHA256withECDSA");
      signature.initSign(keys.getPrivate());
      signature.update(content);
      return sequence(content, algorithm, Der.bitString(signature.sign()));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK cannot sign a certificate", e);
    }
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

  private Path write(String file, String type, byte[] der) {
    try {
      return Files.write(directory.resolve(file), PemBlock.encode(type, der).toArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
