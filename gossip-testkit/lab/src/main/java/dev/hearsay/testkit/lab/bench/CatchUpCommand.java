// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.cli.support.BaseCommand;
import dev.hearsay.cli.support.BlockSizeOption;
import dev.hearsay.cli.support.JsonOption;
import dev.hearsay.cli.support.Quantity;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.message.Content;
import dev.hearsay.ledger.BlockLog;
import dev.hearsay.ledger.peer.BlockLogFile;
import dev.hearsay.testkit.lab.network.LabHost;
import dev.hearsay.testkit.lab.network.LocalNetwork;
import dev.hearsay.testkit.lab.network.LocalNode;
import dev.hearsay.testkit.lab.network.NetworkPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code hearsay bench catch-up} command, which measures how fast a new node fetches old
 * blocks. Its peers have the blocks only in their ledgers and not in memory, as is the case after a
 * restart. All nodes run in this process and keep their block logs on disk.
 */
@Command(
    name = "catch-up",
    description =
        "Measures how long a new node takes to catch up with nodes that have the blocks only in"
            + " their ledgers. Exits with 0 if the new node's ledger is complete in every run.")
public final class CatchUpCommand extends BaseCommand {

  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(1);
  private static final long FIRST_BLOCK = 1;

  private final LabHost host;

  @Option(
      names = "--peers",
      paramLabel = "N",
      description = "number of nodes that have the blocks (default: ${DEFAULT-VALUE})")
  private int peers = 3;

  @Option(
      names = "--blocks",
      paramLabel = "N",
      description = "number of blocks in their ledgers (default: ${DEFAULT-VALUE})")
  private int blocks = 10_000;

  @Mixin private BlockSizeOption blockSize = new BlockSizeOption();

  @Option(
      names = "--runs",
      paramLabel = "N",
      description =
          "how many times the new node starts with an empty ledger; the first runs are slower"
              + " because of JIT compilation (default: ${DEFAULT-VALUE})")
  private int runs = 5;

  @Option(
      names = "--backfill",
      description = "the new node starts with the last block and backfills the others")
  private boolean backfill;

  @Mixin private ClientsOption clients = new ClientsOption();

  @Mixin private JsonOption json = new JsonOption();

  /** Creates the command. */
  public CatchUpCommand(LabHost host) {
    this.host = host;
  }

  @Override
  public Integer call() {
    UsageCheck.run(commandLine(), this::check);
    return Benchmark.run(host, commandLine(), json.target(), this::measure);
  }

  private void check() {
    clients.check();
    UsageCheck.requireRange("--peers", peers, 1, NetworkPlan.MAX_NODES - 1);
    UsageCheck.requireRange("--blocks", blocks, 1, Integer.MAX_VALUE);
    UsageCheck.requireRange("--block-size", blockSize.bytes(), 0, BlockMaker.MAX_PAYLOAD_BYTES);
    UsageCheck.requireRange("--runs", runs, 1, 1_000);
  }

  private Benchmark.Result measure(Consumer<String> progress)
      throws InterruptedException, NotFormedException {
    progress.accept("creating " + Quantity.of(blocks, "block"));
    NetworkPlan plan = NetworkPlan.uniform(1, peers + 1, NodeSettings.defaults());
    try (LocalNetwork network = Benchmark.defaultNetwork(host, plan.withBlockLogs())) {
      List<String> others = network.names().subList(0, peers);
      Content.Payload last = fillLogs(network, others);
      others.forEach(network::start);
      await(
          () -> network.channelProgress().isComplete(), "the nodes have not discovered each other");
      LocalNode late = network.nodes().getLast();
      List<Run> finished = new ArrayList<>();
      while (finished.size() < runs) {
        finished.add(backfill ? backfill(network, late, last) : catchUp(network, late));
        network.kill(late.slot().name());
        BlockLogFile.delete(network.blockLogOf(late.slot().name()));
        progress.accept("run " + finished.size() + ": " + finished.getLast());
      }
      return new Result(this, finished);
    }
  }

