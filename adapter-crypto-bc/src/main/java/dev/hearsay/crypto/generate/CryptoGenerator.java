// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.generate;

import static dev.hearsay.crypto.generate.OrganizationFolder.CA;
import static dev.hearsay.crypto.generate.OrganizationFolder.KEY_FILE;
import static dev.hearsay.crypto.generate.OrganizationFolder.TLS_CA;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.generate.GeneratedNetwork.Authorities;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.id.Bytes;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.Provider;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A generator for the keys and certificates of a development or test network, in the directory
 * layout of Fabric's {@code cryptogen}. For each organization, it creates the CAs, the MSP
 * directory (with NodeOUs enabled), the nodes and an administrator.
 *
 * <p>The private keys of the CAs are written too. Generating a network of a few nodes takes less
 * than a second.
 */
public final class CryptoGenerator {

  private static final Duration BACKDATED = Duration.ofMinutes(5);
  private static final Duration VALIDITY = Duration.ofDays(3650);

  private final Clock clock;
  private final SignatureProvider libraries = SignatureProvider.select(ProviderPreference.AUTO);
  private final SecureRandom random = new SecureRandom();

  /**
   * Creates a generator whose certificates become valid five minutes before the current time of
   * {@code clock}.
   */
  public CryptoGenerator(Clock clock) {
    this.clock = clock;
  }

  /** Returns whether a directory already has content, such as a generated network. */
  public static boolean isFilled(Path folder) {
    return StagedDirectory.hasContent(folder);
  }

  /**
   * Generates a network and writes it to disk. The files appear in the directory only after all of
   * them have been written.
   *
   * @throws CryptoConfigurationException if the directory is not empty or not writable
   */
  public GeneratedNetwork generate(GeneratorSettings settings) {
    return generate(settings, settings.algorithm().algorithm());
  }

  /**
   * Generates a network whose identity keys use the given algorithm.
   *
   * @param identities the algorithm for identity keys, which overrides the one in the settings
   * @throws CryptoConfigurationException if the directory is not empty or not writable, or if no
   *     library supports the algorithm
   */
  public GeneratedNetwork generate(GeneratorSettings settings, SignatureAlgorithm identities) {
    Keys keys = identityKeys(identities);
    try (StagedDirectory files = new StagedDirectory(settings.folder())) {
      GeneratedNetwork network =
          network(
              settings,
              folder ->
                  new OrganizationGenerator(folder, settings.hosts(), keys, files).generate());
      files.publish();
      return network;
    }
  }

  /**
   * Opens a network that was generated with these settings and this algorithm.
   *
   * @throws CryptoConfigurationException if the files of a CA cannot be read
   */
  public GeneratedNetwork open(GeneratorSettings settings, SignatureAlgorithm identities) {
    Keys keys = identityKeys(identities);
    return network(
        settings,
        folder ->
            folder.with(
                new Authorities(
                    open(folder, CA, keys), open(folder, TLS_CA, keys(KeyAlgorithm.P256)))));
  }

  private CertificateAuthority open(OrganizationFolder folder, String authority, Keys kind) {
    return CertificateAuthority.open(
        new CertificateAuthority.Owner(folder.plan().domain(), kind.provider(), random),
        folder.certificateOf(authority),
        folder.keyOf(authority),
        kind.certificates());
  }

  private static GeneratedNetwork network(
      GeneratorSettings settings, Function<OrganizationFolder, Organization> organization) {
    Path folder = settings.folder();
    return new GeneratedNetwork(
        folder,
        settings.peerOrganizations().stream()
            .map(plan -> organization.apply(new OrganizationFolder(folder, plan, Role.PEER)))
            .toList(),
        settings.ordererOrganizations().stream()
            .map(plan -> organization.apply(new OrganizationFolder(folder, plan, Role.ORDERER)))
            .toList());
  }

  private Keys identityKeys(SignatureAlgorithm identities) {
    return Arrays.stream(KeyAlgorithm.values())
        .filter(ofFabric -> ofFabric.algorithm().equals(identities))
        .findFirst()
        .map(this::keys)
        .orElseGet(() -> keys(identities));
  }

  private Keys keys(KeyAlgorithm algorithm) {
    return new Keys(
        algorithm.algorithm(), algorithm.caAlgorithm(), libraries.generatorFor(algorithm.scheme()));
  }

  private Keys keys(SignatureAlgorithm algorithm) {
    var ignored = libraries.with(algorithm); // Throws if the algorithm fails its test.
    return new Keys(algorithm, algorithm, libraries.generatorFor(algorithm));
  }

  /**
   * The algorithms and provider used to generate keys.
   *
   * @param signatures the algorithm of the keys
   * @param certificates the algorithm that CAs use to sign certificates
   */
  private record Keys(
      SignatureAlgorithm signatures, SignatureAlgorithm certificates, Provider provider) {
    KeyPair generate(SecureRandom random) {
      return new KeyPairs(provider, random).generate(signatures);
    }
  }

