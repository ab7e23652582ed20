// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.x509;

import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.Charset;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.ASN1BitString;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1String;
import org.bouncycastle.asn1.ASN1UniversalString;
import org.bouncycastle.asn1.x500.AttributeTypeAndValue;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.jspecify.annotations.Nullable;

/**
 * Applies a CA's {@code directoryName} constraints to the subjects of the certificates below the CA
 * (RFC 5280, sections 4.2.1.10 and 7.1). {@link CertificateExtensions} checks alternative names.
 *
 * <p>A subject is forbidden if it or a constraint is malformed, or has a value of more than {@value
 * #MAX_VALUE_LENGTH} characters. {@link Certificate#parse} limits the number of subtrees and RDNs.
 */
final class SubjectConstraints {

  /** Unicode normalization takes quadratic time on a run of combining marks. */
  private static final int MAX_VALUE_LENGTH = 1_024;

  private static final Pattern SPACES = Pattern.compile("[\\s\\u0085\\p{Z}]++");

  /** The characters that RFC 4518 maps to nothing. */
  private static final Pattern IGNORED =
      Pattern.compile("[\\p{Cc}\\p{Cf}\\u034F\\u1806\\u180B-\\u180D\\uFE00-\\uFE0F\\uFFFC]");

  private SubjectConstraints() {}

  /** A distinguished name. Each RDN is a sorted list of normalized attributes. */
  private record Name(List<List<String>> rdns) {}

  /** The names that consist of {@code base} and {@code minimum} to {@code maximum} more RDNs. */
  private record Subtree(Name base, BigInteger minimum, @Nullable BigInteger maximum) {

    boolean contains(Name name) {
      int length = base.rdns().size();
      BigInteger depth = BigInteger.valueOf((long) name.rdns().size() - length);
      return depth.signum() >= 0
          && depth.compareTo(minimum) >= 0
          && (maximum == null || depth.compareTo(maximum) <= 0)
          && name.rdns().subList(0, length).equals(base.rdns());
    }
  }

  /**
   * Returns a one-line description of the first violation, or empty if there is none.
   *
   * @param below the chain from the leaf to the certificate that {@code authority} has issued
   */
  static Optional<String> problem(Certificate authority, List<Certificate> below) {
    if (!authority.extensions().hasNameConstraints()) {
      return Optional.empty();
    }
    try {
      NameConstraints constraints =
          NameConstraints.getInstance(authority.extensions().encodedConstraints().toArray());
      List<Subtree> permitted = subtrees(constraints.getPermittedSubtrees());
      List<Subtree> excluded = subtrees(constraints.getExcludedSubtrees());
      if (permitted.isEmpty() && excluded.isEmpty()) {
        return Optional.empty();
      }
      for (int i = 0; i < below.size(); i++) {
        Certificate certificate = below.get(i);
        Name subject = name(certificate.subject());
        boolean isExempt =
            subject.rdns().isEmpty() || (i > 0 && subject.equals(name(certificate.issuer())));
        boolean isPermitted = permitted.isEmpty() || contains(permitted, subject);
        if (!isExempt && (!isPermitted || contains(excluded, subject))) {
          return Optional.of(
              "the name constraints of " + authority + " forbid the subject of " + certificate);
        }
      }
      return Optional.empty();
    } catch (IOException | RuntimeException malformed) {
      // Bouncy Castle throws a variety of exceptions for malformed input.
      return Optional.of(
          "the name constraints of "
              + authority
              + " cannot be applied: a name is malformed or too long");
    }
  }

  private static boolean contains(List<Subtree> subtrees, Name name) {
    return subtrees.stream().anyMatch(subtree -> subtree.contains(name));
  }

  private static List<Subtree> subtrees(GeneralSubtree @Nullable [] all) throws IOException {
    List<Subtree> directories = new ArrayList<>();
    for (GeneralSubtree subtree : all == null ? new GeneralSubtree[0] : all) {
      if (subtree.getBase().getTagNo() == GeneralName.directoryName) {
        Name base = name(X500Name.getInstance(subtree.getBase().getName()));
        directories.add(new Subtree(base, subtree.getMinimum(), subtree.getMaximum()));
      }
    }
    return directories;
  }

  private static Name name(Bytes encoded) throws IOException {
    return name(X500Name.getInstance(encoded.toArray()));
  }

  private static Name name(X500Name name) throws IOException {
    List<List<String>> rdns = new ArrayList<>();
    for (RDN rdn : name.getRDNs()) {
      List<String> attributes = new ArrayList<>();
      for (AttributeTypeAndValue attribute : rdn.getTypesAndValues()) {
        attributes.add(attribute.getType().getId() + comparable(attribute.getValue()));
      }
      rdns.add(attributes.stream().sorted().toList());
    }
    return new Name(rdns);
  }

  /** Text is compared regardless of its string type, and any other value by its encoding. */
  private static String comparable(ASN1Encodable value) throws IOException {
    if (value instanceof ASN1UniversalString text) {
      return "=" + normalize(new String(text.getOctets(), Charset.forName("UTF-32BE")));
    }
    return value instanceof ASN1String text && !(value instanceof ASN1BitString)
        ? "=" + normalize(text.getString())
        : "#" + Bytes.wrap(value.toASN1Primitive().getEncoded(ASN1Encoding.DER)).toHex();
  }

  /** Removes differences in case, Unicode form and insignificant spaces (RFC 4518). */
  private static String normalize(String text) throws IOException {
    if (text.length() > MAX_VALUE_LENGTH) {
      throw new IOException("an attribute value is too long");
    }
    String visible = IGNORED.matcher(SPACES.matcher(text).replaceAll(" ")).replaceAll("");
    String folded =
        Normalizer.normalize(visible, Normalizer.Form.NFKC)
            .toLowerCase(Locale.ROOT)
            .toUpperCase(Locale.ROOT);
    return SPACES
        .matcher(Normalizer.normalize(folded, Normalizer.Form.NFKC))
        .replaceAll(" ")
        .strip();
  }
}
