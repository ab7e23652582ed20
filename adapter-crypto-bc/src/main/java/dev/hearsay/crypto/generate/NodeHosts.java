// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.generate;

import dev.hearsay.domain.InternalApi;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The additional host names and IP addresses in the TLS certificate of each node.
 *
 * <p>Each rule has the form {@code [NODE=]HOST[,HOST...]}. A rule without a node applies to all
 * nodes. A host may contain the placeholders <code>{node}</code> and <code>{org}</code>, which
 * stand for {@code peer0} and {@code org1} in the certificate of {@code peer0.org1}.
 */
@InternalApi
public final class NodeHosts {
  static final NodeHosts NONE = new NodeHosts(List.of());

  /** One host for one node, or for all nodes if {@code node} is empty. */
  private record Rule(String node, String host) {}

  private final List<Rule> rules;

  private NodeHosts(List<Rule> rules) {
    this.rules = rules;
  }

  /**
   * Parses rules for the nodes of a network.
   *
   * @throws IllegalArgumentException if a rule specifies a node that is not in the network, or
   *     yields something that is neither a host name nor an IP address
   */
  public static NodeHosts parse(List<String> rules, GeneratorSettings network) {
    NodeHosts hosts = new NodeHosts(rules.stream().flatMap(NodeHosts::parse).toList());
    Set<String> nodes = network.nodeNames();
    hosts.rules.stream()
        .map(Rule::node)
        .filter(node -> !node.isEmpty())
        .forEach(node -> GeneratorSettings.requireNode(nodes, node));
    nodes.forEach(hosts::of);
    return hosts;
  }

  private static Stream<Rule> parse(String text) {
    int equals = text.indexOf('=');
    String node = equals > 0 ? text.substring(0, equals) : "";
    String hosts = equals > 0 ? text.substring(equals + 1) : text;
    return Stream.of(hosts.split(",", -1)).map(host -> new Rule(node, host));
  }

  /** Returns the hosts of the node with the given name, such as {@code peer0.org1}. */
  List<String> of(String node) {
    String[] parts = node.split("\\.", 2);
    return rules.stream()
        .filter(rule -> rule.node().isEmpty() || rule.node().equals(node))
        .map(rule -> rule.host().replace("{node}", parts[0]).replace("{org}", parts[1]))
        .map(GeneratorSettings::host)
        .toList();
  }
}
