// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.cli.client.Workload;
import dev.hearsay.cli.support.DurationConverter;
import dev.hearsay.cli.support.JsonOption;
import dev.hearsay.cli.support.OutputTarget;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.testkit.lab.load.WorkloadOptions;
import dev.hearsay.testkit.lab.network.LabHost;
import dev.hearsay.testkit.lab.network.LocalNetworkOptions;
import dev.hearsay.testkit.lab.network.NetworkPlan;
import java.time.Duration;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options of {@code hearsay bench dissemination}. Fields hold the values as the user typed
 * them, and methods provide the values that require a lookup.
 */
final class DisseminationOptions {
  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "total number of nodes in all organizations (default: ${DEFAULT-VALUE})")
  int nodes = 8;

  @Mixin final LocalNetworkOptions network;

  @Option(
      names = "--blocks",
      paramLabel = "N",
      description = "number of blocks to measure (default: ${DEFAULT-VALUE})")
  private int blocks = 500;

  @Mixin private WorkloadOptions workload = new WorkloadOptions(50);

  @Option(
      names = "--kept-blocks",
      paramLabel = "N",
      description =
          "number of blocks that each node keeps for its peers, like Fabric's maxBlockCountToStore;"
              + " 0 limits them only by size and age (default: ${DEFAULT-VALUE})")
  private int keptBlocks = 0;

  @Option(
      names = "--stopped-member",
      description =
          "runs an additional member in a separate process and suspends it with SIGSTOP when the"
              + " measurement begins, so that it stays connected but does not respond; only the"
              + " other nodes are measured")
  boolean stoppedMember;

  @Option(names = "--ledger", description = "makes each node store its blocks on disk")
  private boolean ledger;

  @Option(
      names = "--warmup",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      defaultValue = "20s",
      description =
          "how long to run the workload before measuring; below 20s, JIT compilation distorts the"
              + " result (default: ${DEFAULT-VALUE})")
  Duration warmup = Duration.ofSeconds(20);

  @Option(
      names = "--idle",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      defaultValue = "0",
      description = "measures the idle network's CPU time for this long before the first block")
  Duration idle = Duration.ZERO;

  @Mixin final ClientsOption clients = new ClientsOption();

  @Mixin private JsonOption json = new JsonOption();

  DisseminationOptions(LabHost host) {
    this.network = new LocalNetworkOptions(host, 1);
  }

  /**
   * Validates the options.
   *
   * @throws IllegalArgumentException with a one-line message that identifies the option
   * @throws dev.hearsay.application.base.SetupException with a one-line message if an adapter is
   *     not available
   */
  void check() {
    clients.check();
    workload();
    boolean inMemory = network.transport().equals(LabHost.MEMORY);
    boolean ofFabric = network.crypto().equals(LabHost.BC);
    network.strategy();
    int orgs = network.orgs();
    UsageCheck.requireRange("--nodes", nodes, 1, NetworkPlan.MAX_NODES);
    UsageCheck.require(
        orgs >= 1 && nodes % orgs == 0,
        "--orgs " + orgs + " does not divide --nodes " + nodes + " evenly");
    network.checkPorts(stoppedMember ? nodes + 1 : nodes);
    UsageCheck.require(blocks >= 1, "--blocks 0: nothing to measure");
    UsageCheck.require(
        !stoppedMember || !inMemory,
        "--stopped-member runs in another process, which --transport memory cannot reach; use"
            + " grpc");
    UsageCheck.require(
        !stoppedMember || ofFabric,
        "--stopped-member runs in another process, which supports only --crypto bc; use bc");
    UsageCheck.require(
        keptBlocks >= 0,
        "--kept-blocks %s is negative; use 0 to limit blocks only by size and age"
            .formatted(keptBlocks));
  }

  /** Returns the workload to measure. */
  Workload workload() {
    return workload.of(blocks);
  }

  /** Returns the plan for the network that will be started. */
  NetworkPlan plan() {
    NetworkPlan plan = network.plan(nodes / network.orgs(), nodeSettings());
    plan = ledger ? plan.withBlockLogs() : plan;
    return stoppedMember ? plan.withMemberProcess() : plan;
  }

  /** Returns the default settings, adjusted for the number of blocks that each node stores. */
  private NodeSettings nodeSettings() {
    NodeSettings defaults = NodeSettings.defaults();
    BlockSettings usual = defaults.channels().blocks();
    BlockSettings.Store store =
        new BlockSettings.Store(usual.store().maxBytes(), usual.store().ttl(), keptBlocks);
    return defaults.with(
        defaults.channels().withBlocks(usual.with(changed -> changed.store = store)));
  }

  /** Returns the destination of the JSON result. */
  OutputTarget json() {
    return json.target();
  }
}
