// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import static dev.hearsay.domain.config.ConfigElement.groupName;
import static dev.hearsay.domain.config.ConfigElement.policyName;
import static dev.hearsay.domain.config.ConfigElement.valueName;

import com.google.protobuf.Message;
import dev.hearsay.domain.config.ConfigElement;
import dev.hearsay.domain.config.ConfigElements;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.ConfigPolicy;
import dev.hearsay.wire.common.ConfigValue;
import java.util.ArrayList;
import java.util.List;

/**
 * A converter between a protobuf configuration tree and a flat list of its elements. The depth of
 * the tree is bounded by protobuf's nesting limit.
 */
final class ConfigTrees {

  /**
   * The limit on the total length of all element names. In a configuration with 500 organizations,
   * the names total 200,000 characters.
   */
  private static final int MAX_CHARACTERS = 4 << 20;

  private final List<ConfigElement> elements = new ArrayList<>();
  private int characters;

  /** The protobuf message of an element, without its modification policy and its members. */
  private record Remainder(Message message) implements ConfigElement.Data {}

  private ConfigTrees() {}

  /**
   * Returns the elements of a tree.
   *
   * @throws UnusableConfigException if a name is illegal or there are too many elements
   */
  static ConfigElements flatten(ConfigGroup root) {
    ConfigTrees tree = new ConfigTrees();
    tree.addGroup(ConfigElements.ROOT, root);
    return new ConfigElements(tree.elements);
  }

  private String addGroup(String path, ConfigGroup group) {
    List<String> members = new ArrayList<>();
    group
        .getGroupsMap()
        .forEach((name, member) -> members.add(addGroup(path + "/" + legal(path, name), member)));
    group.getValuesMap().forEach((name, value) -> members.add(addValue(path, name, value)));
    group.getPoliciesMap().forEach((name, policy) -> members.add(addPolicy(path, name, policy)));
    Message rest =
        group.toBuilder().clearGroups().clearValues().clearPolicies().clearModPolicy().build();
    return add(
        new ConfigElement(
            groupName(path),
            path,
            group.getVersion(),
            group.getModPolicy(),
            members,
            new Remainder(rest)));
  }

  private String addValue(String path, String name, ConfigValue value) {
    Remainder rest = new Remainder(value.toBuilder().clearModPolicy().build());
    String element = valueName(path, legal(path, name));
    return add(
        new ConfigElement(
            element, path, value.getVersion(), value.getModPolicy(), List.of(), rest));
  }

  private String addPolicy(String path, String name, ConfigPolicy policy) {
    Remainder rest = new Remainder(policy.toBuilder().clearModPolicy().build());
    String element = policyName(path, legal(path, name));
    return add(
        new ConfigElement(
            element, path, policy.getVersion(), policy.getModPolicy(), List.of(), rest));
  }

  private static String legal(String path, String name) {
    if (!ConfigElements.isLegalName(name)) {
      throw new UnusableConfigException(groupName(path) + " has a member with an illegal name");
    }
    return name;
  }

  /** Adds an element and returns its name. */
  private String add(ConfigElement element) {
    characters += element.name().length();
    if (characters > MAX_CHARACTERS) {
      throw new UnusableConfigException("there are too many groups, values and policies");
    }
    elements.add(element);
    return element.name();
  }

  /** Rebuilds the tree, reversing {@link #flatten}. All members of all groups must exist. */
  static ConfigGroup toTree(ConfigElements elements) {
    return toTree(elements, elements.find(groupName(ConfigElements.ROOT)).orElseThrow());
  }

  private static ConfigGroup toTree(ConfigElements elements, ConfigElement element) {
    ConfigGroup.Builder group = ((ConfigGroup) messageOf(element)).toBuilder();
    for (String path : element.members()) {
      ConfigElement member = elements.find(path).orElseThrow();
      String name = path.substring(path.lastIndexOf('/') + 1);
      switch (messageOf(member)) {
        case ConfigValue value ->
            group.putValues(name, value.toBuilder().setModPolicy(member.modPolicy()).build());
        case ConfigPolicy policy ->
            group.putPolicies(name, policy.toBuilder().setModPolicy(member.modPolicy()).build());
        default -> group.putGroups(name, toTree(elements, member));
      }
    }
    return group.setModPolicy(element.modPolicy()).build();
  }

  private static Message messageOf(ConfigElement element) {
    return ((Remainder) element.data()).message();
  }
}
