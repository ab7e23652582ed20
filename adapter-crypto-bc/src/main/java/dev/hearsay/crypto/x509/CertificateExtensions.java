// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.x509;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.limit.PrintableText;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.ASN1IA5String;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraintValidatorException;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.PKIXNameConstraintValidator;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * The certificate extensions that chain verification depends on. Name lists are kept encoded,
 * because they are rarely needed and are much larger as objects.
 *
 * @param ca whether the basic constraints mark the certificate as a CA certificate
 * @param maxPathLength the maximum number of intermediate CAs below this certificate, or -1 for no
 *     limit
 * @param permitsCertificateSigning whether the key usage allows certificate signing or is absent
 * @param permitsServerAuthentication whether the extended key usage allows server authentication or
 *     is absent
 * @param subjectKeyIdentifier the identifier of the subject's key
 * @param encodedNames the DER-encoded subject alternative names, or empty if there are none
 * @param encodedConstraints the DER-encoded name constraints, or empty if there are none
 * @param hasCriticalConstraints whether the name constraints are marked as critical
 * @param policies the extensions that affect the processing of certificate policies
 * @param unknownCritical the OID of the first unsupported critical extension, or an empty string
 */
record CertificateExtensions(
    boolean ca,
    int maxPathLength,
    boolean permitsCertificateSigning,
    boolean permitsServerAuthentication,
    @Nullable Bytes subjectKeyIdentifier,
    Bytes encodedNames,
    Bytes encodedConstraints,
    boolean hasCriticalConstraints,
    PolicyExtensions policies,
    String unknownCritical) {

  private static final int MAX_COMPARISONS = 250_000;

  private static final Set<String> KNOWN =
      Set.of(
          Extension.subjectKeyIdentifier.getId(),
          Extension.keyUsage.getId(),
          Extension.subjectAlternativeName.getId(),
          Extension.basicConstraints.getId(),
          Extension.nameConstraints.getId(),
          Extension.cRLDistributionPoints.getId(),
          Extension.certificatePolicies.getId(),
          Extension.authorityKeyIdentifier.getId(),
          Extension.extendedKeyUsage.getId());

  private static final Set<String> SERVER_AUTHENTICATION =
      Set.of(KeyPurposeId.id_kp_serverAuth.getId(), KeyPurposeId.anyExtendedKeyUsage.getId());

  /** Parses all extensions up front, so that a malformed extension is detected. */
  static CertificateExtensions of(@Nullable Extensions extensions) throws IOException {
    if (extensions == null) {
      return new CertificateExtensions(
          false, -1, true, true, null, Bytes.EMPTY, Bytes.EMPTY, false, PolicyExtensions.NONE, "");
    }
    BasicConstraints basic = BasicConstraints.fromExtensions(extensions);
    KeyUsage usage = KeyUsage.fromExtensions(extensions);
    SubjectKeyIdentifier subjectKey = SubjectKeyIdentifier.fromExtensions(extensions);
    GeneralNames names = GeneralNames.fromExtensions(extensions, Extension.subjectAlternativeName);
    NameConstraints constraints =
        NameConstraints.getInstance(extensions.getExtensionParsedValue(Extension.nameConstraints));
    return new CertificateExtensions(
        basic != null && basic.isCA(),
        maxPathLength(basic),
        usage == null || usage.hasUsages(KeyUsage.keyCertSign),
        permitsServerAuthentication(ExtendedKeyUsage.fromExtensions(extensions)),
        subjectKey == null ? null : Bytes.copyOf(subjectKey.getKeyIdentifier()),
        names == null || names.getNames().length == 0
            ? Bytes.EMPTY
            : Bytes.wrap(names.getEncoded()),
        constraints == null || count(constraints) == 0
            ? Bytes.EMPTY
            : Bytes.wrap(constraints.getEncoded()),
        constraints != null && extensions.getExtension(Extension.nameConstraints).isCritical(),
        PolicyExtensions.of(extensions),
        Arrays.stream(extensions.getCriticalExtensionOIDs())
            .filter(id -> !PolicyExtensions.TYPES.contains(id))
            .map(ASN1ObjectIdentifier::getId)
            .filter(id -> !KNOWN.contains(id))
            .findFirst()
            .map(PrintableText::name)
            .orElse(""));
  }

  private static int maxPathLength(@Nullable BasicConstraints basic) {
    return basic == null || basic.getPathLenConstraint() == null
        ? -1
        : basic.getPathLenConstraint().intValueExact();
  }

  private static boolean permitsServerAuthentication(@Nullable ExtendedKeyUsage usage) {
    return usage == null
        || usage.size() == 0
        || Arrays.stream(usage.getUsages())
            .map(KeyPurposeId::getId)
            .anyMatch(SERVER_AUTHENTICATION::contains);
  }

  private static int count(NameConstraints constraints) {
    return subtrees(constraints.getPermittedSubtrees()).size()
        + subtrees(constraints.getExcludedSubtrees()).size();
  }

  private static List<GeneralSubtree> subtrees(GeneralSubtree @Nullable [] subtrees) {
    return subtrees == null ? List.of() : List.of(subtrees);
  }

  boolean hasNameConstraints() {
    return !encodedConstraints.isEmpty();
  }

  /** Returns the subject alternative names. */
  List<GeneralName> alternativeNames() {
    return encodedNames.isEmpty()
        ? List.of()
        : List.of(GeneralNames.getInstance(encodedNames.toArray()).getNames());
  }

  /** Returns the names that the constraints permit. An empty list restricts nothing. */
  List<GeneralName> permittedNames() {
    return bases(NameConstraints::getPermittedSubtrees);
  }

  /** Returns the names that the constraints exclude. */
  List<GeneralName> excludedNames() {
    return bases(NameConstraints::getExcludedSubtrees);
  }

  private List<GeneralName> bases(Function<NameConstraints, GeneralSubtree @Nullable []> part) {
    return hasNameConstraints()
        ? subtrees(part.apply(NameConstraints.getInstance(encodedConstraints.toArray()))).stream()
            .map(GeneralSubtree::getBase)
            .toList()
        : List.of();
  }

  /**
   * Returns whether the constraints permit the alternative names in {@code chain} under RFC 5280.
   */
  boolean permitsNamesOf(List<Certificate> chain) {
    return permits(namesOf(chain));
  }

  /**
   * Works like {@link #permitsNamesOf}, for critical constraints on the types of names that Fabric
   * does not compare.
   */
  boolean permitsOtherNamesOf(List<Certificate> chain) {
    return !hasCriticalConstraints
        || permits(
            namesOf(chain).stream().filter(name -> !FabricNameConstraints.compares(name)).toList());
  }

  /** Returns whether there are too many names and constraints to compare them all. */
  boolean needsTooManyComparisons(List<GeneralName> names) {
    return (long) (permittedNames().size() + excludedNames().size()) * names.size()
        > MAX_COMPARISONS;
  }

  private boolean permits(List<GeneralName> names) {
    if (!hasNameConstraints()) {
      return true;
    }
    try {
      if (needsTooManyComparisons(names)) {
        return false;
      }
      // An empty constraint permits every well-formed name of its type, but matches none in Bouncy
      // Castle.
      Set<Integer> unrestricted =
          permittedNames().stream()
              .filter(base ->
                  base.getName() instanceof ASN1IA5String text && text.getString().isEmpty())
              .map(GeneralName::getTagNo)
              .filter(type ->
                  names.stream()
                      .allMatch(
                          name -> name.getTagNo() != type || NameSyntax.hostOf(name).isPresent()))
              .collect(Collectors.toSet());
      GeneralSubtree[] permitted =
          permittedNames().stream()
              .filter(base -> !unrestricted.contains(base.getTagNo()))
              .map(GeneralSubtree::new)
              .toArray(GeneralSubtree[]::new);
      PKIXNameConstraintValidator validator = new PKIXNameConstraintValidator();
      if (permitted.length > 0) {
        validator.intersectPermittedSubtree(permitted);
      }
      excludedNames().forEach(base -> validator.addExcludedSubtree(new GeneralSubtree(base)));
      for (GeneralName name : names) {
        validator.checkPermitted(name);
        validator.checkExcluded(name);
      }
      return true;
    } catch (NameConstraintValidatorException | RuntimeException forbidden) {
      return false;
    }
  }

  static List<GeneralName> namesOf(List<Certificate> chain) {
    return chain.stream()
        .flatMap(certificate -> certificate.extensions().alternativeNames().stream())
        .toList();
  }
}
