// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.x509;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.der.Der;
import dev.hearsay.wire.der.DerLimit;
import dev.hearsay.wire.der.PemBlock;
import dev.hearsay.wire.der.PemFile;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.bouncycastle.asn1.BERTags;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.CertificateList;
import org.bouncycastle.asn1.x509.Extensions;
import org.jspecify.annotations.Nullable;

/**
 * A parsed certificate revocation list (CRL). As in Fabric, the dates of the CRL and its entries
 * are ignored. Immutable.
 */
public final class RevocationList {

  /** The size of the shortest encoded time: a tag, a length and {@code YYMMDDhhmmZ}. */
  private static final int MIN_TIME_BYTES = 13;

  private static final int MAX_CONSECUTIVE = 1_000;
  private static final Pattern BEGIN = Pattern.compile("-----BEGIN X509 CRL-----");
  private static final Pattern END_OF_ANY_BLOCK = Pattern.compile("-----END [A-Z0-9 ]+-----\\s*");

  private final boolean hasAuthorityExtension;
  private final @Nullable Bytes authorityKeyId;
  private final Serials serials;
  private final Bytes signed;
  private final AlgorithmIdentifier algorithm;
  private final Bytes signature;

  /**
   * Parses a PEM- or DER-encoded CRL, or returns empty if it is malformed. The CRL can have any
   * number of entries, but everything other than the entries must be within the {@link DerLimit}.
   */
  public static Optional<RevocationList> parse(Bytes encoded) {
    Bytes der = PemBlock.first(encoded).map(PemBlock::content).orElseGet(encoded::compact);
    try {
      List<Bytes> parts = Der.fields(der, Der.SEQUENCE);
      return parts.size() == 3
          ? Optional.of(new RevocationList(parts.get(0), parts.get(1), parts.get(2)))
          : Optional.empty();
    } catch (IOException | RuntimeException malformed) {
      return Optional.empty();
    }
  }

  /**
   * Counts the CRLs in a file, of which {@link #parse} reads only one. A DER-encoded CRL counts if
   * it is at the start of the file or directly after a PEM block or another CRL.
   */
  public static long countIn(Bytes file) {
    String text = PemFile.text(file);
    return BEGIN.matcher(text).results().count() + inDer(text).count();
  }

  /** Returns all CRLs in a file that are well formed. The file may also contain certificates. */
  public static List<RevocationList> allIn(Bytes file) {
    Stream<RevocationList> inPem =
        PemFile.blocks(file).stream()
            .filter(block -> block.type().equals("X509 CRL"))
            .flatMap(block -> parse(block.content()).stream());
    return Stream.concat(inPem, inDer(PemFile.text(file))).toList();
  }

  /**
   * Returns the DER-encoded CRLs that start at the beginning of a file or directly after a PEM
   * block.
   */
  private static Stream<RevocationList> inDer(String text) {
    return END_OF_ANY_BLOCK
        .splitAsStream(text)
        .flatMap(part ->
            Stream.iterate(
                    Bytes.wrap(part.getBytes(StandardCharsets.ISO_8859_1)),
                    RevocationList::afterFirstValue)
                .map(Der::firstValue)
                .takeWhile(value -> Der.fields(value, Der.SEQUENCE).size() == 3)
                .limit(MAX_CONSECUTIVE))
        .flatMap(value -> parse(value).stream());
  }

  private static Bytes afterFirstValue(Bytes der) {
    int length = Der.firstValue(der).length();
    return der.slice(length, der.length() - length);
  }

  /**
   * Parses a CRL. Its entries are parsed by hand, because Bouncy Castle would need too much memory
   * for them. Bouncy Castle parses everything else.
   */
  private RevocationList(Bytes signed, Bytes algorithm, Bytes signature) throws IOException {
    Serials serials = new Serials(Bytes.EMPTY, new long[0]);
    List<byte[]> otherFields = new ArrayList<>();
    boolean followsTime = false;
    for (Bytes field : Der.fields(signed, Der.SEQUENCE)) {
      if (followsTime && field.at(0) == Der.SEQUENCE) {
        serials = Serials.parse(field);
      } else {
        otherFields.add(field.toArray());
      }
      followsTime = isTime(field);
    }
    byte[] withoutEntries =
        Der.constructed(
            Der.SEQUENCE,
            List.of(
                Der.constructed(Der.SEQUENCE, otherFields),
                algorithm.toArray(),
                signature.toArray()));
    if (!DerLimit.SINGLE.allows(Bytes.wrap(withoutEntries))) {
      throw new IOException("too many ASN.1 values");
    }
    CertificateList list = CertificateList.getInstance(withoutEntries);
    if (list.getRevokedCertificates().length > 0) {
      throw new IOException("entries in an unexpected place, where they would revoke nothing");
    }
    Certificate.requireSmall(list.getSignatureAlgorithm());
    Extensions extensions = list.getTBSCertList().getExtensions();
    AuthorityKeyIdentifier authority =
        extensions == null ? null : AuthorityKeyIdentifier.fromExtensions(extensions);
    byte[] keyId = authority == null ? null : authority.getKeyIdentifierOctets();
    this.hasAuthorityExtension = authority != null;
    this.authorityKeyId = keyId == null ? null : Bytes.wrap(keyId);
    this.serials = serials;
    this.signed = signed;
    this.algorithm = list.getSignatureAlgorithm();
    this.signature = Bytes.wrap(list.getSignature().getOctets());
  }

