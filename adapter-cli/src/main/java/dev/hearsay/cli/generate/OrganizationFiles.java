// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.generate;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.cli.support.HomeDirectory;
import dev.hearsay.cli.support.Quantity;
import dev.hearsay.crypto.generate.GeneratedNetwork;
import dev.hearsay.crypto.msp.ChannelOrganizations;
import dev.hearsay.crypto.msp.Msp;
import dev.hearsay.crypto.msp.MspFolder;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.ledger.WholeFile;
import dev.hearsay.wire.config.NewChannel.Orderer;
import dev.hearsay.wire.config.NewChannel.Ordering;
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
public record OrganizationFiles(String mspId, Path folder) {
  private static final int DEFAULT_PORT = 7050;

  /** Larger than any MSP ID or certificate. */
  private static final int MAX_BYTES = 1 << 20;

  /** How many levels above an MSP directory to look for the MSP ID file. */
  private static final int LEVELS_ABOVE_MSP = 3;

  /**
   * Parses an option argument of the form {@code Org1MSP=DIR}, or just {@code DIR} if {@code
   * hearsay crypto generate} created the directory.
   *
   * @throws SetupException if the directory does not exist, or if neither the argument nor the
   *     directory provides the MSP ID
   */
  public static OrganizationFiles named(String option, String text) {
    int equals = text.indexOf('=');
    Path folder = HomeDirectory.expand(equals > 0 ? text.substring(equals + 1) : text);
    if (!Files.isDirectory(folder)) {
      throw new SetupException(
          "%s %s: directory '%s' does not exist; specify an organization's directory"
              .formatted(option, text, folder));
    }
    return new OrganizationFiles(
        equals > 0 ? text.substring(0, equals) : mspIdIn(option, folder), folder);
  }

  private static String mspIdIn(String option, Path folder) {
    Path organization = folder.toAbsolutePath().normalize();
    for (int i = 0; i < LEVELS_ABOVE_MSP && !hasMspIdFile(organization); i++) {
      organization = organization.resolveSibling("");
    }
    try {
      return read(organization.resolve(GeneratedNetwork.MSP_ID_FILE)).toUtf8().strip();
    } catch (IOException unnamed) {
      throw new SetupException(
          "%s %s: the organization's MSP ID is unknown; put it before the directory, as in %s Org1MSP=%s"
              .formatted(option, folder, option, folder),
          unnamed);
    }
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
   * @throws dev.hearsay.crypto.base.CryptoConfigurationException if a directory cannot be read
   */
  ChannelLevel requiredLevel() {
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
   * @throws dev.hearsay.crypto.base.CryptoConfigurationException if a directory cannot be read
   */
  Optional<SignatureAlgorithm> neededAlgorithm(SignatureAlgorithms algorithms) {
    return algorithms.neededFor(ChannelOrganizations.roots(msp()));
  }

  /**
   * Validates the MSP the way every node in a channel will.
   *
   * @return this object
   * @throws dev.hearsay.crypto.base.CryptoConfigurationException if the MSP is invalid; the message
   *     identifies the file
   */
  OrganizationFiles verified(ChannelLevel level, SignatureProvider provider) {
    var ignored = Msp.of(MspFolder.organization(msp(), mspId), level, provider);
    return this;
  }

  /**
   * Returns this organization as an entry for a channel configuration.
   *
   * @param anchors the organization's anchor peers
   * @throws dev.hearsay.crypto.base.CryptoConfigurationException if a file cannot be read; the
   *     message identifies the file
   */
  public Organization inChannel(List<Endpoint> anchors) {
    return ChannelOrganizations.read(msp(), mspId, anchors);
  }

  /**
   * Returns this organization as an orderer organization for a channel configuration.
   *
   * @param endpoints the addresses of its orderers, in the order of the orderers' names; if the
   *     list is empty, each orderer's address is its name with port {@value #DEFAULT_PORT}
   * @throws dev.hearsay.crypto.base.CryptoConfigurationException if an MSP file cannot be read
   * @throws SetupException if there are no orderers or the number of endpoints is wrong
   */
  public Ordering ordering(List<Endpoint> endpoints) {
    Organization organization = inChannel(List.of());
    List<Path> nodes = orderers();
    if (!endpoints.isEmpty() && endpoints.size() != nodes.size()) {
      throw new SetupException(
          "%s has %s, but %s addresses were given; specify one per orderer, or none"
              .formatted(folder, Quantity.of(nodes.size(), "orderer"), endpoints.size()));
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
   * @throws dev.hearsay.crypto.base.CryptoConfigurationException if the key or certificate cannot
   *     be used; the message identifies the file
   * @throws SetupException if there are no orderers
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
      throw new SetupException(
          all
              + ": no orderers found; specify the directory of an orderer organization, not just"
              + " its MSP directory");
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
    try {
      return read(file);
    } catch (IOException unreadable) {
      throw new SetupException(
          file + ": cannot read the TLS certificate of the orderer", unreadable);
    }
  }

  private static Bytes read(Path file) throws IOException {
    return WholeFile.read(file, MAX_BYTES)
        .map(Bytes::wrap)
        .orElseThrow(() -> new IOException("larger than " + MAX_BYTES + " bytes"));
  }
}
