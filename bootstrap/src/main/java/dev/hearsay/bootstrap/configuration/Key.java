// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import dev.hearsay.domain.id.Endpoint;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * A configuration key. Keys are case-insensitive, as in Fabric.
 *
 * @param path the key including its sections, for example {@code peer.gossip.endpoint}
 * @param parser the parser for the key's value
 * @param fallback the value to use when the key is absent
 * @param zeroMeansDefault whether zero and empty values select the default, as they do in Fabric
 *     for the keys marked with † in settings §1
 * @param used whether this version uses the key; unused keys are accepted and reported at startup
 * @param <T> the type of the value
 */
record Key<T>(
    String path, ValueParser<T> parser, T fallback, boolean zeroMeansDefault, boolean used) {
  static final String PREFIX = "CORE_";

  /** Creates a Fabric key that this version accepts but ignores. */
  static Key<String> unused(String path) {
    return new Key<>(path, ValueParser.TEXT, "", true, false);
  }

  /** Returns whether {@code value} selects the default. */
  boolean meansDefault(T value) {
    return zeroMeansDefault
        && (value.equals(0)
            || value.equals(0L)
            || value.equals(Duration.ZERO)
            || value.equals("")
            || value.equals(Endpoint.NONE)
            || value.equals(List.of()));
  }

  /** Returns the lowercase path, which is used to compare keys. */
  String folded() {
    return fold(path);
  }

  /** Returns the name of the environment variable that overrides the key. */
  String variable() {
    return variable(path);
  }

  static String variable(String path) {
    return PREFIX + path.toUpperCase(Locale.ROOT).replace('.', '_');
  }

  static String fold(String path) {
    return path.toLowerCase(Locale.ROOT);
  }
}
