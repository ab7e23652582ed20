// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A snapshot of what each node knows about every other node.
 *
 * @param nodes all nodes, grouped by organization
 * @param rows one row per observer; both rows and columns follow the order of {@code nodes}
 */
public record MembershipSnapshot(List<Node> nodes, List<List<Standing>> rows) {

  /**
   * A node in the snapshot.
   *
   * @param name the node's name
   * @param org the node's organization
   * @param running whether the node is running; a stopped node knows nothing
   */
  public record Node(String name, OrgId org, boolean running) {}

  /** An observer's view of another node. */
  public enum Standing {
    /** The node is the observer itself. */
    SELF,
    /** The observer considers the node alive and has an open link to it. */
    LINKED,
    /** The observer considers the node alive but has no open link to it. */
    ALIVE,
    /** The observer has declared the node dead. */
    DEAD,
    /** The observer is entitled to know about the node but does not. */
    UNKNOWN,
    /** The observer does not know about the node and is not supposed to. */
    HIDDEN
  }

  /** Makes unmodifiable copies of the lists. */
  public MembershipSnapshot {
    nodes = List.copyOf(nodes);
    rows = List.copyOf(rows);
  }

  static MembershipSnapshot of(Simulation simulation) {
    List<SimulatedNode> all = simulation.nodes();
    return new MembershipSnapshot(
        all.stream().map(node -> new Node(node.name(), node.org(), node.isRunning())).toList(),
        all.stream().map(observer -> row(simulation, observer, all)).toList());
  }

  private static List<Standing> row(
      Simulation simulation, SimulatedNode observer, List<SimulatedNode> all) {
    Set<String> linked = simulation.network().neighbours(observer.name());
    Map<PkiId, Standing> members = members(observer);
    List<Standing> row = new ArrayList<>();
    for (SimulatedNode other : all) {
      Standing standing = standing(observer, other, members);
      boolean isLinked = standing == Standing.ALIVE && linked.contains(other.name());
      row.add(isLinked ? Standing.LINKED : standing);
    }
    return List.copyOf(row);
  }

  private static Map<PkiId, Standing> members(SimulatedNode observer) {
    Map<PkiId, Standing> members = new HashMap<>();
    if (observer.isRunning()) {
      observer.view().dead().forEach(member -> members.put(member.pkiId(), Standing.DEAD));
      observer.view().alive().forEach(member -> members.put(member.pkiId(), Standing.ALIVE));
    }
    return members;
  }

  private static Standing standing(
      SimulatedNode observer, SimulatedNode other, Map<PkiId, Standing> members) {
    if (observer.equals(other)) {
      return Standing.SELF;
    }
    boolean isEntitled = ScenarioNodes.isEntitled(observer, other);
    return members.getOrDefault(other.pkiId(), isEntitled ? Standing.UNKNOWN : Standing.HIDDEN);
  }
}
