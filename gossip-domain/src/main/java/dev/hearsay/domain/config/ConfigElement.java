// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.config;

import java.util.List;

/**
 * A group, value or policy in a channel's configuration tree.
 *
 * @param name the element's kind and path, for example {@code value /Channel/Orderer/BatchSize}
 * @param group the path against which a relative {@code modPolicy} is resolved: the element's own
 *     path if it is a group, and otherwise the path of its group
 * @param version the number of times the element has been changed, unsigned
 * @param modPolicy the path of the policy that must be satisfied to change the element
 * @param members the sorted names of the elements in a group; empty for values and policies
 * @param data everything else that the block format stores in the element
 */
public record ConfigElement(
    String name, String group, long version, String modPolicy, List<String> members, Data data) {

  /**
   * Data that is specific to the block format. The domain does nothing with this data except
   * compare it, so implementations must define {@code equals}.
   */
  public interface Data {}

  /** Copies and sorts the members. */
  public ConfigElement {
    members = members.stream().sorted().toList();
  }

  /** Returns the element name of the group at the given path. */
  public static String groupName(String path) {
    return "group " + path;
  }

  /** Returns the element name of a value in the group at the given path. */
  public static String valueName(String group, String name) {
    return "value " + group + "/" + name;
  }

  /** Returns the element name of a policy in the group at the given path. */
  public static String policyName(String group, String name) {
    return "policy " + group + "/" + name;
  }

  /** Returns whether this element is a group. */
  public boolean isGroup() {
    return name.equals(groupName(group));
  }

  ConfigElement withModPolicy(String other) {
    return new ConfigElement(name, group, version, other, members, data);
  }
}
