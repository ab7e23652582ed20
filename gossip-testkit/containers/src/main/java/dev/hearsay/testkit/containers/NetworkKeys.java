// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.crypto.generate.CertificateAuthority;
import dev.hearsay.crypto.generate.CertificateRequest;
import dev.hearsay.crypto.generate.CryptoGenerator;
import dev.hearsay.crypto.generate.GeneratedNetwork;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.crypto.generate.GeneratorSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.KeyPairs;
import dev.hearsay.crypto.generate.OrganizationPlan;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.jce.provider.BouncyCastleProvider;

/**
 * The keys and certificates for all of a network's {@link NodeNames}.
 *
 * @param all the generated keys, including keys for the spare names
 */
record NetworkKeys(GeneratedNetwork all) {
  /** After a laptop has slept, the clock of the VM that runs the containers can be far behind. */
  private static final Duration BACKDATED = Duration.ofDays(365);

  private static final OrganizationPlan ORDERERS =
      new OrganizationPlan(NodeAddresses.ORDERER.mspId(), "orderer", 1);

  /**
   * Generates the keys, or loads them if the directory already contains them.
   *
   * @param engineHost the host on which the test reaches container ports
   */
  static NetworkKeys in(
      Path folder, NodeNames names, SignatureAlgorithm algorithm, String engineHost) {
    List<String> hosts =
        Stream.concat(
                names.organizations().stream().map(NodeAddresses::internalNames),
                Stream.of(engineHost))
            .toList();
    GeneratorSettings settings =
        new GeneratorSettings(
            folder, names.organizations(), List.of(ORDERERS), KeyAlgorithm.P256, hosts);
    CryptoGenerator generator =
        new CryptoGenerator(Clock.offset(Clock.systemUTC(), BACKDATED.negated()));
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

  Member of(NodeAddresses node) {
    return organizationOf(node).nodes().stream()
        .filter(member -> member.name().equals(node.name()))
        .findFirst()
        .orElseThrow();
  }

  /** The PEM files of a user with the role {@code client}. */
  record Client(String mspId, Path certificate, Path key) {}

  /**
   * Returns a client of the node's organization, and enrolls the client on first use. The client
   * has a P-256 key, which every Fabric SDK supports.
   */
  Client clientOf(NodeAddresses node) throws IOException {
    Organization organization = organizationOf(node);
    String name = "User1@" + organization.plan().domain();
    Path folder = all.folder().resolveSibling("clients").resolve(name);
    Client client = new Client(node.mspId(), folder.resolve("cert.pem"), folder.resolve("key.pem"));
    if (!Files.exists(client.certificate())) {
      KeyPair keys =
          new KeyPairs(new BouncyCastleProvider(), new SecureRandom()).generate(KeyAlgorithm.P256);
      CertificateAuthority authority = organization.authorities().identities();
      CertificateRequest request =
          CertificateRequest.member(
              name,
              Role.CLIENT,
              KeyPairs.publicKey(keys),
              authority.certificate().notBefore(),
              authority.certificate().notAfter());
      Files.createDirectories(folder);
      Files.write(client.key(), KeyPairs.privatePem(keys).toArray());
      Files.write(client.certificate(), authority.issue(request).pem().toArray());
    }
    return client;
  }

  Organization organizationOf(NodeAddresses node) {
    return Stream.concat(all.peerOrganizations().stream(), all.ordererOrganizations().stream())
        .filter(organization -> organization.plan().mspId().equals(node.mspId()))
        .findFirst()
        .orElseThrow();
  }
}
