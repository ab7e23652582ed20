// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.cli.generate.OrganizationFiles;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.generate.CertificateAuthority;
import dev.hearsay.crypto.generate.CryptoGenerator;
import dev.hearsay.crypto.generate.GeneratedNetwork;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.GeneratorSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.OrganizationPlan;
import dev.hearsay.crypto.msp.ChannelOrganizations;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.ledger.ChannelFile;
import dev.hearsay.wire.config.GenesisBlocks;
import dev.hearsay.wire.config.NewChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The keys of two organizations and an orderer, and a valid {@code core.yaml} for a peer of the
 * first organization, which tests can change.
 */
public final class NodeFolder {
  private static final String ORDERERS = "crypto/ordererOrganizations/orderer";

  private final Path folder;
  private final GeneratedNetwork network;
  private final ChannelLevel level;
  private final Map<String, String> keys = new LinkedHashMap<>();

  /** A network with the usual keys. */
  public NodeFolder(Path folder) {
    this(folder, KeyAlgorithm.P256, ChannelLevel.V1_4_3);
  }

  /** A network with other keys, and channels that permit them. */
  NodeFolder(Path folder, KeyAlgorithm algorithm, ChannelLevel level) {
    this.folder = folder;
    this.level = level;
    this.network =
        new CryptoGenerator(Clock.systemUTC())
            .generate(
                new GeneratorSettings(
                    folder.resolve("crypto"),
                    List.of(OrganizationPlan.of("Org1MSP", 2), OrganizationPlan.of("Org2MSP", 1)),
                    List.of(OrganizationPlan.of("OrdererMSP", 1)),
                    algorithm,
                    List.of()));
    int port = TestPorts.next();
    with("peer.localMspId", "Org1MSP");
    with("peer.mspConfigPath", peer(0).mspFolder().toString());
    with("peer.listenAddress", "127.0.0.1:" + port);
    with("peer.gossip.endpoint", "localhost:" + port);
    with("peer.tls.enabled", "true");
    with("hearsay.adminAddress", "off");
    with("peer.tls.cert.file", peer(0).tlsFolder().resolve("server.crt").toString());
    with("peer.tls.key.file", peer(0).tlsFolder().resolve("server.key").toString());
    with("peer.tls.rootcert.file", peer(0).tlsFolder().resolve("ca.crt").toString());
  }

  /** The peer of Org1 with this number. */
  public Member peer(int number) {
    return network.peerOrganizations().getFirst().nodes().get(number);
  }

  /** The cryptography of the first peer of Org1. */
  public CryptoAdapter crypto() {
    return BcCrypto.open(
            CryptoSettings.of(peer(0).mspFolder(), "Org1MSP"),
            SignatureProvider.select(ProviderPreference.AUTO),
            Instant.now())
        .adapter();
  }

  /** The peer of Org2. */
  public Member secondOrgPeer() {
    return network.peerOrganizations().getLast().nodes().getFirst();
  }

  /** The folder of the orderer's organization. */
  public Path ordererOrganization() {
    return folder.resolve(ORDERERS);
  }

  /** The MSP folder of the orderer. */
  public Path orderer() {
    return network.ordererOrganizations().getFirst().nodes().getFirst().mspFolder();
  }

  /** The administrators of all organizations. */
  List<SigningIdentity> administrators() {
    return Stream.concat(
            network.peerOrganizations().stream(), network.ordererOrganizations().stream())
        .map(organization ->
            NewConfigurations.administrator(
                organization.plan().mspId(), organization.admin().mspFolder()))
        .toList();
  }

  /** The first organization for the configuration of a channel. */
  public Organization firstOrgInChannel(Endpoint... anchors) {
    return ChannelOrganizations.read(peer(0).mspFolder(), "Org1MSP", List.of(anchors));
  }

  /** The second organization for the configuration of a channel. */
  public Organization secondOrgInChannel() {
    return ChannelOrganizations.read(secondOrgPeer().mspFolder(), "Org2MSP", List.of());
  }

  /** The authority of the first organization. */
  CertificateAuthority authority() {
    return firstOrg().authorities().identities();
  }

  /** The keys of the first organization. */
  public GeneratedNetwork.Organization firstOrg() {
    return network.peerOrganizations().getFirst();
  }

