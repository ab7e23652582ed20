// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.PkiId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The number of node pairs in a network that have discovered each other.
 *
 * @param known the number of ordered pairs in which the first node considers the second alive
 * @param expected the number of ordered pairs in which the first node should see the second
 */
public record FormationProgress(int known, int expected) {

  /** Counts the pairs among the given running nodes. */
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

  /** Returns whether each node sees all the nodes that it should. */
  public boolean isComplete() {
    return known == expected;
  }
}
