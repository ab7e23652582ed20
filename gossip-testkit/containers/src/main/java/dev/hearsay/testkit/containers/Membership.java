// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.domain.id.Endpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.MountableFile;

/**
 * Everything a node needs to join a network.
 *
 * @param node the node's names and endpoints
 * @param keys the node's keys and certificates
 * @param admin the administrator of the node's organization
 * @param bootstrap the internal endpoints of the other nodes in the organization
 * @param channel the channel and its genesis block
 * @param ordered whether blocks come from an orderer, in which case each organization elects a
 *     leader to fetch them
 * @param aliveInterval the heartbeat interval of the network's nodes
 */
record Membership(
    NodeAddresses node,
    Member keys,
    Member admin,
    List<Endpoint> bootstrap,
    ChannelOrderer channel,
    boolean ordered,
    Duration aliveInterval) {

  /** The configuration directory in Fabric images. */
  static final String FOLDER = "/etc/hyperledger/fabric/";

  /**
   * The directory of the node's MSP. It is not Fabric's default, {@code msp}, because the official
   * Fabric 2.5 images have a sample MSP there, and Docker would merge the two.
   */
  static final String MSP = FOLDER + "member/msp";

  /**
   * The permissions of the files that are copied into a container. Not all programs run as root, so
   * the files must be readable by other users.
   */
  static final int READABLE = 0755;

  /** The ratio of Fabric's default expiration timeout to its default heartbeat interval. */
  private static final int INTERVALS_UNTIL_EXPIRATION = 5;

  private static final String GOSSIP = "CORE_PEER_GOSSIP_";

  Duration expiration() {
    return aliveInterval.multipliedBy(INTERVALS_UNTIL_EXPIRATION);
  }

  /**
   * Sets the environment variables of a Fabric peer. Timing and leadership settings that the
   * container already has are kept.
   */
  void setVariables(GenericContainer<?> container) {
    container.addEnv("CORE_PEER_ID", node.name());
    container.addEnv("CORE_PEER_LOCALMSPID", node.mspId());
    container.addEnv(GOSSIP + "ENDPOINT", node.internalEndpoint().text());
    container.addEnv(GOSSIP + "EXTERNALENDPOINT", node.externalEndpoint().text());
    container.addEnv(
        GOSSIP + "BOOTSTRAP",
        bootstrap.stream().map(Endpoint::text).collect(Collectors.joining(" ")));
    Map<String, String> defaults = timesAndRoles();
    defaults.keySet().removeAll(container.getEnvMap().keySet());
    defaults.forEach(container::addEnv);
  }

  private Map<String, String> timesAndRoles() {
    Map<String, String> variables = new LinkedHashMap<>();
    variables.put(GOSSIP + "ALIVETIMEINTERVAL", text(aliveInterval));
    variables.put(GOSSIP + "ALIVEEXPIRATIONTIMEOUT", text(expiration()));
    variables.put(GOSSIP + "RECONNECTINTERVAL", text(aliveInterval));
    variables.put(GOSSIP + "ORGLEADER", "false");
    if (ordered) {
      variables.put(GOSSIP + "USELEADERELECTION", "true");
      variables.put(GOSSIP + "ELECTION_STARTUPGRACEPERIOD", text(aliveInterval.multipliedBy(2)));
      variables.put(GOSSIP + "ELECTION_LEADERALIVETHRESHOLD", text(expiration()));
      variables.put(GOSSIP + "ELECTION_LEADERELECTIONDURATION", text(aliveInterval));
      variables.put("CORE_PEER_DELIVERYCLIENT_BLOCKGOSSIPENABLED", "true");
    }
    return variables;
  }

  private static String text(Duration duration) {
    return duration.toMillis() + "ms";
  }

  /**
   * Copies the keys and the genesis block to where Fabric programs expect them, and sets the
   * environment variables that point to the keys.
   */
  void copyFiles(GenericContainer<?> container) {
    copy(container, keys.mspFolder(), MSP);
    // For programs that ignore CORE_PEER_MSPCONFIGPATH.
    copy(container, keys.mspFolder(), FOLDER + "msp");
    copy(container, keys.tlsFolder(), FOLDER + "tls");
    copy(container, admin.mspFolder(), FOLDER + "admin/msp");
    copy(container, channel.genesisBlock(), genesisBlockInContainer());
    container.addEnv("CORE_PEER_MSPCONFIGPATH", MSP);
    container.addEnv("CORE_PEER_TLS_ENABLED", "true");
    container.addEnv("CORE_PEER_TLS_CERT_FILE", FOLDER + "tls/server.crt");
    container.addEnv("CORE_PEER_TLS_KEY_FILE", FOLDER + "tls/server.key");
    container.addEnv("CORE_PEER_TLS_ROOTCERT_FILE", FOLDER + "tls/ca.crt");
    if (ordered) {
      copy(container, channel.tlsAuthority(), FOLDER + "orderer-ca.crt");
      container.addEnv("ORDERER_ADDRESS", NodeAddresses.ORDERER.externalEndpoint().text());
      container.addEnv("ORDERER_TLS_ROOTCERT_FILE", FOLDER + "orderer-ca.crt");
    }
  }

  /** Returns the path to which {@link #copyFiles} copies the genesis block. */
  String genesisBlockInContainer() {
    return FOLDER + channel.name() + ".block";
  }

  /**
   * Arranges for a file or directory to be copied into the container when the container starts. If
   * an earlier network scheduled a copy to the same target, this copy replaces it.
   */
  @SuppressWarnings("deprecation") // There is no other way to cancel a pending copy.
  static void copy(GenericContainer<?> container, Path file, String target) {
    container.getCopyToFileContainerPathMap().values().remove(target);
    container.withCopyFileToContainer(MountableFile.forHostPath(file, READABLE), target);
  }
}
