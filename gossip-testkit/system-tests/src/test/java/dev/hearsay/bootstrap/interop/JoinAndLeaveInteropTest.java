// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.Cli;
import dev.hearsay.bootstrap.interop.HearsayPeer.Role;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.fixtures.process.CommandResult;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Tests that Fabric peers follow a node's join and leave commands, even if the node is killed. */
class JoinAndLeaveInteropTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @FabricTest
  void nodeJoinsLeavesAndRejoinsAcrossKills(FabricNetwork network) throws InterruptedException {
    List<FabricPeer> observers = List.of(network.peer(1, 0), network.peer(2, 1));
    String genesis = network.genesis().toString();
    String channel = FabricNetwork.CHANNEL.toString();
    try (HearsayPeer node =
            HearsayPeer.in(network, Role.STATIC_LEADER, List.of(network.peer(1, 0).endpoint()));
        ChildProcess process = node.process(Cli.process())) {
      network.addBlocks(3);
      start(process, node);
      assertThat(run(node, "channel", "join", genesis).out()).contains(channel + ": joined");
      network.awaitHeightOf(node);
      await("the node reaches an orderer")
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(run(node, "channels").out()).contains("receives its blocks from orderer"));

      process.kill();
      network.addBlocks(2);
      start(process, node);
      network.awaitHeightOf(node);

      assertThat(run(node, "channel", "leave", channel).out()).contains(channel + ": left");
      for (FabricPeer peer : observers) {
        await("Fabric no longer lists the node")
            .atMost(TIMEOUT)
            .untilAsserted(
                () -> assertThat(peer.members()).isNotEmpty().doesNotContainKey(node.endpoint()));
      }
      network.addBlocks(2);
      assertThat(run(node, "channel", "join", genesis).exitCode()).isZero();
      network.awaitHeightOf(node);

      assertThat(run(node, "channel", "leave", channel).exitCode()).isZero();
      process.kill();
      network.addBlocks(2);
      start(process, node);
      assertThat(run(node, "channels").out()).doesNotContain(channel);

      assertThat(run(node, "channel", "join", genesis).exitCode()).isZero();
      network.awaitHeightOf(node);
      assertThat(node.lastHash()).isEqualTo(network.peer(1, 0).lastHash(FabricNetwork.CHANNEL));
      assertThat(run(node, "channels").out()).contains("is stored starting at block 0");
    }
  }

  private static void start(ChildProcess process, HearsayPeer node) {
    process.start();
    await("the admin API responds")
        .atMost(TIMEOUT)
        .until(() -> run(node, "status").exitCode() == 0);
  }

  private static CommandResult run(HearsayPeer node, String... command) {
    return Cli.run(
        Stream.concat(Stream.of(command), Stream.of("--admin", node.admin().text())).toList());
  }
}
