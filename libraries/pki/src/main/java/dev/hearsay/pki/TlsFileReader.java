// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pki;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.wire.der.BoundedFile;
import dev.hearsay.wire.der.Der;
import dev.hearsay.wire.der.DerLimit;
import dev.hearsay.wire.der.PemBlock;
import dev.hearsay.wire.der.PemFile;
import dev.hearsay.wire.der.Pkcs8;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.EdECKey;
import java.security.interfaces.RSAKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A reader for TLS certificates and private keys in PEM files. Errors are thrown as a {@link
 * CommException} whose one-line message gives the file, the problem and the fix.
 */
public final class TlsFileReader {

  private static final int MAX_FILE_BYTES = 4 * 1024 * 1024;
  private static final List<String> KEY_ALGORITHMS = List.of("EC", "RSA", "EdDSA");

  private TlsFileReader() {}

  /**
   * A certificate chain and the private key of its first certificate.
   *
   * @param chain the chain, leaf first
   */
  public record CertifiedKey(List<X509Certificate> chain, PrivateKey key) {}

  /**
   * Reads a certificate chain, which may be in any order, and its key, and checks that they match.
   */
  public static CertifiedKey certifiedKey(Path certificateFile, Path keyFile) {
    List<X509Certificate> chain = ChainOrder.leafFirst(certificates(certificateFile));
    PublicKey certified = chain.getFirst().getPublicKey();
    if (!(certified instanceof ECKey
        || certified instanceof RSAKey
        || certified instanceof EdECKey)) {
      throw unsupportedKey(certificateFile, "of type " + certified.getAlgorithm());
    }
    PrivateKey key = key(keyFile, certified);
    if (!matches(key, certified)) {
      throw unusable(
          keyFile,
          "does not match the certificate in " + certificateFile,
          "specify a certificate and its matching private key");
    }
    return new CertifiedKey(chain, key);
  }

  private static boolean matches(PrivateKey key, PublicKey certified) {
    byte[] message = {1, 2, 3};
    String algorithm =
        switch (key.getAlgorithm()) {
          case "EC" -> "SHA256withECDSA";
          case "RSA" -> "SHA256withRSA";
          default -> "EdDSA";
        };
    try {
      Signature signature = Signature.getInstance(algorithm);
      signature.initSign(key);
      signature.update(message);
      byte[] signed = signature.sign();
      signature.initVerify(certified);
      signature.update(message);
      return signature.verify(signed);
    } catch (GeneralSecurityException | RuntimeException unusable) {
      return false;
    }
  }

  /**
   * Returns the error for a key type that TLS does not support. Identities may use such keys, so
   * users may expect them to work for TLS too.
   */
  private static CommException unsupportedKey(Path file, String kind) {
    return unusable(
        file,
        "has a key " + kind + " that TLS does not support",
        "use a P-256, P-384, or RSA certificate for TLS, regardless of the key type used for"
            + " identities");
  }

  /** Reads all certificates in several files, each of which must contain at least one. */
  public static List<X509Certificate> certificates(List<Path> files) {
    return files.stream().flatMap(file -> certificates(file).stream()).toList();
  }

  /** Reads all certificates in a file, which must contain at least one. */
  public static List<X509Certificate> certificates(Path file) {
    Bytes content = content(file, "certificate");
    try {
      List<X509Certificate> found = parse(content);
      if (found.isEmpty()) {
        throw unusable(file, "contains no certificate", "provide PEM certificates");
      }
      return found;
    } catch (CertificateException e) {
      if (PemFile.blocks(content).stream()
          .anyMatch(block -> block.type().equals("TRUSTED CERTIFICATE"))) {
        throw unusable(
            file,
            "contains a TRUSTED CERTIFICATE, which only OpenSSL can read",
            "convert it with 'openssl x509 -in FILE -out NEWFILE'",
            e);
      }
      throw String.valueOf(e.getMessage()).contains("named curve")
          ? unsupportedKey(file, "on a curve")
          : unusable(file, "is not a PEM certificate", "provide PEM certificates", e);
    }
  }

  /**
   * Parses CA certificates, each of which may be PEM- or DER-encoded. A certificate whose key or
   * fields the JDK cannot read is omitted, so that a channel's other CAs remain usable.
   *
   * @throws IllegalArgumentException if one of them is not a certificate, or if all are omitted
   */
  public static List<X509Certificate> authorities(List<Bytes> certificates) {
    List<X509Certificate> parsed = new ArrayList<>();
    CertificateException omitted = null;
    for (Bytes certificate : certificates) {
      try {
        List<X509Certificate> found = parse(certificate);
        if (found.isEmpty()) {
          throw new IllegalArgumentException("not a TLS certificate: " + certificate);
        }
        parsed.addAll(found);
      } catch (CertificateException e) {
        if (PemFile.blocks(certificate).stream().allMatch(pem -> isPkcs7OrSeveral(pem.content()))) {
          throw new IllegalArgumentException("not a TLS certificate: " + certificate, e);
        }
        omitted = e;
      }
    }
    if (parsed.isEmpty() && omitted != null) {
      throw new IllegalArgumentException(
          "no TLS CA is supported: " + omitted.getMessage(), omitted);
    }
    return parsed;
  }

