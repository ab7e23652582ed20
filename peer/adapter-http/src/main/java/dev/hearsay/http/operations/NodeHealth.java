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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether the node is healthy. A healthy node meets two conditions. First, its node loop
 * executes a no-op command that is queued behind all pending inputs. Second, the node can sign
 * messages. Thread-safe.
 */
final class NodeHealth {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final GossipMessage NOTHING = GossipMessage.of(new Content.Empty());

  private final Supplier<Optional<GossipService>> node;
  private final Supplier<Optional<String>> signingProblem;
  private final Duration timeLimit;
  private final AtomicBoolean isHung = new AtomicBoolean();

  /**
   * The most recent check. Other callers share it while it is pending, so that commands do not pile
   * up on a hung node.
   */
  private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

  /**
   * Creates a health check.
   *
   * @param node supplies the current node, or empty if no node is running
   * @param signingProblem supplies the reason why the node cannot sign, or empty if it can
   * @param timeLimit the timeout for the node loop to respond
   */
  NodeHealth(
      Supplier<Optional<GossipService>> node,
      Supplier<Optional<String>> signingProblem,
      Duration timeLimit) {
    this.node = node;
    this.signingProblem = signingProblem;
    this.timeLimit = timeLimit;
  }

  /** Returns the reason why the node is unhealthy, or empty if it is healthy. */
  Optional<String> problem() {
    return problemExceptSigning().or(signingProblem);
  }

  /** Ignores whether the node can sign, because a restart does not repair a key service. */
  Optional<String> problemExceptSigning() {
    Optional<GossipService> current = node.get();
    if (current.isEmpty()) {
      return Optional.of("the node is starting");
    }
    try {
      check(current.get()).get(timeLimit.toMillis(), TimeUnit.MILLISECONDS);
      if (isHung.getAndSet(false)) {
        LOG.info("the node responds to health checks again");
      }
      return Optional.empty();
    } catch (TimeoutException hung) {
      if (!isHung.getAndSet(true)) {
        LOG.warn("not ready: the node has not responded within {} ms", timeLimit.toMillis());
      }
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
