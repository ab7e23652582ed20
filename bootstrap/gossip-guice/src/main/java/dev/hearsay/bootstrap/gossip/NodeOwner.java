// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.Injector;
import com.google.inject.ProvisionException;
import dev.hearsay.application.base.Closer;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.RunningNode;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts the node of a {@link GossipModule}, and owns what the module creates for it. Those
 * resources are closed with the node, or immediately if the node cannot start. Thread-safe.
 */
final class NodeOwner {
  private final Closer resources = new Closer();

  /** Why nothing more can be created, or null if the resources are open. */
  private @Nullable String end;

  /**
   * Whether the main ports are known and the remaining ports are being created. A default adapter
   * that is first needed now is not behind its main port, so only half of it has been replaced.
   */
  private volatile boolean areAdaptersChosen;

  /** Creates a resource that is closed with the node. */
  synchronized <T extends AutoCloseable> T own(Supplier<T> resource) {
    requireOpen();
    return resources.register(resource.get());
  }

  private synchronized void requireOpen() {
    if (end != null) {
      throw new IllegalStateException("create a new injector, because this one's node " + end);
    }
  }

  /** Refuses to create a default adapter whose main port is bound to another adapter. */
  void requireChosen(Class<?> mainPort, String fix) {
    if (areAdaptersChosen) {
      throw new IllegalStateException(
          "%s is bound to another adapter, but the node still needs the default adapter: %s, or if this is a wrapper, inject the default adapter without a Provider"
              .formatted(mainPort.getSimpleName(), fix));
    }
  }

  GossipService start(Injector injector, Function<Injector, RunningNode> start) {
    requireOpen();
    try {
      UnusedBindings.in(injector)
          .ifPresent(ports -> {
            throw new IllegalStateException("the node does not use the binding of " + ports);
          });
      injector.getInstance(ServiceModule.MainPorts.class);
      areAdaptersChosen = true;
      RunningNode node = start.apply(injector);
      node.closeLast(() -> close("has stopped"));
      return node;
    } catch (RuntimeException | Error failure) {
      // In Stage.PRODUCTION, Guice creates more singletons and may report their errors first.
      Throwable cause = failure instanceof ProvisionException ? failure.getCause() : null;
      close("could not start: " + Objects.requireNonNullElse(cause, failure).getMessage());
      throw failure;
    } finally {
      areAdaptersChosen = false;
    }
  }

  private void close(String reason) {
    synchronized (this) {
      end = reason;
    }
    resources.close();
  }
}
