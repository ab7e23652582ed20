// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.PkiId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * How many pairs of nodes in a network know each other.
 *
 * @param known pairs of which the first node sees the second one alive
 * @param expected pairs of which the first node should see the second one
 */
public record FormationProgress(int known, int expected) {

  /** Counts the pairs of these running nodes. */
  static FormationProgress ofMembership(List<LocalNode> nodes) {
    int known = 0;
    int expected = 0;
    for (LocalNode observer : nodes) {
      Set<PkiId> alive = aliveIn(observer);
      for (LocalNode subject : nodes) {
        if (subject != observer && observer.slot().shouldSee(subject.slot())) {
          expected++;
          known += alive.contains(subject.pkiId()) ? 1 : 0;
        }
      }
    }
    return new FormationProgress(known, expected);
  }

  private static Set<PkiId> aliveIn(LocalNode observer) {
    Set<PkiId> alive = new HashSet<>();
    observer
        .view()
        .ifPresent(view -> view.alive().stream().map(NetworkMember::pkiId).forEach(alive::add));
    return alive;
  }

  /** Whether each node sees all nodes that it should. */
  public boolean isComplete() {
    return known == expected;
  }
}
