// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import dev.hearsay.application.base.SetupException;
import java.util.List;

/**
 * A configured value and its origin.
 *
 * @param source the file, or {@code environment}
 * @param name the key or environment variable, as written in the source
 * @param raw the value: a string, number, boolean or list
 */
record ConfigEntry(String source, String name, Object raw) {
  /** The source of values from environment variables. */
  static final String ENVIRONMENT = "environment";

  private static final int MAX_SHOWN = 80;

  /** Returns whether the value comes from an environment variable. */
  boolean isVariable() {
    return source.equals(ENVIRONMENT);
  }

  /** Returns whether the value is empty, which is how templates write a missing variable. */
  boolean isEmpty() {
    return raw.equals("") || raw.equals(List.of());
  }

  /** Creates an exception that explains what is wrong with this value and how to fix it. */
  SetupException invalid(String reason, String remedy) {
    return new SetupException(
        "%s: %s is '%s': %s; %s".formatted(source, name, shown(), reason, remedy));
  }

  private String shown() {
    String text = raw.toString();
    return text.length() <= MAX_SHOWN ? text : text.substring(0, MAX_SHOWN) + "…";
  }
}