  /**
   * The revoked serial numbers. The encoded CRL is kept anyway to verify its signature, so they are
   * looked up there, through an index of eight bytes per entry.
   */
  private static final class Serials {
    private final Bytes encoded;

    /** For each entry, its serial number's hash code followed by its offset, in ascending order. */
    private final long[] index;

    Serials(Bytes encoded, long[] index) {
      this.encoded = encoded;
      this.index = index;
    }

    /** Each entry has a serial number, a revocation date and optional extensions. */
    static Serials parse(Bytes entries) throws IOException {
      LongStream.Builder index = LongStream.builder();
      Der.Reader reader = new Der.Reader(entries, Der.SEQUENCE);
      while (reader.hasNext()) {
        int offset = reader.offset();
        List<Bytes> entry = Der.fields(reader.next(), Der.SEQUENCE);
        if (entry.size() < 2 || entry.size() > 3 || !isTime(entry.get(1))) {
          throw new IOException("malformed entry");
        }
        index.add(key(serialOf(entry), offset));
      }
      if (!reader.isComplete()) {
        throw new IOException("malformed entry");
      }
      return new Serials(entries, index.build().sorted().toArray());
    }

    private static long key(BigInteger serial, int offset) {
      return ((long) serial.hashCode() << Integer.SIZE) | offset;
    }

    private static BigInteger serialOf(List<Bytes> entry) {
      return new BigInteger(Der.content(entry.getFirst().toArray(), Der.INTEGER).orElseThrow());
    }

    boolean contains(BigInteger serial) {
      // No entry is at offset 0, so the search ends before the first entry with this hash code.
      int first = -Arrays.binarySearch(index, key(serial, 0)) - 1;
      long last = key(serial, Integer.MAX_VALUE);
      for (int at = first; at < index.length && index[at] <= last; at++) {
        Bytes entry = Der.elementAt(encoded, (int) index[at]);
        if (serialOf(Der.fields(entry, Der.SEQUENCE)).equals(serial)) {
          return true;
        }
      }
      return false;
    }
  }

  private static boolean isTime(Bytes value) {
    return (value.at(0) == BERTags.UTC_TIME || value.at(0) == BERTags.GENERALIZED_TIME)
        && value.length() >= MIN_TIME_BYTES;
  }

  /**
   * Returns whether this CRL has the authority key identifier extension. The extension may name the
   * CA only by its issuer and serial number, without an {@link #authorityKeyIdentifier}.
   */
  public boolean hasAuthorityExtension() {
    return hasAuthorityExtension;
  }

  /**
   * Returns the authority key identifier, which identifies the issuer's key, or empty if there is
   * none.
   */
  public Optional<Bytes> authorityKeyIdentifier() {
    return Optional.ofNullable(authorityKeyId);
  }

  /** Returns whether this CRL has the key identifier of a CA. */
  public boolean refersTo(Certificate issuer) {
    return authorityKeyId != null && authorityKeyIdentifier().equals(issuer.subjectKeyIdentifier());
  }

  /** Returns whether this CRL revokes the certificate with the given serial number. */
  public boolean revokes(BigInteger serial) {
    return serials.contains(serial);
  }

  /** Returns whether {@code issuer} signed this CRL. */
  public boolean isSignedBy(Certificate issuer, CertificateSignatureVerifier signatures) {
    return signatures.verify(issuer.publicKey(), algorithm, signed, signature);
  }

  /** Works like {@link #isSignedBy}, but also accepts the signatures that only a CRL may have. */
  public boolean isLenientlySignedBy(Certificate issuer, CertificateSignatureVerifier signatures) {
    return signatures.verifyLeniently(issuer.publicKey(), algorithm, signed, signature);
  }
}
