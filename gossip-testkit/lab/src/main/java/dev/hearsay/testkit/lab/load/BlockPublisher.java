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
 * Publishes the blocks of a {@link Workload} at its rate. While the nodes cannot take a block it
 * waits, and then catches up.
 *
 * <p>It has no thread: the caller calls {@link #publishDue} repeatedly. Not thread-safe.
 */
public final class BlockPublisher {
  private static final long POLL_INTERVAL_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

  private final Workload workload;
  private final IntFunction<Content.Payload> maker;
  private final Function<Content.Payload, CompletionStage<?>> nodes;
  private final long beginNanos;
  private CompletableFuture<?> lastAccepted = CompletableFuture.completedFuture(null);
  private int published;

  /** How many of the workload's blocks are published. */
  private int scheduled;

  /** Further blocks that are due at once. */
  private int further;

  /**
   * A publisher whose first block is due at once.
   *
   * @param maker creates the next block with a payload of this many bytes
   * @param nodes publish a block; the stage completes when they can take another one
   * @param beginNanos the time now, by {@link System#nanoTime}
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

  /** Makes some blocks due at once, in addition to the workload. */
  public void publishNow(int blocks) {
    further += blocks;
  }

  /**
   * Publishes the next block if it is due and the nodes can take it.
   *
   * @return the time in nanoseconds until the next call makes sense; 0 for at once
   * @throws java.util.concurrent.CompletionException if a node rejected the previous block
   */
  public long publishDue(long nowNanos) {
    if (!lastAccepted.isDone()) {
      return POLL_INTERVAL_NANOS;
    }
    lastAccepted.join();
    if (further > 0) {
      further--;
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

  /** The number of blocks published so far. */
  public int published() {
    return published;
  }

  /** Whether all blocks are published and accepted. */
  public boolean isDone() {
    return scheduled == workload.blocks() && further == 0 && lastAccepted.isDone();
  }
}
