// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.crypto.generate.CryptoGenerator;
import dev.hearsay.crypto.generate.GeneratedNetwork;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.crypto.generate.GeneratorSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.OrganizationPlan;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;

/**
 * The keys and certificates for all of a network's {@link NodeNames}.
 *
 * @param all the generated keys, including keys for the spare names
 */
record NetworkKeys(GeneratedNetwork all) {
  private static final OrganizationPlan ORDERERS =
      new OrganizationPlan(RelayedNode.ORDERER.mspId(), "orderer", 1);

  /**
   * Generates the keys, or loads them if the directory already contains them.
   *
   * @param engineHost the host on which the test reaches container ports
   */
  static NetworkKeys in(
      Path folder, NodeNames names, SignatureAlgorithm algorithm, String engineHost) {
    List<String> hosts =
        Stream.concat(
                names.organizations().stream().map(RelayedNode::internalNames),
                Stream.of(engineHost))
            .toList();
    GeneratorSettings settings =
        new GeneratorSettings(
            folder, names.organizations(), List.of(ORDERERS), KeyAlgorithm.P256, hosts);
    CryptoGenerator generator = new CryptoGenerator(Clock.systemUTC());
    return new NetworkKeys(
        CryptoGenerator.isFilled(folder)
            ? generator.open(settings, algorithm)
            : generator.generate(settings, algorithm));
  }

  /**
   * Returns the keys of the planned nodes, which are those that start with the network. The keys of
   * the spare names, which are reserved for nodes that join later, are included only for an
   * organization that has no planned nodes.
   */
  GeneratedNetwork planned() {
    return new GeneratedNetwork(
        all.folder(),
        all.peerOrganizations().stream().map(NetworkKeys::withoutSpare).toList(),
        all.ordererOrganizations());
  }

  private static Organization withoutSpare(Organization organization) {
    int planned = organization.nodes().size() - NodeNames.SPARE;
    return planned == 0
        ? organization
        : new Organization(
            OrganizationPlan.of(organization.plan().mspId(), planned),
            organization.mspFolder(),
            organization.nodes().subList(0, planned),
            organization.admin(),
            organization.authorities());
  }

  Member of(RelayedNode node) {
    return organizationOf(node).nodes().stream()
        .filter(member -> member.name().equals(node.name()))
        .findFirst()
        .orElseThrow();
  }

  Organization organizationOf(RelayedNode node) {
    return Stream.concat(all.peerOrganizations().stream(), all.ordererOrganizations().stream())
        .filter(organization -> organization.plan().mspId().equals(node.mspId()))
        .findFirst()
        .orElseThrow();
  }
}
