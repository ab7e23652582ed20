// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.loop;

import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An event loop in real time. The loop borrows virtual threads only while it has actions to run or
 * timers to wait for. Actions may block, for example to write to a disk.
 *
 * <p>The queue itself is unbounded, because each of its sources is bounded. Actions must not throw;
 * run them in a {@link LoopScope}.
 */
public final class ThreadLoop implements EventLoop {

  private final String name;
  private final Supplier<Now> clock = new SystemTime();
  private final Randomness randomness = new SecureRandomness();
  private final Queue<Runnable> actions = new ConcurrentLinkedQueue<>();

  /** The JDK's shared timer thread would keep the class loader of its first caller in memory. */
  private final ScheduledThreadPoolExecutor timers;

  /** The number of actions that are queued or running. */
  private final AtomicInteger unfinished = new AtomicInteger();

  /** The thread that is running an action, if any. */
  private volatile @Nullable Thread owner;

  private volatile long beganNanos;

  /** Creates an idle loop whose threads have the given name. */
  public ThreadLoop(String name) {
    this.name = name;
    this.timers =
        new ScheduledThreadPoolExecutor(
            1, Thread.ofVirtual().name(name).factory(), new ThreadPoolExecutor.DiscardPolicy());
    timers.setKeepAliveTime(1, TimeUnit.MINUTES);
    timers.allowCoreThreadTimeOut(true);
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
      long nanos = TimeUnit.NANOSECONDS.convert(delay);
      var ignored = timers.schedule(() -> execute(action), nanos, TimeUnit.NANOSECONDS);
      return;
    }
    actions.add(action);
    if (unfinished.getAndIncrement() == 0) {
      startThread();
    }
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
    timers.shutdownNow();
  }

  /** {@inheritDoc} If the loop is idle, the action runs on the calling thread. */
  @Override
  public void call(Runnable action) {
    if (isCurrentThread()) {
      action.run();
    } else if (unfinished.compareAndSet(0, 1)) {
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

  private void startThread() {
    var ignored = Thread.ofVirtual().name(name).start(() -> runThenHandOver(this::runQueued));
  }

  /** Runs the queued actions. The last one is still counted as unfinished afterward. */
  private void runQueued() {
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

  /** Does some work, and then leaves any actions that were queued meanwhile to a new thread. */
  private void runThenHandOver(Runnable work) {
    try {
      work.run();
    } finally {
      owner = null;
      if (unfinished.decrementAndGet() > 0) {
        startThread();
      }
    }
  }
}
