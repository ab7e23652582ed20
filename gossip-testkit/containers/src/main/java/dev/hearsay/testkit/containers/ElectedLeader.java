// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;

/** Finds out which member an organization has elected to fetch blocks from the orderer. */
final class ElectedLeader {
  private final RunningNetwork network;
  private final String mspId;

  /** The leaders that the organization's nodes named in the last complete round of queries. */
  private volatile Set<String> named = Set.of();

  private ElectedLeader(RunningNetwork network, String mspId) {
    this.network = network;
    this.mspId = mspId;
  }

  /**
   * Waits until the organization's nodes name exactly one leader that can fetch blocks, and returns
   * that member's name.
   *
   * @throws IllegalStateException if no node could name such a leader
   * @throws ConditionTimeoutException if the wait times out
   */
  static String await(RunningNetwork network, String mspId) {
    ElectedLeader election = new ElectedLeader(network, mspId);
    if (network.admittedNodes().stream().noneMatch(election::canKnowLeader)) {
      throw new IllegalStateException(
          mspId + " has only stopped or isolated nodes, and leader() cannot ask your application");
    }
    if (!Waiting.until("a leader of " + mspId, NodeWait.TIMEOUT, election::isDecided)) {
      throw new ConditionTimeoutException(
          "after %s s %s has the leaders %s instead of exactly one that can reach the orderer"
              .formatted(NodeWait.TIMEOUT.toSeconds(), mspId, election.named));
    }
    return election.named.iterator().next();
  }

  private boolean isDecided() {
    named =
        network.admittedNodes().stream()
            .filter(this::canKnowLeader)
            .flatMap(node -> leaderKnownTo(node).stream())
            .map(network::find)
            .filter(member -> network.isAdmitted(member) && canFetch(member))
            .collect(Collectors.toCollection(TreeSet::new));
    return named.size() == 1;
  }

  /** Returns whether a node is running, and is or can reach a member that could be the leader. */
  private boolean canKnowLeader(NodeContainer<?> node) {
    return node.takesPart()
        && node.mspId().equals(mspId)
        && network.names().all().stream()
            .filter(member -> member.mspId().equals(mspId) && canFetch(member.name()))
            .anyMatch(member -> !network.isBlocked(node.getNodeName(), member.name()));
  }

  private Optional<String> leaderKnownTo(NodeContainer<?> node) {
    try {
      return node.leader(network.channel().name());
    } catch (IOException unresponsive) {
      return Optional.empty();
    }
  }

  /** Nodes keep naming a leader for a few seconds after it has stopped or has been isolated. */
  private boolean canFetch(String member) {
    return network.isRunning(member) && !network.isBlocked(member, NodeAddresses.ORDERER.name());
  }
}
