// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.policy;

import java.util.BitSet;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * An immutable configuration group, which holds named policies and subgroups.
 *
 * @param policies the policies, by name
 * @param groups the subgroups, by name
 */
public record PolicyGroup(Map<String, Policy> policies, Map<String, PolicyGroup> groups) {

  /** A group with no policies, which therefore permits nothing. */
  public static final PolicyGroup EMPTY = new PolicyGroup(new TreeMap<>(), new TreeMap<>());

  /** Makes sorted, unmodifiable copies of the maps. */
  public PolicyGroup {
    policies = Collections.unmodifiableMap(new TreeMap<>(policies));
    groups = Collections.unmodifiableMap(new TreeMap<>(groups));
  }

  /** Returns a copy of this group with the given policy added or replaced. */
  public PolicyGroup withPolicy(String name, Policy policy) {
    Map<String, Policy> more = new TreeMap<>(policies);
    more.put(name, policy);
    return new PolicyGroup(more, groups);
  }

  /** Returns a copy of this group with the given subgroup added or replaced. */
  public PolicyGroup withGroup(String name, PolicyGroup group) {
    Map<String, PolicyGroup> more = new TreeMap<>(groups);
    more.put(name, group);
    return new PolicyGroup(policies, more);
  }

  /** Returns the subgroup with the given name, or {@link #EMPTY} if there is none. */
  public PolicyGroup group(String name) {
    return groups.getOrDefault(name, EMPTY);
  }

  /**
   * Returns whether the signers satisfy a policy. Returns false if the policy does not exist.
   *
   * @param policy the name of a policy in this group, or a path relative to this group, such as
   *     {@code Org1/Readers}
   */
  public boolean isFulfilled(String policy, Signers signers) {
    int slash = policy.indexOf('/');
    if (slash >= 0) {
      PolicyGroup below = groups.get(policy.substring(0, slash));
      return below != null && below.isFulfilled(policy.substring(slash + 1), signers);
    }
    return switch (policies.get(policy)) {
      case null -> false;
      case Policy.OfSigners(var rule, var principals) ->
          rule.isFulfilled(principals, signers, new BitSet());
      case Policy.OfGroups(String path, var share) -> areFulfilled(path, share, signers);
    };
  }

  private boolean areFulfilled(String path, Policy.Share share, Signers signers) {
    int fulfilled = 0;
    for (Map.Entry<String, PolicyGroup> group : groups.entrySet()) {
      if (group.getValue().isFulfilled(pathIn(group.getKey(), path), signers)) {
        fulfilled++;
      }
    }
    return fulfilled >= share.of(groups.size());
  }

  /**
   * Resolves a policy path for one subgroup. A path with a leading slash is relative to this group
   * rather than to each subgroup, so it matches a policy in only one of the subgroups.
   */
  private static String pathIn(String group, String path) {
    String start = "/" + group + "/";
    return path.startsWith(start) ? path.substring(start.length()) : path;
  }
}
