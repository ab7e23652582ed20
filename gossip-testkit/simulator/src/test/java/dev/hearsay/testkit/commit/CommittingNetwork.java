// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Output;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.testkit.commit.OrderedChain.Kind;
import dev.hearsay.testkit.simulation.BlockContent;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationListener;
import dev.hearsay.testkit.simulation.SimulationSettings;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/** Nodes that commit the blocks of one chain. Each test decides when and how each node starts. */
final class CommittingNetwork {

  static final OrgId ORG1 = new OrgId("Org1MSP");
  static final OrgId ORG2 = new OrgId("Org2MSP");

  final Simulation simulation;
  final OrderedChain chain;

  /** The disk speed of the nodes that are added from now on. */
  Duration writeKibibyte = Duration.ZERO;

  private final Map<String, SimulatedCommitter> committers = new LinkedHashMap<>();
  private CommitObserver observer;

  /**
   * Creates a channel with no nodes.
   *
   * @param omitsSecond whether the genesis block leaves out {@link #ORG2}
   */
  CommittingNetwork(boolean omitsSecond) {
    this(omitsSecond, SimulationSettings.of(1), new CommitObserver() {});
  }

  CommittingNetwork(boolean omitsSecond, SimulationSettings settings, CommitObserver observer) {
    this(List.of(ORG1, ORG2), omitsSecond, settings, observer);
  }

  /** The organizations' anchor peers are called "leader1", "leader2" and so on. */
  CommittingNetwork(
      List<OrgId> orgs, boolean omitsSecond, SimulationSettings settings, CommitObserver observer) {
    this.observer = observer;
    simulation = new Simulation(settings, new ProtobufCodec(), orgs);
    Map<OrgId, List<Endpoint>> anchors = new LinkedHashMap<>();
    for (OrgId org : orgs) {
      anchors.put(org, List.of(Simulation.externalEndpoint("leader" + (anchors.size() + 1))));
    }
    chain =
        new OrderedChain(simulation.authority(), ChannelId.of("mychannel"), anchors, omitsSecond);
    simulation.listen(
        new SimulationListener() {
          @Override
          public void told(SimulatedNode node, Output output) {
            committerOf(node).ifPresent(committer -> committer.told(output));
          }

          @Override
          public void stopped(SimulatedNode node) {
            committerOf(node).ifPresent(SimulatedCommitter::stopped);
          }
        });
  }

  private Optional<SimulatedCommitter> committerOf(SimulatedNode node) {
    return Optional.ofNullable(committers.get(node.name()));
  }

  /** Replaces the observer of the nodes that are added from now on. */
  void observeWith(CommitObserver other) {
    observer = other;
  }

  /** Adds a stopped node. It may contact the orderers if its name starts with "leader". */
  SimulatedCommitter add(String name, OrgId org) {
    return add(name, org, name.startsWith("leader") ? Leadership.STATIC : Leadership.NONE);
  }

  SimulatedCommitter add(String name, OrgId org, Leadership leadership) {
    SimulatedHost host =
        new SimulatedHost(
            simulation.add(name, org),
            new HeapLimits(1L << 40),
            new SimulatedHost.Speed(Duration.ZERO, writeKibibyte, Duration.ZERO));
    SimulatedCommitter committer =
        new SimulatedCommitter(simulation, host, chain, leadership, observer);
    committers.put(name, committer);
    return committer;
  }

  /** Starts a node and its ledger. */
  SimulatedCommitter start(SimulatedCommitter committer) {
    start(committer.node());
    committer.start();
    return committer;
  }

  /** Starts a node, with all running nodes of its organization as bootstrap peers. */
  void start(SimulatedNode node) {
    List<SimulatedNode> others =
        simulation.nodes().stream()
            .filter(other -> other.isRunning() && other.org().equals(node.org()))
            .toList();
    node.start();
    others.forEach(other -> simulation.bootstrap(node, other));
  }

  /** Starts a node that joins with the genesis block. */
  SimulatedCommitter startAtGenesis(String name, OrgId org) {
    return start(add(name, org));
  }

  /** Starts a node that joins with the latest configuration block. */
  SimulatedCommitter startAtLatest(String name, OrgId org) {
    SimulatedCommitter committer = add(name, org);
    committer.replaceDisk();
    return start(committer);
  }

  void order(Kind... kinds) {
    for (Kind kind : kinds) {
      chain.add(kind, BlockContent.random(10));
    }
    committers.values().forEach(SimulatedCommitter::ordered);
  }

  void order(int count, int bytes) {
    for (int i = 0; i < count; i++) {
      chain.add(Kind.TRANSACTIONS, BlockContent.random(bytes));
    }
    order();
  }

  /** Changes what a running node reads from its ledger when a peer asks for an old block. */
  void serve(SimulatedCommitter committer, BlockReader reader) {
    simulation.run(Duration.ofMillis(10)); // Lets a node that has just started set its own reader.
    committer.node().serveBlocks(chain.channel(), reader);
  }

  /** Asks peers for a range of blocks, whatever height they claim. */
  void request(SimulatedNode from, List<SimulatedNode> peers, long first, long last) {
    Content range = new Content.RemoteStateRequest(first, last);
    GossipMessage request = new GossipMessage(1, chain.channel(), TagRules.tagFor(range), range);
    List<PeerAddress> all =
        peers.stream()
            .map(peer ->
                new PeerAddress(
                    peer.pkiId(),
                    peer.org().equals(from.org())
                        ? peer.self().internalEndpoint()
                        : peer.self().externalEndpoint()))
            .toList();
    from.command(
        new Command.Send(
            chain.channel(), simulation.unsigned(request).envelope(), Lane.of(range), all));
  }

  /** Runs until a condition holds, and returns how long that took. */
  Duration await(BooleanSupplier condition) {
    return simulation
        .runUntil(condition, Duration.ofMinutes(10))
        .orElseThrow(() -> new AssertionError("the condition never held"));
  }

  Duration awaitHeight(SimulatedCommitter committer) {
    return await(() -> committer.disk().durableHeight() == chain.newest() + 1);
  }

  /** Runs until a ledger has every block, and checks the blocks. Returns how long that took. */
  Duration awaitWholeChain(SimulatedCommitter committer) {
    Duration took =
        awaitHeight(committer)
            .plus(
                await(() ->
                    committer.committer().orElseThrow().firstStored().equals(OptionalLong.of(0))));
    for (long number = 0; number <= chain.newest(); number++) {
      assertThat(committer.disk().read(number)).isEqualTo(chain.block(number));
    }
    return took;
  }
}
