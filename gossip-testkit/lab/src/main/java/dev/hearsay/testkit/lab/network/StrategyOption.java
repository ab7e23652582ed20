// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.lab.network;

import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.domain.routing.StrategyProvider;
import picocli.CommandLine.Option;

/** The option {@code --strategy} of commands that start a network. */
public final class StrategyOption {
  private final LabHost host;

  @Option(
      names = "--strategy",
      paramLabel = "NAME",
      completionCandidates = Strategies.class,
      description =
          "how blocks are pushed: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}); plugins may"
              + " have others")
  private String name = PushSettings.defaults().strategy();

  /** Creates the option. */
  public StrategyOption(LabHost host) {
    this.host = host;
  }

  /**
   * How the nodes push blocks.
   *
   * @throws dev.hearsay.application.base.SetupException if there is no such strategy
   */
  public StrategyProvider provider() {
    return host.strategy(name);
  }

  /** The candidates in the help. */
  public static final class Strategies extends LabHost.Names {
    /** Called by picocli. */
    public Strategies(LabHost host) {
      super(host, LabHost.Kind.STRATEGY);
    }
  }
}
