// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.operations;

import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Checks whether the node serves: its loop has to execute a command without effect, after all
 * inputs that wait already, and it must be able to sign. Thread-safe.
 */
final class NodeHealth {
  private static final GossipMessage NOTHING = GossipMessage.of(new Content.Empty());

  private final Supplier<Optional<GossipService>> node;
  private final Supplier<Optional<String>> signingProblem;
  private final Duration timeLimit;

  /** The last check; others join it while it waits, so that a hung node gets no more commands. */
  private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

  /**
   * A check.
   *
   * @param node the node that runs now; empty while there is none
   * @param signingProblem why the node cannot sign; empty if it can
   * @param timeLimit the time that the loop has to respond
   */
  NodeHealth(
      Supplier<Optional<GossipService>> node,
      Supplier<Optional<String>> signingProblem,
      Duration timeLimit) {
    this.node = node;
    this.signingProblem = signingProblem;
    this.timeLimit = timeLimit;
  }

  /** Why the node does not serve; empty if it does. */
  Optional<String> problem() {
    Optional<GossipService> current = node.get();
    if (current.isEmpty()) {
      return Optional.of("the node is starting");
    }
    try {
      check(current.get()).get(timeLimit.toMillis(), TimeUnit.MILLISECONDS);
      return signingProblem.get();
    } catch (TimeoutException hung) {
      return Optional.of("the node has not responded within %s ms".formatted(timeLimit.toMillis()));
    } catch (ExecutionException stopped) {
      return Optional.of("the node has stopped");
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
      return Optional.of("the check was interrupted");
    }
  }

  private synchronized CompletableFuture<Void> check(GossipService service) {
    if (last.isDone()) {
      last = service.send(NOTHING).toCompletableFuture();
    }
    return last;
  }
}
