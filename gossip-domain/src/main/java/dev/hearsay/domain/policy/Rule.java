// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.policy;

import java.util.BitSet;
import java.util.List;

/** An immutable rule that specifies which of a policy's principals must have signed. */
public sealed interface Rule {

  /**
   * A rule that requires a signer that matches a principal.
   *
   * @param principal the index of the principal in the policy's list
   */
  record SignedBy(int principal) implements Rule {}

  /**
   * A rule that requires a minimum number of nested rules to be satisfied, each by different
   * signers.
   *
   * @param count the number of rules that must be satisfied; if 0 or less, this rule is always
   *     satisfied
   * @param rules the nested rules, each of which is tried once, in order
   */
  record AtLeast(int count, List<Rule> rules) implements Rule {
    /** Makes an unmodifiable copy of the list of rules. */
    public AtLeast {
      rules = List.copyOf(rules);
    }
  }

  /**
   * Checks that this rule refers only to principals that exist.
   *
   * @throws IllegalArgumentException if a principal does not exist; the exception's message
   *     includes the principal's index
   */
  default void requireBelow(int principals) {
    switch (this) {
      case SignedBy(int principal) -> {
        if (principal < 0 || principal >= principals) {
          throw new IllegalArgumentException(
              "a rule refers to principal " + principal + " of " + principals);
        }
      }
      case AtLeast(int count, List<Rule> rules) ->
          rules.forEach(rule -> rule.requireBelow(principals));
    }
  }

  /**
   * Returns whether this rule is satisfied by signers that no other rule has consumed. As in
   * Fabric, the first matching signer is consumed and is not released for a later rule, so the
   * result can depend on the order of rules and signers. Even after enough nested rules are
   * satisfied, the remaining ones are evaluated and consume signers too.
   *
   * @param taken the signers consumed so far; if this rule is satisfied, the signers it consumed
   *     are added
   */
  default boolean isFulfilled(List<Principal> principals, Signers signers, BitSet taken) {
    return switch (this) {
      case SignedBy(int principal) -> take(principals.get(principal), signers, taken);
      case AtLeast(int count, List<Rule> rules) -> {
        BitSet trial = (BitSet) taken.clone();
        int fulfilled = 0;
        for (Rule rule : rules) {
          fulfilled += rule.isFulfilled(principals, signers, trial) ? 1 : 0;
        }
        if (fulfilled >= count) {
          taken.or(trial);
        }
        yield fulfilled >= count;
      }
    };
  }

  private static boolean take(Principal principal, Signers signers, BitSet taken) {
    for (int signer = taken.nextClearBit(0);
        signer < signers.count();
        signer = taken.nextClearBit(signer + 1)) {
      if (principal.isFitBy(signer, signers)) {
        taken.set(signer);
        return true;
      }
    }
    return false;
  }
}
