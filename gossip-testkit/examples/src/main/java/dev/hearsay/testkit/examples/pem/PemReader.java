// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.pem;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.der.BoundedFile;
import dev.hearsay.wire.der.FileManagerFiles;
import dev.hearsay.wire.der.PemBlock;
import dev.hearsay.wire.der.PemFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import java.util.stream.Stream;

/**
 * A reader for the certificates, CRLs and keys in PEM text and files. All methods throw {@link
 * UnusableMaterialException} if the input cannot be read.
 */
public final class PemReader {

  private static final int MAX_FILE_BYTES = 1 << 20;
  private static final byte INDEFINITE_LENGTH = (byte) 0x80;

  private PemReader() {}

  // ---- text ------------------------------------------------------------------------------------

  /**
   * Reads all certificates in PEM text, which must contain at least one. Other PEM blocks are
   * ignored. A single DER-encoded certificate is also accepted.
   */
  public static List<X509Certificate> certificates(Bytes pem) {
    List<byte[]> blocks = blocks(pem, PemBlock.CERTIFICATE);
    return blocks.isEmpty()
        ? List.of(certificate(pem.toArray()))
        : blocks.stream().map(PemReader::certificate).toList();
  }

  /** Reads a DER-encoded certificate. */
  private static X509Certificate certificate(byte[] der) {
    try {
      return (X509Certificate)
          CertificateFactory.getInstance("X.509").generateCertificate(streamOf(der));
    } catch (GeneralSecurityException | RuntimeException e) {
      // The JDK throws unchecked exceptions for some malformed keys.
      throw new UnusableMaterialException("not a certificate", e);
    }
  }

  /** Reads all CRLs in PEM text, ignoring other PEM blocks. A DER-encoded CRL is also accepted. */
  public static List<X509CRL> revocationLists(Bytes pem) {
    return Stream.of("X509 CRL", "")
        .flatMap(type -> blocks(pem, type).stream())
        .map(PemReader::revocationList)
        .toList();
  }

  private static X509CRL revocationList(byte[] der) {
    try {
      return (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(streamOf(der));
    } catch (GeneralSecurityException | RuntimeException e) {
      throw new UnusableMaterialException("not a revocation list", e);
    }
  }

  /** Rejects BER's indefinite length, which DER forbids, and which a parser reads recursively. */
  private static ByteArrayInputStream streamOf(byte[] der) throws GeneralSecurityException {
    if (der.length > 1 && der[1] == INDEFINITE_LENGTH) {
      throw new GeneralSecurityException("not DER");
    }
    return new ByteArrayInputStream(der);
  }

  private static List<byte[]> blocks(Bytes pem, String type) {
    return PemFile.blocks(pem).stream()
        .filter(block -> block.type().equals(type))
        .map(block -> block.content().toArray())
        .toList();
  }

  // ---- files -----------------------------------------------------------------------------------

  /** Reads a file of at most 1 MiB. */
  public static Bytes read(Path file) {
    try {
      return BoundedFile.read(file, MAX_FILE_BYTES)
          .orElseThrow(() ->
              new UnusableMaterialException(file + " is larger than 1 MiB: provide a PEM file"));
    } catch (IOException e) {
      throw new UnusableMaterialException(
          file + " cannot be read (" + e.getClass().getSimpleName() + "): correct the path", e);
    }
  }

  /** Reads all certificates in a file, which must contain at least one. */
  public static List<X509Certificate> certificates(Path file) {
    Bytes pem = read(file);
    try {
      return certificates(pem);
    } catch (UnusableMaterialException e) {
      throw new UnusableMaterialException(
          file + " contains no certificate: provide PEM certificates", e);
    }
  }

  /** Reads an unencrypted PKCS #8 private key. */
  public static PrivateKey privateKey(Path file, String algorithm) {
    Bytes pem = read(file);
    try {
      List<byte[]> keys = blocks(pem, "PRIVATE KEY");
      if (keys.size() != 1) {
        throw new UnusableMaterialException("found " + keys.size() + " keys instead of one");
      }
      return KeyFactory.getInstance(algorithm)
          .generatePrivate(new PKCS8EncodedKeySpec(keys.getFirst()));
    } catch (GeneralSecurityException | UnusableMaterialException e) {
      throw new UnusableMaterialException(
          "%s contains no %s key: provide a PKCS #8 PEM key".formatted(file, algorithm), e);
    }
  }

  /**
   * Lists the files in a directory, sorted by name and without files such as {@code .DS_Store}.
   * Returns an empty list if the directory does not exist.
   */
  public static List<Path> filesIn(Path folder) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> Files.isRegularFile(file) && !FileManagerFiles.includes(file))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UnusableMaterialException(folder + " cannot be read: correct its permissions", e);
    }
  }

  /** Returns the only file in a directory. */
  public static Path onlyFileIn(Path folder) {
    List<Path> files = filesIn(folder);
    if (files.size() != 1) {
      throw new UnusableMaterialException(
          folder + " contains " + files.size() + " files: keep exactly one");
    }
    return files.getFirst();
  }
}
