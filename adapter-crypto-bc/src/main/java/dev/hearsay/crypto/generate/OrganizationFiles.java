// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.crypto.generate;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.msp.ChannelOrganizations;
import dev.hearsay.crypto.msp.Msp;
import dev.hearsay.crypto.msp.MspFolder;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.wire.config.NewChannel.Orderer;
import dev.hearsay.wire.config.NewChannel.Ordering;
import dev.hearsay.wire.der.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An organization's keys and certificates, in the directory layout used by Fabric's {@code
 * cryptogen} and by {@code hearsay crypto generate}.
 *
 * @param mspId the MSP ID
 * @param folder the directory of the organization or of one of its nodes, or an MSP directory
 */
@InternalApi
public record OrganizationFiles(String mspId, Path folder) {
  private static final int DEFAULT_PORT = 7050;

  /** Larger than any MSP ID or certificate. */
  private static final int MAX_BYTES = 1 << 20;

  /** How many levels above an MSP directory to look for the MSP ID file. */
  private static final int LEVELS_ABOVE_MSP = 3;

  /**
   * Returns the organization to which a directory belongs, or empty if the MSP ID is unknown. Only
   * {@link CryptoGenerator} stores the MSP ID.
   */
  public static Optional<OrganizationFiles> at(Path folder) {
    Path organization = folder.toAbsolutePath().normalize();
    for (int i = 0; i < LEVELS_ABOVE_MSP && !hasMspIdFile(organization); i++) {
      organization = organization.resolveSibling("");
    }
    return read(organization.resolve(GeneratedNetwork.MSP_ID_FILE))
        .map(mspId -> new OrganizationFiles(mspId.toUtf8().strip(), folder));
  }

  private static boolean hasMspIdFile(Path folder) {
    return Files.exists(folder.resolve(GeneratedNetwork.MSP_ID_FILE));
  }

  /** Returns the MSP directory. */
  private Path msp() {
    Path below = folder.resolve("msp");
    return Files.isDirectory(below) ? below : folder;
  }

  /**
   * Returns the capability level that a channel needs to support the keys of the organization and
   * of all members found in its directory.
   *
   * @throws CryptoConfigurationException if a directory cannot be read
   */
  public ChannelLevel requiredLevel() {
    return Stream.concat(
            Stream.of(msp()),
            Stream.of("peers", "orderers", "users")
                .flatMap(kind -> folders(folder.resolve(kind)).stream())
                .map(member -> member.resolve("msp")))
        .map(ChannelOrganizations::requiredLevel)
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /**
   * Returns the non-Fabric algorithm, if any, that nodes need for this organization's keys.
   *
   * @throws CryptoConfigurationException if a directory cannot be read
   */
  public Optional<SignatureAlgorithm> neededAlgorithm(SignatureAlgorithms algorithms) {
    return algorithms.neededFor(ChannelOrganizations.roots(msp()));
  }

  /**
   * Validates the MSP the way every node in a channel will.
   *
   * @throws CryptoConfigurationException if the MSP is invalid; the message identifies the file
   */
  public void verify(ChannelLevel level, SignatureProvider provider) {
    var ignored = Msp.of(MspFolder.organization(msp(), mspId), level, provider);
  }

  /**
   * Returns this organization as an entry for a channel configuration.
   *
   * @param anchors the organization's anchor peers
   * @throws CryptoConfigurationException if a file cannot be read; the message identifies the file
   */
  public Organization inChannel(List<Endpoint> anchors) {
    return ChannelOrganizations.read(msp(), mspId, anchors);
  }

  /**
   * Returns this organization as an orderer organization for a channel configuration.
   *
   * @param endpoints the addresses of its orderers, in the order of the orderers' names; if the
   *     list is empty, each orderer's address is its name with port {@value #DEFAULT_PORT}
   * @throws CryptoConfigurationException if a file cannot be read, there are no orderers, or the
   *     number of endpoints is wrong
   */
  public Ordering ordering(List<Endpoint> endpoints) {
    Organization organization = inChannel(List.of());
    List<Path> nodes = orderers();
    if (!endpoints.isEmpty() && endpoints.size() != nodes.size()) {
      throw new CryptoConfigurationException(
          folder.toString(),
          "has %s %s, but %s addresses were given"
              .formatted(
                  nodes.size(), nodes.size() == 1 ? "orderer" : "orderers", endpoints.size()),
          "specify one per orderer, or none");
    }
    List<Orderer> orderers = new ArrayList<>();
    for (Path node : nodes) {
      Endpoint endpoint =
          endpoints.isEmpty()
              ? Endpoint.of(String.valueOf(node.getFileName()), DEFAULT_PORT)
              : endpoints.get(orderers.size());
      orderers.add(new Orderer(endpoint, tlsCertificate(node)));
    }
    return new Ordering(organization, orderers);
  }

  /**
   * Returns the identity that signs blocks. This is the organization's first orderer or, if the
   * directory belongs to a node, that node.
   *
   * @throws CryptoConfigurationException if there are no orderers, or the key or certificate cannot
   *     be used; the message identifies the file
   */
  public SigningIdentity firstOrderer(SignatureAlgorithms algorithms) {
    boolean isNode = Files.isDirectory(msp().resolve("keystore"));
    return SigningIdentity.open(
        isNode ? msp() : orderers().getFirst().resolve("msp"),
        mspId,
        SignatureAlgorithms.provider(neededAlgorithm(algorithms)),
        Instant.now());
  }

  private List<Path> orderers() {
    Path all = folder.resolve("orderers");
    List<Path> found = folders(all);
    if (found.isEmpty()) {
      throw new CryptoConfigurationException(
          all.toString(),
          "no orderers found",
          "specify the directory of an orderer organization, not just its MSP directory");
    }
    return found;
  }

  /** Returns a directory's subdirectories sorted by name, or an empty list if it cannot be read. */
  private static List<Path> folders(Path parent) {
    try (Stream<Path> all = Files.list(parent)) {
      return all.filter(Files::isDirectory).sorted().toList();
    } catch (IOException unreadable) {
      return List.of();
    }
  }

  private static Bytes tlsCertificate(Path orderer) {
    Path file = orderer.resolve("tls").resolve("server.crt");
    return read(file)
        .orElseThrow(() ->
            new CryptoConfigurationException(
                file.toString(),
                "cannot read the TLS certificate of the orderer",
                "check the file and its permissions"));
  }

  /** Returns a file's content, or empty if the file is unreadable, empty or too large. */
  private static Optional<Bytes> read(Path file) {
    return Optional.of(PemFile.read(file))
        .filter(content -> !content.isEmpty() && content.length() <= MAX_BYTES);
  }
}
