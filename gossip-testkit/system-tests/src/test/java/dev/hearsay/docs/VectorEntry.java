// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.docs;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.bootstrap.Repository;
import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** A JSON object in one of the files of test vectors. */
record VectorEntry(Map<?, ?> fields) {
  static final VectorEntry HEARSAY = read("proto/src/test/resources/hearsay-vectors.json");
  static final VectorEntry FABRIC_MESSAGES =
      read("proto/src/test/resources/fabric-v3.1.5-messages.json");
  static final VectorEntry FABRIC_CRYPTO =
      read("adapter-crypto-bc/src/test/resources/fabric-v3.1.5.json");

  private static VectorEntry read(String path) {
    try {
      return new VectorEntry(JSON.std.mapFrom(Repository.read(path)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Object field(String name) {
    return Objects.requireNonNull(fields.get(name), name);
  }

  VectorEntry entry(String name) {
    return new VectorEntry((Map<?, ?>) field(name));
  }

  List<VectorEntry> list(String name) {
    return ((List<?>) field(name)).stream().map(each -> new VectorEntry((Map<?, ?>) each)).toList();
  }

  /** Returns the element of a list whose field {@code key} has the given value. */
  VectorEntry find(String list, String key, String value) {
    return list(list).stream().filter(each -> each.text(key).equals(value)).findAny().orElseThrow();
  }

  String text(String name) {
    return field(name).toString();
  }

  Optional<String> optional(String name) {
    return Optional.ofNullable(fields.get(name)).map(Object::toString);
  }

  Bytes base64(String name) {
    return Bytes.wrap(Base64.getDecoder().decode(text(name)));
  }
}
