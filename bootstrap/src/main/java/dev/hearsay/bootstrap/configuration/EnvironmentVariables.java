// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Settings from environment variables. For example, {@code CORE_PEER_GOSSIP_BOOTSTRAP} overrides
 * {@code peer.gossip.bootstrap}. As in Fabric, an empty variable is treated as unset.
 */
final class EnvironmentVariables {
  static final String SOURCE = "environment";

  private final Map<String, String> variables;
  private final KeyCatalog catalog;

  EnvironmentVariables(Map<String, String> variables, KeyCatalog catalog) {
    this.variables = variables;
    this.catalog = catalog;
  }

  /** Returns the entries for keys in the catalog, by lowercase path. */
  Map<String, ConfigEntry> entries() {
    Map<String, ConfigEntry> entries = new LinkedHashMap<>();
    for (Key<?> key : catalog.all()) {
      valueOf(key.variable())
          .map(value -> new ConfigEntry(SOURCE, key.variable(), value))
          .ifPresent(entry -> entries.put(key.folded(), entry));
    }
    return entries;
  }

  /** Returns the variables that look like settings but are not recognized, in sorted order. */
  List<KeyCatalog.Unknown> unknown() {
    return variables.keySet().stream()
        .filter(name -> name.startsWith(Key.PREFIX))
        .sorted()
        .flatMap(name -> catalog.unknownVariable(name).stream())
        .toList();
  }

  private Optional<String> valueOf(String variable) {
    return Optional.ofNullable(variables.get(variable)).filter(value -> !value.isEmpty());
  }
}
