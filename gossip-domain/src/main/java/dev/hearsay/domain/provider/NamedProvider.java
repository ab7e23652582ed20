// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.provider;

/**
 * A plugin that Hearsay loads from a JAR and looks up by name. Implement one of the subinterfaces
 * in a public class with a public no-argument constructor.
 */
public interface NamedProvider {

  /**
   * Returns the name that selects this plugin in the configuration and in command-line options,
   * such as {@code jdk-ed25519}. Names are case-insensitive. Hearsay's built-in names are reserved.
   */
  String name();
}
