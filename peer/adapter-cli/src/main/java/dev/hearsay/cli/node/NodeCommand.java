// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.node;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.cli.node.NodeLauncher.Launched;
import dev.hearsay.cli.support.BaseCommand;
import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.cli.support.LostOutputException;
import dev.hearsay.cli.support.OneLineErrors;
import dev.hearsay.cli.support.Termination;
import dev.hearsay.domain.port.AdapterException;
import dev.hearsay.platform.TaskLimit;
import dev.hearsay.platform.Threads;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code hearsay node} command, which runs a node until the process is stopped. If a bug stops
 * the node, the process exits with {@link ExitCodes#FAILURE} so that a supervisor can restart the
 * process.
 */
@Command(
    name = "node",
    description =
        "Runs a gossip node that is configured like a Fabric peer. Press Ctrl-C to stop it.")
public final class NodeCommand extends BaseCommand {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /** How long a stopped node waits for the reader of {@code --tail}. */
  private static final Duration TAIL_TIMEOUT = Duration.ofSeconds(5);

  /** How long the command waits for the reader of any other line. */
  private static final Duration PRINT_TIMEOUT = Duration.ofSeconds(1);

  private final NodeLauncher launcher;
  @Mixin private ConfigurationOptions configuration = new ConfigurationOptions();

  @Option(
      names = "--block-log",
      paramLabel = "FILE",
      description =
          "appends the channel's blocks to this file, and resumes from it after a restart; requires"
              + " exactly one channel")
  private @Nullable Path blockLog;

  @Option(
      names = "--tail",
      description =
          "prints a line for each block: channel, number, hash, transactions, size, sender, and the"
              + " time from its first announcement to its delivery")
  private boolean tail;

  @Option(
      names = "--record",
      paramLabel = "FILE",
      description =
          "records all of the node's inputs for hearsay replay in this new file, which only its"
              + " owner can read; it contains internal endpoints and blocks")
  private @Nullable Path recording;

  /** Completes on a signal, or when the process that reads the {@code --tail} output is gone. */
  private final CompletableFuture<Void> end = new CompletableFuture<>();

  /** Creates the command. */
  public NodeCommand(NodeLauncher launcher) {
    this.launcher = launcher;
  }

  @Override
  public Integer call() {
    try (Termination termination =
        Termination.listen(() -> end.complete(null), launcher::flushLog)) {
      List<BlockTail> tails = tail ? List.of(new BlockTail(this::printBlock)) : List.of();
      int code = termination.exitWith(run(termination, tails));
      tails.forEach(output -> output.finish(TAIL_TIMEOUT));
      return code;
    }
  }

  @SuppressWarnings("try") // The signal handler is declared only so that it is closed.
  private int run(Termination termination, List<BlockTail> tails) {
    CompletableFuture<Launched> running = new CompletableFuture<>();
    Runnable renewal =
        () -> {
          var _ = running.thenCompose(Launched::renew);
        };
    try (HangUpSignal _ = new HangUpSignal(renewal);
        Launched node = start(tails)) {
      termination.haltIfStuckAfter(node::hasFailed);
      running.complete(node);
      tails.forEach(output -> output.readFrom(node));
      printWithTimeout(stdout(), node.introduction());
      if (!node.hasChannels()) {
        LOG.info(
            "no channel joined: specify one with --channel, or run 'hearsay channel join', to"
                + " receive blocks and discover other organizations");
      }
      CompletableFuture.anyOf(end, node.termination().toCompletableFuture()).get();
      LOG.info("received a signal, shutting down");
      return ExitCodes.SUCCESS;
    } catch (InterruptedException stopped) {
      // An application that runs this command in a thread stops the command by interrupting that
      // thread.
      return ExitCodes.SUCCESS;
    } catch (ExecutionException failure) {
      printError("hearsay: the node has stopped: " + reason(failure));
      return ExitCodes.FAILURE;
    } catch (RuntimeException failure) {
      if (end.isDone()) {
        // The process is already stopping, and libraries that are loaded during JVM shutdown may
        // refuse to work.
        return ExitCodes.SUCCESS;
      }
      throw failure;
    }
  }

  /**
   * Starts the node.
   *
   * @throws CancellationException if a signal arrived while the configuration or the key was being
   *     read
   */
  private Launched start(List<BlockTail> tails) {
    NodeLauncher.Definition node = configuration.read(launcher, this::printError);
    NodeOptions options =
        new NodeOptions(configuration.channels(launcher), blockLog, recording, tails, end);
    if (end.isDone()) {
      throw new CancellationException("stopped during startup");
    }
    JdkBugs.describe(Runtime.version(), node.usesGrpc())
        .ifPresent(bugs -> LOG.warn("this node needs a Java update: {}", bugs));
    return node.start(options);
  }

  private static String reason(ExecutionException failure) {
    if (TaskLimit.caused(failure)) {
      return TaskLimit.MESSAGE;
    }
    return switch (failure.getCause()) {
      case UncheckedIOException disk -> OneLineErrors.oneLine(String.valueOf(disk.getMessage()));
      case SetupException channel -> String.valueOf(channel.getMessage());
      case AdapterException adapter -> "the adapter " + adapter.getMessage();
      case null, default ->
          "this is a bug, please report it: "
              + OneLineErrors.oneLine(String.valueOf(failure.getCause()));
    };
  }

  private void printBlock(String line) {
    if (!print(stdout(), line)) {
      end.complete(null);
    }
  }

  private void printError(String line) {
    printWithTimeout(stderr(), line);
  }

  /** Prints a line. If the output is not being read, the node still starts and stops. */
  private static void printWithTimeout(PrintWriter where, String line) {
    try {
      Threads.start("output", () -> print(where, line)).join(PRINT_TIMEOUT);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Prints a line. The node keeps running if printing fails.
   *
   * @return false if the process that reads the output has gone away
   */
  private static boolean print(PrintWriter where, String line) {
    try {
      where.println(line);
      where.flush();
      return true;
    } catch (LostOutputException lost) {
      return !lost.isReaderGone();
    }
  }
}
