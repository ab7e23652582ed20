// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.operations;

import dev.hearsay.application.loop.SystemTime;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.startup.Readiness;
import dev.hearsay.application.startup.StallDetector;
import dev.hearsay.domain.delivery.Stall;
import dev.hearsay.platform.Threads;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reports the node's heights to {@link Readiness} at regular intervals, so that the result does not
 * depend on how often clients ask for it. Thread-safe.
 */
final class ReadinessMonitor implements AutoCloseable {
  private final ScheduledExecutorService timer = Threads.timer("readiness");
  private final Readiness readiness = new Readiness();
  private final SystemTime time = new SystemTime();
  private final Supplier<Optional<GossipService>> node;
  private final StallDetector detector;
  private volatile List<String> problems = List.of("the node is starting");

  /**
   * Creates a monitor that has not been started.
   *
   * @param node supplies the current node, or empty until a node has joined its channels
   */
  ReadinessMonitor(Supplier<Optional<GossipService>> node, StallDetector detector) {
    this.node = node;
    this.detector = detector;
  }

  void start() {
    var ignored =
        timer.scheduleWithFixedDelay(
            this::observe, 0, Readiness.INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void observe() {
    List<String> obstacles = withStalls(detector.awaitedSources());
    node.get()
        .map(service -> Readiness.Heights.of(service.view()))
        .ifPresent(heights -> problems = readiness.observe(heights, obstacles, time.get()));
  }

  /** Returns the reasons why the node is not ready, or an empty list if it is. */
  List<String> problems() {
    return withStalls(Stream.concat(problems.stream(), detector.lags().stream()).toList());
  }

  private List<String> withStalls(List<String> others) {
    return Stream.concat(detector.stalls().stream().map(Stall::describe), others.stream())
        .distinct()
        .toList();
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
