// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.policy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import java.util.List;

/** An immutable condition on a single signer. */
public sealed interface Principal {

  /** Returns whether the signer at index {@code signer} meets this condition. */
  default boolean isFitBy(int signer, Signers signers) {
    return switch (this) {
      case OfMember member -> signers.fits(signer, member);
      case Nominal any -> true;
      case Combined(var parts) ->
          !parts.isEmpty() && parts.stream().allMatch(part -> part.isFitBy(signer, signers));
      case Nobody nobody -> false;
    };
  }

  /**
   * A condition that depends on the signer's certificate, and is therefore evaluated by {@link
   * Signers}.
   */
  sealed interface OfMember extends Principal {}

  /** A member of an organization with a specific role. */
  record InRole(OrgId org, Role role) implements OfMember {}

  /** The role of a member in its organization. */
  enum Role {
    /** Any valid member. */
    MEMBER,
    /** An administrator of the organization. */
    ADMIN,
    /** A user of the network. */
    CLIENT,
    /** A peer. */
    PEER,
    /** An orderer. */
    ORDERER
  }

  /**
   * A member of an organizational unit.
   *
   * @param unit the name of the unit as it appears in certificates
   * @param certifiers the hash of the certificate chain that must have issued the member's
   *     certificate
   */
  record InUnit(OrgId org, String unit, Bytes certifiers) implements OfMember {}

  /** The member with exactly this identity. */
  record Exactly(PeerIdentity identity) implements OfMember {}

  /** Any signer with a certificate. */
  record Nominal() implements Principal {}

  /**
   * A condition that is met only if all of the given conditions are met. If the list is empty, the
   * condition is never met.
   */
  record Combined(List<Principal> principals) implements Principal {
    /** Makes an unmodifiable copy of the list of principals. */
    public Combined {
      principals = List.copyOf(principals);
    }
  }

  /** A condition that is never met. Used for anonymous and unknown principals. */
  record Nobody() implements Principal {}
}
