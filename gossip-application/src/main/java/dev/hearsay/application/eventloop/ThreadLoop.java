// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.eventloop;

import dev.hearsay.application.loop.SecureRandomness;
import dev.hearsay.application.loop.SystemTime;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import dev.hearsay.platform.Threads;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An event loop in real time. It runs on borrowed {@link LoopThreads}. Actions may block, for
 * example to write to a disk.
 *
 * <p>The queue itself is unbounded, because each of its sources is bounded. Actions must not throw;
 * run them in a {@link LoopScope}.
 */
public final class ThreadLoop implements EventLoop {

  private final String role;
  private final LoopThreads threads;
  private final Supplier<Now> clock = new SystemTime();
  private final Randomness randomness = new SecureRandomness();
  private final Queue<Runnable> actions = new ConcurrentLinkedQueue<>();

  /** The timers that have not expired. Guards itself and the next field. */
  private final Map<Object, Future<?>> timers = new HashMap<>();

  private boolean areTimersCanceled;

  /** The number of actions that are queued or running. */
  private final AtomicInteger unfinished = new AtomicInteger();

  /** The thread that is running an action, if any. */
  private volatile @Nullable Thread owner;

  private volatile long beganNanos;

  /** Creates an idle loop that names its threads after the given role. */
  public ThreadLoop(String role, LoopThreads threads) {
    this.role = role;
    this.threads = threads;
  }

  @Override
  public Now now() {
    return clock.get();
  }

  @Override
  public Randomness randomness() {
    return randomness;
  }

  @Override
  public void after(Duration delay, Runnable action) {
    if (delay.isPositive()) {
      schedule(delay, action);
      return;
    }
    actions.add(action);
    if (unfinished.getAndIncrement() == 0) {
      borrowThread();
    }
  }

  private void schedule(Duration delay, Runnable action) {
    Object key = new Object();
    synchronized (timers) {
      if (!areTimersCanceled) {
        timers.put(key, threads.schedule(delay, () -> expire(key, action)));
      }
    }
  }

  private void expire(Object key, Runnable action) {
    synchronized (timers) {
      timers.remove(key);
    }
    execute(action);
  }

  @Override
  public boolean isCurrentThread() {
    return Thread.currentThread().equals(owner);
  }

  @Override
  public Duration blockedFor() {
    return owner == null ? Duration.ZERO : now().since(beganNanos);
  }

  @Override
  public void cancelTimers() {
    synchronized (timers) {
      areTimersCanceled = true;
      timers.values().forEach(timer -> timer.cancel(false));
      timers.clear();
    }
  }

  /**
   * {@inheritDoc} If the loop is idle, the action runs on the calling thread. A virtual thread
   * never owns the loop, because the loop would then depend on its carrier.
   */
  @Override
  public void call(Runnable action) {
    if (isCurrentThread()) {
      action.run();
    } else if (!Thread.currentThread().isVirtual() && unfinished.compareAndSet(0, 1)) {
      runThenHandOver(() -> run(action));
    } else {
      join(CompletableFuture.runAsync(action, this::execute));
    }
  }

  /** Waits for a stage without a timeout, and throws the exception with which it failed. */
  public static void join(CompletionStage<Void> stage) {
    try {
      stage.toCompletableFuture().join();
    } catch (CompletionException failed) {
      switch (failed.getCause()) {
        case RuntimeException cause -> throw cause;
        case Error fatal -> throw fatal;
        case null, default -> throw failed;
      }
    }
  }

  private void borrowThread() {
    threads.execute(() -> runThenHandOver(this::runQueued));
  }

  /** Runs the queued actions. The last one is still counted as unfinished afterward. */
  private void runQueued() {
    Threads.rename(role);
    run(actions.remove());
    while (unfinished.get() > 1) {
      unfinished.decrementAndGet();
      run(actions.remove());
    }
  }

  private void run(Runnable action) {
    beganNanos = now().elapsedNanos();
    owner = Thread.currentThread();
    action.run();
  }

  /** Does some work, and then leaves any actions that were queued meanwhile to another thread. */
  private void runThenHandOver(Runnable work) {
    try {
      work.run();
    } finally {
      owner = null;
      if (unfinished.decrementAndGet() > 0) {
        borrowThread();
      }
    }
  }
}
