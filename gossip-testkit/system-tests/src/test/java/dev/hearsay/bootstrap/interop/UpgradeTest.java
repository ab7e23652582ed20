// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static dev.hearsay.bootstrap.interop.FabricNetwork.CHANNEL;
import static dev.hearsay.bootstrap.interop.RollingUpgrade.LARGE_BLOCK_BYTES;
import static dev.hearsay.bootstrap.interop.RollingUpgrade.NODES;
import static dev.hearsay.bootstrap.interop.RollingUpgrade.SMALL_BLOCK_BYTES;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.interop.HearsayPeer.Role;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.ledger.peer.ChannelFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a {@link RollingUpgrade} of a network that has no Fabric peers. */
@Tag("upgrade")
class UpgradeTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private static final Map<String, String> SHORT_INTERVALS =
      Map.of(
          "CORE_PEER_GOSSIP_ALIVETIMEINTERVAL", "1s",
          "CORE_PEER_GOSSIP_ALIVEEXPIRATIONTIMEOUT", "10s",
          "CORE_PEER_GOSSIP_RECONNECTINTERVAL", "1s",
          "CORE_PEER_GOSSIP_PUBLISHSTATEINFOINTERVAL", "500ms",
          "CORE_PEER_GOSSIP_REQUESTSTATEINFOINTERVAL", "500ms");

  /** Blocks of this size are split into parts, but take little CPU time. */
  private static final int MEDIUM_BLOCK_BYTES = 100_000;

  @Test
  @Tag("upgrade-quick")
  void blocksInPartsReachEveryNodeOverTcp() throws InterruptedException {
    upgrade("tcp", MEDIUM_BLOCK_BYTES);
  }

  @ParameterizedTest(name = "over {0} with blocks of {1} bytes")
  @CsvSource({
    "tcp, " + SMALL_BLOCK_BYTES,
    "tcp, " + LARGE_BLOCK_BYTES,
    "grpc, " + SMALL_BLOCK_BYTES,
    "grpc, " + LARGE_BLOCK_BYTES
  })
  void blocksReachEveryNode(String transport, int blockBytes) throws InterruptedException {
    upgrade(transport, blockBytes);
  }

  private static void upgrade(String transport, int blockBytes) throws InterruptedException {
    Release.assumePreviousIsBuilt();
    LeftoverProcesses.endAll();
    Path directory =
        NetworkPerClass.emptyFolder("UpgradeTest-%s-%s".formatted(transport, blockBytes));
    SampleNetwork network = new SampleNetwork(directory, NODES);
    String channel = network.channel(CHANNEL.toString(), network.firstOrgInChannel());
    Path genesis = ChannelFile.named("--channel", channel, SignatureProvider::hashNamed).file();
    List<HearsayPeer> nodes = new ArrayList<>();
    for (int i = 0; i < NODES; i++) {
      List<Endpoint> bootstrap = nodes.stream().map(HearsayPeer::endpoint).toList();
      nodes.add(
          HearsayPeer.in(network.firstOrg(), genesis, network.peer(i), Role.FOLLOWER, bootstrap));
    }
    Map<String, String> settings = new HashMap<>(SHORT_INTERVALS);
    settings.put("CORE_HEARSAY_TRANSPORT", transport);
    BlockMaker orderer =
        BlockMaker.open("OrdererMSP", network.orderer().resolveSibling(""), genesis);

    try (RollingUpgrade upgrade = new RollingUpgrade(nodes, genesis, settings)) {
      upgrade.run(new Publisher(upgrade, nodes, orderer, blockBytes));
    }
  }

  /** Publishes blocks through the nodes' admin API. */
  private static final class Publisher implements RollingUpgrade.Traffic {
    private final RollingUpgrade upgrade;
    private final List<HearsayPeer> nodes;
    private final BlockMaker orderer;
    private final int blockBytes;
    private long height = 1;

    Publisher(RollingUpgrade upgrade, List<HearsayPeer> nodes, BlockMaker orderer, int blockBytes) {
      this.upgrade = upgrade;
      this.nodes = nodes;
      this.orderer = orderer;
      this.blockBytes = blockBytes;
    }

    @Override
    public void addBlock(HearsayPeer node) throws InterruptedException {
      node.publish(orderer.next(TransactionSender.content(height, blockBytes)).serialized());
      height++;
    }

    @Override
    public long height() {
      return height;
    }

    /**
     * Pulls would hide a broken push, so each node must push a block to all other nodes. This can
     * take several blocks, because a pull can overtake a push.
     */
    @Override
    public void check() {
      for (HearsayPeer source : nodes) {
        await(source.member().name() + " pushes a block to all other nodes")
            .atMost(TIMEOUT)
            .pollInSameThread()
            .until(() -> {
              String pushed = "block " + height + " pushed";
              addBlock(source);
              upgrade.awaitHeight(source.member().name() + " publishes", height);
              return nodes.stream()
                  .filter(node -> !node.equals(source))
                  .noneMatch(node -> upgrade.log(node).linesWith(pushed).isEmpty());
            });
      }
    }
  }
}
