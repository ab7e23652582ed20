// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.load;

import dev.hearsay.cli.client.Workload;
import dev.hearsay.domain.message.Content;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Publishes the blocks of a {@link Workload} at the workload's rate. If the nodes cannot accept a
 * block, the publisher waits and catches up later.
 *
 * <p>The publisher has no thread of its own, so the caller must call {@link #publishDue}
 * repeatedly. This class is not thread-safe.
 */
public final class BlockPublisher {
  private static final long POLL_INTERVAL_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

  private final Workload workload;
  private final IntFunction<Content.Payload> maker;
  private final Function<Content.Payload, CompletionStage<?>> nodes;
  private final long beginNanos;
  private CompletableFuture<?> lastAccepted = CompletableFuture.completedFuture(null);
  private int published;

  /** The number of the workload's blocks that have been published. */
  private int scheduled;

  /** The number of extra blocks that are due immediately. */
  private int extraBlocks;

  /**
   * Creates a publisher whose first block is due immediately.
   *
   * @param maker creates the next block, given its payload size in bytes
   * @param nodes publishes a block and returns a stage that completes when the nodes can accept
   *     another
   * @param beginNanos the current time, from {@link System#nanoTime}
   */
  public BlockPublisher(
      Workload workload,
      IntFunction<Content.Payload> maker,
      Function<Content.Payload, CompletionStage<?>> nodes,
      long beginNanos) {
    this.workload = workload;
    this.maker = maker;
    this.nodes = nodes;
    this.beginNanos = beginNanos;
  }

  /** Makes extra blocks due immediately, in addition to the workload. */
  public void publishNow(int blocks) {
    extraBlocks += blocks;
  }

  /**
   * Publishes the next block if it is due and the nodes can accept it.
   *
   * @return the nanoseconds to wait before calling again, or 0 to call again immediately
   * @throws java.util.concurrent.CompletionException if a node rejected the previous block
   */
  public long publishDue(long nowNanos) {
    if (!lastAccepted.isDone()) {
      return POLL_INTERVAL_NANOS;
    }
    lastAccepted.join();
    if (extraBlocks > 0) {
      extraBlocks--;
    } else if (scheduled == workload.blocks()) {
      return Long.MAX_VALUE;
    } else {
      long wait = beginNanos + workload.dueNanos(scheduled) - nowNanos;
      if (wait > 0) {
        return wait;
      }
      scheduled++;
    }
    lastAccepted = nodes.apply(maker.apply(workload.blockBytes())).toCompletableFuture();
    published++;
    return 0;
  }

  /** Returns the number of blocks published so far. */
  public int published() {
    return published;
  }

  /** Returns whether all blocks have been published and accepted. */
  public boolean isDone() {
    return scheduled == workload.blocks() && extraBlocks == 0 && lastAccepted.isDone();
  }
}
