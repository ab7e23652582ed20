// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.report;

import dev.hearsay.domain.id.PkiId;
import java.util.Collection;
import java.util.function.Supplier;

/** The nodes of this process. */
public final class ObservedNodes {
  private final Supplier<? extends Collection<ObservedNode>> running;
  private final Collection<NodeObserver> observers;

  /**
   * Creates a live view of the nodes that {@code running} returns.
   *
   * @param observers the observers of all nodes, including the nodes that have stopped
   */
  public ObservedNodes(
      Supplier<? extends Collection<ObservedNode>> running, Collection<NodeObserver> observers) {
    this.running = running;
    this.observers = observers;
  }

  /** Returns the nodes' views of their network. */
  public NetworkReport report() {
    return NetworkReport.of(running.get(), observers);
  }

  /**
   * Returns a peer's name if any of the nodes knows it, and otherwise the first digits of its
   * PKI-ID.
   */
  public String nameOf(PkiId peer) {
    return running.get().stream()
        .flatMap(node -> node.observer().findName(peer).stream())
        .findFirst()
        .orElseGet(peer::toString);
  }
}
