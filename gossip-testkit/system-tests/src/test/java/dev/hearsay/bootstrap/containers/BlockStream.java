// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import dev.hearsay.testkit.containers.HearsayContainer;
import dev.hearsay.testkit.containers.HearsayNetwork;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;

/** Publishes four blocks a second until it is closed. Tests must not publish others meanwhile. */
final class BlockStream implements AutoCloseable {
  private static final long INTERVAL_MILLIS = 250;

  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();

  /**
   * Fair, so that {@link #avoid} gets it even if each publication takes longer than the interval.
   */
  private final ReentrantLock publishing = new ReentrantLock(true);

  private final AtomicReference<List<HearsayContainer>> publishers;
  private final HearsayNetwork network;
  private final ScheduledFuture<?> stream;

  BlockStream(HearsayNetwork network) {
    this.network = network;
    this.publishers = new AtomicReference<>(without(network.nodes().getLast()));
    this.stream =
        clock.scheduleAtFixedRate(this::publish, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void publish() {
    publishing.lock();
    try {
      network.publish(1, publishers.get());
    } finally {
      publishing.unlock();
    }
  }

  /** Publishes through other nodes from now on. Waits for a running publication. */
  void avoid(HearsayContainer node) {
    publishing.lock();
    try {
      publishers.set(without(node));
    } finally {
      publishing.unlock();
    }
  }

  private List<HearsayContainer> without(HearsayContainer avoided) {
    return List.of("Org1MSP", "Org2MSP").stream()
        .map(network::organization)
        .map(nodes -> nodes.getFirst().equals(avoided) ? nodes.get(1) : nodes.getFirst())
        .toList();
  }

  /** Stops publishing, and fails if a block could not be published. */
  @Override
  public void close() {
    boolean succeeded = stream.cancel(false);
    clock.close();
    if (!succeeded) {
      throw new AssertionError("publishing failed", stream.exceptionNow());
    }
  }
}
