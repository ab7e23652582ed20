// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.fuzz;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.ZeroCopy;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.ConfigPolicy;
import dev.hearsay.wire.common.ConfigValue;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Replaces the serialized values and policies in a channel configuration with any bytes. */
final class ConfigTrees {

  /**
   * A value or policy of a configuration.
   *
   * @param path the names of its groups, then its own name
   * @param content its serialized message
   */
  record Leaf(List<String> path, boolean isPolicy, Bytes content) {
    ConfigGroup replaceIn(ConfigGroup root, Bytes replacement) {
      return isPolicy ? withPolicy(root, path, replacement) : withValue(root, path, replacement);
    }

    @Override
    public String toString() {
      return String.join("/", path);
    }
  }

  private ConfigTrees() {}

  /** All values and policies, in a fixed order. */
  static List<Leaf> leaves(ConfigGroup root) {
    List<Leaf> leaves = new ArrayList<>();
    collect(root, List.of(), leaves);
    return leaves;
  }

  private static void collect(ConfigGroup group, List<String> path, List<Leaf> leaves) {
    Function<String, List<String>> below =
        name -> Stream.concat(path.stream(), Stream.of(name)).toList();
    new TreeMap<>(group.getValuesMap())
        .forEach((name, value) ->
            leaves.add(new Leaf(below.apply(name), false, ZeroCopy.toBytes(value.getValue()))));
    new TreeMap<>(group.getPoliciesMap())
        .forEach((name, policy) ->
            leaves.add(
                new Leaf(
                    below.apply(name), true, ZeroCopy.toBytes(policy.getPolicy().getValue()))));
    new TreeMap<>(group.getGroupsMap())
        .forEach((name, member) -> collect(member, below.apply(name), leaves));
  }

  /** Sets a value, which need not exist yet. */
  static ConfigGroup withValue(ConfigGroup root, List<String> path, Bytes content) {
    return change(
        root,
        path,
        group -> {
          ConfigValue former =
              group.getValuesOrDefault(
                  path.getLast(), ConfigValue.newBuilder().setModPolicy("Admins").build());
          return group.putValues(
              path.getLast(), former.toBuilder().setValue(ZeroCopy.toByteString(content)).build());
        });
  }

  /** Replaces the content of a policy, and keeps its type. */
  static ConfigGroup withPolicy(ConfigGroup root, List<String> path, Bytes content) {
    return change(
        root,
        path,
        group -> {
          ConfigPolicy.Builder policy = group.getPoliciesOrThrow(path.getLast()).toBuilder();
          policy.getPolicyBuilder().setValue(ZeroCopy.toByteString(content));
          return group.putPolicies(path.getLast(), policy.build());
        });
  }

  private static ConfigGroup change(
      ConfigGroup group, List<String> path, UnaryOperator<ConfigGroup.Builder> inLastGroup) {
    if (path.size() == 1) {
      return inLastGroup.apply(group.toBuilder()).build();
    }
    ConfigGroup member = group.getGroupsOrThrow(path.getFirst());
    return group.toBuilder()
        .putGroups(path.getFirst(), change(member, path.subList(1, path.size()), inLastGroup))
        .build();
  }
}
