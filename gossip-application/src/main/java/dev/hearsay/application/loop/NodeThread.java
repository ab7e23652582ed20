// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.loop;

import dev.hearsay.application.node.DrivenNode;
import dev.hearsay.application.node.Input;
import dev.hearsay.domain.time.Now;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The thread that runs a node. It takes the node's inputs from a queue until the node has stopped.
 *
 * <p>If a step throws anything, including an {@link Error}, the thread calls {@code onBug} once and
 * exits.
 */
public final class NodeThread {

  /** The maximum number of steps between updates of the view. */
  private static final int MAX_STEPS_PER_VIEW_UPDATE = 32;

  /** Created in advance, because a failing node may be out of memory. */
  private static final Input STOP = new Input.Commanded(0, new Input.Command.Stop());

  private final DrivenNode node;
  private final InputQueue<Input> queue;
  private final Supplier<Now> clock;
  private final Consumer<Throwable> onBug;
  private final Thread thread;
  private volatile @Nullable Throwable externalFailure;

  /**
   * Creates a thread without starting it.
   *
   * @param onBug receives anything thrown by a step or an offloaded job, after the node has stopped
   */
  public NodeThread(
      String name,
      DrivenNode node,
      InputQueue<Input> queue,
      Supplier<Now> clock,
      Consumer<Throwable> onBug) {
    this.node = node;
    this.queue = queue;
    this.clock = clock;
    this.onBug = onBug;
    this.thread = Thread.ofPlatform().daemon().name("hearsay-node-" + name).unstarted(this::run);
  }

  /** Starts the node. */
  public void start() {
    thread.start();
  }

  /** Stops the node because of a failure on another thread, such as an offload thread. */
  public void fail(Throwable bug) {
    if (externalFailure == null) {
      externalFailure = bug;
    }
    try {
      queue.putUrgent(STOP);
    } catch (OutOfMemoryError notQueued) {
      // The next timer will wake the node's thread, which will then notice the failure.
    }
  }

  /** Waits at most {@code millis} milliseconds for the node to stop. */
  public void join(long millis) throws InterruptedException {
    thread.join(millis);
  }

  /** Takes the next input. Updates the view before the thread waits. */
  private Input next() {
    Input next = externalFailure == null ? queue.poll() : STOP;
    if (next == null) {
      node.show();
      next = queue.take();
    }
    return next;
  }

  private void run() {
    Throwable bug;
    try {
      runSteps();
      bug = externalFailure;
    } catch (Throwable thrown) {
      bug = externalFailure == null ? thrown : externalFailure;
    }
    try {
      if (bug != null) {
        onBug.accept(bug);
      }
    } finally {
      queue.close();
    }
  }

  private void runSteps() {
    node.start(clock.get());
    for (int steps = 1; !node.view().stopped(); steps++) {
      node.step(next(), clock.get());
      if (steps % MAX_STEPS_PER_VIEW_UPDATE == 0) {
        node.show();
      }
    }
  }
}
