// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.report;

import dev.hearsay.domain.id.PkiId;
import java.util.Collection;
import java.util.function.Supplier;

/** The nodes of this process that run now. */
public final class ObservedNodes {
  private final Supplier<? extends Collection<ObservedNode>> running;

  /** The nodes that {@code running} returns at each time. */
  public ObservedNodes(Supplier<? extends Collection<ObservedNode>> running) {
    this.running = running;
  }

  /** What they know of their network. */
  public NetworkReport report() {
    return NetworkReport.of(running.get());
  }

  /** The name that any of them knows of a peer, or else the first digits of its PKI-ID. */
  public String nameOf(PkiId peer) {
    return running.get().stream()
        .flatMap(node -> node.observer().findName(peer).stream())
        .findFirst()
        .orElseGet(peer::toString);
  }
}
