// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import dev.hearsay.bootstrap.configuration.ValueParser.Result;
import dev.hearsay.bootstrap.configuration.ValueParser.Result.Invalid;
import dev.hearsay.bootstrap.configuration.ValueParser.Result.Valid;
import dev.hearsay.crypto.msp.BoundedYaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * An element of {@code peer.deliveryclient.addressOverrides}, as written in the configuration.
 *
 * @param from an orderer's address in the channel configuration
 * @param to the address to use instead
 * @param caCertsFile the file with the CA certificates for the orderer's TLS certificate; may be
 *     empty
 */
record AddressOverride(String from, String to, String caCertsFile) {
  private static final List<String> KEYS = List.of("from", "to", "cacertsfile");
  private static final String REMEDY = "use a list such as [{from: 'a:7050', to: 'b:7050'}]";

  /** Parses a list of overrides. In an environment variable, the list is written as YAML. */
  static Result<List<AddressOverride>> parse(Object raw) {
    try {
      Object value = raw instanceof String text ? BoundedYaml.load(text) : raw;
      List<AddressOverride> overrides = new ArrayList<>();
      for (Object element : value instanceof List<?> list ? list : List.of(String.valueOf(value))) {
        if (!(element instanceof Map<?, ?> fields)) {
          return new Invalid<>("not a list of addresses", REMEDY);
        }
        if (!fields.keySet().stream()
            .map(String::valueOf)
            .map(Key::fold)
            .allMatch(KEYS::contains)) {
          return new Invalid<>("an element has an unknown key", "use from, to and caCertsFile");
        }
        overrides.add(of(fields));
      }
      return overrides.stream().anyMatch(each -> each.from.isEmpty() || each.to.isEmpty())
          ? new Invalid<>("an element is missing 'from' or 'to'", REMEDY)
          : new Valid<>(List.copyOf(overrides));
    } catch (YamlEngineException malformed) {
      return new Invalid<>("not valid YAML", REMEDY);
    }
  }

  private static AddressOverride of(Map<?, ?> fields) {
    Map<String, String> texts = new HashMap<>();
    fields.forEach((name, value) -> {
      if (value != null) {
        texts.put(Key.fold(String.valueOf(name)), String.valueOf(value).strip());
      }
    });
    return new AddressOverride(
        texts.getOrDefault("from", ""),
        texts.getOrDefault("to", ""),
        texts.getOrDefault("cacertsfile", ""));
  }
}
