// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.plugin;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.domain.routing.DisseminationStrategy;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.domain.routing.PushingNode;
import dev.hearsay.domain.routing.StrategyProvider;
import java.nio.file.Path;

/**
 * The block push strategies by name, including both built-in strategies and those from {@link
 * Plugins}.
 */
public final class BlockStrategies {
  private BlockStrategies() {}

  /** Returns the catalog of strategies. */
  public static AdapterCatalog<StrategyProvider, StrategyProvider> choice() {
    return AdapterCatalog.<StrategyProvider, StrategyProvider>of(
            StrategyProvider.class, PluginStrategy::new)
        .or(
            PushSettings.strategies(),
            name -> PushSettings.defaults().withStrategy(name).strategyProvider());
  }

  /**
   * Finds a strategy.
   *
   * @param option the key or option that specified the name, for error messages
   * @throws SetupException if no strategy has this name
   */
  public static StrategyProvider find(String option, String name) {
    return choice().find(option, name).create();
  }

  /**
   * Finds the plugin strategy that a recorded node used.
   *
   * @throws SetupException if the strategy is not installed
   */
  public static StrategyProvider ofRecording(Path recording, String name) {
    String what = recording + " requires the dissemination strategy that its node used";
    Plugins plugins = Plugins.installed();
    return new PluginStrategy(
        plugins
            .find(what, StrategyProvider.class, name)
            .orElseThrow(() ->
                new SetupException(
                    "%s: '%s' is unknown; %s".formatted(what, name, plugins.advice("its JAR")))));
  }

  /** Wraps a plugin strategy so that its errors are reported like those of other adapters. */
  private record PluginStrategy(StrategyProvider provider) implements StrategyProvider {
    @Override
    public String name() {
      return provider.name();
    }

    @Override
    public DisseminationStrategy create(PushingNode node) {
      return Plugins.create(provider, () -> provider.create(node));
    }
  }
}
