// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import dev.hearsay.cli.client.Workload;
import dev.hearsay.cli.support.Quantity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.testkit.lab.bench.DisseminationResult.Cost;
import dev.hearsay.testkit.lab.bench.DisseminationResult.Membership;
import dev.hearsay.testkit.lab.load.BlockPublisher;
import dev.hearsay.testkit.lab.network.LabHost;
import dev.hearsay.testkit.lab.network.LocalNetwork;
import dev.hearsay.testkit.lab.network.MemberProcess;
import dev.hearsay.testkit.lab.network.NodeStatistics;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;

/**
 * A single dissemination measurement. It starts the network, optionally measures the idle network,
 * publishes the workload once as a warm-up, and then publishes the workload again while measuring.
 * Everything happens on the thread that calls {@link #run}, which must be a platform thread.
 */
final class DisseminationRun {
  private static final Duration FORMATION_TIMEOUT = Duration.ofMinutes(3);
  static final Duration DELIVERY_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration COOL_DOWN = Duration.ofMillis(500);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  /** The number of periods for which heap usage is reported. */
  private static final int PARTS = 4;

  private final LabHost host;
  private final DisseminationOptions options;
  private final Workload workload;
  private final LocalNetwork network;
  private final Consumer<String> progress;
  private final IntFunction<Content.Payload> maker;
  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();

  /** The CPU time spent creating blocks, which must not be attributed to the nodes. */
  private long makerNanos;

  /**
   * Prepares a measurement.
   *
   * @param network a network that has not been started
   * @param progress receives a status line at the start of each phase
   */
  DisseminationRun(
      LabHost host, DisseminationOptions options, LocalNetwork network, Consumer<String> progress) {
    this.host = host;
    this.options = options;
    this.workload = options.workload();
    this.network = network;
    this.progress = progress;
    this.maker = network.blockMaker(options.clients.count);
  }

  /**
   * Runs the measurement.
   *
   * @throws InterruptedException if the thread is interrupted
   * @throws NotFormedException if the network does not form within three minutes
   */
  DisseminationResult run() throws InterruptedException, NotFormedException {
    progress.accept("starting");
    long membershipMillis = form(network);
    MemberProcess extra = options.stoppedMember ? startExtraMember() : null;
    double idle = idle();
    int uncounted = warmUp();
    if (extra != null && !extra.suspend()) {
      throw ended(extra);
    }
    progress.accept("measuring " + Quantity.of(workload.blocks(), "block"));
    Map<Rejection, Long> before = network.rejections();
    long makerNanosBefore = makerNanos;
    try (HeapMonitor heap = HeapMonitor.start(PARTS)) {
      ResourceMeter meter = new ResourceMeter(network);
      double publishSeconds = publish(workload, published -> heap.enter(partOf(published)));
      Thread.sleep(COOL_DOWN);
      ResourceMeter.Usage usage = meter.used(makerNanos - makerNanosBefore);
      await(DELIVERY_TIMEOUT, network.deliveries()::isComplete);
      return new DisseminationResult(
          options,
          new Membership(membershipMillis, network.sum(NodeStatistics::dials), idle),
          network.deliveries().report(uncounted + 1L),
          new Cost(usage, heap.end()),
          publishSeconds,
          rejectedSince(before));
    }
  }

  /** Starts a network, and returns the milliseconds that its nodes took to discover each other. */
  static long form(LocalNetwork network) throws InterruptedException, NotFormedException {
    long lastStart = network.start();
    boolean known = await(FORMATION_TIMEOUT, () -> network.membershipProgress().isComplete());
    long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastStart);
    if (!known || !await(FORMATION_TIMEOUT, () -> network.channelProgress().isComplete())) {
      throw new NotFormedException(
          "the nodes have not discovered each other after %s minutes; use fewer nodes"
              .formatted(FORMATION_TIMEOUT.toMinutes()));
    }
    return millis;
  }

  /**
   * Starts the member that will be suspended, and waits until the other nodes have discovered it.
   */
  private MemberProcess startExtraMember() throws InterruptedException, NotFormedException {
    progress.accept("starting an additional member in a separate process");
    MemberProcess member = network.startMemberProcess(host);
    await(FORMATION_TIMEOUT, () -> network.isSeen(member) || !member.isAlive());
    if (!network.isSeen(member)) {
      throw ended(member);
    }
    return member;
  }

  private static NotFormedException ended(MemberProcess member) {
    return new NotFormedException(
        "%s, which runs in a separate process, %s: %s"
            .formatted(
                member.slot().name(),
                member.isAlive() ? "has not joined" : "has exited",
                member.lastWords()));
  }

  /**
   * Returns the idle CPU time in seconds per minute, or a negative value if this measurement was
   * not requested.
   */
  private double idle() throws InterruptedException {
    if (options.idle.isZero()) {
      return -1;
    }
    progress.accept("measuring the idle network");
    Thread.sleep(options.warmup);
    ResourceMeter meter = new ResourceMeter(network);
    Thread.sleep(options.idle);
    return meter.used(0).cpuSecondsPerMinute();
  }

  /** Publishes the warm-up blocks and returns how many there were. */
  private int warmUp() throws InterruptedException {
    Workload warmup = workload.lasting(options.warmup);
    progress.accept("warming up with " + Quantity.of(warmup.blocks(), "block"));
    publish(warmup, _ -> {});
    await(DELIVERY_TIMEOUT, network.deliveries()::isComplete);
    return warmup.blocks();
  }

  /**
   * Publishes all blocks and returns the seconds between the first and the last one.
   *
   * @param progressed receives the number of blocks published so far
   */
  private double publish(Workload blocks, IntConsumer progressed) throws InterruptedException {
    long begin = System.nanoTime();
    BlockPublisher publisher = new BlockPublisher(blocks, this::nextBlock, network::publish, begin);
    long last = begin;
    while (!publisher.isDone()) {
      long now = System.nanoTime();
      int before = publisher.published();
      long wait = publisher.publishDue(now);
      if (publisher.published() > before) {
        last = now;
        progressed.accept(publisher.published());
      }
      Thread.sleep(Duration.ofNanos(Math.clamp(wait, 0, POLL_INTERVAL.toNanos())));
    }
    return (last - begin) / 1e9;
  }

  private Content.Payload nextBlock(int payloadBytes) {
    long before = threads.getCurrentThreadCpuTime();
    Content.Payload block = maker.apply(payloadBytes);
    makerNanos += threads.getCurrentThreadCpuTime() - before;
    return block;
  }

  private int partOf(int published) {
    return (int) ((published - 1L) * PARTS / workload.blocks());
  }

  private Map<Rejection, Long> rejectedSince(Map<Rejection, Long> before) {
    Map<Rejection, Long> growth = network.rejections();
    before.forEach((reason, count) -> growth.merge(reason, -count, Long::sum));
    growth.values().removeIf(count -> count == 0);
    return growth;
  }

  static boolean await(Duration timeout, BooleanSupplier condition) throws InterruptedException {
    long end = System.nanoTime() + timeout.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - end >= 0) {
        return false;
      }
      Thread.sleep(POLL_INTERVAL);
    }
    return true;
  }
}
