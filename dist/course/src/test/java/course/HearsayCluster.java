// SPDX-License-Identifier: Apache-2.0
package course;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Interest;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.DataMessage;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs Hearsay's production nodes with their default settings. Each value is a small block. */
final class HearsayCluster extends Cluster implements SimulationListener {
  private static final ChannelId CHANNEL = ChannelId.of("course");

  private final boolean countsOnlyPushes;
  private final List<SimulatedNode> nodes = simulation.nodes();
  private final List<PkiId> ids = nodes.stream().map(SimulatedNode::pkiId).toList();

  HearsayCluster(Run run, boolean countsOnlyPushes) {
    super(CourseNetwork.of(NODES, 1, NodeSettings.defaults()), run);
    this.countsOnlyPushes = countsOnlyPushes;
    ChannelConfig config =
        new ChannelConfig(
            CHANNEL,
            1,
            organization(nodes.getFirst().org()),
            organization(new OrgId("OrdererMSP")));
    for (SimulatedNode node : nodes) {
      node.command(new Command.JoinChannel(config));
      node.command(new Command.Subscribe(1, new Interest(List.of(DataMessage.class), CHANNEL)));
    }
    simulation.run(Duration.ofSeconds(10));
    simulation.listen(this);
  }

  private static List<Organization> organization(OrgId org) {
    return List.of(new Organization(org, Bytes.EMPTY, List.of(), List.of()));
  }

  @Override
  long millis() {
    return simulation.elapsed().toMillis();
  }

  @Override
  void publish(int node, int index) {
    Bytes block = simulation.authority().newBlock(CHANNEL, index + 1, Bytes.utf8("value"));
    nodes.get(node).command(simulation.gossip(CHANNEL, index + 1, block));
  }

  @Override
  Runnable pause(int node) {
    return nodes.get(node).pause();
  }

  @Override
  Set<Integer> suspects(int node) {
    return nodes.get(node).view().dead().stream()
        .map(member -> ids.indexOf(member.pkiId()))
        .collect(Collectors.toSet());
  }

  @Override
  public void sent(SentMessage message) {
    if (!countsOnlyPushes || message.content() instanceof DataMessage) {
      sent[nodes.indexOf(message.sender())]++;
    }
  }

  @Override
  public void delivered(SimulatedNode node, long subscription, ChannelMessage message) {
    if (message.content() instanceof DataMessage block) {
      delivered(nodes.indexOf(node), (int) block.payload().number() - 1);
    }
  }
}
