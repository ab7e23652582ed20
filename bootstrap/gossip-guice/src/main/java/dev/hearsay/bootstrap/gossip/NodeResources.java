// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.base.Throwables;
import com.google.inject.Inject;
import dev.hearsay.application.base.Closer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The transport and threads that belong to one node. {@link NodeProvider} closes them in reverse
 * order when the node is closed or fails to start. Thread-safe.
 */
final class NodeResources {
  private final Closer closer = new Closer();

  /** Why the resources have been closed, or null if they are open. */
  private @Nullable String closeReason;

  private boolean hasNodeStarted;

  @Inject
  NodeResources() {}

  /**
   * Creates a resource that is closed with the node.
   *
   * @throws IllegalStateException if the node has been closed or has failed to start
   */
  synchronized <T extends AutoCloseable> T add(Supplier<T> resource) {
    requireOpen();
    try {
      return closer.register(resource.get());
    } catch (Throwable failure) {
      // The application may have asked for an adapter first, so that NodeProvider never runs.
      if (!hasNodeStarted) {
        closeAfter(failure);
      }
      throw failure;
    }
  }

  /** From now on, only the node closes the resources. */
  synchronized void markStarted() {
    hasNodeStarted = true;
  }

  synchronized void requireOpen() {
    checkState(closeReason == null, "the node %s; create a new injector", closeReason);
  }

  void close() {
    markClosed("has stopped");
    closer.close();
  }

  /** Closes the resources after a failed start, without hiding the failure. */
  void closeAfter(Throwable failure) {
    markClosed("could not start: " + Throwables.getRootCause(failure).getMessage());
    closer.closeAfter(failure);
  }

  private synchronized void markClosed(String reason) {
    closeReason = reason;
  }
}
