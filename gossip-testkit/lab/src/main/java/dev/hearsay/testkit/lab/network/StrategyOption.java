// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.lab.network;

import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.domain.routing.StrategyProvider;
import picocli.CommandLine.Option;

/** The {@code --strategy} option of commands that start a network. */
public final class StrategyOption {
  private final LabHost host;

  @Option(
      names = "--strategy",
      paramLabel = "NAME",
      completionCandidates = Strategies.class,
      description =
          "how blocks are pushed: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}); plugins can"
              + " add more")
  private String name = PushSettings.defaults().strategy();

  /** Creates the option. */
  public StrategyOption(LabHost host) {
    this.host = host;
  }

  /**
   * Returns the strategy that the nodes use to push blocks.
   *
   * @throws dev.hearsay.application.base.SetupException if there is no such strategy
   */
  public StrategyProvider provider() {
    return host.strategy(name);
  }

  /** The strategy names listed in the help text. */
  public static final class Strategies extends LabHost.Names {
    /** Creates the list of names. Called by picocli. */
    public Strategies(LabHost host) {
      super(host, LabHost.Kind.STRATEGY);
    }
  }
}
