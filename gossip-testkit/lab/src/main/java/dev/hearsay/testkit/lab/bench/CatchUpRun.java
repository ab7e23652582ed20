// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import dev.hearsay.application.base.Pacer;
import dev.hearsay.application.ledger.BlockLog;
import dev.hearsay.domain.message.Content;
import dev.hearsay.ledger.BlockLogFile;
import dev.hearsay.testkit.lab.network.LocalNetwork;
import dev.hearsay.testkit.lab.network.LocalNode;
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

/**
 * Measures how fast a new node fetches blocks from peers that have the blocks only in their ledgers
 * and not in memory, as is the case after a restart. All nodes run in this process and keep their
 * block logs on disk.
 */
final class CatchUpRun {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(1);
  private static final long FIRST_BLOCK = 1;

  private final CatchUpOptions options;
  private final Consumer<String> progress;
  private final LocalNetwork network;

  /**
   * The measurements from one start of the new node.
   *
   * @param firstMillis the time until the node had stored its first blocks
   * @param millis the time until the node had stored all blocks
   * @param cpuSeconds the CPU time that all nodes used during that period
   */
  record Run(double firstMillis, double millis, double cpuSeconds) {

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
  record Result(CatchUpOptions options, List<Run> runs) implements Benchmark.Result {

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
      return options.blocks * 1_000 / run.millis();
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

  /** Prepares a measurement on a network that has not been started. */
  CatchUpRun(CatchUpOptions options, LocalNetwork network, Consumer<String> progress) {
    this.options = options;
    this.progress = progress;
    this.network = network;
  }

  /**
   * Runs the measurement.
   *
   * @throws InterruptedException if the thread is interrupted
   * @throws NotFormedException if the nodes do not discover each other, or the new node does not
   *     receive all blocks, within three minutes
   */
  Result run() throws InterruptedException, NotFormedException {
    List<String> names = network.names();
    List<String> peers = names.subList(0, options.peers);
    Content.Payload last = fillLogs(peers);
    peers.forEach(network::start);
    await(() -> network.channelProgress().isComplete(), "the nodes have not discovered each other");
    LocalNode late = network.node(names.getLast()).orElseThrow();
    List<Run> runs = new ArrayList<>();
    while (runs.size() < options.runs) {
      runs.add(options.backfill ? backfill(late, last) : catchUp(late));
      network.kill(late.slot().name());
      BlockLogFile.delete(network.blockLogOf(late.slot().name()));
      progress.accept("run " + runs.size() + ": " + runs.getLast());
    }
    return new Result(options, runs);
  }

  private Run catchUp(LocalNode late) throws InterruptedException, NotFormedException {
    return measure(
        late,
        () -> late.height() > FIRST_BLOCK,
        () -> late.height() == FIRST_BLOCK + options.blocks);
  }

  private Run backfill(LocalNode late, Content.Payload last)
      throws InterruptedException, NotFormedException {
    try (BlockLog log = BlockLog.open(network.blockLogOf(late.slot().name()), last.number())) {
      log.append(last.number(), last.block());
    }
    LongSupplier first = () -> late.firstStored().orElse(last.number());
    return measure(late, () -> first.getAsLong() < last.number(), () -> first.getAsLong() == 0);
  }

  private Run measure(LocalNode late, BooleanSupplier hasBlocks, BooleanSupplier isComplete)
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
  private Content.Payload fillLogs(List<String> nodes) {
    List<BlockLog> open = new ArrayList<>();
    for (String node : nodes) {
      open.add(BlockLog.open(network.blockLogOf(node), FIRST_BLOCK));
    }
    IntFunction<Content.Payload> maker = network.blockMaker(options.clients.count);
    Content.Payload last;
    do {
      Content.Payload block = maker.apply(options.blockSize.bytes());
      open.forEach(log -> log.appendLater(block.number(), block.block()));
      last = block;
    } while (last.number() < options.blocks);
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
      Pacer.await(POLL_INTERVAL.toNanos());
    }
  }
}
