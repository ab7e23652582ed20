// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.provider;

/**
 * A plugin that creates an adapter for each node started by the Hearsay CLI.
 *
 * @param <T> the type of the adapter
 */
public interface AdapterProvider<T> extends NamedProvider {

  /**
   * Creates the adapter for a node.
   *
   * @throws IllegalArgumentException if the adapter cannot be used with this configuration; the
   *     exception has a one-line message for the operator
   * @throws dev.hearsay.domain.port.CommException under the same conditions, also with a one-line
   *     message
   */
  T create(ConfiguredNode node);
}
