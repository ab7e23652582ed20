// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.PkiId;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The number of node pairs in a network that have discovered each other.
 *
 * @param known the number of ordered pairs in which the first node considers the second alive
 * @param expected the number of ordered pairs in which the first node should see the second
 */
public record FormationProgress(int known, int expected) {

  /** Counts the pairs among the given running nodes. */
  static FormationProgress ofMembership(List<LocalNode> nodes) {
    return count(
        nodes,
        NodeSlot::shouldSee,
        node -> node.view().stream().flatMap(view -> view.alive().stream()));
  }

  /**
   * Counts the ordered pairs of nodes from the same organization in which the first node sees the
   * second as a channel member.
   */
  static FormationProgress ofChannel(List<LocalNode> nodes) {
    return count(nodes, (one, other) -> one.org().equals(other.org()), LocalChannel::membersSeenBy);
  }

  private static FormationProgress count(
      List<LocalNode> nodes,
      BiPredicate<NodeSlot, NodeSlot> shouldSee,
      Function<LocalNode, Stream<NetworkMember>> seenBy) {
    int known = 0;
    int expected = 0;
    for (LocalNode observer : nodes) {
      Set<PkiId> seen =
          seenBy.apply(observer).map(NetworkMember::pkiId).collect(Collectors.toSet());
      for (LocalNode subject : nodes) {
        if (subject != observer && shouldSee.test(observer.slot(), subject.slot())) {
          expected++;
          known += seen.contains(subject.pkiId()) ? 1 : 0;
        }
      }
    }
    return new FormationProgress(known, expected);
  }

  /** Returns whether each node sees all the nodes that it should. */
  public boolean isComplete() {
    return known == expected;
  }
}
