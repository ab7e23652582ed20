// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import dev.hearsay.platform.TaskLimit;
import dev.hearsay.platform.Threads;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * A shutdown hook that lets a long-running command shut down gracefully on Ctrl-C or SIGTERM, and
 * exit with its own exit code instead of the JVM's.
 *
 * <p>Create it before the command's other resources, and close it after them.
 */
public final class Termination implements AutoCloseable {
  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(1);

  /** How long a failed command may take to clean up. */
  private static final int FAILURE_TIMEOUT_SECONDS = 10;

  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private final Runnable onSignal;
  private final Runnable flushLog;
  private final CompletableFuture<Integer> outcome = new CompletableFuture<>();
  private final Thread hook = Threads.unstarted("shutdown", this::shutDown);
  private int exitCode = ExitCodes.FAILURE;
  private volatile boolean hasReturned;

  private Termination(Runnable onSignal, Runnable flushLog) {
    this.flushLog = flushLog;
    this.onSignal = onSignal;
  }

  /**
   * Registers a shutdown hook. If the process is already shutting down, the command is notified
   * immediately and the JVM's exit code is used.
   *
   * @param onSignal an action that makes the command stop soon; called at most once, usually on
   *     another thread
   */
  public static Termination listen(Runnable onSignal) {
    return listen(onSignal, () -> {});
  }

  /**
   * Works like {@link #listen(Runnable)}, but for a command that writes a log.
   *
   * @param flushLog an action that writes pending log lines before the process halts
   */
  public static Termination listen(Runnable onSignal, Runnable flushLog) {
    Termination termination = new Termination(onSignal, flushLog);
    try {
      Runtime.getRuntime().addShutdownHook(termination.hook);
    } catch (IllegalStateException shuttingDown) {
      onSignal.run();
    }
    return termination;
  }

  /**
   * Sets the code with which the process exits after a signal. The default is {@link
   * ExitCodes#FAILURE}.
   *
   * @return {@code code}
   */
  public int exitWith(int code) {
    exitCode = code;
    hasReturned = true;
    return code;
  }

  /**
   * Halts the process with {@link ExitCodes#FAILURE} if the command fails and then does not reach
   * {@link #exitWith} within ten seconds. The command can get stuck like this if cleanup or logging
   * hangs or throws. Halting works even if the heap is exhausted, because everything that it needs
   * is allocated up front.
   *
   * @param hasFailed polled every second; must neither block nor allocate memory
   */
  public void haltIfStuckAfter(BooleanSupplier hasFailed) {
    PrintStream err = System.err;
    byte[] message =
        "hearsay: halting after a failure; if the heap is exhausted, increase it with -Xmx; if a thread was refused, %s%n"
            .formatted(TaskLimit.ADVICE)
            .getBytes(StandardCharsets.US_ASCII);
    Runtime runtime = Runtime.getRuntime();
    // Print and halt on separate threads, because a write will block if no process is reading the
    // stream.
    watch(hasFailed, FAILURE_TIMEOUT_SECONDS - 1, () -> err.write(message, 0, message.length));
    watch(hasFailed, FAILURE_TIMEOUT_SECONDS, () -> runtime.halt(ExitCodes.FAILURE));
  }

  private void watch(BooleanSupplier hasFailed, int seconds, Runnable action) {
    Threads.start(
        "watchdog",
        () -> {
          if (isStuck(hasFailed, seconds)) {
            action.run();
          }
        });
  }

  /**
   * Waits until the command has either finished or spent the given number of seconds in a failed
   * state. Returns true in the second case, meaning that the command is stuck.
   */
  private boolean isStuck(BooleanSupplier hasFailed, int seconds) {
    int failing = 0;
    while (!hasReturned && failing < seconds) {
      LockSupport.parkNanos(NANOS_PER_SECOND);
      if (hasFailed.getAsBoolean()) {
        failing++;
      } else if (outcome.isDone()) {
        return false;
      }
    }
    return !hasReturned;
  }

  /** Signals that the command has released its resources. */
  @Override
  public void close() {
    outcome.complete(exitCode);
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException shuttingDown) {
      // The hook is already running and waiting for the outcome.
    }
  }

  /**
   * Stops the command and halts the JVM. Halting is the only way to change the exit code during
   * shutdown.
   */
  private void shutDown() {
    onSignal.run();
    int code = awaitOutcome();
    try {
      flush();
    } finally {
      // The exit code must not depend on whether the task limit allows a thread for flushing.
      Runtime.getRuntime().halt(code);
    }
  }

  /**
   * Flushes pending output on another thread and waits at most a second. The flush may never
   * return: if nothing is reading a stream, a thread that writes to that stream holds its lock
   * indefinitely.
   */
  private void flush() {
    Thread flush =
        Threads.start(
            "output",
            () -> {
              System.out.flush();
              flushLog.run();
              System.err.flush();
            });
    try {
      flush.join(FLUSH_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private int awaitOutcome() {
    try {
      return outcome.get(SHUTDOWN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException | ExecutionException | TimeoutException e) {
      return ExitCodes.FAILURE;
    }
  }
}
