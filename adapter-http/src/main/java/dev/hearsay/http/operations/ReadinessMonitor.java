// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.operations;

import dev.hearsay.application.loop.SystemTime;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.startup.Readiness;
import dev.hearsay.domain.delivery.Stall;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reports the node's heights to {@link Readiness} at regular intervals, so that the result does not
 * depend on how often clients ask for it. Thread-safe.
 */
final class ReadinessMonitor implements AutoCloseable {
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().name("readiness").factory());
  private final Readiness readiness = new Readiness();
  private final SystemTime time = new SystemTime();
  private final Supplier<Optional<GossipService>> node;
  private final Supplier<List<Stall>> stalls;
  private volatile List<String> problems = List.of("the node is starting");

  /**
   * Creates a monitor that has not been started.
   *
   * @param node supplies the current node, or empty until a node has joined its channels
   */
  ReadinessMonitor(Supplier<Optional<GossipService>> node, Supplier<List<Stall>> stalls) {
    this.node = node;
    this.stalls = stalls;
  }

  void start() {
    var ignored =
        timer.scheduleWithFixedDelay(
            this::observe, 0, Readiness.INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void observe() {
    node.get()
        .map(service -> Readiness.Heights.of(service.view()))
        .ifPresent(heights -> problems = readiness.observe(heights, time.get()));
  }

  /** Returns the reasons why the node is not ready, or an empty list if it is. */
  List<String> problems() {
    return Stream.concat(stalls.get().stream().map(Stall::describe), problems.stream()).toList();
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
