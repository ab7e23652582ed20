// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.InternalApi;
import java.util.List;

/** The half-open links between two nodes. See {@link MemoryNetwork#forgetLinks}. */
@InternalApi
public final class ForgottenLinks {

  private final MemoryNetwork network;
  private final List<MemoryLinkEnd> sides;

  ForgottenLinks(MemoryNetwork network, List<MemoryLinkEnd> sides) {
    this.network = network;
    this.sides = sides;
  }

  /** Returns the number of links. */
  public int count() {
    return sides.size();
  }

  /**
   * Makes these links respond to the next message with a reset. Calling this method again has no
   * effect.
   */
  public void heal() {
    network.exclusively(() -> sides.forEach(MemoryLinkEnd::unmute));
  }
}
