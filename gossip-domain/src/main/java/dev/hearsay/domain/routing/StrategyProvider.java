// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.provider.NamedProvider;

/**
 * A named factory that creates the {@link DisseminationStrategy} for each node. If the provider is
 * in a JAR in Hearsay's {@code plugins} directory, then {@code hearsay simulate}, {@code hearsay
 * bench} and {@code hearsay node} can find it by name, just like the adapters in {@link
 * dev.hearsay.domain.provider}.
 *
 * <p>Unlike other providers, this one receives no {@code ConfiguredNode}, because simulated nodes
 * have no configuration files. It is not part of {@code PushSettings}, because settings must be
 * values that can be recorded.
 */
public interface StrategyProvider extends NamedProvider {

  /**
   * Creates the strategy for one node.
   *
   * @throws IllegalArgumentException if the strategy cannot work with the node's settings; the
   *     message should be a single line for the operator
   */
  DisseminationStrategy create(PushingNode node);
}
