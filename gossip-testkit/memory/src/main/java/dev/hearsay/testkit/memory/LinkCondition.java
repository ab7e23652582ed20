// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import java.time.Duration;
import java.util.List;

/**
 * A fault that affects all links in one direction between two nodes.
 *
 * <p>Use {@link MemoryNetwork#impose} to apply a condition. Multiple conditions on the same
 * direction are applied in the order in which they were imposed, each receiving the output of the
 * previous one. An instance belongs to one direction and may have state, such as a random stream.
 * It is called under the network's lock, in the order in which envelopes are written.
 */
public interface LinkCondition {

  /**
   * Returns the copies of an envelope that should be forwarded, or an empty list to drop the
   * envelope. Handshakes are treated like any other envelope. The sender never notices what
   * happened to the envelope, because the sender's flow control window reopens as if the original
   * had been read.
   */
  default List<Passage> pass(Passage passage) {
    return List.of(passage);
  }

  /**
   * Returns whether and how writing an envelope breaks its link. Called once per envelope, before
   * {@link #pass}.
   */
  default LinkBreak breaks() {
    return LinkBreak.NONE;
  }

  /** Returns the delay for control signals: dials and their responses, link closures and pings. */
  default Duration signalDelay() {
    return Duration.ZERO;
  }

  /** Returns what happens to control signals, meaning everything other than envelopes. */
  default Access access() {
    return Access.OPEN;
  }
}
