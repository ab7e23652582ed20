// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import java.util.List;
import java.util.function.Function;

/** The built-in strategies. A new one needs a line here, nothing else. */
final class Strategies {

  /** The default first. */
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
   * The strategy called {@code name}.
   *
   * @throws IllegalArgumentException if there is none; the message lists those that there are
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
