// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * An immutable set of configuration elements, indexed by name. It represents either a complete
 * configuration or the read set or write set of an update (configuration updates §3).
 */
public final class ConfigElements {

  /** The path of the root group. */
  public static final String ROOT = "/Channel";

  private static final int MAX_NAME_LENGTH = 249;

  /**
   * The name of the orderer capabilities element. If a configuration has this element, a missing
   * modification policy defaults to {@link #ADMINS}.
   */
  private static final String ORDERER_CAPABILITIES =
      ConfigElement.valueName(ROOT + "/Orderer", "Capabilities");

  private static final String ADMINS = "Admins";

  private final SortedMap<String, ConfigElement> elements = new TreeMap<>();

  /** Creates a set of elements. If several elements have the same name, the last one is kept. */
  public ConfigElements(Collection<ConfigElement> all) {
    all.forEach(element -> elements.put(element.name(), element));
  }

  /**
   * Returns whether the given string is a legal name for a group, value or policy. The string is
   * the name within the parent group, not a full path.
   */
  public static boolean isLegalName(String name) {
    return !name.isEmpty()
        && name.length() <= MAX_NAME_LENGTH
        && !name.equals(".")
        && !name.equals("..")
        && name.chars()
            .allMatch(c -> c == '.' || c == '-' || (c < 128 && Character.isLetterOrDigit(c)));
  }

  /** Returns all elements, sorted by name. */
  public List<ConfigElement> all() {
    return List.copyOf(elements.values());
  }

  /** Returns the element with the given name, or empty if there is none. */
  public Optional<ConfigElement> find(String name) {
    return Optional.ofNullable(elements.get(name));
  }

  /**
   * Returns the name of the first element that differs between the two sets or exists in only one
   * of them. Returns empty if the sets are equal.
   */
  public Optional<String> firstDifference(ConfigElements other) {
    TreeSet<String> names = new TreeSet<>(elements.keySet());
    names.addAll(other.elements.keySet());
    return names.stream().filter(name -> !find(name).equals(other.find(name))).findFirst();
  }

  /**
   * Returns the configuration that results from adding or replacing the given elements. The result
   * contains only the elements that are reachable from the root (configuration updates §4).
   *
   * @throws InvalidConfigException if a group lists a member that does not exist
   */
  public ConfigElements with(Collection<ConfigElement> changed) {
    ConfigElements merged = new ConfigElements(elements.values());
    changed.forEach(element -> merged.elements.put(element.name(), element));
    List<ConfigElement> reachable = new ArrayList<>();
    reachable.add(merged.require(ConfigElement.groupName(ROOT)));
    for (int i = 0; i < reachable.size(); i++) {
      reachable.get(i).members().forEach(member -> reachable.add(merged.require(member)));
    }
    return new ConfigElements(reachable);
  }

  private ConfigElement require(String name) {
    ConfigElement element = elements.get(name);
    if (element == null) {
      throw new InvalidConfigException(name + " is listed by its group, but does not exist");
    }
    // Fabric 1.0 created channels whose elements have no modification policy.
    return element.modPolicy().isEmpty() && elements.containsKey(ORDERER_CAPABILITIES)
        ? element.withModPolicy(ADMINS)
        : element;
  }
}
