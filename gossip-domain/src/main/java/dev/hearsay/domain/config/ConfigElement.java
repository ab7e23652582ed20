// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.config;

import java.util.List;

/**
 * A group, value or policy in the configuration tree of a channel.
 *
 * @param name its kind and path, for example {@code value /Channel/Orderer/BatchSize}
 * @param group the path against which a relative {@code modPolicy} is resolved: the element's own
 *     path if it is a group, and otherwise the path of its group
 * @param version how often it was changed; unsigned
 * @param modPolicy the path of the policy that must be satisfied to change it
 * @param members the names of the elements in a group, sorted; empty for values and policies
 * @param data everything else that the block format stores in it
 */
public record ConfigElement(
    String name, String group, long version, String modPolicy, List<String> members, Data data) {

  /** Format-specific data. The domain only compares it, so implementations must define equality. */
  public interface Data {}

  /** Copies and sorts the members. */
  public ConfigElement {
    members = members.stream().sorted().toList();
  }

  /** The name of the group at a path. */
  public static String groupName(String path) {
    return "group " + path;
  }

  /** The name of a value in the group at a path. */
  public static String valueName(String group, String name) {
    return "value " + group + "/" + name;
  }

  /** The name of a policy in the group at a path. */
  public static String policyName(String group, String name) {
    return "policy " + group + "/" + name;
  }

  /** Whether this element is a group. */
  public boolean isGroup() {
    return name.equals(groupName(group));
  }

  ConfigElement withModPolicy(String other) {
    return new ConfigElement(name, group, version, other, members, data);
  }
}
