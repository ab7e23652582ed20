// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.routing.StrategyProvider;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The organizations and settings of a network.
 *
 * @param organizations the organizations, at least one, which all join one channel
 * @param settings the settings that every node uses
 * @param strategies creates the strategy that each node uses to push blocks
 * @param hasMemberProcess whether the first organization has an extra member for {@link
 *     LocalNetwork#startMemberProcess}
 * @param storesBlocks whether each node has a block log; otherwise, it remembers only its height
 */
public record NetworkPlan(
    List<Organization> organizations,
    NodeSettings settings,
    StrategyProvider strategies,
    boolean hasMemberProcess,
    boolean storesBlocks) {
  /** The maximum number of nodes in one process. */
  public static final int MAX_NODES = 500;

  /** Checks that there is at least one organization, and makes an unmodifiable copy of the list. */
  public NetworkPlan {
    organizations = List.copyOf(organizations);
    if (organizations.isEmpty()) {
      throw new IllegalArgumentException("a network needs at least one organization");
    }
  }

  /**
   * Creates a plan in which all nodes run in this process and the node settings select the strategy
   * for pushing blocks.
   */
  public NetworkPlan(List<Organization> organizations, NodeSettings settings) {
    this(organizations, settings, settings.push().strategyProvider(), false, false);
  }

  /** Returns a copy with a different strategy for pushing blocks. */
  public NetworkPlan withStrategy(StrategyProvider other) {
    return new NetworkPlan(organizations, settings, other, hasMemberProcess, storesBlocks);
  }

  /**
   * An organization in the plan.
   *
   * @param mspId the organization's MSP ID
   * @param peers the number of nodes
   * @param visibleToOthers whether the nodes have external endpoints
   */
  public record Organization(String mspId, int peers, boolean visibleToOthers) {}

  /** Returns the total number of members, including any in a separate process. */
  int members() {
    return IntStream.range(0, organizations.size()).map(this::members).sum();
  }

  /**
   * Returns the number of members in the organization at the given index, including any in a
   * separate process.
   */
  int members(int organization) {
    int further = hasMemberProcess && organization == 0 ? 1 : 0;
    return organizations.get(organization).peers() + further;
  }

  /** Returns a copy with an extra member for {@link LocalNetwork#startMemberProcess}. */
  public NetworkPlan withMemberProcess() {
    return new NetworkPlan(organizations, settings, strategies, true, storesBlocks);
  }

  /** Returns a copy in which each node has a block log. */
  public NetworkPlan withBlockLogs() {
    return new NetworkPlan(organizations, settings, strategies, hasMemberProcess, true);
  }

  /**
   * Creates a plan with equally sized organizations that are visible to each other, named {@code
   * Org1MSP} and so on.
   */
  public static NetworkPlan uniform(int orgs, int peers, NodeSettings settings) {
    return new NetworkPlan(
        IntStream.rangeClosed(1, orgs)
            .mapToObj(number -> new Organization("Org" + number + "MSP", peers, true))
            .toList(),
        settings);
  }
}
