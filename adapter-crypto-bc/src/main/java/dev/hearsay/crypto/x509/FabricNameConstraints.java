// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.x509;

import static dev.hearsay.crypto.x509.NameSyntax.isIpv4Mapped;
import static dev.hearsay.crypto.x509.NameSyntax.octetsOf;
import static dev.hearsay.crypto.x509.NameSyntax.textOf;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.GeneralName;

/**
 * Applies name constraints to alternative names as Fabric does if it is built with Go 1.27
 * (identities §3.5). The rules differ from RFC 5280 in these ways:
 *
 * <ul>
 *   <li>Only DNS names, email addresses, URIs and IP addresses are compared.
 *   <li>A domain also matches its subdomains in email addresses and URIs.
 *   <li>A wildcard is excluded if it could stand for an excluded name.
 *   <li>Below any constraint, every email address and URI must have a domain.
 * </ul>
 */
final class FabricNameConstraints {
  private FabricNameConstraints() {}

  /** Returns whether Fabric compares names of this type with constraints. */
  static boolean compares(GeneralName name) {
    return switch (name.getTagNo()) {
      case GeneralName.dNSName,
          GeneralName.rfc822Name,
          GeneralName.uniformResourceIdentifier,
          GeneralName.iPAddress ->
          true;
      default -> false;
    };
  }

  /**
   * Returns whether Fabric can parse a certificate's names and constraints, and knows the types of
   * its critical constraints. Unlike Fabric, Hearsay also knows directory names (ADR 9).
   */
  static boolean canRead(CertificateExtensions extensions) {
    return extensions.alternativeNames().stream()
            .filter(FabricNameConstraints::compares)
            .allMatch(NameSyntax::isReadable)
        && Stream.concat(extensions.permittedNames().stream(), extensions.excludedNames().stream())
            .allMatch(constraint ->
                compares(constraint)
                    ? NameSyntax.isConstraint(constraint)
                    : !extensions.hasCriticalConstraints()
                        || constraint.getTagNo() == GeneralName.directoryName);
  }

  /**
   * Returns whether a CA's constraints permit the alternative names of the certificates below it.
   */
  static boolean permit(CertificateExtensions authority, List<Certificate> below) {
    if (!authority.hasNameConstraints()) {
      return true;
    }
    List<GeneralName> names =
        CertificateExtensions.namesOf(below).stream()
            .filter(FabricNameConstraints::compares)
            .toList();
    List<GeneralName> permitted = authority.permittedNames();
    List<GeneralName> excluded = authority.excludedNames();
    return !authority.needsTooManyComparisons(names)
        && names.stream()
            .allMatch(name -> permit(name, ofTypeOf(name, permitted), ofTypeOf(name, excluded)));
  }

  private static List<GeneralName> ofTypeOf(GeneralName name, List<GeneralName> constraints) {
    return constraints.stream()
        .filter(constraint -> constraint.getTagNo() == name.getTagNo())
        .toList();
  }

  private static boolean permit(
      GeneralName name, List<GeneralName> permitted, List<GeneralName> excluded) {
    if (name.getTagNo() == GeneralName.iPAddress) {
      Predicate<GeneralName> matches = range -> isInRange(octetsOf(name), octetsOf(range));
      return (permitted.isEmpty() || permitted.stream().anyMatch(matches))
          && excluded.stream().noneMatch(matches);
    }
    return NameSyntax.hostOf(name)
        .filter(host ->
            (permitted.isEmpty()
                    || permitted.stream().anyMatch(constraint -> matches(host, constraint)))
                && excluded.stream()
                    .noneMatch(constraint ->
                        matches(host, constraint) || mayStandFor(host.domain(), constraint)))
        .isPresent();
  }

  private static boolean matches(NameSyntax.Host host, GeneralName constraint) {
    if (NameSyntax.isMailbox(constraint)) {
      return NameSyntax.hostOf(constraint).equals(Optional.of(host));
    }
    String suffix = textOf(constraint).toLowerCase(Locale.ROOT);
    return suffix.isEmpty()
        || host.domain().equals(suffix)
        || host.domain().endsWith(suffix.startsWith(".") ? suffix : "." + suffix);
  }

  /** Returns whether the domain is a wildcard with the same parent as the constraint. */
  private static boolean mayStandFor(String domain, GeneralName constraint) {
    return domain.startsWith("*")
        && domain.contains(".")
        && !NameSyntax.isMailbox(constraint)
        && parentOf(domain).equalsIgnoreCase(parentOf(textOf(constraint)));
  }

  private static String parentOf(String domain) {
    return domain.contains(".") ? domain.substring(domain.indexOf('.')) : "";
  }

  /**
   * A range is an address followed by a mask. An IPv4-mapped address is only in a range of such
   * addresses.
   */
  private static boolean isInRange(byte[] address, byte[] range) {
    return range.length == 2 * address.length
        && (address.length != 16 || isIpv4Mapped(address) == isIpv4Mapped(range))
        && IntStream.range(0, address.length)
            .allMatch(i -> ((address[i] ^ range[i]) & range[address.length + i]) == 0);
  }
}
