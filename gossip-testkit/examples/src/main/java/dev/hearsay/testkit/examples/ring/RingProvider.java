// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ring;

import dev.hearsay.domain.routing.DisseminationStrategy;
import dev.hearsay.domain.routing.PushingNode;
import dev.hearsay.domain.routing.StrategyProvider;

/** The plugin that registers {@link Ring} under the name {@code ring}. */
public final class RingProvider implements StrategyProvider {

  @Override
  public String name() {
    return "ring";
  }

  @Override
  public DisseminationStrategy create(PushingNode node) {
    return new Ring(node.self(), node.settings().emitter().unbatched());
  }
}
