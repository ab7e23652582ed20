// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import dev.hearsay.bootstrap.compatibility.Promises;
import java.io.IOException;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Configurations of operators mean the same as before. */
class ConfigurationKeysTest {

  @Test
  void everyPromisedKeyHasItsVariableAndItsDefault() throws IOException {
    SortedMap<String, String> keys = new TreeMap<>();
    for (Key<?> key : KeyCatalog.ofFabric().all()) {
      keys.put(key.path(), key.variable() + ", " + meaning(key));
    }

    Promises.in("configuration.txt").assertKeptBy(keys);
  }

  private static String meaning(Key<?> key) {
    if (!key.used()) {
      return "accepted, but not used";
    }
    String preset = key.fallback().toString();
    return Set.of("[]", "").contains(preset) ? "no default" : "default " + preset;
  }
}
