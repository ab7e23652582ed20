// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The keys, files and settings that a node needs to join a network. A container receives them as
 * files and environment variables, and a node on the test host through {@link MemberSettings}.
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
record NodeSetup(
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

  /** The ratio of Fabric's default expiration timeout to its default heartbeat interval. */
  private static final int INTERVALS_UNTIL_EXPIRATION = 5;

  private static final String GOSSIP = "CORE_PEER_GOSSIP_";

  Duration expiration() {
    return aliveInterval.multipliedBy(INTERVALS_UNTIL_EXPIRATION);
  }

  /** Returns the PKI-ID that a Fabric peer with these keys has. */
  PkiId fabricPkiId() {
    CryptoSettings msp = CryptoSettings.of(keys.mspFolder(), node.mspId());
    return BcCrypto.open(msp, SignatureProvider.select(ProviderPreference.AUTO), Instant.now())
        .service()
        .self()
        .pkiId();
  }

  /** Sets the environment variables of a Fabric peer. */
  void setVariables(Enrollment container) {
    container.set("CORE_PEER_ID", node.name());
    container.set("CORE_PEER_LOCALMSPID", node.mspId());
    container.set(GOSSIP + "ENDPOINT", node.internalEndpoint().text());
    container.set(GOSSIP + "EXTERNALENDPOINT", node.externalEndpoint().text());
    container.set(
        GOSSIP + "BOOTSTRAP",
        bootstrap.stream().map(Endpoint::text).collect(Collectors.joining(" ")));
    timesAndRoles().forEach(container::suggest);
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
   * Copies the keys and the join block to where Fabric programs expect them, and sets the
   * environment variables that point to the keys.
   */
  void copyFiles(Enrollment container) {
    container.copy(keys.mspFolder(), MSP);
    // For programs that ignore CORE_PEER_MSPCONFIGPATH.
    container.copy(keys.mspFolder(), FOLDER + "msp");
    container.copy(keys.tlsFolder(), FOLDER + "tls");
    container.copy(admin.mspFolder(), FOLDER + "admin/msp");
    container.copy(channel.joinBlock(node.mspId()), genesisBlockInContainer());
    container.set("CORE_PEER_MSPCONFIGPATH", MSP);
    container.set("CORE_PEER_TLS_ENABLED", "true");
    container.set("CORE_PEER_TLS_CERT_FILE", FOLDER + "tls/server.crt");
    container.set("CORE_PEER_TLS_KEY_FILE", FOLDER + "tls/server.key");
    container.set("CORE_PEER_TLS_ROOTCERT_FILE", FOLDER + "tls/ca.crt");
    if (ordered) {
      container.copy(channel.tlsAuthority(), FOLDER + "orderer-ca.crt");
      container.set("ORDERER_ADDRESS", NodeAddresses.ORDERER.externalEndpoint().text());
      container.set("ORDERER_TLS_ROOTCERT_FILE", FOLDER + "orderer-ca.crt");
    }
  }

  /** Returns the path to which {@link #copyFiles} copies the genesis block. */
  String genesisBlockInContainer() {
    return FOLDER + channel.name() + ".block";
  }
}
