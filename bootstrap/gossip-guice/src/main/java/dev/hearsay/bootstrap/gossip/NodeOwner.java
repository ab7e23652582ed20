// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.Injector;
import dev.hearsay.application.base.Closer;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.RunningNode;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Starts the node of a {@link GossipModule}, and owns what the module creates for it. Those
 * resources are closed with the node, or immediately if the node cannot start. Thread-safe.
 */
final class NodeOwner {
  private final Closer resources = new Closer();
  private boolean isClosed;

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
    if (isClosed) {
      throw new IllegalStateException(
          "the node of this injector has stopped: create a new injector");
    }
  }

  /** Refuses to create a default adapter whose main port is bound to another adapter. */
  void requireChosen(Class<?> mainPort, String fix) {
    if (areAdaptersChosen) {
      throw new IllegalStateException(
          "%s is bound to another adapter, but the node still needs the default adapter: %s"
              .formatted(mainPort.getSimpleName(), fix));
    }
  }

  GossipService start(Injector injector, Function<Injector, RunningNode> start) {
    requireOpen();
    try {
      new PortBindings(injector)
          .unused(NodeMaker.class)
          .ifPresent(ports -> {
            throw new IllegalStateException("the node does not use the binding of " + ports);
          });
      injector.getInstance(ServiceModule.MainPorts.class);
      areAdaptersChosen = true;
      RunningNode node = start.apply(injector);
      node.closeLast(this::close);
      return node;
    } catch (RuntimeException | Error failure) {
      close();
      throw failure;
    } finally {
      areAdaptersChosen = false;
    }
  }

  private void close() {
    synchronized (this) {
      isClosed = true;
    }
    resources.close();
  }
}
