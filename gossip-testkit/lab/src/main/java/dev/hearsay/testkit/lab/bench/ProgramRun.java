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
 * One run of a benchmark in a separate process, which prints its result as a JSON object. Closing
 * the run terminates the process and its descendants.
 */
final class ProgramRun implements AutoCloseable {
  /** The output limit. A result is only a few kilobytes. */
  private static final int MAX_OUTPUT = 1 << 20;

  private static final int MAX_LINE = 4096;

  /** How long processes may take to exit after SIGTERM. */
  private static final Duration TERMINATION_TIMEOUT = Duration.ofSeconds(5);

  /** The shell's exit codes for a program that cannot be executed or does not exist. */
  private static final List<Integer> NO_PROGRAM = List.of(126, 127);

  private final Process process;
  private final Duration timeout;
  private final long deadline;

  private ProgramRun(Process process, Duration timeout) {
    this.process = process;
    this.timeout = timeout;
    this.deadline = System.nanoTime() + timeout.toNanos();
  }

  /** Thrown when a run does not produce a result. The exception message gives the reason. */
  static final class NoResultException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int exitCode;

    private NoResultException(int exitCode, String line) {
      super(line);
      this.exitCode = exitCode;
    }

    private NoResultException(String line) {
      this(ExitCodes.FAILURE, line);
    }

    /**
     * Returns the exit code to use, which is {@link ExitCodes#WRONG_USAGE} if the program does not
     * exist.
     */
    int exitCode() {
      return exitCode;
    }
  }

  /**
   * Runs a program and returns its result.
   *
   * @param command the program and its arguments
   * @param timeout the time after which the program is terminated
   * @return the JSON object; any lines before it are ignored
   * @throws NoResultException if the program fails or does not print a JSON object in time. {@link
   *     ExitCodes#FAILURE} is not treated as a failure, because it only means that blocks were lost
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
      throw new NoResultException("printed too much output");
    }
    int exitCode = await(process.onExit()).exitValue();
    if (NO_PROGRAM.contains(exitCode)) {
      throw new NoResultException(ExitCodes.WRONG_USAGE, await(errors));
    }
    if (exitCode != ExitCodes.SUCCESS && exitCode != ExitCodes.FAILURE) {
      throw new NoResultException(
          "failed with exit code %s: %s".formatted(exitCode, await(errors)));
    }
    int object = ("\n" + output).indexOf("\n{");
    if (object < 0) {
      throw new NoResultException("printed no JSON object. " + await(errors));
    }
    try {
      return JSON.std.mapFrom(output.substring(object));
    } catch (IOException e) {
      throw new NoResultException("printed invalid JSON: " + e.getMessage());
    }
  }

  /** Reads from the process on a background thread, because the read cannot be interrupted. */
  private static Future<String> inBackground(Callable<String> reading) {
    FutureTask<String> task = new FutureTask<>(reading);
    Thread.ofPlatform().daemon().start(task);
    return task;
  }

  /** Returns the last line of an arbitrarily long stream, or an empty string if there is none. */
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
      throw new NoResultException("did not finish within " + timeout.toSeconds() + " s");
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
        .completeOnTimeout(null, TERMINATION_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        .join();
    processes.forEach(ProcessHandle::destroyForcibly);
  }
}
