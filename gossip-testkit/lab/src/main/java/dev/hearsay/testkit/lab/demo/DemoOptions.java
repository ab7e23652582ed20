// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import dev.hearsay.cli.client.Workload;
import dev.hearsay.cli.support.DurationConverter;
import dev.hearsay.cli.support.JsonOption;
import dev.hearsay.cli.support.OutputTarget;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.testkit.lab.load.WorkloadOptions;
import dev.hearsay.testkit.lab.network.LabHost;
import dev.hearsay.testkit.lab.network.LocalNetworkOptions;
import dev.hearsay.testkit.lab.network.NetworkPlan;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The options of {@code hearsay demo}. Fields hold the values as the user typed them, and methods
 * provide the values that depend on several options.
 */
final class DemoOptions {
  private static final int MAX_ORGS = 26;
  private static final Duration SHOWN_DURATION = Duration.ofMinutes(10);

  /**
   * The default number of blocks when the live map is shown. It corresponds to one block per
   * second.
   */
  private static final int SHOWN_BLOCKS = (int) SHOWN_DURATION.toSeconds();

  private final LabHost host;

  @Mixin final LocalNetworkOptions network;

  @Option(
      names = "--peers",
      paramLabel = "N",
      description = "number of nodes in each organization (default: ${DEFAULT-VALUE})")
  int peers = 3;

  @Option(
      names = "--blocks",
      paramLabel = "N",
      description =
          "number of blocks to publish (default: ${DEFAULT-VALUE}; unlimited on a terminal unless"
              + " --duration is given)")
  private int blocks = 20;

  @Mixin private WorkloadOptions workload = new WorkloadOptions(5);

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      defaultValue = "60s",
      description =
          "the maximum duration, such as 90s or 5m (default: ${DEFAULT-VALUE}; unlimited on a"
              + " terminal unless --blocks is given)")
  private Duration duration = Duration.ofMinutes(1);

  @Option(
      names = "--fast",
      description =
          "divides all intervals by ten: a heartbeat every 500 ms, and a silent node is declared"
              + " dead after 2.5 s")
  boolean fast;

  @Option(
      names = "--metrics",
      paramLabel = "METRICS",
      split = ",",
      completionCandidates = Metrics.class,
      description = "comma-separated metrics plugins that receive each node's events")
  private List<String> metrics = List.of();

  @Option(
      names = "--measure-idle",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      defaultValue = "0",
      description =
          "measures the idle network's CPU time for this long once all nodes have discovered each"
              + " other")
  Duration measureIdle = Duration.ZERO;

  @Option(
      names = "--no-ui",
      description = "disables the table and the prompt; exits when all blocks are delivered")
  boolean noUi;

  @Option(
      names = "--web",
      paramLabel = "PORT",
      arity = "0..1",
      fallbackValue = "0",
      description =
          "shows the network in the browser and prints the URL; uses any free port unless one is"
              + " given. Unless other options override it, the demo then publishes one block per"
              + " second and, without a terminal, runs for ten minutes")
  @Nullable Integer web;

  @Mixin private JsonOption json = new JsonOption();

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  DemoOptions(LabHost host) {
    this.host = host;
    this.network = new LocalNetworkOptions(host, 2);
  }

  /**
   * Validates the options.
   *
   * @throws IllegalArgumentException with a one-line message that identifies the option
   * @throws dev.hearsay.application.base.SetupException with a one-line message if an adapter is
   *     not available
   */
  void check() {
    workload();
    network.transport();
    network.crypto();
    metrics();
    network.strategy();
    int orgs = network.orgs();
    UsageCheck.requireRange("--orgs", orgs, 1, MAX_ORGS);
    UsageCheck.require(peers >= 1, "--peers " + peers + " is less than 1");
    UsageCheck.require(
        (long) orgs * peers <= NetworkPlan.MAX_NODES,
        "--orgs %s --peers %s: more than %s nodes".formatted(orgs, peers, NetworkPlan.MAX_NODES));
    network.checkPorts(nodes());
    UsageCheck.requirePort("--web", web);
    UsageCheck.require(duration().isPositive(), "--duration must be positive");
  }

  /** Returns the total number of nodes. */
  int nodes() {
    return network.orgs() * peers;
  }

  /** Returns the workload to publish. */
  Workload workload() {
    Workload typed = workload.of(orOnMap("--blocks", blocks, SHOWN_BLOCKS));
    return new Workload(
        typed.blocks(), typed.blockBytes(), orOnMap("--rate", typed.perSecond(), 1.0));
  }

  /** Returns the time after which the demo ends. */
  Duration duration() {
    return orOnMap("--duration", duration, SHOWN_DURATION);
  }

  /** Returns whether the user specified how long the demo should last. */
  boolean isLimited() {
    return isSpecified("--blocks") || isSpecified("--duration");
  }

  /**
   * Returns an option's value. If the live map is enabled and the option was not given, returns the
   * default for the live map instead.
   */
  private <T> T orOnMap(String option, T value, T shown) {
    return web == null || isSpecified(option) ? value : shown;
  }

  private boolean isSpecified(String option) {
    return spec.commandLine().getParseResult().hasMatchedOption(option);
  }

  /** Returns the names of the selected metrics plugins. */
  List<String> metrics() {
    return metrics.stream()
        .map(name -> host.resolve(LabHost.Kind.METRICS, name))
        .distinct()
        .toList();
  }

  /** Returns the destination of the JSON result. */
  OutputTarget json() {
    return json.target();
  }

  /** The metrics plugin names listed in the help text. */
  public static final class Metrics extends LabHost.Names {
    /** Creates the list of names. Called by picocli. */
    public Metrics(LabHost host) {
      super(host, LabHost.Kind.METRICS);
    }
  }
}
