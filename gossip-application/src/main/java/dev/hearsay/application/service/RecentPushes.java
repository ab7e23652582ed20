// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.connection.ConnectionSettings.Lanes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * The pushes of the last blocks that a log has published. The publisher does not wait for a push
 * until it has a later block ready, so the node stores and pushes blocks while the publisher
 * verifies the next one. Thread-safe.
 */
final class RecentPushes {

  private static final CompletionStage<Void> NO_PUSH = CompletableFuture.completedStage(null);

  private final Lanes peerQueue;
  private final Runnable hurry;
  private final Queue<Push> unfinished = new ArrayDeque<>();
  private long unfinishedBytes;
  private volatile CompletionStage<?> lastVerdict = NO_PUSH;

  /**
   * The stages of a push, which both fail if the node refuses the block.
   *
   * @param verdict completes when the node has accepted the block
   * @param room completes when the network also has room for another block
   */
  record Push(CompletionStage<?> verdict, CompletableFuture<?> room, int bytes) {}

  /** Creates an instance that calls {@code hurry} before it waits for a block. */
  RecentPushes(Lanes peerQueue, Runnable hurry) {
    this.peerQueue = peerQueue;
    this.hurry = hurry;
  }

  /**
   * Waits for room, and starts the next push. If the node has refused an earlier block, this method
   * throws the reason instead. A fork is thrown every time, because the store keeps the block.
   *
   * @param waitsForAll whether to wait for every earlier push, and not only for the limits
   */
  synchronized void followWith(boolean waitsForAll, Supplier<Push> next) {
    while (!unfinished.isEmpty()
        && (waitsForAll || isFull() || unfinished.element().room.isDone())) {
      awaitOldest();
    }
    Push push = next.get();
    unfinished.add(push);
    unfinishedBytes += push.bytes();
    lastVerdict = push.verdict();
  }

  /**
   * The network has room while half of a peer's queue is free, so these pushes must fit there.
   * Large blocks may use more bytes, because their parts wait for room instead of being dropped.
   */
  private boolean isFull() {
    return 2 * unfinished.size() >= peerQueue.messages()
        || unfinishedBytes >= peerQueue.blockBytes();
  }

  private void awaitOldest() {
    Push oldest = unfinished.element();
    if (!oldest.room().isDone()) {
      hurry.run();
    }
    try {
      Await.uninterruptibly(oldest.room());
    } catch (ForkedBlockException permanent) {
      throw permanent;
    } catch (RuntimeException refused) {
      removeOldest(); // Peers fetch the block from the store.
      lastVerdict = unfinished.isEmpty() ? NO_PUSH : lastVerdict;
      throw refused;
    }
    removeOldest();
  }

  private void removeOldest() {
    unfinishedBytes -= unfinished.remove().bytes();
  }

  /** Waits until the node has accepted the last block, or throws why it has refused the block. */
  void awaitVerdict(Duration timeout) throws InterruptedException, TimeoutException {
    hurry.run();
    try {
      Await.result(lastVerdict, timeout);
    } catch (TimeoutException withoutMessage) {
      throw new TimeoutException("the node has not pushed the last published block yet");
    }
  }
}