  private Run catchUp(LocalNetwork network, LocalNode late)
      throws InterruptedException, NotFormedException {
    return timeStart(
        network,
        late,
        () -> late.height() > FIRST_BLOCK,
        () -> late.height() == FIRST_BLOCK + blocks);
  }

  private static Run backfill(LocalNetwork network, LocalNode late, Content.Payload last)
      throws InterruptedException, NotFormedException {
    try (BlockLog log = BlockLog.open(network.blockLogOf(late.slot().name()), last.number())) {
      log.appendLater(last.number(), last.block());
      log.force();
    }
    LongSupplier first = () -> late.firstStored().orElse(last.number());
    return timeStart(
        network, late, () -> first.getAsLong() < last.number(), () -> first.getAsLong() == 0);
  }

  private static Run timeStart(
      LocalNetwork network, LocalNode late, BooleanSupplier hasBlocks, BooleanSupplier isComplete)
      throws InterruptedException, NotFormedException {
    ResourceMeter meter = new ResourceMeter(network);
    network.start(late.slot().name());
    await(hasBlocks, "the new node has received no blocks");
    double firstMillis = meter.used(0).wallSeconds() * 1_000;
    await(isComplete, "the new node is still missing blocks");
    ResourceMeter.Usage usage = meter.used(0);
    return new Run(firstMillis, usage.wallSeconds() * 1_000, usage.cpuSeconds());
  }

  /** Writes the blocks to the logs of the given nodes, and returns the last block. */
  private Content.Payload fillLogs(LocalNetwork network, List<String> nodes) {
    List<BlockLog> open = new ArrayList<>();
    for (String node : nodes) {
      open.add(BlockLog.open(network.blockLogOf(node), FIRST_BLOCK));
    }
    IntFunction<Content.Payload> maker = network.blockMaker(clients.count);
    Content.Payload last;
    do {
      Content.Payload block = maker.apply(blockSize.bytes());
      open.forEach(log -> log.appendLater(block.number(), block.block()));
      last = block;
    } while (last.number() < blocks);
    open.forEach(BlockLog::close);
    return last;
  }

  private static void await(BooleanSupplier condition, String problem)
      throws InterruptedException, NotFormedException {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - end >= 0) {
        throw new NotFormedException(
            "%s after %s minutes; use fewer nodes or blocks"
                .formatted(problem, TIMEOUT.toMinutes()));
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /**
   * The measurements from one start of the new node.
   *
   * @param firstMillis the time until the node had stored its first blocks
   * @param millis the time until the node had stored all blocks
   * @param cpuSeconds the CPU time that all nodes used during that period
   */
  private record Run(double firstMillis, double millis, double cpuSeconds) {

    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "first blocks after %.2f s, all after %.2f s with %.2f s of CPU time",
          firstMillis / 1_000,
          millis / 1_000,
          cpuSeconds);
    }
  }

  /** The result of all runs. */
  private record Result(CatchUpCommand options, List<Run> runs) implements Benchmark.Result {

    /** Returns true, because a run that does not complete has no result. */
    @Override
    public boolean goalMet() {
      return true;
    }

    @Override
    public String summary() {
      List<Run> sorted = runs.stream().sorted(Comparator.comparingDouble(Run::millis)).toList();
      return String.format(
          Locale.ROOT,
          "%.0f blocks per second (median), %.0f (best)",
          rate(sorted.get(sorted.size() / 2)),
          rate(sorted.getFirst()));
    }

    private double rate(Run run) {
      return options.blocks * 1_000.0 / run.millis();
    }

    @Override
    public Map<String, @Nullable Object> toJson() {
      Map<String, @Nullable Object> json = new LinkedHashMap<>();
      json.put("peers", options.peers);
      json.put("blocks", options.blocks);
      json.put("blockSize", options.blockSize.bytes());
      json.put("clients", options.clients.count);
      json.put("backfill", options.backfill);
      json.put(
          "firstBlockMillis", runs.stream().map(run -> Math.round(run.firstMillis())).toList());
      json.put("completeMillis", runs.stream().map(run -> Math.round(run.millis())).toList());
      json.put("cpuSeconds", runs.stream().map(Run::cpuSeconds).toList());
      return json;
    }
  }
}
