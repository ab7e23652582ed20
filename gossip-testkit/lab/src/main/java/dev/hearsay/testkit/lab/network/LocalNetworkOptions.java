// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.http.report.EventFeed;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options that select the organizations and adapters for commands that start a {@link
 * LocalNetwork}.
 */
public final class LocalNetworkOptions {
  private static final int MAX_PORT = 65_535;

  private final LabHost host;

  @Option(
      names = "--orgs",
      paramLabel = "N",
      description = "number of organizations (default: ${DEFAULT-VALUE})")
  private int orgs;

  @Option(
      names = "--transport",
      paramLabel = "TRANSPORT",
      completionCandidates = Transports.class,
      description =
          "one of ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}); plugins can add more")
  private String transport = LabHost.GRPC;

  @Option(
      names = "--crypto",
      paramLabel = "CRYPTO",
      completionCandidates = Cryptos.class,
      description =
          "one of ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}); plugins can add more")
  private String crypto = LabHost.BC;

  @Option(
      names = "--base-port",
      paramLabel = "PORT",
      description =
          "the first node's port; the other nodes use the ports that follow it (default: any free"
              + " ports)")
  private @Nullable Integer basePort;

  @Mixin private StrategyOption strategy;

  /** Creates the options with a default of {@code orgs} organizations. */
  public LocalNetworkOptions(LabHost host, int orgs) {
    this.host = host;
    this.strategy = new StrategyOption(host);
    this.orgs = orgs;
  }

  /**
   * Returns the number of organizations that the user specified, without validating it. Each
   * command enforces its own limits.
   */
  public int orgs() {
    return orgs;
  }

  /**
   * Returns the name of the transport.
   *
   * @throws dev.hearsay.application.base.SetupException if there is no such transport
   */
  public String transport() {
    return host.resolve(LabHost.Kind.TRANSPORT, transport);
  }

  /**
   * Returns the name of the crypto adapter.
   *
   * @throws dev.hearsay.application.base.SetupException if there is no such adapter
   */
  public String crypto() {
    return host.resolve(LabHost.Kind.CRYPTO, crypto);
  }

  /**
   * Returns the strategy that the nodes use to push blocks.
   *
   * @throws dev.hearsay.application.base.SetupException if there is no such strategy
   */
  public StrategyProvider strategy() {
    return strategy.provider();
  }

  /**
   * Checks that there is a port for each node.
   *
   * @throws IllegalArgumentException with a one-line message that identifies the option
   */
  public void checkPorts(int nodes) {
    if (basePort != null) {
      UsageCheck.requireRange("--base-port", basePort, 1, MAX_PORT + 1 - nodes);
    }
  }

  /** Returns the plan for a network with {@code peers} nodes per organization. */
  public NetworkPlan plan(int peers, NodeSettings settings) {
    return NetworkPlan.uniform(orgs, peers, settings).withStrategy(strategy());
  }

  /**
   * Creates a network without starting its nodes. The caller must close it.
   *
   * @param listeners creates additional event listeners for each node
   * @param feed receives the events for the live map, or null if there is no map
   */
  public LocalNetwork open(
      NetworkPlan plan,
      Function<NodeSlot, List<GossipMetrics>> listeners,
      @Nullable EventFeed feed) {
    NodeWiring wiring = host.wiring(transport, crypto);
    Integer first = basePort;
    IntFunction<List<Integer>> ports =
        first == null
            ? wiring::ports
            : count -> IntStream.range(first, first + count).boxed().toList();
    return new LocalNetwork(plan, wiring, ports, listeners, feed);
  }

  /** The transport names listed in the help text. */
  public static final class Transports extends LabHost.Names {
    /** Creates the list of names. Called by picocli. */
    public Transports(LabHost host) {
      super(host, LabHost.Kind.TRANSPORT);
    }
  }

  /** The crypto adapter names listed in the help text. */
  public static final class Cryptos extends LabHost.Names {
    /** Creates the list of names. Called by picocli. */
    public Cryptos(LabHost host) {
      super(host, LabHost.Kind.CRYPTO);
    }
  }
}
