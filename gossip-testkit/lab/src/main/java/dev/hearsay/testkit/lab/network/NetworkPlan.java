// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.routing.StrategyProvider;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The organizations and settings of a network.
 *
 * @param organizations at least one; all join one channel
 * @param settings the settings of all nodes
 * @param strategies creates the strategy by which each node pushes blocks
 * @param hasMemberProcess whether the first organization has one more member, for {@link
 *     LocalNetwork#startMemberProcess}
 * @param storesBlocks whether each node has a block log; otherwise it only remembers its height
 */
public record NetworkPlan(
    List<Organization> organizations,
    NodeSettings settings,
    StrategyProvider strategies,
    boolean hasMemberProcess,
    boolean storesBlocks) {
  /** The most nodes in one process. */
  public static final int MAX_NODES = 500;

  /** Keeps an unmodifiable copy. */
  public NetworkPlan {
    organizations = List.copyOf(organizations);
    if (organizations.isEmpty()) {
      throw new IllegalArgumentException("a network needs at least one organization");
    }
  }

  /** Nodes of this process that push blocks as their settings say. */
  public NetworkPlan(List<Organization> organizations, NodeSettings settings) {
    this(organizations, settings, settings.push().strategyProvider(), false, false);
  }

  /** The same network with another strategy for blocks. */
  public NetworkPlan withStrategy(StrategyProvider other) {
    return new NetworkPlan(organizations, settings, other, hasMemberProcess, storesBlocks);
  }

  /**
   * An organization.
   *
   * @param mspId its identifier
   * @param peers the number of its nodes
   * @param visibleToOthers whether its nodes have external endpoints
   */
  public record Organization(String mspId, int peers, boolean visibleToOthers) {}

  /** The number of all members, in whichever process. */
  int members() {
    return IntStream.range(0, organizations.size()).map(this::members).sum();
  }

  /** The number of members of the organization with this index, in whichever process. */
  int members(int organization) {
    int further = hasMemberProcess && organization == 0 ? 1 : 0;
    return organizations.get(organization).peers() + further;
  }

  /** The same plan with one more member, for {@link LocalNetwork#startMemberProcess}. */
  public NetworkPlan withMemberProcess() {
    return new NetworkPlan(organizations, settings, strategies, true, storesBlocks);
  }

  /** The same plan with a block log for each node. */
  public NetworkPlan withBlockLogs() {
    return new NetworkPlan(organizations, settings, strategies, hasMemberProcess, true);
  }

  /** Organizations {@code Org1MSP} and so on, of equal size and visible to each other. */
  public static NetworkPlan uniform(int orgs, int peers, NodeSettings settings) {
    return new NetworkPlan(
        IntStream.rangeClosed(1, orgs)
            .mapToObj(number -> new Organization("Org" + number + "MSP", peers, true))
            .toList(),
        settings);
  }
}
