// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.domain.id.PkiId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.utility.DockerImageName;

/**
 * A Hyperledger Fabric peer for use with {@link HearsayNetwork#withPeer}. It joins the network's
 * channel during startup. Configure it with environment variables such as {@code
 * FABRIC_LOGGING_SPEC}. The peer does not run any chaincode, so it marks the test's transactions as
 * invalid, but it still stores the blocks that contain them.
 *
 * <p>A client application in the test process connects to {@link #getAddress}, trusts {@link
 * #getTlsAuthority}, and identifies itself with {@link #getMspId}, {@link #getClientCertificate}
 * and {@link #getClientKey}. These methods throw an {@link IllegalStateException} until the peer's
 * network has started.
 */
public final class FabricPeerContainer extends NodeContainer<FabricPeerContainer> {
  private static final String SERVING = "Started peer with ID";

  private String networkChannel = "";
  private String genesisBlock = "";
  private @Nullable PkiId pkiId;
  private @Nullable ClientAccess access;

  /**
   * Creates a peer without starting it.
   *
   * @param image the image name, such as {@code hyperledger/fabric-peer:3.1.6}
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
    withEnv("CORE_PEER_GATEWAY_ENABLED", "true");
    // State transfer is the only way for a non-leader peer to get the blocks it missed.
    withEnv("CORE_PEER_GOSSIP_STATE_ENABLED", "true");
    withEnv("CORE_PEER_GOSSIP_STATE_CHECKINTERVAL", "2s");
    withEnv("CORE_PEER_GOSSIP_MEMBERSHIPTRACKERINTERVAL", "1s");
  }

  @Override
  void join(NodeSetup setup, Enrollment enrollment) {
    setup.setVariables(enrollment);
    setup.copyFiles(enrollment);
    networkChannel = setup.channel().name();
    genesisBlock = setup.genesisBlockInContainer();
    pkiId = setup.fabricPkiId();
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
            Map.of("CORE_PEER_MSPCONFIGPATH", NodeSetup.FOLDER + "admin/msp"),
            List.of("peer", "channel", "join", "-b", genesisBlock));
    if (result.getExitCode() != 0) {
      throw new ContainerLaunchException("cannot join the channel: " + result.getStderr().strip());
    }
  }

  void setClientAccess(ClientAccess access) {
    this.access = access;
  }

  private ClientAccess access() {
    if (access == null) {
      throw new IllegalStateException(
          "this peer has no address or keys yet: pass it to HearsayNetwork.withPeer, and start the"
              + " network");
    }
    return access;
  }

  /**
   * Returns the peer's address, as {@code host:port}, for clients on the test host. The address
   * stays the same when the peer restarts. {@link HearsayNetwork#isolate} and {@code
   * HearsayNetwork.slow} affect its connections.
   */
  public String getAddress() {
    return access().address();
  }

  /**
   * Returns a PEM file with the certificate of the peer's TLS CA. The peer's certificate is valid
   * for {@link #getAddress}, so clients do not need to override the host name.
   */
  public Path getTlsAuthority() {
    return access().tlsAuthority();
  }

  /** Returns the MSP ID of the peer's organization. */
  public String getMspId() {
    return access().identity().mspId();
  }

  /**
   * Returns a PEM file with the certificate of a user in the peer's organization. The user has the
   * role {@code client} and is not an administrator.
   */
  public Path getClientCertificate() {
    return access().identity().certificate();
  }

  /** Returns a PEM file with the PKCS #8 private key for {@link #getClientCertificate}. */
  public Path getClientKey() {
    return access().identity().key();
  }

  @Override
  public long height(String channel) throws IOException {
    return height("ledger_blockchain_height", channel, Set.of(networkChannel));
  }

  @Override
  Optional<PkiId> pkiId() {
    return Optional.ofNullable(pkiId);
  }

  /** A Fabric peer reports only whether it is the leader itself, and only if it was elected. */
  @Override
  Optional<String> leader(String channel) throws IOException {
    boolean leads =
        Boolean.parseBoolean(getEnvMap().get("CORE_PEER_GOSSIP_ORGLEADER"))
            || findMetric(Scrape.series("gossip_leader_election_leader", channel)).orElse(0) > 0;
    return leads ? Optional.of(getNodeName()) : Optional.empty();
  }

  /**
   * Compares only the number of members, because a Fabric peer does not list them. Members outside
   * the test network should be ignored, but the peer's count includes them.
   */
  @Override
  Optional<String> compareMembers(Set<String> reachable, Map<PkiId, String> network)
      throws IOException {
    String series = Scrape.series("gossip_membership_total_peers_known", networkChannel);
    int members = (int) findMetric(series).orElse(0);
    return members >= reachable.size()
        ? Optional.empty()
        : Optional.of("has %s live members instead of %s".formatted(members, reachable));
  }
}
