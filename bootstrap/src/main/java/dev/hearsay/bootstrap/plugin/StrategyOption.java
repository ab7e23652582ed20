// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.plugin;

import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.domain.routing.StrategyProvider;
import picocli.CommandLine.Option;

/** The option {@code --strategy} of commands that start a network. */
public final class StrategyOption {

  @Option(
      names = "--strategy",
      paramLabel = "NAME",
      completionCandidates = BlockStrategies.class,
      description =
          "how blocks are pushed: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}); plugins may"
              + " have others")
  private String name = PushSettings.defaults().strategy();

  /**
   * How the nodes push blocks.
   *
   * @throws dev.hearsay.application.base.SetupException if there is no such strategy
   */
  public StrategyProvider provider() {
    return BlockStrategies.find("--strategy", name);
  }
}
