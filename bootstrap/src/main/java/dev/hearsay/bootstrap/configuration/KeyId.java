// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import dev.hearsay.bootstrap.configuration.ValueParser.Result;
import dev.hearsay.bootstrap.configuration.ValueParser.Result.Invalid;
import dev.hearsay.bootstrap.configuration.ValueParser.Result.Valid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * An element of {@code peer.BCCSP.PKCS11.KeyIds}, which specifies the ID of a private key in an
 * HSM.
 *
 * @param ski the hex-encoded subject key identifier, which serves as the key's ID if no other ID is
 *     configured
 * @param id the ID, as text
 */
record KeyId(String ski, String id) {
  private static final String REMEDY = "use a list such as [{SKI: 2a6dac…, ID: peer0}]";

  /**
   * Parses a list of key IDs. In an environment variable, the list is written as comma-separated
   * {@code SKI ID} pairs.
   */
  static Result<List<KeyId>> parse(Object raw) {
    List<KeyId> ids = new ArrayList<>();
    for (Object element : raw instanceof List<?> list ? list : List.of(raw.toString().split(","))) {
      List<String> words = element instanceof Map<?, ?> fields ? words(fields) : words(element);
      if (words.size() != 2) {
        return new Invalid<>("an element is missing 'SKI' or 'ID'", REMEDY);
      }
      ids.add(new KeyId(Key.fold(words.getFirst()), words.getLast()));
    }
    return new Valid<>(List.copyOf(ids));
  }

  private static List<String> words(Object text) {
    return List.of(text.toString().strip().split("\\s+"));
  }

  private static List<String> words(Map<?, ?> fields) {
    List<String> words = new ArrayList<>();
    for (String wanted : List.of("ski", "id")) {
      fields.forEach((name, value) -> {
        if (value != null && Key.fold(String.valueOf(name)).equals(wanted)) {
          words.add(value.toString());
        }
      });
    }
    return words;
  }
}
