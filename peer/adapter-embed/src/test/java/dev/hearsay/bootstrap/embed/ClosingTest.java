// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import static dev.hearsay.bootstrap.embed.ClosableNode.TIMEOUT;
import static dev.hearsay.bootstrap.embed.ClosableNode.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.fixtures.LogCapture;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Both Javadocs of {@code close()} hold for every caller, in every state. */
@Tag("slow")
final class ClosingTest {

  enum Caller {
    THREAD,
    TWO_THREADS,
    /** One thread closes the node, and another closes its {@code service()}. */
    TWO_OBJECTS,
    INTERRUPTED_BEFORE,
    INTERRUPTED_DURING,
    LISTENER,
    CONSUMER,
    COMMAND_STAGE,
    /** A stage on {@code termination()}, which a failure or another call completes. */
    TERMINATION_STAGE
  }

  enum State {
    IDLE,
    TRAFFIC,
    JOINING,
    /** A consumer is blocked, and returns once closing has begun. */
    SLOW_CONSUMER,
    /** A subscription was cut off, and still has messages for its consumer. */
    CUT_OFF,
    FAILED,
    /** A consumer is blocked until {@code close()} has abandoned it. */
    STUCK_CONSUMER
  }

  record Pair(boolean isEmbedded, Caller caller, State state) {}

  private static SampleChannel network;

  @AutoClose private final LogCapture log = new LogCapture("hearsay");
  @AutoClose private final LogCapture libraryLog = new LogCapture("dev.hearsay");

  @BeforeAll
  static void generateKeys(@TempDir Path keys) {
    network = SampleChannel.create(keys);
  }

  private static Stream<Pair> pairs(State state) {
    return Stream.of(false, true)
        .flatMap(isEmbedded ->
            Stream.of(Caller.values())
                .filter(caller -> isEmbedded || caller != Caller.TWO_OBJECTS)
                .map(caller -> new Pair(isEmbedded, caller, state)));
  }

