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

  /** No nodes yet. */
  ScenarioNodes(Simulation simulation) {
    this.simulation = simulation;
  }

  /** Adds all nodes without starting them; the last ones of each organization are invisible. */
  ScenarioNodes(ScenarioSettings.Size size, Simulation simulation) {
    this(simulation);
    for (int org = 1; org <= size.orgs(); org++) {
      int count = size.nodes() / size.orgs() + (org <= size.nodes() % size.orgs() ? 1 : 0);
      for (int i = 0; i < count; i++) {
        add(org, i < count - size.invisible());
      }
    }
  }

  /** Adds nodes until each of the first organizations has this many, and returns the new ones. */
  List<SimulatedNode> grow(int nodesOfEach, int orgs) {
    List<SimulatedNode> added = new ArrayList<>();
    for (int org = 1; org <= orgs; org++) {
      while (nodes(org).size() < nodesOfEach) {
        added.add(add(org, true));
      }
    }
    return added;
  }

  /** The first nodes of the first organizations. */
  List<SimulatedNode> first(int nodesOfEach, int orgs) {
    return IntStream.rangeClosed(1, orgs)
        .boxed()
        .flatMap(org -> nodes(org).stream().limit(nodesOfEach))
        .toList();
  }

  private List<SimulatedNode> nodes(int org) {
    return organizations.computeIfAbsent(org(org), ignored -> new ArrayList<>());
  }

  /**
   * Adds a node to an organization without starting it.
   *
   * @param org the number of the organization, from 1
   * @param isVisible whether other organizations may see it
   */
  private SimulatedNode add(int org, boolean isVisible) {
    String name = "org" + org + "-peer" + nodes(org).size();
    SimulatedNode node =
        isVisible ? simulation.add(name, org(org)) : simulation.addInvisible(name, org(org));
    nodes(org).add(node);
    return node;
  }

  /** The organizations: {@code Org1MSP} and so on. */
  static List<OrgId> orgs(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(ScenarioNodes::org).toList();
  }

  /** The organization of this number, from 1. */
  static OrgId org(int number) {
    return new OrgId("Org" + number + "MSP");
  }

  /** The first nodes of the first organization. */
  List<SimulatedNode> insiders(int count) {
    return organizations.values().iterator().next().stream().limit(count).toList();
  }

  /** The last nodes of each organization. */
  List<SimulatedNode> last(int nodesOfEach) {
    return organizations.values().stream()
        .flatMap(nodes -> nodes.stream().skip(nodes.size() - nodesOfEach))
        .toList();
  }

  /** Starts a node with the first other nodes of its organization as bootstrap peers. */
  void start(SimulatedNode node) {
    node.start();
    organizations.getOrDefault(node.org(), List.of()).stream()
        .filter(other -> !other.equals(node))
        .limit(BOOTSTRAP_PEERS)
        .forEach(other -> simulation.bootstrap(node, other));
  }

  /**
   * Whether {@code one} may see {@code other} in its membership: nodes without external endpoint
   * are visible within their organization only, and see no others.
   */
  static boolean isEntitled(SimulatedNode one, SimulatedNode other) {
    return one.org().equals(other.org()) || (isVisible(one) && isVisible(other));
  }

  private static boolean isVisible(SimulatedNode node) {
    return !node.self().externalEndpoint().isNone();
  }
}
