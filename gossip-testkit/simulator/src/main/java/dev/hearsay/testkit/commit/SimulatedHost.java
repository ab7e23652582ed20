// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import dev.hearsay.application.fetch.BatchMemory;
import dev.hearsay.application.node.Input;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;

/** The machine of a node that commits blocks, and the resources that its channels share. */
public final class SimulatedHost {
  private final SimulatedNode node;
  private final HeapLimits heap;
  private final Speed speed;
  private final List<SimulatedCommitter> channels = new ArrayList<>();
  private Semaphore backfillTurns = new Semaphore(1);
  private BatchMemory batchMemory;
  private int process;

  /**
   * How long the blocking calls in the commit path take when no fault is active.
   *
   * @param consume the time that the application takes per block
   * @param writeKibibyte the time to append 1 KiB to a ledger
   * @param force the time to make the appended blocks durable
   */
  public record Speed(Duration consume, Duration writeKibibyte, Duration force) {
    /** Draws a machine. One in four has a disk that takes 50 ms to force. */
    public static Speed draw(Randomness randomness) {
      return new Speed(
          Duration.ofMillis(randomness.nextInt(5)),
          Duration.ofNanos(1_000L * (1 + randomness.nextInt(100))),
          Duration.ofMillis(randomness.nextInt(4) == 0 ? 50 : 1 + randomness.nextInt(5)));
    }

    Duration commit(Bytes block) {
      return consume.plus(writeKibibyte.multipliedBy(block.length() >> 10));
    }
  }

  /** Creates a machine without channels. */
  public SimulatedHost(SimulatedNode node, HeapLimits heap, Speed speed) {
    this.node = node;
    this.heap = heap;
    this.speed = speed;
    this.batchMemory = new BatchMemory(heap.batches());
  }

  /** Returns the node that runs on this machine. */
  public SimulatedNode node() {
    return node;
  }

  /** Returns the node's memory budget. */
  public HeapLimits heap() {
    return heap;
  }

  /** Returns the committer of each of the node's channels. */
  public List<SimulatedCommitter> channels() {
    return Collections.unmodifiableList(channels);
  }

  Speed speed() {
    return speed;
  }

  void add(SimulatedCommitter channel) {
    channels.add(channel);
  }

  /** Sets up the running process, unless another channel has already done so. */
  void prepareProcess() {
    if (process != node.starts()) {
      process = node.starts();
      backfillTurns = new Semaphore(1);
      batchMemory = new BatchMemory(heap.batches());
      node.command(new Input.Command.LimitStoredBlocks(heap.storedBlocks()));
      node.command(heap.asCommand());
    }
  }

  Semaphore backfillTurns() {
    return backfillTurns;
  }

  BatchMemory batchMemory() {
    return batchMemory;
  }
}
