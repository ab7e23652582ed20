// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.Reply;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * The push of the last block that a log has published. The publisher does not wait for it until the
 * next block is ready, so the node pushes one block while the publisher verifies the next.
 * Thread-safe.
 */
final class LastPush {
  private static final Push NONE =
      new Push(CompletableFuture.completedStage(null), CompletableFuture.completedStage(null));

  private volatile Push last = NONE;

  /**
   * The stages of a push, which both fail if the node refuses the block.
   *
   * @param verdict completes when the node has accepted the block
   * @param room completes when the network also has room for another block
   */
  private record Push(CompletionStage<?> verdict, CompletionStage<?> room) {}

  /**
   * Waits for room, and starts the next push. If the node has refused the last block, this method
   * throws the reason instead. A fork is thrown every time, because the store keeps the block.
   *
   * @param next passes its argument to {@link CommitService#gossipBlock}, and returns the result
   */
  synchronized void followWith(Function<CompletableFuture<Reply>, CompletionStage<Void>> next) {
    awaitRoom();
    CompletableFuture<Reply> accepted = new CompletableFuture<>();
    CompletableFuture<Void> room = next.apply(accepted).toCompletableFuture();
    last = new Push(CompletableFuture.anyOf(accepted, room), room);
  }

  private void awaitRoom() {
    try {
      Await.uninterruptibly(last.room());
    } catch (RuntimeException refused) {
      if (!(refused instanceof ForkedBlockException)) {
        last = NONE; // Peers fetch the block from the store.
      }
      throw refused;
    }
  }

  /** Waits until the node has accepted the last block, or throws why it has refused the block. */
  void awaitVerdict(Duration timeout) throws InterruptedException, TimeoutException {
    try {
      Await.result(last.verdict(), timeout);
    } catch (TimeoutException withoutMessage) {
      throw new TimeoutException("the node has not pushed the last published block yet");
    }
  }
}
