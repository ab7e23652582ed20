// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.Networks.ORG2;
import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.Networks.events;
import static dev.hearsay.testkit.simulation.Networks.peersOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * A channel of three nodes of one organization, optionally with nodes of another one, and two
 * scripted peers with links to the target. Invalid messages are rejected with a reason; after each
 * test the channel still delivers blocks.
 */
class SimulatedChannelFixture {

  static final ChannelId CHANNEL = SimulatedChannel.CHANNEL;

  private static final Duration FORMATION = Duration.ofSeconds(30);
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  final Simulation simulation;
  final List<SimulatedNode> nodes;
  final List<SimulatedNode> foreigners;
  final SimulatedNode publisher;
  final SimulatedNode target;
  final SimulatedNode observer;
  final SimulatedChannel channel;
  final ScriptedMessages messages;

  /** A peer of the organization of the three nodes. */
  final ScriptedPeer mallory;

  /** A peer of another organization that the nodes trust. */
  final ScriptedPeer foreignPeer;

  /** The number of the block that is published after each test. */
  long lastBlock = 77;

  private long aliveMessages;

  /** A channel of one organization. */
  SimulatedChannelFixture() {
    this(SimulationSettings.of(3), 0);
  }

  /**
   * A channel with other settings.
   *
   * @param foreignMembers how many nodes of another organization are in the channel; 0 for a
   *     channel without that organization
   */
  SimulatedChannelFixture(SimulationSettings settings, int foreignMembers) {
    simulation = Networks.empty(settings);
    nodes = Networks.organization(simulation, ORG1, 3);
    foreigners =
        foreignMembers == 0 ? List.of() : Networks.organization(simulation, ORG2, foreignMembers);
    publisher = nodes.get(0);
    target = nodes.get(1);
    observer = nodes.get(2);
    List<SimulatedNode> members = new ArrayList<>(nodes);
    members.addAll(foreigners);
    channel = SimulatedChannel.join(simulation, members);
    messages = new ScriptedMessages(simulation, CHANNEL);
    mallory = peer("mallory", ORG1);
    foreignPeer = peer("foreignPeer", ORG2);
  }

  final ScriptedPeer peer(String name, OrgId org) {
    return new ScriptedPeer(
        simulation, name, simulation.authority().newIdentity(org, name, Instant.MAX));
  }

  @BeforeEach
  void formAChannel() {
    await(channel::isFormed, FORMATION);
    mallory.connect(target);
    foreignPeer.connect(target);
  }

  @AfterEach
  void channelStillDeliversBlocks() {
    channel.publish(publisher, lastBlock);
    await(() -> blocksAt(target).contains(lastBlock));
    await(() -> blocksAt(observer).contains(lastBlock));
    nodes.forEach(node -> assertThat(blocksAt(node)).doesNotHaveDuplicates());
  }

  final void await(BooleanSupplier condition) {
    await(condition, TIMEOUT);
  }

  private void await(BooleanSupplier condition, Duration limit) {
    assertThat(simulation.runUntil(condition, limit)).isPresent();
  }

  // ---- messages of scripted peers

  static PkiId idOf(ScriptedPeer peer) {
    return peer.identity().pkiId();
  }

  /** Sends an alive message of {@code peer} that is newer than all before. */
  final void sendAlive(ScriptedPeer peer) {
    aliveMessages++;
    sendSigned(peer, ScriptedMessages.alive(idOf(peer), 1, aliveMessages));
  }

  /** Makes {@code peer} a member that is alive and in the channel. */
  final void becomeMember(ScriptedPeer peer) {
    sendAlive(peer);
    sendSigned(peer, messages.stateInfo(idOf(peer)));
    assertThat(peersOf(target)).contains(idOf(peer));
  }

  static void sendSigned(ScriptedPeer peer, GossipMessage message) {
    peer.send(peer.sign(message).envelope());
  }

  // ---- nodes

  /** Gives a node a command, and waits for the reply. */
  final Reply execute(SimulatedNode node, Command command) {
    long ticket = node.command(command);
    await(() -> node.replies().to(ticket).isPresent());
    return node.replies().to(ticket).orElseThrow();
  }

  /** The reasons for which a node rejected messages of {@code source}, in order. */
  static List<Rejection> rejections(SimulatedNode node, PkiId source) {
    return events(node, GossipEvent.Rejected.class).stream()
        .filter(rejected -> rejected.source().equals(source.toString()))
        .map(GossipEvent.Rejected::reason)
        .toList();
  }

  /** Checks the reasons of all rejections of {@code peer}, and that its link is still up. */
  final void assertRejected(ScriptedPeer peer, Rejection... reasons) {
    assertThat(rejections(target, idOf(peer))).containsExactly(reasons);
    assertThat(peer.isConnected()).isTrue();
  }
}
