// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.generate;

import static dev.hearsay.crypto.generate.OrganizationFolder.CA;
import static dev.hearsay.crypto.generate.OrganizationFolder.KEY_FILE;
import static dev.hearsay.crypto.generate.OrganizationFolder.TLS_CA;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.generate.GeneratedNetwork.Authorities;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.crypto.msp.FabricRules;
import dev.hearsay.crypto.msp.Msp;
import dev.hearsay.crypto.msp.MspFolder;
import dev.hearsay.crypto.msp.MspPart;
import dev.hearsay.crypto.msp.MspValidation;
import dev.hearsay.crypto.msp.ParsedIdentity;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.der.PemFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.Provider;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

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
    return generate(settings, identities, NodeHosts.NONE);
  }

  /** Generates a network in which each node's TLS certificate has its own additional hosts. */
  @InternalApi
  public GeneratedNetwork generate(
      GeneratorSettings settings, SignatureAlgorithm identities, NodeHosts hosts) {
    Keys keys = identityKeys(identities);
    try (StagedDirectory files = StagedDirectory.filling(settings.folder())) {
      GeneratedNetwork network =
          network(
              settings,
              folder -> new Batch(files, settings, hosts).create(folder, keys).generate());
      files.publish();
      return network;
    }
  }

  /**
   * Adds the organizations and nodes that a network's directory does not have yet. Existing files
   * are not changed.
   *
   * @param identities the algorithm for new organizations; a new node in an existing organization
   *     uses the algorithm of that organization's CA
   * @param plugins returns the algorithm of a CA whose key Fabric does not support
   * @return the nodes that were added
   * @throws CryptoConfigurationException if the directory is not writable, or the files of a CA
   *     cannot be used
   */
  @InternalApi
  public List<Member> extend(
      GeneratorSettings settings,
      SignatureAlgorithm identities,
      NodeHosts hosts,
      Function<Certificate, Optional<SignatureAlgorithm>> plugins) {
    List<Member> added = new ArrayList<>();
    try (StagedDirectory files = StagedDirectory.changing(settings.folder())) {
      for (OrganizationFolder folder : settings.organizations().toList()) {
        Batch batch = new Batch(files, settings, hosts);
        List<Member> missing = folder.nodes().stream().filter(node -> !exists(node)).toList();
        if (!Files.exists(folder.path())) {
          var _ = batch.create(folder, identityKeys(identities)).generate();
        } else if (!missing.isEmpty()) {
          OrganizationGenerator organization = batch.open(folder, plugins);
          FabricRules.checkRoot(part(folder.certificateOf(CA)), organization.verifier());
          FabricRules.checkCa(part(folder.certificateOf(TLS_CA)));
          missing.forEach(organization::writeNode);
        }
        added.addAll(missing);
      }
      files.publish();
    }
    return added;
  }

  /**
   * Replaces the enrollment and TLS certificates of some nodes. The nodes keep their keys, so a key
   * and its certificate match at all times. Each TLS certificate keeps its hosts and gains those
   * that are specified here.
   *
   * @param names the names of the nodes, such as {@code peer0.org1}
   * @param plugins returns the algorithm of a CA whose key Fabric does not support
   * @return the nodes whose certificates were replaced
   * @throws IllegalArgumentException if a node is not part of the settings
   * @throws CryptoConfigurationException if the directory is not writable, or the files of a node
   *     or a CA cannot be used
   */
  @InternalApi
  public List<Member> renew(
      GeneratorSettings settings,
      List<String> names,
      NodeHosts hosts,
      Function<Certificate, Optional<SignatureAlgorithm>> plugins) {
    names.forEach(name -> GeneratorSettings.requireNode(settings.nodeNames(), name));
    if (!isFilled(settings.folder())) {
      throw new CryptoConfigurationException(
          settings.folder().toString(), "contains no network", "specify the network's directory");
    }
    List<Member> renewed = new ArrayList<>();
    try (StagedDirectory files = StagedDirectory.changing(settings.folder())) {
      for (OrganizationFolder folder : settings.organizations().toList()) {
        Batch batch = new Batch(files, settings, hosts);
        List<Member> nodes =
            folder.nodes().stream().filter(node -> names.contains(node.name())).toList();
        if (!nodes.isEmpty()) {
          nodes.forEach(batch.open(folder, plugins)::renew);
        }
        renewed.addAll(nodes);
      }
      files.publish();
    }
    return renewed;
  }

  private static boolean exists(Member node) {
    return Files.exists(node.mspFolder());
  }

  static Path enrollmentFile(Member member) {
    return member.mspFolder().resolve("signcerts").resolve(member.name() + "-cert.pem");
  }

  private static MspPart part(Path file) {
    return new MspPart(file.toString(), PemFile.read(file));
  }

  private static Certificate read(Path file) {
    return Certificate.parsePem(PemFile.read(file))
        .orElseThrow(() ->
            new CryptoConfigurationException(
                file.toString(),
                "is missing or is not a certificate",
                "check that the organization and the node were generated in this directory"));
  }

  /**
   * Opens a network that was generated with these settings and this algorithm.
   *
   * @throws CryptoConfigurationException if the files of a CA cannot be read
   */
  public GeneratedNetwork open(GeneratorSettings settings, SignatureAlgorithm identities) {
    Keys keys = identityKeys(identities);
    return network(settings, folder -> folder.with(authorities(folder, keys)));
  }

  private Authorities authorities(OrganizationFolder folder, Keys identities) {
    return new Authorities(
        open(folder, CA, identities), open(folder, TLS_CA, keys(KeyAlgorithm.P256)));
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
    var _ = libraries.with(algorithm); // Throws if the algorithm fails its test.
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

  /** The destination, validity period and hosts of the certificates issued for one organization. */
  private final class Batch {
    private final StagedDirectory files;
    private final GeneratorSettings settings;
    private final NodeHosts hosts;
    private final Instant notBefore =
        clock.instant().minus(BACKDATED).truncatedTo(ChronoUnit.SECONDS);
    private final Instant notAfter = notBefore.plus(VALIDITY);

    Batch(StagedDirectory files, GeneratorSettings settings, NodeHosts hosts) {
      this.files = files;
      this.settings = settings;
      this.hosts = hosts;
    }

    List<String> hostsOf(Member node, List<String> base) {
      return Stream.of(base, settings.hosts(), hosts.of(node.name()))
          .flatMap(List::stream)
          .toList();
    }

    /** Returns a generator for an organization with new CAs. */
    OrganizationGenerator create(OrganizationFolder folder, Keys identities) {
      Authorities authorities =
          new Authorities(
              authority(folder, CA, identities),
              authority(folder, TLS_CA, keys(KeyAlgorithm.P256)));
      return new OrganizationGenerator(this, folder, identities, authorities);
    }

    private CertificateAuthority authority(OrganizationFolder folder, String which, Keys kind) {
      KeyPair keys = kind.generate(random);
      return CertificateAuthority.root(
          new CertificateAuthority.Owner(folder.plan().domain(), kind.provider(), random),
          CertificateRequest.authority(
              folder.nameOf(which), KeyPairs.publicKey(keys), notBefore, notAfter),
          keys,
          kind.certificates());
    }

    /** Returns a generator for an organization whose CAs are on disk. */
    OrganizationGenerator open(
        OrganizationFolder folder, Function<Certificate, Optional<SignatureAlgorithm>> plugins) {
      Path file = folder.certificateOf(CA);
      Certificate root = read(file);
      Keys identities =
          KeyAlgorithm.of(root)
              .map(KeyAlgorithm::algorithm)
              .or(() -> plugins.apply(root))
              .map(CryptoGenerator.this::identityKeys)
              .orElseThrow(() ->
                  new CryptoConfigurationException(
                      file.toString(),
                      "the CA's key algorithm is not supported",
                      "install the plugin that provides the algorithm"));
      Authorities authorities = authorities(folder, identities);
      requireUnexpired(file, root);
      requireUnexpired(folder.certificateOf(TLS_CA), authorities.tls().certificate());
      return new OrganizationGenerator(this, folder, identities, authorities);
    }

    private void requireUnexpired(Path file, Certificate ca) {
      if (clock.instant().isAfter(ca.notAfter())) {
        throw new CryptoConfigurationException(
            file.toString(), "the CA expired at " + ca.notAfter(), "generate the network again");
      }
    }
  }

  /** The generator for a single organization. */
  private final class OrganizationGenerator {
    private final Batch batch;
    private final StagedDirectory files;
    private final OrganizationFolder folder;
    private final OrganizationPlan plan;
    private final Keys identities;
    private final Keys tls = keys(KeyAlgorithm.P256);
    private final Authorities authorities;

    OrganizationGenerator(
        Batch batch, OrganizationFolder folder, Keys identities, Authorities authorities) {
      this.batch = batch;
      this.files = batch.files;
      this.folder = folder;
      this.plan = folder.plan();
      this.identities = identities;
      this.authorities = authorities;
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

    void writeNode(Member node) {
      List<String> hosts =
          batch.hostsOf(node, List.of(node.name(), "localhost", "127.0.0.1", "::1"));
      writeMember(node, folder.role(), "server", hosts);
    }

    private void writeMember(Member member, Role memberRole, String tlsFile, List<String> hosts) {
      Path mspFolder = member.mspFolder();
      writeMsp(mspFolder);
      KeyPair keys = identities.generate(random);
      files.write(enrollmentFile(member), enrollment(member, memberRole, KeyPairs.publicKey(keys)));
      files.writePrivateKey(mspFolder.resolve("keystore").resolve(KEY_FILE), keys);

      Path tlsFolder = member.tlsFolder();
      KeyPair tlsKeys = tls.generate(random);
      files.write(tlsFolder.resolve("ca.crt"), authorities.tls().certificate().pem());
      files.write(
          tlsFolder.resolve(tlsFile + ".crt"),
          tlsCertificate(member, hosts, KeyPairs.publicKey(tlsKeys)));
      files.writePrivateKey(tlsFolder.resolve(tlsFile + ".key"), tlsKeys);
    }

    void renew(Member node) {
      Path file = enrollmentFile(node);
      Bytes renewed = enrollment(node, folder.role(), read(file).publicKey());
      requireMember(node, renewed);
      files.replace(file, renewed);

      Path tlsFile = node.tlsFolder().resolve("server.crt");
      Certificate old = read(tlsFile);
      List<String> hosts = batch.hostsOf(node, CertificateRequest.hostsOf(old));
      files.replace(tlsFile, tlsCertificate(node, hosts, old.publicKey()));
    }

    /** The node's MSP directory is not rewritten, and may trust a different CA. */
    private void requireMember(Member node, Bytes certificate) {
      Msp msp = Msp.of(MspFolder.organization(node.mspFolder(), plan.mspId()), verifier());
      if (msp.validate(ParsedIdentity.of(msp.org(), certificate))
          instanceof MspValidation.Rejected rejected) {
        throw new CryptoConfigurationException(
            folder.certificateOf(CA).toString(),
            node.mspFolder() + " would reject the new certificate: " + rejected.detail(),
            "restore the CA that issued the node's certificate");
      }
    }

    SignatureProvider verifier() {
      return libraries.supports(authorities.identities().certificate().publicKey())
          ? libraries
          : libraries.with(identities.signatures());
    }

    private Bytes enrollment(Member member, Role role, SubjectPublicKeyInfo key) {
      // An MSP validates a chain as of the start of the member's certificate.
      Instant notBefore =
          Collections.max(
              List.of(batch.notBefore, authorities.identities().certificate().notBefore()));
      CertificateRequest request =
          CertificateRequest.member(member.name(), role, key, notBefore, batch.notAfter);
      return authorities.identities().issue(request).pem();
    }

    private Bytes tlsCertificate(Member member, List<String> hosts, SubjectPublicKeyInfo key) {
      CertificateRequest request =
          CertificateRequest.tls(member.name(), hosts, key, batch.notBefore, batch.notAfter);
      return authorities.tls().issue(request).pem();
    }
  }
}
