// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.crypto.generate;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.msp.ChannelOrganizations;
import dev.hearsay.crypto.msp.FabricRules;
import dev.hearsay.crypto.msp.MspConfiguration;
import dev.hearsay.crypto.msp.MspFolder;
import dev.hearsay.crypto.msp.MspPart;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.crypto.x509.CertificateSignatureVerifier;
import dev.hearsay.crypto.x509.ChainVerifier;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.wire.config.NewChannel.Orderer;
import dev.hearsay.wire.config.NewChannel.Ordering;
import dev.hearsay.wire.der.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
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
  private static final Pattern GROUP_NAME = Pattern.compile("(?!\\.\\.?$)[A-Za-z0-9.-]{1,249}");

  /** Larger than any MSP ID or certificate. */
  private static final int MAX_BYTES = 1 << 20;

  /** How many levels above an MSP directory to look for the MSP ID file. */
  private static final int LEVELS_ABOVE_MSP = 3;

  /**
   * Returns the organization to which a directory belongs, or empty if the MSP ID is unknown. Only
   * {@link CryptoGenerator} stores the MSP ID.
   *
   * @throws CryptoConfigurationException if the stored MSP ID is invalid
   */
  public static Optional<OrganizationFiles> at(Path folder) {
    Path organization = folder.toAbsolutePath().normalize();
    for (int i = 0; i < LEVELS_ABOVE_MSP && !hasMspIdFile(organization); i++) {
      organization = organization.resolveSibling("");
    }
    Path file = organization.resolve(GeneratedNetwork.MSP_ID_FILE);
    return read(file)
        .map(content -> requireGroupName(content.toUtf8().strip(), file))
        .map(mspId -> new OrganizationFiles(mspId, folder));
  }

  /** The MSP ID also serves as the name of the organization's group in a channel configuration. */
  private static String requireGroupName(String mspId, Path origin) {
    if (!GROUP_NAME.matcher(mspId).matches()) {
      throw new CryptoConfigurationException(
          origin.toString(),
          "Fabric rejects the MSP ID '%s' as an organization name"
              .formatted(PrintableText.name(mspId)),
          "use 1 to 249 ASCII letters, digits, dots, and hyphens, without a byte-order mark");
    }
    return mspId;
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
   * Validates the MSP the way every Hearsay node and Fabric peer in a channel will.
   *
   * @throws CryptoConfigurationException if the MSP is invalid; the message identifies the file
   */
  public void verify(ChannelLevel level, SignatureProvider provider) {
    FabricRules.check(
        MspFolder.organization(msp(), requireGroupName(mspId, folder)), level, provider);
  }

  /**
   * Validates the TLS certificates of a channel's orderers the way a Fabric orderer will. Each
   * certificate must be unique and have a chain to a TLS CA of any orderer organization.
   *
   * @param organizations all orderer organizations, which have passed {@link #verify}
   * @throws CryptoConfigurationException if a certificate is invalid; the message identifies the
   *     file
   */
  public static void verifyOrderers(
      List<OrganizationFiles> organizations, SignatureProvider provider) {
    List<MspConfiguration.Authorities> cas =
        organizations.stream()
            .map(org -> MspFolder.organization(org.msp(), org.mspId).tlsAuthorities())
            .toList();
    ChainVerifier chains =
        new ChainVerifier(
                certificates(cas.stream().flatMap(each -> each.roots().stream())),
                certificates(cas.stream().flatMap(each -> each.intermediates().stream())),
                new CertificateSignatureVerifier(provider))
            .forBundle(InstantSource.system());
    Set<Certificate> seen = new HashSet<>();
    for (Path orderer : organizations.stream().flatMap(org -> org.orderers().stream()).toList()) {
      Certificate certificate = tlsCertificate(orderer);
      if (chains.verify(certificate) instanceof ChainVerifier.Invalid invalid) {
        throw new CryptoConfigurationException(
            tlsFile(orderer).toString(),
            "the orderer's TLS certificate has no valid chain: " + invalid.reason(),
            "put each of its CAs in a PEM file of its own in the organization's msp/tlscacerts or"
                + " msp/tlsintermediatecerts");
      }
      if (!seen.add(certificate)) {
        throw new CryptoConfigurationException(
            tlsFile(orderer).toString(),
            "another orderer has the same TLS certificate",
            "give each orderer its own");
      }
    }
  }

  private static List<Certificate> certificates(Stream<MspPart> files) {
    return files.flatMap(file -> Certificate.parsePem(file.content()).stream()).toList();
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
      orderers.add(new Orderer(endpoint, tlsCertificate(node).pem()));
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

  private static Path tlsFile(Path orderer) {
    return orderer.resolve("tls").resolve("server.crt");
  }

  /** Returns the first certificate in the file, which may also contain a chain or a private key. */
  private static Certificate tlsCertificate(Path orderer) {
    Path file = tlsFile(orderer);
    return read(file).map(PemFile::blocks).orElse(List.of()).stream()
        .flatMap(block -> Certificate.parse(block.content()).stream())
        .findFirst()
        .orElseThrow(() ->
            new CryptoConfigurationException(
                file.toString(),
                "cannot read the TLS certificate of the orderer",
                "check that the file is readable and contains a certificate"));
  }

  /** Returns a file's content, or empty if the file is unreadable, empty or too large. */
  private static Optional<Bytes> read(Path file) {
    return Optional.of(PemFile.read(file))
        .filter(content -> !content.isEmpty() && content.length() <= MAX_BYTES);
  }
}
