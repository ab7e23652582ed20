// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Fails a test that hangs, even if it ignores interrupts, and skips the rest of the class after the
 * first timeout. Maven prints failures only when a class ends, so every additional timeout would
 * delay the report of the first one. Every contract carries this extension, and JUnit creates one
 * instance for each test class.
 *
 * <p>A test hangs if it runs for the {@link ContractTimeout} without entering {@link #waiting}. Its
 * constructor, setup, body and cleanup run on one thread, so that an adapter can be confined to
 * that thread. JUnit's own thread only watches. A subclass's constructor, class-level setup and
 * cleanup, and own tests have no time limit, because they may do anything, such as start a
 * container.
 */
final class FailFast implements InvocationInterceptor {

  /** After a timeout, cleanup is likely to hang too, so its timeout is divided by this number. */
  private static final int CLEANUP_DIVISOR = 10;

  private static final Duration UNLIMITED = Duration.ofDays(365);

  private static final ScopedValue<Step> CURRENT = ScopedValue.newInstance();

  private final Duration timeout;

  /** The worker of each JUnit thread. A worker that hangs is abandoned. */
  private final Map<Thread, Executor> workers = new ConcurrentHashMap<>();

  private volatile boolean timedOut;

  FailFast() {
    this(ContractTimeout.get());
  }

  FailFast(Duration timeout) {
    this.timeout = timeout;
  }

  /** A wait that has its own timeout. */
  interface Wait<T extends @Nullable Object> {
    T run() throws InterruptedException;
  }

  /**
   * Runs a wait that has its own timeout, which a subclass of the contract may have raised, or work
   * that does not involve the adapter. The wait does not count as a hang, and the test has the
   * whole timeout again afterward.
   *
   * @param what what the test waits for, used in the failure message if it is interrupted
   */
  static <T extends @Nullable Object> T waiting(String what, Wait<T> wait) {
    Step step = CURRENT.orElse(new Step());
    step.waiting = true;
    try {
      return wait.run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted while waiting for " + what, e);
    } finally {
      step.busySinceNanos = System.nanoTime();
      step.waiting = false;
    }
  }

  /** Returns whether the current thread's work counts against a test's timeout. */
  static boolean isTiming() {
    return CURRENT.isBound() && !CURRENT.get().waiting;
  }

  /** Gives the test the whole timeout again, because the adapter has just answered. */
  static void answered() {
    if (CURRENT.isBound()) {
      CURRENT.get().busySinceNanos = System.nanoTime();
    }
  }

  /** Runs a part of a test, or skips the test if an earlier one has timed out. */
  <T extends @Nullable Object> T run(Invocation<T> invocation) throws Throwable {
    return run(invocation, timeout);
  }

  private <T extends @Nullable Object> T run(Invocation<T> invocation, Duration limit)
      throws Throwable {
    Assumptions.assumeFalse(timedOut, "fix the test that timed out first");
    return watch(invocation, limit);
  }

  /** A dynamic test has no method, so it gets the limit of its factory. */
  private Duration limitFor(ExtensionContext test) {
    return test.getTestMethod()
        .map(method -> method.getDeclaringClass().getPackageName())
        .map(owner -> owner.equals(FailFast.class.getPackageName()) ? timeout : UNLIMITED)
        .orElseGet(() -> limitFor(test.getParent().orElseThrow()));
  }

  /** Runs a cleanup method, even after a timeout. */
  void cleanUp(Invocation<?> invocation) throws Throwable {
    watch(invocation, timedOut ? timeout.dividedBy(CLEANUP_DIVISOR) : timeout);
  }

  private <T extends @Nullable Object> T watch(Invocation<T> invocation, Duration limit)
      throws Throwable {
    Step step = new Step();
    FutureTask<T> task = new FutureTask<>(() -> step.run(invocation));
    workers.computeIfAbsent(Thread.currentThread(), junit -> newWorker()).execute(task);
    try {
      while (true) {
        try {
          return task.get(limit.minus(step.busyFor()).toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
          if (step.busyFor().compareTo(limit) >= 0) {
            timedOut = true;
            throw step.hung(limit);
          }
        }
      }
    } catch (ExecutionException e) {
      Throwable thrown = Objects.requireNonNull(Objects.requireNonNull(e.getCause()).getCause());
      if (thrown instanceof ContractTimeout.Expired) {
        timedOut = true;
      }
      throw thrown;
    } finally {
      if (task.cancel(true)) {
        workers.remove(Thread.currentThread());
      }
    }
  }

  /** Returns an executor with a single thread, which exits when the executor is no longer used. */
  private static Executor newWorker() {
    return new ThreadPoolExecutor(
        0,
        1,
        30,
        TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(),
        Thread.ofPlatform().daemon().name("contract test").factory());
  }

  /** The progress of a constructor or method that JUnit has called. */
  private static final class Step {
    private volatile Thread thread = Thread.currentThread();
    private volatile long busySinceNanos = System.nanoTime();
    private volatile boolean waiting;

    <T extends @Nullable Object> T run(Invocation<T> invocation) throws ExecutionException {
      thread = Thread.currentThread();
      try {
        return ScopedValue.where(CURRENT, this).call(invocation::proceed);
      } catch (Throwable thrown) {
        throw new ExecutionException(thrown);
      }
    }

    Duration busyFor() {
      return waiting ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - busySinceNanos);
    }

    AssertionError hung(Duration limit) {
      AssertionError failure =
          new ContractTimeout.Expired("the call in this stack trace has not returned", limit);
      failure.setStackTrace(thread.getStackTrace());
      return failure;
    }
  }

  // ---- everything that JUnit calls

  @Override
  public <T> T interceptTestClassConstructor(
      Invocation<T> invocation,
      ReflectiveInvocationContext<Constructor<T>> constructor,
      ExtensionContext context)
      throws Throwable {
    return run(invocation, UNLIMITED);
  }

  @Override
  public <T extends @Nullable Object> T interceptTestFactoryMethod(
      Invocation<T> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    return run(invocation, limitFor(context));
  }

  @Override
  public void interceptDynamicTest(
      Invocation<@Nullable Void> invocation,
      DynamicTestInvocationContext test,
      ExtensionContext context)
      throws Throwable {
    run(invocation, limitFor(context));
  }

  @Override
  public void interceptBeforeAllMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    run(invocation, UNLIMITED);
  }

  @Override
  public void interceptBeforeEachMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    run(invocation);
  }

  @Override
  public void interceptTestMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    run(invocation, limitFor(context));
  }

  @Override
  public void interceptTestTemplateMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    run(invocation, limitFor(context));
  }

  @Override
  public void interceptAfterEachMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    cleanUp(invocation);
  }

  @Override
  public void interceptAfterAllMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    if (timedOut) {
      cleanUp(invocation);
    } else {
      watch(invocation, UNLIMITED);
    }
  }
}
