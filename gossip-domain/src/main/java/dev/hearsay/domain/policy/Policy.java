// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.policy;

import java.util.List;

/** An immutable condition that a set of signers must satisfy. */
public sealed interface Policy {

  /**
   * A policy that is satisfied by signatures.
   *
   * @param rule the rule that determines which principals must have signed
   * @param principals the principals that the rule refers to by index
   */
  record OfSigners(Rule rule, List<Principal> principals) implements Policy {

    /**
     * Makes an unmodifiable copy of the list of principals.
     *
     * @throws IllegalArgumentException if the rule refers to a principal that does not exist
     */
    public OfSigners {
      principals = List.copyOf(principals);
      rule.requireBelow(principals.size());
    }

    /** Returns a policy that is satisfied by one signature from {@code principal}. */
    public static OfSigners one(Principal principal) {
      return new OfSigners(new Rule.SignedBy(0), List.of(principal));
    }
  }

  /**
   * A policy that is satisfied when the signers satisfy a named policy in enough of the direct
   * subgroups.
   *
   * @param policy the name of the policy in each subgroup, or its path relative to the subgroup. A
   *     path with a leading slash is instead relative to the parent group, so {@code /Org1/Readers}
   *     matches a policy only in the subgroup Org1
   * @param share the proportion of the subgroups in which the policy must be satisfied
   */
  record OfGroups(String policy, Share share) implements Policy {}

  /** The number of groups that must satisfy a policy. */
  enum Share {
    /** At least one group. */
    ANY,
    /** Every group. */
    ALL,
    /** More than half of the groups. */
    MAJORITY;

    /**
     * Returns how many groups must satisfy the policy, given the total number of groups. If there
     * are no groups, the result is 0 and the policy is trivially satisfied.
     */
    int of(int groups) {
      if (groups == 0) {
        return 0;
      }
      return switch (this) {
        case ANY -> 1;
        case ALL -> groups;
        case MAJORITY -> groups / 2 + 1;
      };
    }
  }
}
