// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import static dev.hearsay.testkit.lab.bench.DisseminationRun.DELIVERY_TIMEOUT;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.cli.support.BaseCommand;
import dev.hearsay.cli.support.ByteSizeConverter;
import dev.hearsay.cli.support.JsonOption;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.message.Content;
import dev.hearsay.testkit.lab.bench.SoakResult.Sample;
import dev.hearsay.testkit.lab.network.LabHost;
import dev.hearsay.testkit.lab.network.LocalNetwork;
import dev.hearsay.testkit.lab.network.NetworkPlan;
import dev.hearsay.testkit.lab.network.ProcessUsage;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code hearsay bench soak} command, which checks that memory stays flat in a long run. It
 * never requests a garbage collection, because that would hide the growth of the heap.
 */
@Command(
    name = "soak",
    description =
        "Sends 10 GB of blocks through production nodes in one process as fast as they accept them,"
            + " without writing the blocks to disk. Exits with 0 if memory stays flat after the"
            + " warm-up and every node received every block exactly once.")
public final class SoakCommand extends BaseCommand {

  private static final int PERIODS = 10;

  private final LabHost host;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "number of nodes (default: ${DEFAULT-VALUE})")
  private int nodes = 3;

  @Option(
      names = "--blocks",
      paramLabel = "N",
      description = "number of blocks after the warm-up (default: ${DEFAULT-VALUE})")
  private int blocks = 5_000;

  @Option(
      names = "--block-size",
      paramLabel = "BYTES",
      converter = ByteSizeConverter.class,
      description = "the payload size of each block, such as 100KB (default: ${DEFAULT-VALUE})")
  private int blockBytes = 2_000_000;

  @Option(
      names = "--warmup-blocks",
      paramLabel = "N",
      description =
          "number of blocks before the first measurement; must be enough to fill each node's 64 MiB"
              + " block store (default: ${DEFAULT-VALUE})")
  private int warmupBlocks = 50;

  @Mixin final ClientsOption clients = new ClientsOption();

  @Mixin private JsonOption json = new JsonOption();

  /** Creates the command. */
  public SoakCommand(LabHost host) {
    this.host = host;
  }

  @Override
  public Integer call() {
    UsageCheck.run(commandLine(), this::check);
    return Benchmark.run(host, commandLine(), json.target(), this::measure);
  }

  private void check() {
    clients.check();
    UsageCheck.requireRange("--nodes", nodes, 2, NetworkPlan.MAX_NODES);
    UsageCheck.requireRange("--warmup-blocks", warmupBlocks, 0, Integer.MAX_VALUE / 2);
    UsageCheck.requireRange("--blocks", blocks, PERIODS, Integer.MAX_VALUE / 2);
    UsageCheck.requireRange("--block-size", blockBytes, 0, BlockMaker.MAX_PAYLOAD_BYTES);
  }

  private SoakResult measure(Consumer<String> progress)
      throws InterruptedException, NotFormedException {
    progress.accept("starting");
    NetworkPlan plan = NetworkPlan.uniform(1, nodes, NodeSettings.defaults());
    try (LocalNetwork network = Benchmark.defaultNetwork(host, plan)) {
      DisseminationRun.form(network);
      IntFunction<Content.Payload> maker = network.blockMaker(clients.count);
      List<Sample> samples = new ArrayList<>();
      long published = 0;
      boolean isComplete = true;
      for (long period = 0; period <= PERIODS && isComplete; period++) {
        for (; published < warmupBlocks + blocks * period / PERIODS; published++) {
          publish(network, maker.apply(blockBytes));
        }
        isComplete = DisseminationRun.await(DELIVERY_TIMEOUT, network.deliveries()::isComplete);
        samples.add(sample(published * blockBytes));
        progress.accept(samples.getLast().toString());
      }
      return new SoakResult(samples, network.deliveries().report(1));
    }
  }

  private static void publish(LocalNetwork network, Content.Payload block)
      throws InterruptedException, NotFormedException {
    try {
      network.publish(block).toCompletableFuture().get(DELIVERY_TIMEOUT.toSeconds(), SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new NotFormedException("block " + block.number() + " was not accepted: " + e);
    }
    network.deliveries().settle();
    network.deliveries().discardSettledLatencies();
  }

  private static Sample sample(long publishedBytes) {
    long heapBytes = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getCommitted();
    return new Sample(publishedBytes, ProcessUsage.peakBytes(), heapBytes);
  }
}
