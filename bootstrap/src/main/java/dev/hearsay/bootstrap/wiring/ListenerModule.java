// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.multibindings.Multibinder;
import dev.hearsay.application.commit.CommitListener;
import dev.hearsay.bootstrap.gossip.NodePortsModule;
import dev.hearsay.domain.port.GossipMetrics;
import java.util.List;

/**
 * Adds listeners, such as a live view, that receive a node's events. A listener that also
 * implements {@link CommitListener} is notified of committed blocks as well.
 */
public final class ListenerModule extends AbstractModule {
  private final List<GossipMetrics> listeners;

  /**
   * Creates a module that passes each event to the listeners in the order in which they are listed.
   */
  public ListenerModule(List<? extends GossipMetrics> listeners) {
    this.listeners = List.copyOf(listeners);
  }

  @Override
  protected void configure() {
    Multibinder<GossipMetrics> all = NodePortsModule.listeners(binder());
    listeners.forEach(listener -> all.addBinding().toInstance(listener));
    Multibinder<CommitListener> commits = Multibinder.newSetBinder(binder(), CommitListener.class);
    for (GossipMetrics listener : listeners) {
      if (listener instanceof CommitListener observer) {
        commits.addBinding().toInstance(observer);
      }
    }
  }
}
