// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.InternalApi;
import java.util.List;

/** Half-open links between two nodes: see {@link MemoryNetwork#forgetLinks}. */
@InternalApi
public final class ForgottenLinks {

  private final MemoryNetwork network;
  private final List<MemoryLinkEnd> sides;

  ForgottenLinks(MemoryNetwork network, List<MemoryLinkEnd> sides) {
    this.network = network;
    this.sides = sides;
  }

  /** How many links there are. */
  public int count() {
    return sides.size();
  }

  /** From now on a message on such a link is answered by a reset. A second call has no effect. */
  public void heal() {
    network.exclusively(() -> sides.forEach(MemoryLinkEnd::unmute));
  }
}
