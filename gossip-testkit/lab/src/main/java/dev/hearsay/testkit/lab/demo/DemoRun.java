// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import dev.hearsay.cli.client.Workload;
import dev.hearsay.cli.support.Quantity;
import dev.hearsay.testkit.lab.demo.DemoResult.Cost;
import dev.hearsay.testkit.lab.load.BlockPublisher;
import dev.hearsay.testkit.lab.load.DeliveryReport;
import dev.hearsay.testkit.lab.network.FormationProgress;
import dev.hearsay.testkit.lab.network.LocalNetwork;
import dev.hearsay.testkit.lab.network.NodeStatistics;
import dev.hearsay.testkit.lab.network.ProcessUsage;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One run of the demo. It starts the nodes, waits until they have discovered each other, and
 * publishes blocks. It executes the user's commands throughout. Everything happens on the thread
 * that calls {@link #run}.
 */
final class DemoRun {
  private static final Duration FAST_POLL_INTERVAL = Duration.ofMillis(10);
  private static final Duration SLOW_POLL_INTERVAL = Duration.ofMillis(250);
  private static final Duration DISPLAY_INTERVAL = Duration.ofMillis(500);
  private static final Duration LAST_DELIVERIES = Duration.ofSeconds(3);

  /** Effectively forever. */
  private static final Duration ENDLESS = Duration.ofNanos(Long.MAX_VALUE);

  private final DemoOptions options;
  private final LocalNetwork network;
  private final Display display;
  private final BlockingQueue<PromptCommand> commands;
  private final CommandExecutor executor;
  private final IdleMeter idle;

  /** Whether blocks are published until the user ends the demo. */
  private final boolean isEndless;

  /** How long the nodes took to discover each other, or null until they have. */
  private @Nullable Long membershipMillis;

  private @Nullable BlockPublisher publisher;
  private boolean quit;

  /**
   * Prepares a run.
   *
   * @param commands the user's commands; {@link PromptCommand.Quit} ends the run
   */
  DemoRun(
      DemoOptions options,
      LocalNetwork network,
      Display display,
      BlockingQueue<PromptCommand> commands) {
    this.options = options;
    this.network = network;
    this.display = display;
    this.commands = commands;
    this.executor = new CommandExecutor(network, display, this::publishNow);
    this.idle = new IdleMeter(options.measureIdle);
    this.isEndless = display.hasPrompt() && !options.isLimited();
  }

  /**
   * Runs the demo to completion.
   *
   * @throws InterruptedException if the thread is interrupted
   */
  DemoResult run() throws InterruptedException {
    long begin = System.nanoTime();
    long lastStart = commands.peek() instanceof PromptCommand.Quit ? begin : network.start();
    long nextShow = begin;
    long pause = 0;
    while (!isOver(begin)) {
      PromptCommand command = commands.poll(pause, TimeUnit.NANOSECONDS);
      execute(command);
      long now = System.nanoTime();
      FormationProgress progress = network.membershipProgress();
      watch(progress, lastStart, now);
      pause = Math.min(publish(now), pollNanos());
      if (command != null || now - nextShow >= 0) {
        display.show(DemoSnapshot.of(network, begin, now), status(progress));
        nextShow = now + DISPLAY_INTERVAL.toNanos();
        network.deliveries().settle();
      }
    }
    if (isEndless) {
      awaitDeliveries();
    }
    display.end(status(network.membershipProgress()));
    return result();
  }

  private long pollNanos() {
    boolean isBusy = membershipMillis == null || (!isEndless && !everythingIsDelivered());
    return (isBusy ? FAST_POLL_INTERVAL : SLOW_POLL_INTERVAL).toNanos();
  }

  /** Waits for the blocks that are still in flight when the user ends the demo. */
  private void awaitDeliveries() throws InterruptedException {
    List<String> running = network.running().stream().map(node -> node.slot().name()).toList();
    long begin = System.nanoTime();
    while (!network.deliveries().isComplete(running)
        && System.nanoTime() - begin < LAST_DELIVERIES.toNanos()) {
      Thread.sleep(FAST_POLL_INTERVAL);
    }
  }

  /**
   * Returns whether the demo is over. If there is neither a prompt nor a live map, the demo ends as
   * soon as its goal is met.
   */
  private boolean isOver(long begin) {
    Duration longest = options.duration().plus(options.measureIdle);
    return quit
        || (!isEndless && System.nanoTime() - begin >= longest.toNanos())
        || (everythingIsDelivered() && !display.hasPrompt() && options.web == null);
  }

  private boolean everythingIsDelivered() {
    return publisher != null && publisher.isDone() && network.deliveries().isComplete();
  }

  private void execute(@Nullable PromptCommand command) {
    if (command instanceof PromptCommand.Quit) {
      quit = true;
    } else if (command != null) {
      display.showResponse(executor.execute(command));
    }
  }

  private void watch(FormationProgress progress, long lastStart, long now) {
    if (membershipMillis == null && progress.isComplete()) {
      membershipMillis = TimeUnit.NANOSECONDS.toMillis(now - lastStart);
    }
    if (publisher == null && hasFormed() && idle.measure(now)) {
      Workload workload = options.workload();
      publisher =
          new BlockPublisher(
              isEndless ? workload.lasting(ENDLESS) : workload,
              network.blockMaker(),
              network::publish,
              now);
    }
  }

  /**
   * Returns whether the network has formed. The nodes must also know each other as channel peers,
   * because blocks are pushed only to known channel peers.
   */
  private boolean hasFormed() {
    return membershipMillis != null && network.channelProgress().isComplete();
  }

  /**
   * Publishes the next block if it is due and at least one node is running. Returns the nanoseconds
   * until another block may be due.
   */
  private long publish(long now) {
    return publisher == null || network.running().isEmpty()
        ? Long.MAX_VALUE
        : publisher.publishDue(now);
  }

  private String publishNow(int blocks) {
    if (publisher == null) {
      return "the nodes have not discovered each other yet; try again in a few seconds";
    }
    publisher.publishNow(blocks);
    return "publishing " + Quantity.of(blocks, "block");
  }

  private String status(FormationProgress progress) {
    if (hasFormed() && network.running().isEmpty()) {
      return "no node is running; 'start %s' starts one%s"
          .formatted(network.names().getFirst(), blocks());
    }
    String membership = membership(progress);
    return membershipMillis == null
        ? membership
        : String.format(
            Locale.ROOT, "%s; formed in %.2f s%s", membership, membershipMillis / 1e3, blocks());
  }

  /** Describes the progress, which covers only the nodes that are running and not paused. */
  private String membership(FormationProgress progress) {
    if (!progress.isComplete()) {
      return "%s of %s pairs know each other".formatted(progress.known(), progress.expected());
    }
    int running = network.running().size();
    int all = network.names().size();
    return running == all
        ? "all nodes know each other"
        : "%s of %s nodes are running and know each other".formatted(running, all);
  }

  private String blocks() {
    if (publisher == null || publisher.published() == 0) {
      return "";
    }
    DeliveryReport report = network.deliveries().report(0);
    return "; %s, %s of %s deliveries"
        .formatted(
            Quantity.of(report.published(), "block"), report.deliveries(), report.expected());
  }

  private DemoResult result() {
    return new DemoResult(
        options.nodes(),
        options.network.orgs(),
        network.transport(),
        membershipMillis,
        network.deliveries().report(0),
        publisher != null && (isEndless || publisher.isDone()),
        new Cost(
            network.sum(NodeStatistics::dials),
            network.rejections(),
            ProcessUsage.peakBytes(),
            idle.cost()));
  }
}
