// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.wire.ProtobufCodec;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Networks for tests. */
public final class Networks {

  public static final OrgId ORG1 = new OrgId("Org1MSP");
  public static final OrgId ORG2 = new OrgId("Org2MSP");

  private Networks() {}

  public static Simulation empty(long seed) {
    return empty(SimulationSettings.of(seed));
  }

  static Simulation empty(SimulationSettings settings) {
    return new Simulation(settings, new ProtobufCodec(), List.of(ORG1, ORG2));
  }

  /** Default settings with another push. */
  static NodeSettings pushing(PushSettings push) {
    return NodeSettings.defaults().with(push);
  }

  /**
   * Starts {@code count} nodes of {@code org}, the first of which is the others' bootstrap peer.
   */
  static List<SimulatedNode> organization(Simulation simulation, OrgId org, int count) {
    String prefix = org.mspId().substring(0, 4).toLowerCase(java.util.Locale.ROOT) + "-peer";
    for (int i = 0; i < count; i++) {
      SimulatedNode node = simulation.add(prefix + i, org);
      node.start();
    }
    List<SimulatedNode> members =
        simulation.nodes().stream().filter(node -> node.org().equals(org)).toList();
    for (SimulatedNode node : members.subList(1, members.size())) {
      simulation.bootstrap(node, members.getFirst());
    }
    return members;
  }

  /** Makes the first node of each organization an anchor peer of the other. */
  static void connectOrganizations(
      List<SimulatedNode> one, List<SimulatedNode> other, Simulation simulation) {
    one.forEach(node -> simulation.anchor(node, other.getFirst()));
    other.forEach(node -> simulation.anchor(node, one.getFirst()));
  }

  /** Whether each running node sees exactly the other running nodes. */
  static boolean seeEachOther(List<SimulatedNode> nodes) {
    List<SimulatedNode> living = nodes.stream().filter(SimulatedNode::isRunning).toList();
    Set<PkiId> all = new TreeSet<>();
    living.forEach(node -> all.add(node.pkiId()));
    for (SimulatedNode node : living) {
      Set<PkiId> expected = new TreeSet<>(all);
      expected.remove(node.pkiId());
      if (!alive(node).equals(expected)) {
        return false;
      }
    }
    return true;
  }

  public static Set<PkiId> alive(SimulatedNode node) {
    return ids(node.view().alive());
  }

  static Set<PkiId> dead(SimulatedNode node) {
    return ids(node.view().dead());
  }

  public static <E extends GossipEvent> List<E> events(SimulatedNode node, Class<E> kind) {
    return node.events().stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /** The reasons for all rejections at a node, in order. */
  public static List<Rejection> rejections(SimulatedNode node) {
    return events(node, GossipEvent.Rejected.class).stream()
        .map(GossipEvent.Rejected::reason)
        .toList();
  }

  /** The numbers of the blocks that a node delivered, in order and across restarts. */
  public static List<Long> blocksAt(SimulatedNode node) {
    return blocksAt(node, SimulatedChannel.CHANNEL);
  }

  static List<Long> blocksAt(SimulatedNode node, ChannelId channel) {
    return node.replies().delivered().stream()
        .filter(message -> message.channel().equals(channel))
        .filter(message -> message.content() instanceof Content.DataMessage)
        .map(message -> ((Content.DataMessage) message.content()).payload().number())
        .toList();
  }

  /** The peers of the channel that a node knows. */
  public static List<PkiId> peersOf(SimulatedNode node) {
    return peersOf(node, SimulatedChannel.CHANNEL);
  }

  static List<PkiId> peersOf(SimulatedNode node, ChannelId channel) {
    return node.view().channel(channel).stream()
        .flatMap(view -> view.peers().stream())
        .map(peer -> peer.member().pkiId())
        .toList();
  }

  /** The ledger height that {@code observer} knows for a peer, or 0 if it knows none. */
  static long heightAt(SimulatedNode observer, ChannelId channel, PkiId peer) {
    return observer.view().channel(channel).stream()
        .flatMap(view -> view.peers().stream())
        .filter(listed -> listed.member().pkiId().equals(peer))
        .mapToLong(listed -> listed.properties().ledgerHeight())
        .sum();
  }

  /** Separates a node from all other nodes. */
  static void isolate(Simulation simulation, SimulatedNode isolated) {
    simulation.nodes().stream()
        .filter(node -> !node.equals(isolated))
        .forEach(node -> simulation.network().separate(isolated.name(), node.name()));
  }

  private static Set<PkiId> ids(List<NetworkMember> members) {
    Set<PkiId> ids = new TreeSet<>();
    members.forEach(member -> ids.add(member.pkiId()));
    return ids;
  }
}
