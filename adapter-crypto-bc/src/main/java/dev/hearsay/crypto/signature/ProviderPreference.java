// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.signature;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import java.util.Arrays;
import java.util.Locale;

/** The preferred library for signatures. */
public enum ProviderPreference {
  /** The fastest available library. */
  AUTO,
  /** The Amazon Corretto Crypto Provider, which uses native code. */
  CORRETTO,
  /** Bouncy Castle, which is always available. */
  BC,
  /** The JDK's built-in provider, which is the slowest. */
  JDK;

  /**
   * Parses the value of a setting.
   *
   * @param key the name of the setting, used in the error message
   * @param value {@code auto}, {@code corretto}, {@code bc} or {@code jdk}
   * @throws CryptoConfigurationException if the value is not one of these
   */
  public static ProviderPreference parse(String key, String value) {
    return Arrays.stream(values())
        .filter(preference -> preference.setting().equals(value))
        .findFirst()
        .orElseThrow(() ->
            new CryptoConfigurationException(
                key,
                "'" + value + "' is not a signature provider",
                "use auto, corretto, bc or jdk"));
  }

  /** Returns the value that selects this preference in the settings. */
  public String setting() {
    return name().toLowerCase(Locale.ROOT);
  }
}
