// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ed25519;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.policy.Principal.Role;
import dev.hearsay.testkit.examples.ed25519.Fields.MalformedMessageException;
import dev.hearsay.testkit.examples.pem.PemReader;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The rules that assign roles to an organization's members. An MSP lists administrators, maps
 * organizational units to roles (Fabric's NodeOUs), or does both. Immutable.
 */
final class Ed25519Roles {

  /** The roles in the order of fields 2 to 5 of {@code FabricNodeOUs}. */
  private static final List<Role> NODE_OU_FIELDS =
      List.of(Role.CLIENT, Role.PEER, Role.ADMIN, Role.ORDERER);

  private final List<X509Certificate> admins;
  private final Map<Role, Unit> nodeOus;
  private final List<Unit> requiredUnits;

  /**
   * An organizational unit.
   *
   * @param issuers the CAs that may assign the unit, or an empty list if any CA may
   */
  record Unit(String name, List<X509Certificate> issuers) {

    boolean matches(X509Certificate member) {
      return isNamedIn(member)
          && (issuers.isEmpty() || issuers.stream().anyMatch(ca -> hasIssued(ca, member)));
    }

    boolean isNamedIn(X509Certificate member) {
      return unitsOf(member).contains(name);
    }
  }

  /**
   * Creates the rules of an MSP.
   *
   * @param nodeOus the unit of each role, or an empty map if NodeOUs are disabled
   * @param requiredUnits if there are any, each member must belong to one of them
   */
  Ed25519Roles(List<X509Certificate> admins, Map<Role, Unit> nodeOus, List<Unit> requiredUnits) {
    this.admins = admins;
    this.nodeOus = nodeOus;
    this.requiredUnits = requiredUnits;
  }

  /** Reads the roles in a {@code FabricMSPConfig}. */
  static Ed25519Roles of(Fields msp) throws MalformedMessageException {
    Map<Role, Unit> nodeOus = new EnumMap<>(Role.class);
    Fields settings = msp.message(11);
    boolean enabled = settings.number(1) != 0;
    for (int i = 0; enabled && i < NODE_OU_FIELDS.size(); i++) {
      Unit unit = unit(settings.message(i + 2));
      if (!unit.name().isEmpty()) {
        nodeOus.put(NODE_OU_FIELDS.get(i), unit);
      }
    }
    List<Unit> required = new ArrayList<>();
    for (Iterator<Bytes> units = msp.all(7).iterator(); units.hasNext(); ) {
      required.add(unit(Fields.of(units.next())));
    }
    return new Ed25519Roles(
        msp.all(4).flatMap(pem -> certificates(pem).stream()).toList(), nodeOus, required);
  }

  private static Unit unit(Fields identifier) {
    return new Unit(identifier.bytes(2).toUtf8(), certificates(identifier.bytes(1)));
  }

  private static List<X509Certificate> certificates(Bytes pem) {
    return pem.isEmpty() ? List.of() : PemReader.certificates(pem);
  }

  /**
   * Returns whether the MSP has an administrator role or lists administrators, all of them valid.
   */
  boolean hasAdministrators(Predicate<X509Certificate> isIssued) {
    return (nodeOus.containsKey(Role.ADMIN) || !admins.isEmpty())
        && admins.stream().allMatch(admin -> isIssued.test(admin) && mayAdminister(admin));
  }

  private boolean mayAdminister(X509Certificate listed) {
    return nodeOus.isEmpty()
        || roleOf(listed).filter(role -> role == Role.ADMIN || role == Role.CLIENT).isPresent();
  }

  /** Returns whether a certificate has a required unit and, with NodeOUs, exactly one role. */
  boolean admits(X509Certificate member) {
    return (requiredUnits.isEmpty()
            || requiredUnits.stream().anyMatch(unit -> unit.matches(member)))
        && (nodeOus.isEmpty() || roleOf(member).isPresent());
  }

  private Optional<Role> roleOf(X509Certificate member) {
    List<Map.Entry<Role, Unit>> named =
        nodeOus.entrySet().stream().filter(role -> role.getValue().isNamedIn(member)).toList();
    return named.size() == 1 && named.getFirst().getValue().matches(member)
        ? Optional.of(named.getFirst().getKey())
        : Optional.empty();
  }

  /** Returns the roles of a valid member. */
  Set<Role> rolesOf(X509Certificate member) {
    Set<Role> roles = EnumSet.of(Role.MEMBER);
    roleOf(member).ifPresent(roles::add);
    if (admins.contains(member)) {
      roles.add(Role.ADMIN);
    }
    return roles;
  }

  private static boolean hasIssued(X509Certificate ca, X509Certificate member) {
    try {
      member.verify(ca.getPublicKey(), Ed25519Signatures.provider());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /**
   * Returns the subject's OU attributes. The subject name follows RFC 2253, in which a backslash
   * escapes the next character.
   */
  private static List<String> unitsOf(X509Certificate certificate) {
    Principal subject = certificate.getSubjectX500Principal();
    List<String> units = new ArrayList<>();
    StringBuilder attribute = new StringBuilder();
    boolean escaped = false;
    for (char c : (subject.getName() + ",").toCharArray()) {
      if (!escaped && (c == ',' || c == '+')) {
        if (attribute.indexOf("OU=") == 0) {
          units.add(attribute.substring("OU=".length()));
        }
        attribute.setLength(0);
      } else if (escaped || c != '\\') {
        attribute.append(c);
      }
      escaped = !escaped && c == '\\';
    }
    return units;
  }
}
