// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.plugin;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.domain.routing.DisseminationStrategy;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.domain.routing.PushingNode;
import dev.hearsay.domain.routing.StrategyProvider;
import java.nio.file.Path;

/** The ways to push blocks, by name: the built-in ones, and those of {@link Plugins}. */
public final class BlockStrategies {
  private BlockStrategies() {}

  /** The adapters by name. */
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
   * @param option the key or option with the name, for error messages
   * @throws SetupException if there is none with this name
   */
  public static StrategyProvider find(String option, String name) {
    return choice().find(option, name).create();
  }

  /**
   * Finds the strategy of a recorded node that is not built in.
   *
   * @throws SetupException if it is not there
   */
  public static StrategyProvider ofRecording(Path recording, String name) {
    String what = recording + " needs the strategy by which its node pushed blocks";
    Plugins plugins = Plugins.installed();
    return new PluginStrategy(
        plugins
            .find(what, StrategyProvider.class, name)
            .orElseThrow(() ->
                new SetupException(
                    "%s: there is no '%s'; %s".formatted(what, name, plugins.advice("its jar")))));
  }

  /** Reports what a plugin complains about like the complaints of adapters. */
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