  /**
   * Returns the certificates in a file's content. Other blocks, such as keys, are skipped.
   *
   * @throws CertificateException if a certificate is damaged or exceeds its {@link DerLimit}
   */
  public static List<X509Certificate> parse(Bytes file) throws CertificateException {
    List<X509Certificate> found = new ArrayList<>();
    for (PemBlock block : PemFile.blocks(file)) {
      if (block.type().isEmpty()
          || block.type().endsWith(PemBlock.CERTIFICATE)
          || block.type().equals("PKCS7")) {
        found.addAll(parseDer(block.content()));
      }
    }
    return List.copyOf(found);
  }

  private static List<X509Certificate> parseDer(Bytes der) throws CertificateException {
    // The JDK would search non-DER data for more PEM blocks, which would bypass the limit.
    if (der.isEmpty() || der.at(0) != Der.SEQUENCE) {
      throw new CertificateException("empty, not base64, or not DER");
    }
    if (!(isPkcs7OrSeveral(der) ? DerLimit.BUNDLE : DerLimit.SINGLE).allows(der)) {
      throw new CertificateException("malformed, or has too many ASN.1 values");
    }
    Collection<?> parsed;
    try {
      parsed =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(der.toArray()));
    } catch (RuntimeException malformed) {
      throw new CertificateException("malformed", malformed);
    }
    if (parsed.isEmpty()) {
      throw new CertificateException("contains no certificate");
    }
    return parsed.stream().map(X509Certificate.class::cast).toList();
  }

  private static boolean isPkcs7OrSeveral(Bytes der) {
    return Der.fields(der, Der.SEQUENCE).size() != 3;
  }

  /** Reads the first private key in a file, in any format that Fabric accepts (wire §8). */
  private static PrivateKey key(Path file, PublicKey certified) {
    PemBlock block =
        PemFile.blocks(content(file, "private key")).stream()
            .filter(PemBlock::isPrivateKey)
            .findFirst()
            .orElseThrow(() ->
                unusable(
                    file, "contains no PEM private key", "provide an unencrypted private key"));
    if (block.encrypted()) {
      throw unusable(
          file,
          "contains an encrypted key",
          "decrypt it with 'openssl pkey -in FILE -out NEWFILE', and specify the new file");
    }
    return KEY_ALGORITHMS.stream()
        .flatMap(algorithm -> decode(algorithm, block.content(), certified).stream())
        .findFirst()
        .orElseThrow(() ->
            certified.getAlgorithm().equals("RSASSA-PSS")
                ? unusable(
                    file,
                    "belongs to a certificate with an RSA-PSS key, which is not supported",
                    "use a P-256, P-384 or plain RSA key")
                : unusable(
                    file,
                    "contains no valid EC, RSA or Ed25519 key for the certificate",
                    "provide the certificate's private key"));
  }

  private static Optional<PrivateKey> decode(String algorithm, Bytes key, PublicKey certified) {
    try {
      PKCS8EncodedKeySpec encoded = new PKCS8EncodedKeySpec(Pkcs8.of(key, certified.getEncoded()));
      return Optional.of(KeyFactory.getInstance(algorithm).generatePrivate(encoded));
    } catch (GeneralSecurityException | RuntimeException other) {
      // The JDK throws unchecked exceptions for some malformed keys.
      return Optional.empty();
    }
  }

  /** Reads a file of at most 4 MiB that is expected to contain the given kind of data. */
  public static Bytes content(Path file, String kind) {
    try {
      return BoundedFile.read(file, MAX_FILE_BYTES)
          .orElseThrow(() -> unusable(file, "is larger than 4 MiB", "provide a PEM file"));
    } catch (NoSuchFileException e) {
      throw unusable(file, "does not exist", "create the " + kind + " or correct the path", e);
    } catch (IOException e) {
      throw unusable(file, "cannot be read (" + e + ")", "correct the path or the permissions", e);
    }
  }

  private static CommException unusable(Path file, String reason, String remedy) {
    return unusable(file, reason, remedy, new IOException(reason));
  }

  private static CommException unusable(Path file, String reason, String remedy, Throwable cause) {
    return new CommException(
        FailureText.oneLine("TLS file " + file + " " + reason + ": " + remedy), cause);
  }
}
