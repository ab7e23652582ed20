// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.lab.network;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.bootstrap.plugin.AdapterChoice.Chosen;
import dev.hearsay.bootstrap.plugin.StrategyOption;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.http.report.EventFeed;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of commands that start a {@link LocalNetwork}: its organizations and adapters. */
public final class LocalNetworkOptions {

  @Option(
      names = "--orgs",
      paramLabel = "N",
      description = "organizations (default: ${DEFAULT-VALUE})")
  private int orgs;

  @Option(
      names = "--transport",
      paramLabel = "TRANSPORT",
      completionCandidates = LinkSources.class,
      description =
          "one of ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}); plugins may have others")
  private String transport = LinkSources.GRPC;

  @Option(
      names = "--crypto",
      paramLabel = "CRYPTO",
      completionCandidates = CryptoSources.class,
      description =
          "one of ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}); plugins may have others")
  private String crypto = CryptoSources.BC;

  @Mixin private StrategyOption strategy = new StrategyOption();

  /** Options with a default of {@code orgs} organizations. */
  public LocalNetworkOptions(int orgs) {
    this.orgs = orgs;
  }

  /** The number of organizations as it was typed; each command has its own limits. */
  public int orgs() {
    return orgs;
  }

  /**
   * The transport.
   *
   * @throws dev.hearsay.application.base.SetupException if there is none with this name
   */
  public Chosen<LinkSource> transport() {
    return LinkSources.find(transport);
  }

  /**
   * The cryptography.
   *
   * @throws dev.hearsay.application.base.SetupException if there is none with this name
   */
  public Chosen<CryptoSource> crypto() {
    return CryptoSources.find(crypto);
  }

  /**
   * How the nodes push blocks.
   *
   * @throws dev.hearsay.application.base.SetupException if there is no such strategy
   */
  public StrategyProvider strategy() {
    return strategy.provider();
  }

  /** The plan of a network with so many nodes in each organization. */
  public NetworkPlan plan(int peers, NodeSettings settings) {
    return NetworkPlan.uniform(orgs, peers, settings).withStrategy(strategy());
  }

  /**
   * Creates a network whose nodes are not started. The caller closes it.
   *
   * @param listeners further listeners to the events of each node
   * @param feed gets what the live map shows; null if there is none
   */
  public LocalNetwork open(
      NetworkPlan plan,
      Function<NodeSlot, List<GossipMetrics>> listeners,
      @Nullable EventFeed feed) {
    return new LocalNetwork(plan, transport().create(), crypto().create(), listeners, feed);
  }
}
