// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.der;

import dev.hearsay.domain.id.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Reads keys and certificates from files, as tools write them and people save them: in PEM with any
 * line breaks, between other blocks and text, in UTF-8 or UTF-16, or in DER.
 */
public final class PemFile {

  /** More than a usable file has. */
  private static final int MAX_BYTES = 16 << 20;

  private static final int MAX_BLOCKS = 10_000;
  private static final int MAX_DAMAGED = 100;

  private PemFile() {}

  /** The content of a file, up to 16 MiB; empty if it cannot be read. */
  public static Bytes read(Path file) {
    try (InputStream content = Files.newInputStream(file)) {
      return Bytes.wrap(content.readNBytes(MAX_BYTES));
    } catch (IOException unreadable) {
      return Bytes.EMPTY;
    }
  }

  /**
   * All blocks of a file, in order. A damaged block has no content. A file in DER is one block with
   * an empty type. A file with more than {@value #MAX_BLOCKS} blocks or {@value #MAX_DAMAGED}
   * damaged blocks has none.
   */
  public static List<PemBlock> blocks(Bytes file) {
    String text = text(file);
    List<PemBlock> blocks = new ArrayList<>();
    int damaged = 0;
    int begin = text.indexOf(PemBlock.BEGIN);
    while (begin >= 0) {
      int typeAt = begin + PemBlock.BEGIN.length();
      begin = text.indexOf(PemBlock.BEGIN, typeAt);
      Optional<PemBlock> block = block(text.substring(typeAt, begin < 0 ? text.length() : begin));
      block.ifPresent(blocks::add);
      if (block.isEmpty() || block.get().content().isEmpty()) {
        damaged++;
      }
      if (blocks.size() > MAX_BLOCKS || damaged > MAX_DAMAGED) {
        return List.of();
      }
    }
    return blocks.isEmpty() && isDer(file)
        ? List.of(new PemBlock("", false, file))
        : List.copyOf(blocks);
  }

  /** The block whose BEGIN is before {@code text}; empty if its END is missing. */
  private static Optional<PemBlock> block(String text) {
    int typeEnd = text.indexOf(PemBlock.DASHES);
    if (typeEnd < 0) {
      return Optional.empty();
    }
    String type = text.substring(0, typeEnd);
    int bodyAt = typeEnd + PemBlock.DASHES.length();
    int end = text.indexOf(PemBlock.END + type + PemBlock.DASHES, bodyAt);
    if (end < 0) {
      return Optional.empty();
    }
    String body = text.substring(bodyAt, end);
    return Optional.of(new PemBlock(type, body, PemBlock.decode(body).orElse(Bytes.EMPTY)));
  }

  private static String text(Bytes file) {
    int mark = file.length() < 2 ? 0 : ((file.at(0) & 0xff) << 8) | (file.at(1) & 0xff);
    return mark == 0xfeff || mark == 0xfffe
        ? new String(file.toArray(), StandardCharsets.UTF_16)
        : PemBlock.latin1(file);
  }

  private static boolean isDer(Bytes file) {
    return !file.isEmpty() && file.at(0) == Der.SEQUENCE;
  }

  /** Whether a file seems to hold a key, a certificate or a list, even if that is damaged. */
  public static boolean isPemOrDer(Bytes file) {
    return isDer(file) || text(file).contains(PemBlock.BEGIN);
  }

  /**
   * The certificates in a file, for TLS. Other blocks, such as keys, are skipped.
   *
   * @throws CertificateException if a certificate is damaged or exceeds its {@link DerLimit}
   */
  public static List<X509Certificate> certificates(Bytes file) throws CertificateException {
    List<X509Certificate> found = new ArrayList<>();
    for (PemBlock block : blocks(file)) {
      if (block.type().isEmpty()
          || block.type().endsWith(PemBlock.CERTIFICATE)
          || block.type().equals("PKCS7")) {
        found.addAll(parse(block.content()));
      }
    }
    return List.copyOf(found);
  }

  private static List<X509Certificate> parse(Bytes der) throws CertificateException {
    // The JDK would search other data for more PEM blocks, which the limit has not seen.
    if (!isDer(der)) {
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
}
