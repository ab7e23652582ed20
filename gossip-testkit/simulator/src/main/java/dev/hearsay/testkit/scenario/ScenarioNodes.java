// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.domain.id.OrgId;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Creates the nodes of a scenario, and starts them with bootstrap peers. */
final class ScenarioNodes {

  private static final int BOOTSTRAP_PEERS = 2;

  private final Simulation simulation;
  private final Map<OrgId, List<SimulatedNode>> organizations = new LinkedHashMap<>();

  /** Creates an instance with no nodes. */
  ScenarioNodes(Simulation simulation) {
    this.simulation = simulation;
  }

  /**
   * Adds all nodes without starting them. The invisible nodes, which have no external endpoint, are
   * the last ones in each organization.
   */
  ScenarioNodes(ScenarioSettings.Size size, Simulation simulation) {
    this(simulation);
    for (int org = 1; org <= size.orgs(); org++) {
      int count = size.nodes() / size.orgs() + (org <= size.nodes() % size.orgs() ? 1 : 0);
      for (int i = 0; i < count; i++) {
        add(org, i < count - size.invisible());
      }
    }
  }

  /**
   * Adds nodes until each of the first {@code orgs} organizations has {@code nodesOfEach} nodes,
   * and returns the new nodes.
   */
  List<SimulatedNode> grow(int nodesOfEach, int orgs) {
    List<SimulatedNode> added = new ArrayList<>();
    for (int org = 1; org <= orgs; org++) {
      while (nodes(org).size() < nodesOfEach) {
        added.add(add(org, true));
      }
    }
    return added;
  }

  /**
   * Returns the first {@code nodesOfEach} nodes of each of the first {@code orgs} organizations.
   */
  List<SimulatedNode> first(int nodesOfEach, int orgs) {
    return IntStream.rangeClosed(1, orgs)
        .boxed()
        .flatMap(org -> nodes(org).stream().limit(nodesOfEach))
        .toList();
  }

  private List<SimulatedNode> nodes(int org) {
    return organizations.computeIfAbsent(org(org), _ -> new ArrayList<>());
  }

  /**
   * Adds a node to an organization without starting it.
   *
   * @param org the organization's number, starting at 1
   * @param isVisible whether other organizations may see the node
   */
  private SimulatedNode add(int org, boolean isVisible) {
    String name = "org" + org + "-peer" + nodes(org).size();
    SimulatedNode node =
        isVisible ? simulation.add(name, org(org)) : simulation.addInvisible(name, org(org));
    nodes(org).add(node);
    return node;
  }

  /** Returns the organization IDs, starting with {@code Org1MSP}. */
  static List<OrgId> orgs(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(ScenarioNodes::org).toList();
  }

  /** Returns the ID of the organization with the given number, starting at 1. */
  static OrgId org(int number) {
    return new OrgId("Org" + number + "MSP");
  }

  /** Returns the last {@code nodesOfEach} nodes of each organization. */
  List<SimulatedNode> last(int nodesOfEach) {
    return organizations.values().stream()
        .flatMap(nodes -> nodes.stream().skip(nodes.size() - nodesOfEach))
        .toList();
  }

  /**
   * Starts a node. Its bootstrap peers are the first nodes in its organization, excluding the node
   * itself.
   */
  void start(SimulatedNode node) {
    node.start();
    organizations.getOrDefault(node.org(), List.of()).stream()
        .filter(other -> !other.equals(node))
        .limit(BOOTSTRAP_PEERS)
        .forEach(other -> simulation.bootstrap(node, other));
  }

  /**
   * Returns whether {@code one} is allowed to see {@code other} in its membership view. A node
   * without an external endpoint sees only its own organization and is visible only to that
   * organization.
   */
  static boolean isEntitled(SimulatedNode one, SimulatedNode other) {
    return one.org().equals(other.org()) || (isVisible(one) && isVisible(other));
  }

  private static boolean isVisible(SimulatedNode node) {
    return !node.self().externalEndpoint().isNone();
  }
}
