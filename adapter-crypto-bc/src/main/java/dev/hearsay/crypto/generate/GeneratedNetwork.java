// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.generate;

import dev.hearsay.crypto.msp.ChannelOrganizations;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Endpoint;
import java.nio.file.Path;
import java.util.List;

/**
 * A generated network.
 *
 * @param folder the network's directory
 * @param peerOrganizations the peer organizations, in the same order as in the settings
 * @param ordererOrganizations the orderer organizations, in the same order as in the settings
 */
public record GeneratedNetwork(
    Path folder, List<Organization> peerOrganizations, List<Organization> ordererOrganizations) {

  /**
   * The name of the file that holds an organization's MSP ID. The file is in the organization's
   * directory. Fabric's own layout does not store the MSP ID.
   */
  public static final String MSP_ID_FILE = "mspid";

  /** Copies the lists. */
  public GeneratedNetwork {
    peerOrganizations = List.copyOf(peerOrganizations);
    ordererOrganizations = List.copyOf(ordererOrganizations);
  }

  Organization peerOrganization(String mspId) {
    return peerOrganizations.stream()
        .filter(org -> org.plan().mspId().equals(mspId))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("the network has no " + mspId));
  }

  Member peer(String mspId, int index) {
    return peerOrganizations.stream()
        .filter(org -> org.plan().mspId().equals(mspId) && index >= 0 && index < org.nodes().size())
        .map(org -> org.nodes().get(index))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(mspId + " has no peer " + index));
  }

  /**
   * A generated organization.
   *
   * @param plan the settings that it was generated from
   * @param mspFolder the MSP directory of the organization itself
   * @param nodes its peers or orderers, in numerical order
   * @param admin its administrator
   * @param authorities its CAs, which can issue additional certificates
   */
  public record Organization(
      OrganizationPlan plan,
      Path mspFolder,
      List<Member> nodes,
      Member admin,
      Authorities authorities) {

    /** Copies the list. */
    public Organization {
      nodes = List.copyOf(nodes);
    }

    /** Returns the organization's part of a channel configuration. */
    @InternalApi
    public ChannelConfig.Organization inChannel(List<Endpoint> anchors) {
      return ChannelOrganizations.read(mspFolder, plan.mspId(), anchors);
    }
  }

  /**
   * A member of an organization.
   *
   * @param name the member's name, for example {@code peer0.org1}
   * @param mspFolder the member's MSP directory, including its certificate and private key
   * @param tlsFolder the directory that contains {@code ca.crt}, plus {@code server.crt} and {@code
   *     server.key} for a node or {@code client.crt} and {@code client.key} for an administrator
   */
  public record Member(String name, Path mspFolder, Path tlsFolder) {

    /** Returns the directory that contains the member's MSP and TLS directories. */
    public Path directory() {
      return mspFolder.resolveSibling("");
    }
  }

  /**
   * The CAs of an organization.
   *
   * @param identities the CA that issues member certificates
   * @param tls the CA that issues TLS certificates
   */
  public record Authorities(CertificateAuthority identities, CertificateAuthority tls) {}
}
