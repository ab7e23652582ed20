// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import dev.hearsay.application.base.SetupException;

/**
 * A configured value with its origin.
 *
 * @param source the file or {@code environment}
 * @param name the key or variable as written there
 * @param raw a text, number, boolean or list
 */
record ConfigEntry(String source, String name, Object raw) {
  private static final int MAX_SHOWN = 80;

  /** Whether it comes from a variable. */
  boolean isVariable() {
    return source.equals(EnvironmentVariables.SOURCE);
  }

  /** An exception that says what is wrong with this value and what to write instead. */
  SetupException invalid(String reason, String remedy) {
    return new SetupException(
        "%s: %s is '%s': %s; %s".formatted(source, name, shown(), reason, remedy));
  }

  private String shown() {
    String text = raw.toString();
    return text.length() <= MAX_SHOWN ? text : text.substring(0, MAX_SHOWN) + "…";
  }
}
