// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.generate;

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
  }

  /**
   * A member of an organization.
   *
   * @param name the member's name, for example {@code peer0.org1}
   * @param mspFolder the member's MSP directory, including its certificate and private key
   * @param tlsFolder the directory that contains {@code ca.crt}, plus {@code server.crt} and {@code
   *     server.key} for a node or {@code client.crt} and {@code client.key} for an administrator
   */
  public record Member(String name, Path mspFolder, Path tlsFolder) {}

  /**
   * The CAs of an organization.
   *
   * @param identities the CA that issues member certificates
   * @param tls the CA that issues TLS certificates
   */
  public record Authorities(CertificateAuthority identities, CertificateAuthority tls) {}
}
