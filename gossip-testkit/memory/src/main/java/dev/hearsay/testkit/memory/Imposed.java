// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import java.time.Duration;
import java.util.List;

/**
 * A condition that is in effect on one direction between two nodes, from {@link
 * MemoryNetwork#impose} until {@link #lift()}.
 */
public final class Imposed {

  private final LinkDirection direction;
  private final LinkCondition condition;
  private final Runnable acted;

  Imposed(LinkDirection direction, LinkCondition condition, Runnable acted) {
    this.direction = direction;
    this.condition = condition;
    this.acted = acted;
  }

  /**
   * Lifts this condition, but not other conditions that are equal to it. Envelopes already in
   * flight keep any changes that the condition made. Calling this method again has no effect.
   */
  public void lift() {
    direction.lift(this);
  }

  List<Passage> pass(Passage passage) {
    List<Passage> copies = condition.pass(passage);
    if (!copies.equals(List.of(passage))) {
      acted.run();
    }
    return copies;
  }

  LinkBreak breaks() {
    LinkBreak breaking = condition.breaks();
    if (breaking != LinkBreak.NONE) {
      acted.run();
    }
    return breaking;
  }

  Access access() {
    Access access = condition.access();
    if (access != Access.OPEN) {
      acted.run();
    }
    return access;
  }

  Duration signalDelay() {
    return condition.signalDelay();
  }
}