  /** Adds a revocation list for the peer of the second organization to its MSP. */
  void revokeSecondOrgPeer() {
    CertificateAuthority authority =
        network.peerOrganizations().getLast().authorities().identities();
    Member peer = secondOrgPeer();
    Path file = peer.mspFolder().resolve("signcerts").resolve(peer.name() + "-cert.pem");
    try {
      Certificate revoked =
          Certificate.parsePem(Bytes.wrap(Files.readAllBytes(file))).orElseThrow();
      Path lists = Files.createDirectories(peer.mspFolder().resolve("crls"));
      write(
          lists.resolve("revoked.pem"),
          authority.revocationList(List.of(revoked.serial()), Instant.now()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The argument of {@code --channel} for a channel of both organizations. */
  public String channel(String name) {
    return channel(name, firstOrgInChannel(), secondOrgInChannel());
  }

  /** The argument of {@code --channel} for a channel of these organizations. */
  public String channel(String name, Organization... members) {
    Path file = folder.resolve(name + ".block");
    if (!Files.exists(file)) {
      NewChannel channel =
          new NewChannel(
              ChannelId.of(name),
              level,
              List.of(members),
              List.of(
                  new OrganizationFiles("OrdererMSP", ordererOrganization()).ordering(List.of())));
      write(file, GenesisBlocks.write(channel, Instant.now(), Bytes.utf8(name)));
    }
    return name + "=" + file;
  }

  /** Channels of both organizations. */
  public List<ChannelFile> channels(String... names) {
    return Stream.of(names).map(name -> ChannelFile.named("--channel", channel(name))).toList();
  }

  private static void write(Path file, Bytes content) {
    try {
      Files.write(file, content.toArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sets a key of the configuration. */
  public NodeFolder with(String key, String value) {
    keys.put(key, value);
    return this;
  }

  /** Removes a key of the configuration. */
  public NodeFolder without(String key) {
    keys.remove(key);
    return this;
  }

  /** Changes the configuration to that of the first peer of the first organization. */
  public NodeFolder configureFirstPeer() {
    return configure(peer(0).mspFolder(), peer(0).tlsFolder()).with("peer.localMspId", "Org1MSP");
  }

  /** Changes the configuration to that of the second peer of the first organization. */
  public NodeFolder configureSecondPeer() {
    return configure(peer(1).mspFolder(), peer(1).tlsFolder());
  }

  /** Changes the configuration to that of the peer of the second organization. */
  public NodeFolder configureSecondOrgPeer() {
    return configure(secondOrgPeer().mspFolder(), secondOrgPeer().tlsFolder())
        .with("peer.localMspId", "Org2MSP");
  }

  private NodeFolder configure(Path msp, Path tls) {
    int port = TestPorts.next();
    return with("peer.mspConfigPath", msp.toString())
        .with("peer.listenAddress", "127.0.0.1:" + port)
        .with("peer.gossip.endpoint", "localhost:" + port)
        .with("peer.tls.cert.file", tls.resolve("server.crt").toString())
        .with("peer.tls.key.file", tls.resolve("server.key").toString());
  }

  /** The value of a key that is set. */
  public String value(String key) {
    String value = keys.get(key);
    if (value == null) {
      throw new IllegalArgumentException("no value for " + key);
    }
    return value;
  }

  /** Replaces all files of one folder by those of another. */
  static void replace(Path target, Path source) {
    clear(target);
    try (Stream<Path> files = Files.list(source)) {
      for (Path file : files.toList()) {
        Files.copy(file, target.resolve(file.getFileName()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void clear(Path target) {
    try (Stream<Path> files = Files.list(target)) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes the configuration to a file. */
  public Path write(String name) {
    Map<String, Object> root = new LinkedHashMap<>();
    keys.forEach((key, value) -> put(root, List.of(key.split("\\.")), value));
    Path file = folder.resolve(name);
    try {
      return Files.writeString(file, yaml(root));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @SuppressWarnings("unchecked")
  private static void put(Map<String, Object> section, List<String> path, String value) {
    if (path.size() == 1) {
      section.put(path.getFirst(), value);
    } else {
      put(
          (Map<String, Object>)
              section.computeIfAbsent(path.getFirst(), name -> new LinkedHashMap<String, Object>()),
          path.subList(1, path.size()),
          value);
    }
  }

  private static String yaml(Object node) {
    if (!(node instanceof Map<?, ?> section)) {
      return String.valueOf(node);
    }
    StringBuilder text = new StringBuilder("{");
    section.forEach((name, below) ->
        text.append(text.length() > 1 ? ", " : "").append(name).append(": ").append(yaml(below)));
    return text.append("}").toString();
  }
}