  /** The generator for a single organization. */
  private final class OrganizationGenerator {

    private final OrganizationFolder folder;
    private final List<String> additionalHosts;
    private final Keys identities;
    private final Keys tls = keys(KeyAlgorithm.P256);
    private final StagedDirectory files;
    private final OrganizationPlan plan;
    private final Instant notBefore =
        clock.instant().minus(BACKDATED).truncatedTo(ChronoUnit.SECONDS);
    private final Instant notAfter = notBefore.plus(VALIDITY);
    private final Authorities authorities;

    OrganizationGenerator(
        OrganizationFolder folder,
        List<String> additionalHosts,
        Keys identities,
        StagedDirectory files) {
      this.folder = folder;
      this.additionalHosts = additionalHosts;
      this.identities = identities;
      this.files = files;
      this.plan = folder.plan();
      this.authorities =
          new Authorities(
              authority(folder.nameOf(CA), identities), authority(folder.nameOf(TLS_CA), tls));
    }

    private CertificateAuthority authority(String name, Keys kind) {
      KeyPair keys = kind.generate(random);
      return CertificateAuthority.root(
          new CertificateAuthority.Owner(plan.domain(), kind.provider(), random),
          CertificateRequest.authority(name, KeyPairs.publicKey(keys), notBefore, notAfter),
          keys,
          kind.certificates());
    }

    Organization generate() {
      Organization organization = folder.with(authorities);
      writeAuthority(CA, authorities.identities());
      writeAuthority(TLS_CA, authorities.tls());
      writeMsp(organization.mspFolder());
      files.write(
          folder.path().resolve(GeneratedNetwork.MSP_ID_FILE), Bytes.utf8(plan.mspId() + "\n"));
      organization.nodes().forEach(this::writeNode);
      writeMember(organization.admin(), Role.ADMIN, "client", List.of("Admin." + plan.domain()));
      return organization;
    }

    private String caFile() {
      return folder.certificateOf(CA).getFileName().toString();
    }

    private String tlsCaFile() {
      return folder.certificateOf(TLS_CA).getFileName().toString();
    }

    private void writeAuthority(String which, CertificateAuthority authority) {
      files.write(folder.certificateOf(which), authority.certificate().pem());
      files.writePrivateKey(folder.keyOf(which), authority.keys());
    }

    private void writeMsp(Path msp) {
      files.write(
          msp.resolve("cacerts").resolve(caFile()), authorities.identities().certificate().pem());
      files.write(
          msp.resolve("tlscacerts").resolve(tlsCaFile()), authorities.tls().certificate().pem());
      files.write(msp.resolve("config.yaml"), Bytes.utf8(configYaml()));
    }

    private String configYaml() {
      StringBuilder yaml = new StringBuilder("NodeOUs:\n  Enable: true\n");
      for (Role each : Role.values()) {
        String unit = CertificateRequest.unitOf(each);
        yaml.append("  %s%sOUIdentifier:\n".formatted(each.name().charAt(0), unit.substring(1)))
            .append("    Certificate: cacerts/%s\n".formatted(caFile()))
            .append("    OrganizationalUnitIdentifier: %s\n".formatted(unit));
      }
      return yaml.toString();
    }

    private void writeNode(Member node) {
      List<String> hosts =
          Stream.concat(
                  Stream.of(node.name(), "localhost", "127.0.0.1", "::1"), additionalHosts.stream())
              .toList();
      writeMember(node, folder.role(), "server", hosts);
    }

    private void writeMember(Member member, Role memberRole, String tlsFile, List<String> hosts) {
      String name = member.name();
      Path mspFolder = member.mspFolder();
      writeMsp(mspFolder);
      KeyPair keys = identities.generate(random);
      Certificate certificate =
          authorities
              .identities()
              .issue(
                  CertificateRequest.member(
                      name, memberRole, KeyPairs.publicKey(keys), notBefore, notAfter));
      files.write(mspFolder.resolve("signcerts").resolve(name + "-cert.pem"), certificate.pem());
      files.writePrivateKey(mspFolder.resolve("keystore").resolve(KEY_FILE), keys);

      Path tlsFolder = member.tlsFolder();
      KeyPair tlsKeys = tls.generate(random);
      Certificate tlsCertificate =
          authorities
              .tls()
              .issue(
                  CertificateRequest.tls(
                      name, hosts, KeyPairs.publicKey(tlsKeys), notBefore, notAfter));
      files.write(tlsFolder.resolve("ca.crt"), authorities.tls().certificate().pem());
      files.write(tlsFolder.resolve(tlsFile + ".crt"), tlsCertificate.pem());
      files.writePrivateKey(tlsFolder.resolve(tlsFile + ".key"), tlsKeys);
    }
  }
}
