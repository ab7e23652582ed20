// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.cli.support.ExitCodes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * One run of a benchmark in a process of its own, which prints its result as a JSON object. Closing
 * it ends the process and those below it.
 */
final class ProgramRun implements AutoCloseable {
  /** A result has a few kilobytes. */
  private static final int MAX_OUTPUT = 1 << 20;

  private static final int MAX_LINE = 4096;

  /** How long processes may take to end after SIGTERM. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /** What a shell exits with if there is no such program, or if it cannot be executed. */
  private static final List<Integer> NO_PROGRAM = List.of(126, 127);

  private final Process process;
  private final Duration timeout;
  private final long deadline;

  private ProgramRun(Process process, Duration timeout) {
    this.process = process;
    this.timeout = timeout;
    this.deadline = System.nanoTime() + timeout.toNanos();
  }

  /** A run has no result; the message says why. */
  static final class NoResultException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int exitCode;

    private NoResultException(int exitCode, String line) {
      super(line);
      this.exitCode = exitCode;
    }

    private NoResultException(String line) {
      this(ExitCodes.GOAL_MISSED, line);
    }

    /** {@link ExitCodes#WRONG_USAGE} if there is no such program. */
    int exitCode() {
      return exitCode;
    }
  }

  /**
   * Runs a program.
   *
   * @param command the program and its arguments
   * @param timeout after this time it is ended
   * @return the JSON object; lines before it are ignored
   * @throws NoResultException if it prints no JSON object in time, or fails. {@link
   *     ExitCodes#GOAL_MISSED} is no failure: it says that blocks were lost
   * @throws InterruptedException if the thread is interrupted
   */
  static Map<String, Object> resultOf(List<String> command, Duration timeout)
      throws NoResultException, InterruptedException {
    try (ProgramRun run = new ProgramRun(new ProcessBuilder(command).start(), timeout)) {
      return run.result();
    } catch (IOException e) {
      throw new NoResultException(ExitCodes.WRONG_USAGE, String.valueOf(e.getMessage()));
    }
  }

  private Map<String, Object> result() throws NoResultException, InterruptedException {
    Future<String> errors = inBackground(() -> lastLine(process.getErrorStream()));
    String output =
        await(inBackground(() -> text(process.getInputStream().readNBytes(MAX_OUTPUT))));
    if (output.length() == MAX_OUTPUT) {
      throw new NoResultException("prints more than a result");
    }
    int exitCode = await(process.onExit()).exitValue();
    if (NO_PROGRAM.contains(exitCode)) {
      throw new NoResultException(ExitCodes.WRONG_USAGE, await(errors));
    }
    if (exitCode != ExitCodes.GOAL_MET && exitCode != ExitCodes.GOAL_MISSED) {
      throw new NoResultException("fails with exit code %s: %s".formatted(exitCode, await(errors)));
    }
    int object = ("\n" + output).indexOf("\n{");
    if (object < 0) {
      throw new NoResultException("prints no JSON object. " + await(errors));
    }
    try {
      return JSON.std.mapFrom(output.substring(object));
    } catch (IOException e) {
      throw new NoResultException("prints no valid JSON: " + e.getMessage());
    }
  }

  /** Starts to read from the process, which cannot be interrupted. */
  private static Future<String> inBackground(Callable<String> reading) {
    FutureTask<String> task = new FutureTask<>(reading);
    Thread.ofPlatform().daemon().start(task);
    return task;
  }

  /** The last line of a stream of any length; empty if there is none. */
  private static String lastLine(InputStream in) throws IOException {
    String end = "";
    for (byte[] next = in.readNBytes(MAX_LINE); next.length > 0; next = in.readNBytes(MAX_LINE)) {
      end = end.substring(Math.max(0, end.length() - MAX_LINE)) + text(next);
    }
    return end.strip().lines().reduce("", (before, line) -> line);
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private <T> T await(Future<T> future) throws NoResultException, InterruptedException {
    try {
      return future.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new NoResultException("has not ended after " + timeout.toSeconds() + " s");
    } catch (ExecutionException e) {
      throw new NoResultException("cannot be read: " + e.getCause());
    }
  }

  @Override
  public void close() {
    List<ProcessHandle> processes =
        Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
    processes.forEach(ProcessHandle::destroy);
    CompletableFuture.allOf(
            processes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
        .completeOnTimeout(null, PATIENCE.toSeconds(), TimeUnit.SECONDS)
        .join();
    processes.forEach(ProcessHandle::destroyForcibly);
  }
}