  static Stream<Pair> pairsWithoutATimeout() {
    return Stream.of(State.values())
        .filter(state -> state != State.STUCK_CONSUMER)
        .flatMap(ClosingTest::pairs);
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("pairsWithoutATimeout")
  void nodeIsClosed(Pair pair) {
    try (Trial trial = new Trial(pair)) {
      trial.begin();
      trial.check();
    }

    assertThat(problems()).allMatch(line -> isExpected(line, pair.state()));
  }

  /** The pairs wait for their timeouts at the same time. */
  @Test
  void stuckConsumerIsAbandoned() {
    List<Trial> trials = new ArrayList<>();
    try {
      pairs(State.STUCK_CONSUMER).forEach(pair -> trials.add(new Trial(pair)));
      trials.forEach(Trial::begin);
      trials.forEach(Trial::check);
    } finally {
      trials.forEach(Trial::close);
    }

    assertThat(problems()).anyMatch(line -> line.contains("a callback has not returned"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void stepThatThrowsSkipsNoLaterStep(boolean isEmbedded) {
    try (ClosableNode node = new ClosableNode(network, isEmbedded, TIMEOUT)) {
      CompletableFuture<Thread> listener = new CompletableFuture<>();
      node.inListener.set(() -> listener.complete(Thread.currentThread()));
      node.join.shut();
      CompletionStage<Void> command = node.service.joinChan(node.config);
      node.duringTransportClose =
          () -> {
            node.join.open();
            throw new IllegalStateException("the port is stuck");
          };
      assertThat(listener).succeedsWithin(TIMEOUT);

      assertThat(onNewThread(node::closeNode)).failsWithin(TIMEOUT);

      assertThat(command.toCompletableFuture()).isCompletedExceptionally();
      assertThat(listener.join().isAlive()).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shutdownHookClosesTheNodeInEveryState(boolean isEmbedded, @TempDir Path keys)
      throws IOException {
    Process jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Hooks.class.getName(),
                keys.toString(),
                String.valueOf(isEmbedded))
            .redirectErrorStream(true)
            .start();
    try {
      String output = new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

      assertThat(output).contains(Hooks.STATES.stream().map(state -> "closed " + state).toList());
      assertThat(output).doesNotContain("has not returned");
    } finally {
      jvm.destroyForcibly();
    }
  }

  /** A program that exits while it has a node in each state, and closes the nodes in hooks. */
  static final class Hooks {
    static final List<State> STATES =
        Stream.of(State.values()).filter(state -> state != State.STUCK_CONSUMER).toList();

    public static void main(String[] arguments) {
      network = SampleChannel.create(Path.of(arguments[0]));
      for (State state : STATES) {
        Trial trial = new Trial(new Pair(Boolean.parseBoolean(arguments[1]), Caller.THREAD, state));
        trial.enterState();
        Runnable hook =
            () -> {
              trial.closeHere();
              trial.checkClosed();
              System.out.println("closed " + state);
            };
        Runtime.getRuntime().addShutdownHook(new Thread(hook));
        Runtime.getRuntime().addShutdownHook(new Thread(trial::releaseSlowConsumer));
      }
      System.exit(0);
    }
  }

  private List<String> problems() {
    return Stream.concat(log.lines().stream(), libraryLog.lines().stream())
        .filter(line -> line.startsWith("WARN") || line.startsWith("ERROR"))
        .filter(line -> !line.contains(" at node:7051 is dead")) // Only the node's peer logs this.
        .toList();
  }

  private static boolean isExpected(String line, State state) {
    return switch (state) {
      case CUT_OFF -> line.contains("closed a subscription") || line.contains("subscriber full");
      case SLOW_CONSUMER, TRAFFIC -> line.contains("subscriber full");
      case FAILED -> line.contains("the adapter is down");
      case IDLE, JOINING, STUCK_CONSUMER -> false;
    };
  }

  private static CompletableFuture<Void> onNewThread(Runnable action) {
    return CompletableFuture.runAsync(action, task -> new Thread(task).start());
  }

  /** One pair of a caller and a state. */
  private static final class Trial implements AutoCloseable {
    private final Pair pair;
    private final ClosableNode node;

    /** For each call that waits, the number of callbacks that had begun when the call returned. */
    private final List<CompletableFuture<Integer>> returns = new CopyOnWriteArrayList<>();

    private final CompletableFuture<Void> isInState = new CompletableFuture<>();
    private final CompletableFuture<Thread> closing = new CompletableFuture<>();
    private CompletableFuture<Void> traffic = CompletableFuture.completedFuture(null);
    private CompletionStage<?> command = CompletableFuture.completedStage(null);

    Trial(Pair pair) {
      this.pair = pair;
      Duration readerTimeout = pair.state() == State.CUT_OFF ? Duration.ofMillis(100) : TIMEOUT;
      this.node = new ClosableNode(network, pair.isEmbedded(), readerTimeout);
    }

    void begin() {
      prepareCaller();
      enterState();
      isInState.complete(null);
      startCaller();
    }

    // ---- The states

    void enterState() {
      switch (pair.state()) {
        case IDLE -> {}
        case TRAFFIC -> {
          traffic = onNewThread(this::publishUntilClosed);
          until(() -> node.consumed.get() > 0);
        }
        case JOINING -> {
          node.join.shut();
          command = node.service.joinChan(node.config);
          until(() -> node.join.arrivals() > 0);
        }
        case SLOW_CONSUMER, STUCK_CONSUMER -> {
          node.consumer.shut();
          IntStream.range(0, 3).forEach(block -> node.publish());
          until(() -> node.consumed.get() > 0);
        }
        case CUT_OFF -> {
          node.laggard.shut();
          IntStream.range(0, 12).forEach(block -> node.publish());
          assertThat(node.cutOff).succeedsWithin(TIMEOUT);
        }
        case FAILED -> {
          node.isCryptoDown = true;
          var _ = node.service.suspectPeers(identity -> true);
          assertThat(node.service.termination()).failsWithin(TIMEOUT);
        }
      }
    }

    private void publishUntilClosed() {
      for (int blocks = 0; blocks < 1_000 && !node.transportClosed.isDone(); blocks++) {
        node.publish();
      }
    }

    // ---- The callers

    /** Sets up the callers that could not get into place later. */
    private void prepareCaller() {
      switch (pair.caller()) {
        case CONSUMER -> {
          if (pair.state() != State.CUT_OFF) {
            node.inConsumer.set(this::closeInConsumer);
            node.publish();
            until(() -> node.inConsumer.get() == null);
          }
        }
        case COMMAND_STAGE -> {
          if (pair.state() == State.FAILED) {
            closeAfterAPendingCommand();
          }
        }
        case TERMINATION_STAGE -> closeAfter(node.termination());
        default -> {}
      }
    }

    private void startCaller() {
      switch (pair.caller()) {
        case THREAD -> closeOnNewThread(this::closeHere);
        case TWO_THREADS -> {
          closeOnNewThread(this::closeHere);
          closeOnNewThread(this::closeHere);
        }
        case TWO_OBJECTS -> closeBothObjects();
        case INTERRUPTED_BEFORE -> closeOnNewThread(this::closeInterrupted);
        case INTERRUPTED_DURING -> closeAndInterrupt();
        case LISTENER -> {
          node.inListener.set(this::closeWithoutWaiting);
          node.service.metrics().on(new GossipEvent.HiddenFromOtherOrgs());
        }
        case CONSUMER -> {
          if (pair.state() == State.CUT_OFF) {
            node.inConsumer.set(this::closeInConsumer);
            node.publish();
          }
        }
        case COMMAND_STAGE -> {
          if (pair.state() != State.FAILED) {
            closeAfterAPendingCommand();
          }
        }
        case TERMINATION_STAGE -> {
          if (pair.state() != State.FAILED) {
            closeOnNewThread(this::closeHere);
          }
        }
      }
    }

    /** Closes the node in a stage that a join completes, or that stopping the node fails. */
    private void closeAfterAPendingCommand() {
      node.join.shut();
      closeAfter(node.service.joinChan(node.config));
      if (pair.state() == State.JOINING) {
        closeOnNewThread(this::closeHere);
      } else if (pair.state() != State.FAILED) {
        node.join.open();
      }
    }

    private void closeAfter(CompletionStage<?> stage) {
      CompletableFuture<Integer> returned = newReturn();
      var _ = stage.whenComplete((done, failure) -> report(this::closeHere, returned));
    }

    /** The listener is busy while both calls begin, so that they wait for it at the same time. */
    private void closeBothObjects() {
      CompletableFuture<Thread> other = new CompletableFuture<>();
      CompletableFuture<Void> isBusy = new CompletableFuture<>();
      node.inListener.set(() -> {
        isBusy.complete(null);
        until(() -> isWaiting(closing) && isWaiting(other));
      });
      node.service.metrics().on(new GossipEvent.HiddenFromOtherOrgs());
      assertThat(isBusy).succeedsWithin(TIMEOUT);
      closeOnNewThread(this::closeHere);
      closeOnNewThread(() -> {
        other.complete(Thread.currentThread());
        node.service.close();
      });
    }

    private static boolean isWaiting(CompletableFuture<Thread> thread) {
      return thread.isDone() && thread.join().getState() != Thread.State.RUNNABLE;
    }

    private void closeInterrupted() {
      Thread.currentThread().interrupt();
      closeHere();
      assertThat(Thread.interrupted()).isTrue();
    }

    /**
     * Interrupts the caller whenever it has cleared its flag, so that every wait is interrupted.
     */
    private void closeAndInterrupt() {
      CompletableFuture<Integer> returned = newReturn();
      closeOnNewThread(this::closeHere, returned);
      var _ =
          onNewThread(() -> {
            while (!returned.isDone()) {
              closing.join().interrupt();
              LockSupport.parkNanos(100_000);
            }
          });
    }

    /** A service's consumer waits for the node, but an embedded node's block consumer does not. */
    private void closeInConsumer() {
      CompletableFuture<Integer> returned = pair.isEmbedded() ? null : newReturn();
      isInState.join();
      if (returned == null) {
        closeWithoutWaiting();
      } else {
        report(this::closeHere, returned);
      }
    }

    private void closeWithoutWaiting() {
      CompletableFuture<Integer> returned = newReturn();
      if (pair.state() == State.FAILED) {
        closeHere();
        var _ = onNewThread(() -> report(node::closeNode, returned));
      } else {
        var _ = node.termination().whenComplete((done, failure) -> report(() -> {}, returned));
        closeHere();
      }
    }

    void closeHere() {
      closing.complete(Thread.currentThread());
      node.closeNode();
    }

    private void closeOnNewThread(Runnable call) {
      closeOnNewThread(call, newReturn());
    }

    private void closeOnNewThread(Runnable call, CompletableFuture<Integer> returned) {
      var _ = onNewThread(() -> report(call, returned));
    }

    private CompletableFuture<Integer> newReturn() {
      CompletableFuture<Integer> returned = new CompletableFuture<>();
      returns.add(returned);
      return returned;
    }

    private void report(Runnable call, CompletableFuture<Integer> returned) {
      try {
        call.run();
        int calls = node.calls.get();
        checkClosed();
        returned.complete(calls);
      } catch (Throwable failure) {
        returned.completeExceptionally(failure);
      }
    }

    // ---- The checks

    void releaseSlowConsumer() {
      if (pair.state() == State.SLOW_CONSUMER) {
        until(() -> isWaiting(closing));
        node.consumer.open();
      } else if (pair.state() == State.CUT_OFF) {
        until(node.idleSubscription::hasEnded);
        node.laggard.open();
      }
    }

    void checkClosed() {
      assertThat(node.transportClosed).isDone();
      assertThat(node.service.peers()).isEmpty();
      assertThat(node.service.view().stopped() || node.service.hasFailed()).isTrue();
      assertThat(node.laggard.arrivals()).isLessThanOrEqualTo(1);
      assertThat(command.toCompletableFuture().handle((done, failure) -> 0))
          .succeedsWithin(TIMEOUT);
    }

    void check() {
      assertThat(closing).as("%s", pair).succeedsWithin(TIMEOUT);
      releaseSlowConsumer();
      until(() -> !returns.isEmpty());
      returns.forEach(returned -> assertThat(returned).as("%s", pair).succeedsWithin(TIMEOUT));
      if (pair.state() == State.FAILED) {
        assertThat(node.termination()).failsWithin(TIMEOUT);
      } else {
        assertThat(node.termination()).succeedsWithin(TIMEOUT);
      }

      node.openGates();
      assertThat(traffic).succeedsWithin(TIMEOUT);
      until(() -> !hasThread("hearsay-node-" + node.name));
      node.service.metrics().on(new GossipEvent.HiddenFromOtherOrgs());
      assertThat(returns).allMatch(returned -> returned.join() == node.calls.get());
    }

    private static boolean hasThread(String name) {
      return Thread.getAllStackTraces().keySet().stream()
          .anyMatch(thread -> thread.getName().equals(name));
    }

    @Override
    public void close() {
      isInState.complete(null);
      node.close();
    }
  }
}
