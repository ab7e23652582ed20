// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import java.util.List;
import java.util.function.Function;

/** The registry of built-in strategies. To add a strategy, just add an entry here. */
final class Strategies {

  /** All built-in strategies, starting with the default. */
  private static final List<BuiltIn> ALL =
      List.of(
          new BuiltIn(PrefixTreePush.NAME, PrefixTreePush::new),
          new BuiltIn(PrefixTreePush.WHOLE_BLOCKS_NAME, PrefixTreePush::withWholeBlocks),
          new BuiltIn(
              FabricPush.NAME,
              node ->
                  new FabricPush(node.settings().propagatePeerNum(), node.settings().emitter())),
          new BuiltIn(Flood.NAME, node -> new Flood(node.settings().emitter())));

  private Strategies() {}

  private record BuiltIn(String name, Function<PushingNode, DisseminationStrategy> creation)
      implements StrategyProvider {
    @Override
    public DisseminationStrategy create(PushingNode node) {
      return creation.apply(node);
    }
  }

  static List<String> names() {
    return ALL.stream().map(BuiltIn::name).toList();
  }

  /**
   * Returns the strategy with the given name.
   *
   * @throws IllegalArgumentException if there is no such strategy; the message lists the valid
   *     names
   */
  static StrategyProvider named(String name) {
    return ALL.stream()
        .filter(known -> known.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "dissemination strategy '" + name + "' is unknown; it must be one of " + names()));
  }
}
