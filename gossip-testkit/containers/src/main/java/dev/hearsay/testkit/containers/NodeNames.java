// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.crypto.generate.OrganizationPlan;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The names and ports of a network's nodes, such as {@code peer0.org1}. The relay and the
 * certificates need all names up front, before it is known which nodes will join later. Each
 * organization therefore has spare names, which are assigned in rotation.
 */
final class NodeNames {
  /**
   * The maximum number of nodes per organization that can join after startup and run at the same
   * time.
   */
  static final int SPARE = 8;

  private static final int FIRST_PORT = 7051;

  private final List<OrganizationPlan> organizations = new ArrayList<>();
  private final List<NodeAddresses> planned = new ArrayList<>();
  private final List<NodeAddresses> all = new ArrayList<>();
  private final Map<String, Deque<NodeAddresses>> spare = new LinkedHashMap<>();

  /**
   * Assigns names to a network's nodes.
   *
   * @param mspIds the MSP IDs of all organizations
   * @param nodes the MSP ID of each planned node
   */
  NodeNames(Iterable<String> mspIds, List<String> nodes) {
    nodes.forEach(mspId -> planned.add(add(mspId)));
    for (String mspId : mspIds) {
      Deque<NodeAddresses> names = new ArrayDeque<>();
      while (names.size() < SPARE) {
        names.add(add(mspId));
      }
      spare.put(mspId, names);
      organizations.add(OrganizationPlan.of(mspId, count(mspId)));
    }
    all.add(NodeAddresses.ORDERER);
  }

  private NodeAddresses add(String mspId) {
    String name = "peer%s.%s".formatted(count(mspId), OrganizationPlan.of(mspId, 1).domain());
    all.add(new NodeAddresses(name, mspId, FIRST_PORT + all.size(), HearsayContainer.PEER_PORT));
    return all.getLast();
  }

  private int count(String mspId) {
    return (int) all.stream().filter(node -> node.mspId().equals(mspId)).count();
  }

  /** Returns the nodes that start with the network, in the order in which they were added. */
  List<NodeAddresses> planned() {
    return planned;
  }

  /** Returns the planned nodes, the spare names and the orderer. */
  List<NodeAddresses> all() {
    return all;
  }

  /** Returns all organizations, each with one member per name. */
  List<OrganizationPlan> organizations() {
    return organizations;
  }

  /**
   * Looks up the name of a node.
   *
   * @param text the node's name or one of its endpoints
   * @throws IllegalArgumentException if no node matches
   */
  String find(String text) {
    return addressesOf(text).name();
  }

  /** Looks up a node like {@link #find}, and returns all of its addresses. */
  NodeAddresses addressesOf(String text) {
    return lookUp(text)
        .orElseThrow(() -> unknown(text, planned.stream().map(NodeAddresses::name).toList()));
  }

  /** Looks up a node like {@link #addressesOf}, but returns empty if no node matches. */
  Optional<NodeAddresses> lookUp(String text) {
    return all.stream()
        .filter(node ->
            List.of(node.name(), node.internalEndpoint().text(), node.externalEndpoint().text())
                .contains(text))
        .findFirst();
  }

  /** Creates the exception for an unknown node name. */
  static IllegalArgumentException unknown(String name, List<String> known) {
    return new IllegalArgumentException("there is no node " + name + "; the nodes are " + known);
  }

  /**
   * Assigns one of the organization's spare names. Of the names that are not in use, this method
   * picks the one that was assigned least recently.
   *
   * @param isInUse tests whether the node that previously had a name is still running
   * @throws IllegalArgumentException if there is no such organization
   * @throws IllegalStateException if all of the organization's spare names are in use
   */
  NodeAddresses next(String mspId, Predicate<NodeAddresses> isInUse) {
    Deque<NodeAddresses> names = spareNames(mspId);
    NodeAddresses free =
        names.stream()
            .filter(isInUse.negate())
            .findFirst()
            .orElseThrow(() ->
                new IllegalStateException(
                    "%s nodes that joined %s after startup are already running: close or stop one of them"
                        .formatted(SPARE, mspId)));
    names.remove(free);
    names.addLast(free);
    return free;
  }

  /**
   * Checks that an organization exists.
   *
   * @throws IllegalArgumentException if no organization has the given MSP ID
   */
  void requireOrganization(String mspId) {
    var _ = spareNames(mspId);
  }

  private Deque<NodeAddresses> spareNames(String mspId) {
    Deque<NodeAddresses> names = spare.get(mspId);
    if (names == null) {
      throw new IllegalArgumentException(
          "there is no organization " + mspId + "; the organizations are " + spare.keySet());
    }
    return names;
  }
}
