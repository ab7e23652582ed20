// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.crypto.msp.MspConfiguration.Unit;
import dev.hearsay.crypto.msp.MspConfiguration.Units;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.HashFunction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The rules that check a certificate's organizational units and derive the member's role from them
 * (Fabric's NodeOUs). Immutable.
 */
final class OrganizationalUnitRules {

  private final List<RequiredUnit> required = new ArrayList<>();

  /** The roles by unit name, or an empty map if roles are not enforced. */
  private final Map<String, RoleUnit> roles = new LinkedHashMap<>();

  private record RequiredUnit(String name, Bytes certifiersIdentifier) {}

  /**
   * An organizational unit that identifies a role. The certifiers identifier is the hash of the CA
   * chain that may assign the role, or empty if any of the organization's CAs may assign it.
   */
  private record RoleUnit(Role role, Bytes certifiersIdentifier) {

    boolean mayBeIssuedBy(Bytes issuers) {
      return certifiersIdentifier.isEmpty() || certifiersIdentifier.equals(issuers);
    }
  }

  /**
   * Creates the rules for a configuration.
   *
   * @param hash the hash function for certifiers identifiers
   * @throws dev.hearsay.crypto.base.CryptoConfigurationException if a unit refers to a certificate
   *     that is not one of the organization's CAs
   */
  OrganizationalUnitRules(Units units, MspAuthorities authorities, HashFunction hash) {
    for (Unit unit : units.required()) {
      required.add(
          new RequiredUnit(
              unit.name(), authorities.certifiersIdentifier(unit.certificate(), hash)));
    }
    for (Map.Entry<Role, Unit> role : units.roles().entrySet()) {
      Unit unit = role.getValue();
      Bytes certifiersIdentifier =
          unit.certificate().isNone()
              ? Bytes.EMPTY
              : authorities.certifiersIdentifier(unit.certificate(), hash);
      if (units.rolesEnforced()) {
        roles.put(unit.name(), new RoleUnit(role.getKey(), certifiersIdentifier));
      }
    }
  }

  /** Returns whether each member must have exactly one role. */
  boolean enforcesRoles() {
    return !roles.isEmpty();
  }

  /** Returns whether roles are enforced and one of the units identifies {@code role}. */
  boolean defines(Role role) {
    return roles.values().stream().anyMatch(unit -> unit.role() == role);
  }

  /**
   * Returns the roles indicated by the certificate's organizational units. If roles are enforced, a
   * certificate that passed {@link #check} has exactly one role.
   */
  Set<Role> rolesOf(Certificate certificate) {
    return roleUnits(certificate).stream().map(RoleUnit::role).collect(Collectors.toSet());
  }

  /**
   * Returns the certificate's organizational units that identify a role. A unit that occurs twice
   * in the certificate is returned twice.
   */
  private List<RoleUnit> roleUnits(Certificate certificate) {
    return certificate.organizationalUnits().stream()
        .flatMap(unit -> Optional.ofNullable(roles.get(unit)).stream())
        .toList();
  }

  /**
   * Describes the rule that a certificate violates, or returns empty if it violates none.
   *
   * @param certifiersIdentifier the hash of the certificate's issuer chain
   */
  Optional<String> check(Certificate certificate, Bytes certifiersIdentifier) {
    if (!required.isEmpty()
        && certificate.organizationalUnits().stream()
            .noneMatch(unit -> required.contains(new RequiredUnit(unit, certifiersIdentifier)))) {
      return Optional.of(certificate + " has none of the required organizational units");
    }
    if (!enforcesRoles()) {
      return Optional.empty();
    }
    List<RoleUnit> found = roleUnits(certificate);
    if (found.stream().anyMatch(unit -> !unit.mayBeIssuedBy(certifiersIdentifier))) {
      return Optional.of(certificate + " has a role that its issuer must not assign");
    }
    return switch (found.size()) {
      case 0 ->
          Optional.of(
              certificate
                  + " has no role: it has none of the organizational units "
                  + roles.keySet());
      case 1 -> Optional.empty();
      default -> Optional.of(certificate + " has more than one role");
    };
  }
}
