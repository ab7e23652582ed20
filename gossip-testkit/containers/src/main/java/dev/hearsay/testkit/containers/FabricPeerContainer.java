// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.utility.DockerImageName;

/**
 * A Hyperledger Fabric peer for use with {@link HearsayNetwork#withPeer}. It joins the network's
 * channel during startup. Configure it with environment variables such as {@code
 * FABRIC_LOGGING_SPEC}. The peer does not run any chaincode, so it marks the test's transactions as
 * invalid, but it still stores the blocks that contain them.
 */
public final class FabricPeerContainer extends NodeContainer<FabricPeerContainer> {
  private static final String SERVING = "Started peer with ID";

  private String genesisBlock = "";

  /**
   * Creates a peer without starting it.
   *
   * @param image the image name, such as {@code hyperledger/fabric-peer:3.1.5}
   */
  public FabricPeerContainer(String image) {
    this(DockerImageName.parse(image));
  }

  /** Creates a peer from the given image, without starting it. */
  public FabricPeerContainer(DockerImageName image) {
    super(image, SERVING, HearsayContainer.PEER_PORT);
    withEnv("CORE_PEER_ADDRESS", "localhost:" + HearsayContainer.PEER_PORT);
    withEnv("CORE_PEER_LISTENADDRESS", "0.0.0.0:" + HearsayContainer.PEER_PORT);
    withEnv("CORE_OPERATIONS_LISTENADDRESS", "0.0.0.0:" + METRICS_PORT);
    withEnv("CORE_METRICS_PROVIDER", "prometheus");
    // State transfer is the only way for a non-leader peer to get the blocks it missed.
    withEnv("CORE_PEER_GOSSIP_STATE_ENABLED", "true");
    withEnv("CORE_PEER_GOSSIP_STATE_CHECKINTERVAL", "2s");
    withEnv("CORE_PEER_GOSSIP_MEMBERSHIPTRACKERINTERVAL", "1s");
  }

  @Override
  void join(Membership place) {
    place.copyFiles(this);
    genesisBlock = place.genesisBlockInContainer();
  }

  @Override
  public void start() {
    requireNetwork("withPeer");
    super.start();
  }

  @Override
  void joinChannel() {
    ExecResult result =
        execute(
            Map.of("CORE_PEER_MSPCONFIGPATH", Membership.FOLDER + "admin/msp"),
            List.of("peer", "channel", "join", "-b", genesisBlock));
    if (result.getExitCode() != 0) {
      throw new ContainerLaunchException("cannot join the channel: " + result.getStderr().strip());
    }
  }

  @Override
  public long height(String channel) throws IOException {
    return (long) metric("ledger_blockchain_height{channel=\"" + channel + "\"}");
  }

  /**
   * Compares only the number of members, because a Fabric peer does not report their names. Members
   * outside the test network should be ignored, but the peer's count includes them.
   */
  @Override
  Optional<String> compareMembers(Set<String> reachable, Set<String> network) throws IOException {
    int members = (int) metrics("gossip_membership_total_peers_known").max().orElse(0);
    return members >= reachable.size()
        ? Optional.empty()
        : Optional.of("has %s live members instead of %s".formatted(members, reachable));
  }
}
