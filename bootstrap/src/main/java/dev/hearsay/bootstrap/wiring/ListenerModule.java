// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.multibindings.Multibinder;
import dev.hearsay.bootstrap.gossip.NodePortsModule;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.peer.commit.CommitListener;
import java.util.List;

/** Adds listeners, such as a live view, that receive a node's events or its committed blocks. */
public final class ListenerModule extends AbstractModule {
  private final List<GossipMetrics> listeners;
  private final List<CommitListener> commitListeners;

  /**
   * Creates a module that passes each event to the listeners in the order in which they are listed.
   */
  public ListenerModule(List<? extends GossipMetrics> listeners) {
    this(listeners, List.of());
  }

  /** Creates a module that also notifies {@code commitListeners} of committed blocks. */
  public ListenerModule(
      List<? extends GossipMetrics> listeners, List<? extends CommitListener> commitListeners) {
    this.listeners = List.copyOf(listeners);
    this.commitListeners = List.copyOf(commitListeners);
  }

  @Override
  protected void configure() {
    Multibinder<GossipMetrics> events = NodePortsModule.listeners(binder());
    listeners.forEach(listener -> events.addBinding().toInstance(listener));
    Multibinder<CommitListener> commits = Multibinder.newSetBinder(binder(), CommitListener.class);
    commitListeners.forEach(listener -> commits.addBinding().toInstance(listener));
  }
}
