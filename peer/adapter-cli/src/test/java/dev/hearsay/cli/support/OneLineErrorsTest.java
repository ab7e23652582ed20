// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.domain.port.CommException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;

class OneLineErrorsTest {
  private final StringWriter err = new StringWriter();

  @Test
  void configurationErrorPrintsOneLineAndExitsWithTwo() {
    assertThat(runFailingWith(new SetupException("core.yaml: no\nsuch key"))).isEqualTo(2);
    assertThat(err.toString())
        .isEqualTo("hearsay: core.yaml: no such key" + System.lineSeparator());
  }

  @Test
  void quotedValueCannotControlTheTerminal() {
    assertThat(runFailingWith(new SetupException("'a\033[31m' is invalid"))).isEqualTo(2);
    assertThat(err.toString()).isEqualToIgnoringNewLines("hearsay: 'a [31m' is invalid");
  }

  @Test
  void portInUsePrintsOneLineAndExitsWithTwo() {
    CommException inUse = new CommException("port 7051 is in use; choose another", new Exception());

    assertThat(runFailingWith(inUse)).isEqualTo(2);
    assertThat(err.toString())
        .isEqualToIgnoringNewLines("hearsay: port 7051 is in use; choose another");
  }

  @Test
  void bugPrintsItsStackTraceAndExitsWithOne() {
    assertThat(runFailingWith(new IllegalStateException("a bug"))).isEqualTo(1);
    assertThat(err.toString()).contains("IllegalStateException: a bug").contains("\tat ");
  }

  /** Threads that the command has left would keep a process that does not exit. */
  @Test
  void errorEndsTheCommand() {
    assertThat(runFailingWith(new StackOverflowError("too deep"))).isEqualTo(1);
    assertThat(err.toString()).contains("StackOverflowError: too deep").contains("\tat ");
  }

  @Test
  void lackOfMemoryPrintsOneLineWithTheHeap() {
    assertThat(runFailingWith(new OutOfMemoryError("Java heap space"))).isEqualTo(1);
    assertThat(err.toString())
        .startsWith("hearsay: out of memory: Java heap space. The heap is limited to ")
        .containsOnlyOnce("\n");
  }

  static Stream<Arguments> refusedThreads() {
    OutOfMemoryError refused =
        new OutOfMemoryError(
            "unable to create native thread: possibly out of memory or process/resource limits"
                + " reached");
    return Stream.of(
        Arguments.of(refused, 1),
        Arguments.of(new ExceptionInInitializerError(refused), 1),
        Arguments.of(new IllegalStateException(new CompletionException(refused)), 1),
        Arguments.of(new CommException("cannot listen; choose another port", refused), 2));
  }

  @ParameterizedTest
  @MethodSource("refusedThreads")
  void refusedThreadPrintsOneLineWithTheTaskLimit(Throwable failure, int exitCode) {
    assertThat(runFailingWith(failure)).isEqualTo(exitCode);
    assertThat(err.toString())
        .contains("task limit", "pids limit", "ulimit -u", "TasksMax")
        .doesNotContain("-Xmx")
        .containsOnlyOnce("\n");
  }

  private int runFailingWith(Throwable failure) {
    OneLineErrors errors = new OneLineErrors(_ -> false, _ -> false);
    return new CommandLine(new FailingCommand(failure))
        .setExecutionStrategy(errors)
        .setParameterExceptionHandler(errors)
        .setExecutionExceptionHandler(errors)
        .setErr(new PrintWriter(err, true))
        .execute();
  }

  @Command(name = "failing")
  private record FailingCommand(Throwable failure) implements Callable<Integer> {
    @Override
    public Integer call() throws Exception {
      if (failure instanceof Error error) {
        throw error;
      }
      throw (Exception) failure;
    }
  }
}
