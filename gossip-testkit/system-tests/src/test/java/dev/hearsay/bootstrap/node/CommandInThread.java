// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.inject.Module;
import dev.hearsay.bootstrap.Main;
import dev.hearsay.bootstrap.wiring.ListenerModule;
import dev.hearsay.cli.node.NodeCommand;
import dev.hearsay.domain.port.GossipMetrics;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToIntBiFunction;
import picocli.CommandLine;

/** Runs a command in a thread until it ends or is interrupted. */
final class CommandInThread implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();
  private final Thread thread;

  /** Runs {@code hearsay} with these arguments. */
  CommandInThread(String... args) {
    this((out, err) -> Main.run(args, out, err));
  }

  /** Runs a command that writes to standard output and standard error and returns an exit code. */
  CommandInThread(ToIntBiFunction<PrintWriter, PrintWriter> command) {
    thread = Thread.ofPlatform().daemon().start(() -> exitCode.complete(run(command)));
  }

  /** Runs {@code hearsay node} with an additional listener for the node's events. */
  static CommandInThread nodeWith(GossipMetrics listener, String config) {
    return nodeOverriding(new ListenerModule(List.of(listener)), config);
  }

  /** Runs {@code hearsay node} with a module that overrides its bindings. */
  static CommandInThread nodeOverriding(Module added, String config) {
    NodeCommand command =
        new NodeCommand(
            new CoreYamlLauncher(
                (loaded, options) -> NodeProcess.start(loaded, options, List.of(added))));
    return new CommandInThread(
        (out, err) -> new CommandLine(command).setOut(out).setErr(err).execute("--config", config));
  }

  private int run(ToIntBiFunction<PrintWriter, PrintWriter> command) {
    return command.applyAsInt(new PrintWriter(out, true), new PrintWriter(err, true));
  }

  /** Waits until the command has printed {@code text}. */
  void awaitOutput(String text) {
    await().atMost(TIMEOUT).until(() -> out().contains(text) || exitCode.isDone());
    assertThat(out()).as(err.toString()).contains(text);
  }

  String out() {
    return out.toString();
  }

  String err() {
    return err.toString();
  }

  /** Waits until the command ends by itself. */
  int awaitEnd() {
    await().atMost(TIMEOUT).until(exitCode::isDone);
    return exitCode.join();
  }

  /** Interrupts the command and waits for its end. */
  int interrupt() {
    thread.interrupt();
    return awaitEnd();
  }

  @Override
  public void close() {
    interrupt();
  }
}
