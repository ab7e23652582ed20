// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import dev.hearsay.application.node.NodeSettings;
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
  private final LabHost host;

  @Option(
      names = "--orgs",
      paramLabel = "N",
      description = "organizations (default: ${DEFAULT-VALUE})")
  private int orgs;

  @Option(
      names = "--transport",
      paramLabel = "TRANSPORT",
      completionCandidates = Transports.class,
      description =
          "one of ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}); plugins may have others")
  private String transport = LabHost.GRPC;

  @Option(
      names = "--crypto",
      paramLabel = "CRYPTO",
      completionCandidates = Cryptos.class,
      description =
          "one of ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}); plugins may have others")
  private String crypto = LabHost.BC;

  @Mixin private StrategyOption strategy;

  /** Options with a default of {@code orgs} organizations. */
  public LocalNetworkOptions(LabHost host, int orgs) {
    this.host = host;
    this.strategy = new StrategyOption(host);
    this.orgs = orgs;
  }

  /** The number of organizations as it was typed; each command has its own limits. */
  public int orgs() {
    return orgs;
  }

  /**
   * The name of the transport.
   *
   * @throws dev.hearsay.application.base.SetupException if there is none with this name
   */
  public String transport() {
    return host.resolve(LabHost.Kind.TRANSPORT, transport);
  }

  /**
   * The name of the crypto adapter.
   *
   * @throws dev.hearsay.application.base.SetupException if there is none with this name
   */
  public String crypto() {
    return host.resolve(LabHost.Kind.CRYPTO, crypto);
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
    return new LocalNetwork(plan, host.wiring(transport, crypto), listeners, feed);
  }

  /** The candidates in the help. */
  public static final class Transports extends LabHost.Names {
    /** Called by picocli. */
    public Transports(LabHost host) {
      super(host, LabHost.Kind.TRANSPORT);
    }
  }

  /** The candidates in the help. */
  public static final class Cryptos extends LabHost.Names {
    /** Called by picocli. */
    public Cryptos(LabHost host) {
      super(host, LabHost.Kind.CRYPTO);
    }
  }
}
