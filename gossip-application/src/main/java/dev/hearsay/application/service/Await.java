// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.platform.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A utility that waits for a {@link CompletionStage}, or for peers to report a block. Intended for
 * callers that prefer to block.
 */
public final class Await {

  /** Subscribers do not see a StateInfo that was pulled, so heights are also checked this often. */
  private static final long RECHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private Await() {}

  /**
   * Waits until {@code stage} completes and returns its result. If the stage failed, its exception,
   * such as {@link UnknownChannelException}, is thrown unwrapped.
   *
   * @param timeout the maximum time to wait
   * @throws TimeoutException if the stage did not complete in time; the command may still be
   *     executed
   * @throws InterruptedException if the caller is interrupted while waiting
   */
  public static <T> T result(CompletionStage<T> stage, Duration timeout)
      throws TimeoutException, InterruptedException {
    Arguments.requirePresent("stage", stage);
    Arguments.requirePresent("timeout", timeout);
    try {
      return stage
          .toCompletableFuture()
          .get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
    } catch (ExecutionException failed) {
      throw unchecked(failed.getCause());
    }
  }

  /** Waits for a stage that the node is certain to complete, and throws its exception unwrapped. */
  static <T> T uninterruptibly(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().join();
    } catch (CompletionException failed) {
      throw unchecked(failed.getCause());
    }
  }

  /**
   * Waits until enough of a channel's peers report a ledger height above a block's number. A
   * publisher can call this method before it closes its node. Peers announce their heights
   * periodically, so the wait can take a few seconds.
   *
   * <p><b>Only heights are compared.</b> A peer that has a different block with the same number
   * counts too, and a peer that has the block but does not report its height does not.
   *
   * @param number the block's number (unsigned)
   * @param peers how many peers must report the block, excluding {@code node} itself
   * @param timeout the maximum time to wait
   * @throws TimeoutException if too few peers reported the block in time
   * @throws InterruptedException if the caller is interrupted while waiting
   * @throws IllegalArgumentException if {@code peers} is negative
   * @throws UnknownChannelException if the node has not joined the channel, or has left it
   * @throws IllegalStateException if the node has stopped
   */
  public static void peersWithBlock(
      FabricGossipApi node, ChannelId channel, long number, int peers, Duration timeout)
      throws TimeoutException, InterruptedException {
    Arguments.requirePresent("node", node);
    Arguments.requirePresent("timeout", timeout);
    if (peers < 0) {
      throw new IllegalArgumentException("peers must not be negative, but is " + peers);
    }
    Deadline deadline = Deadline.after(timeout);
    var filter = MessageFilter.<ChannelMessage>everything().in(channel);
    try (var announcements = node.accept(filter.saying(Content.StateInfo.class))) {
      for (long found; (found = countPeersAbove(node, channel, number)) < peers; ) {
        if (announcements.hasEnded()) {
          throw new IllegalStateException("the node has stopped");
        }
        long remaining = deadline.remainingNanos();
        if (remaining <= 0) {
          throw new TimeoutException(
              "only %s of %s peers in channel %s report a ledger height above %s"
                  .formatted(found, peers, channel, Long.toUnsignedString(number)));
        }
        var _ = announcements.poll(Duration.ofNanos(Math.min(remaining, RECHECK_NANOS)));
      }
    }
  }

  private static long countPeersAbove(FabricGossipApi node, ChannelId channel, long number) {
    return node.peersOfChannel(channel).stream()
        .filter(peer -> Long.compareUnsigned(peer.properties().ledgerHeight(), number) > 0)
        .count();
  }

  private static RuntimeException unchecked(@Nullable Throwable cause) {
    return switch (cause) {
      case RuntimeException exception -> exception;
      case Error error -> throw error;
      case null -> new IllegalStateException("a stage failed without a cause");
      default -> new IllegalStateException(cause);
    };
  }
}
