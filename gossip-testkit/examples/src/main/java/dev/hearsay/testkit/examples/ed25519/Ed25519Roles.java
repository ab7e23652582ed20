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
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The rules that assign roles to an organization's members. An MSP lists administrators, maps
 * organizational units to roles (Fabric's NodeOUs), or does both. Immutable.
 */
final class Ed25519Roles {

  /** The rules for an MSP that is never used to evaluate a policy. */
  static final Ed25519Roles NONE = new Ed25519Roles(List.of(), List.of());

  /** The roles in the order of fields 2 to 5 of {@code FabricNodeOUs}. */
  private static final List<Role> NODE_OU_FIELDS =
      List.of(Role.CLIENT, Role.PEER, Role.ADMIN, Role.ORDERER);

  private final List<X509Certificate> admins;
  private final List<NodeOu> nodeOus;

  /**
   * An organizational unit that grants a role.
   *
   * @param issuers the CAs that may grant the role, or an empty list if any CA may
   */
  private record NodeOu(Role role, String unit, List<X509Certificate> issuers) {

    boolean matches(X509Certificate member) {
      return unitsOf(member).contains(unit)
          && (issuers.isEmpty() || issuers.stream().anyMatch(ca -> hasIssued(ca, member)));
    }
  }

  private Ed25519Roles(List<X509Certificate> admins, List<NodeOu> nodeOus) {
    this.admins = admins;
    this.nodeOus = nodeOus;
  }

  /** Reads the roles in a {@code FabricMSPConfig}. */
  static Ed25519Roles of(Fields msp) throws MalformedMessageException {
    List<NodeOu> nodeOus = new ArrayList<>();
    Fields settings = msp.message(11);
    boolean enabled = settings.number(1) != 0;
    for (int i = 0; enabled && i < NODE_OU_FIELDS.size(); i++) {
      Fields identifier = settings.message(i + 2);
      String unit = identifier.bytes(2).toUtf8();
      if (!unit.isEmpty()) {
        nodeOus.add(new NodeOu(NODE_OU_FIELDS.get(i), unit, certificates(identifier.bytes(1))));
      }
    }
    return new Ed25519Roles(
        msp.all(4).flatMap(pem -> certificates(pem).stream()).toList(), nodeOus);
  }

  private static List<X509Certificate> certificates(Bytes pem) {
    return pem.isEmpty() ? List.of() : PemReader.certificates(pem);
  }

  /**
   * Returns the roles of a valid member. If the certificate's organizational units match several
   * roles, the member gets none of those roles.
   */
  Set<Role> rolesOf(X509Certificate member) {
    Set<Role> roles = EnumSet.of(Role.MEMBER);
    List<NodeOu> matching = nodeOus.stream().filter(ou -> ou.matches(member)).toList();
    if (matching.size() == 1) {
      roles.add(matching.getFirst().role());
    }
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
