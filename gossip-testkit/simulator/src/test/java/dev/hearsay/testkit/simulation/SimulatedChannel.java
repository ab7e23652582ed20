// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.Networks.peersOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Interest;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.SignedMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * A channel of simulated nodes, with an embedder at each of them that commits blocks in order and
 * reports the ledger height.
 */
final class SimulatedChannel {

  static final ChannelId CHANNEL = ChannelId.of("mychannel");

  /** The subscription of each member to blocks. */
  static final long SUBSCRIPTION = 1;

  private static final OrgId ORDERERS = new OrgId("OrdererMSP");

  private final Simulation simulation;
  private final List<SimulatedNode> members;
  private final Map<String, Long> heights = new LinkedHashMap<>();

  private SimulatedChannel(Simulation simulation, List<SimulatedNode> members) {
    this.simulation = simulation;
    this.members = List.copyOf(members);
  }

  /** All {@code members} join and subscribe. The first of each organization is its anchor peer. */
  static SimulatedChannel join(Simulation simulation, List<SimulatedNode> members) {
    SimulatedChannel channel = new SimulatedChannel(simulation, members);
    members.forEach(node -> channel.join(node, channel.config(1)));
    return channel;
  }

  /** Like {@link #join(Simulation, List)}, and waits until the channel has formed. */
  static SimulatedChannel form(Simulation simulation, List<SimulatedNode> members, Duration limit) {
    SimulatedChannel channel = join(simulation, members);
    assertThat(simulation.runUntil(channel::isFormed, limit)).isPresent();
    return channel;
  }

  void join(SimulatedNode node, ChannelConfig config) {
    node.command(new Command.JoinChannel(config));
    node.command(new Command.Subscribe(SUBSCRIPTION, blocks()));
  }

  /** Keeps only one subscription, so that each delivery is seen once. */
  private static Interest blocks() {
    return new Interest(List.of(Content.DataMessage.class), CHANNEL);
  }

  ChannelConfig config(long sequence) {
    return config(CHANNEL, sequence);
  }

  /** A configuration of another channel of the same organizations. */
  ChannelConfig config(ChannelId name, long sequence) {
    return config(members, name, sequence);
  }

  /** A configuration in which the first member of each organization is its anchor peer. */
  static ChannelConfig config(List<SimulatedNode> members, ChannelId name, long sequence) {
    Map<OrgId, Endpoint> anchors = new LinkedHashMap<>();
    for (SimulatedNode member : members) {
      anchors.putIfAbsent(member.org(), member.self().externalEndpoint());
    }
    List<Organization> organizations = new ArrayList<>();
    anchors.forEach((org, anchor) ->
        organizations.add(new Organization(org, Bytes.EMPTY, List.of(anchor), List.of())));
    return new ChannelConfig(
        name,
        sequence,
        organizations,
        List.of(new Organization(ORDERERS, Bytes.EMPTY, List.of(), List.of())));
  }

  /** Whether every running member sees all others as peers of the channel. */
  boolean isFormed() {
    List<SimulatedNode> living = members.stream().filter(SimulatedNode::isRunning).toList();
    return living.stream().allMatch(node -> peersOf(node).size() == living.size() - 1);
  }

  /** Gossips a block through {@code node}. */
  void publish(SimulatedNode node, long number) {
    node.command(new Command.Gossip(block(number)));
  }

  SignedMessage block(long number) {
    return block(number, Bytes.utf8("transactions"));
  }

  /** A block with so many bytes of transactions. */
  SignedMessage block(long number, int size) {
    return block(number, BlockContent.random(size).data(number));
  }

  private SignedMessage block(long number, Bytes transactions) {
    Bytes block = simulation.authority().newBlock(CHANNEL, number, transactions);
    return simulation.gossip(CHANNEL, number, block).message();
  }

  /**
   * Commits what was delivered, and returns whether all members except {@code publisher} have the
   * blocks from 1 to {@code last}.
   */
  boolean haveAll(long last, SimulatedNode publisher) {
    boolean all = true;
    for (SimulatedNode node : members) {
      if (node.isRunning()) {
        long height = node.equals(publisher) ? last + 1 : contiguous(node);
        commit(node, height);
        all &= height > last;
      }
    }
    return all;
  }

  private static long contiguous(SimulatedNode node) {
    TreeSet<Long> delivered = new TreeSet<>(blocksAt(node));
    long height = 1;
    while (delivered.contains(height)) {
      height++;
    }
    return height;
  }

  private void commit(SimulatedNode node, long height) {
    Long former = heights.put(node.name(), height);
    if (former == null || former != height) {
      node.command(new Command.UpdateLedgerHeight(CHANNEL, height));
    }
  }
}
