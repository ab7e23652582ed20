// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.x509;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.limit.PrintableText;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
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
import org.bouncycastle.util.IPAddress;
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

  /**
   * Returns whether the name constraints permit the alternative names of all certificates in {@code
   * chain}. As in Fabric, the check fails if it would take more than {@value #MAX_COMPARISONS}
   * comparisons.
   */
  boolean permitsNamesOf(List<Certificate> chain) {
    if (!hasNameConstraints()) {
      return true;
    }
    try {
      NameConstraints constraints = NameConstraints.getInstance(encodedConstraints.toArray());
      List<GeneralName> names = namesOf(chain);
      if ((long) count(constraints) * names.size() > MAX_COMPARISONS) {
        return false;
      }
      PKIXNameConstraintValidator validator = new PKIXNameConstraintValidator();
      Set<Integer> unrestricted = typesMatchedWholly(constraints.getPermittedSubtrees());
      for (GeneralName name : names) {
        if (unrestricted.contains(name.getTagNo()) && !isComparable(name)) {
          unrestricted.remove(name.getTagNo());
        }
      }
      GeneralSubtree[] permitted =
          subtrees(constraints.getPermittedSubtrees()).stream()
              .filter(subtree -> !unrestricted.contains(subtree.getBase().getTagNo()))
              .toArray(GeneralSubtree[]::new);
      if (permitted.length > 0) {
        validator.intersectPermittedSubtree(permitted);
      }
      subtrees(constraints.getExcludedSubtrees()).forEach(validator::addExcludedSubtree);
      for (GeneralName name : names) {
        validator.checkPermitted(name);
        validator.checkExcluded(name);
      }
      return true;
    } catch (NameConstraintValidatorException | RuntimeException forbidden) {
      return false;
    }
  }

  /** Returns whether an empty excluded subtree forbids an alternative name in {@code chain}. */
  boolean excludesAllNamesOfATypeIn(List<Certificate> chain) {
    if (!hasNameConstraints()) {
      return false;
    }
    Set<Integer> excluded =
        typesMatchedWholly(
            NameConstraints.getInstance(encodedConstraints.toArray()).getExcludedSubtrees());
    return !excluded.isEmpty()
        && namesOf(chain).stream().anyMatch(name -> excluded.contains(name.getTagNo()));
  }

  /**
   * Returns the types of names for which there is an empty constraint. In Fabric, an empty DNS
   * name, email address or URI matches every name of its type. In Bouncy Castle, it matches none.
   */
  private static Set<Integer> typesMatchedWholly(GeneralSubtree @Nullable [] subtrees) {
    return subtrees(subtrees).stream()
        .map(GeneralSubtree::getBase)
        .filter(base -> base.getName() instanceof ASN1IA5String text && text.getString().isEmpty())
        .map(GeneralName::getTagNo)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /**
   * Returns whether Fabric can compare a DNS name, email address or URI with a constraint. That
   * requires a domain name without empty labels. Not even an empty constraint permits other names.
   */
  private static boolean isComparable(GeneralName name) {
    String text = ASN1IA5String.getInstance(name.getName()).getString();
    String domain =
        switch (name.getTagNo()) {
          case GeneralName.rfc822Name ->
              text.indexOf('@') > 0 ? text.substring(text.indexOf('@') + 1) : "";
          case GeneralName.uniformResourceIdentifier -> domainOf(text);
          default -> text;
        };
    return !("." + domain + ".").contains("..");
  }

  /** Returns a URI's host, or an empty string if there is none or it is an IP address. */
  private static String domainOf(String uri) {
    try {
      String authority = Objects.requireNonNullElse(new URI(uri).getAuthority(), "");
      String host = authority.substring(authority.indexOf('@') + 1).split(":", -1)[0];
      return IPAddress.isValidIPv4(host) || host.startsWith("[") ? "" : host;
    } catch (URISyntaxException malformed) {
      return "";
    }
  }

  private static List<GeneralName> namesOf(List<Certificate> chain) {
    return chain.stream()
        .flatMap(certificate -> certificate.extensions().alternativeNames().stream())
        .toList();
  }
}
