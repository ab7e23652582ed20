// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.awaitility.Awaitility.await;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.bootstrap.it.SigningPeer;
import dev.hearsay.crypto.generate.CryptoGenerator;
import dev.hearsay.crypto.generate.GeneratedNetwork;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.crypto.generate.GeneratorSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.OrganizationPlan;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.grpc.GrpcLimits;
import dev.hearsay.grpc.GrpcOrdererClient;
import dev.hearsay.grpc.GrpcOrdererSettings;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.grpc.TransportSecurity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;

/**
 * Fabric orderers on loopback with one channel, and the keys of its members, but no peers. Closing
 * ends all processes.
 */
final class OrdererCluster implements NetworkPerClass.TestNetwork {
  static final ChannelId CHANNEL = ChannelId.of("mychannel");

  private static final int RAFT_ORDERERS = 3;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final Map<String, Object> NO_ANCHORS = Map.of("ORG1_ANCHOR", 1, "ORG2_ANCHOR", 1);

  private final FabricPrograms programs;
  private final Path folder;
  private final Consensus consensus;
  private final GeneratedNetwork material;

  /** The channel's orderers, followed by a spare one with BFT. */
  private final List<FabricOrderer> all;

  private List<FabricOrderer> orderers;
  private long height = 1;

  /**
   * Creates orderers that are not started.
   *
   * @param peers the number of peers that have keys in each of the channel's organizations
   */
  OrdererCluster(
      FabricPrograms programs, Path folder, Consensus consensus, int orderers, int peers) {
    this.programs = programs;
    this.folder = folder;
    this.consensus = consensus;
    int withSpare = consensus == Consensus.BFT ? orderers + 1 : orderers;
    material =
        new CryptoGenerator(Clock.systemUTC())
            .generate(
                new GeneratorSettings(
                    folder.resolve("crypto"),
                    List.of(
                        OrganizationPlan.of("Org1MSP", peers),
                        OrganizationPlan.of("Org2MSP", peers),
                        OrganizationPlan.of("Org3MSP", 3)),
                    List.of(OrganizationPlan.of("OrdererMSP", withSpare)),
                    KeyAlgorithm.P256,
                    List.of()));
    all = IntStream.range(0, withSpare).mapToObj(this::orderer).toList();
    this.orderers = all.subList(0, orderers);
  }

  private FabricOrderer orderer(int number) {
    return new FabricOrderer(programs, created("orderer" + number), organization(), number);
  }

  private Path created(String name) {
    try {
      return Files.createDirectories(folder.resolve(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Three orderers with Raft that are not started, and the genesis block of their channel. */
  static OrdererCluster ofRaft(FabricPrograms programs, Path folder) {
    OrdererCluster cluster = new OrdererCluster(programs, folder, Consensus.RAFT, RAFT_ORDERERS, 1);
    cluster.writeGenesis(NO_ANCHORS);
    return cluster;
  }

  /**
   * Starts the orderers. When this method returns, they serve the channel. The first of several
   * Raft orderers requires client certificates.
   */
  @Override
  public void start() {
    boolean mixed = consensus == Consensus.RAFT && orderers.size() > 1;
    orderers.forEach(orderer -> start(orderer, mixed && orderer == orderers.getFirst()));
    orderers.forEach(orderer -> orderer.join(CHANNEL, genesisFile()));
  }

  private static void start(FabricOrderer orderer, boolean requiresClientCertificates) {
    Map<String, Object> values = new HashMap<>(orderer.values());
    values.put("CLIENT_CERTIFICATES", requiresClientCertificates);
    var _ = ConfigurationTemplate.write("orderer.yaml", orderer.folder(), values);
    orderer.start();
  }

  /**
   * Writes the genesis block of the channel.
   *
   * @param anchors the values for the ports of the anchor peers
   */
  void writeGenesis(Map<String, Object> anchors) {
    writeBlock(genesisFile(), orderers, anchors);
  }

  private void writeBlock(Path block, List<FabricOrderer> ordering, Map<String, Object> anchors) {
    Map<String, Object> values = new HashMap<>(anchors);
    values.putAll(FabricOrderer.channelValues(ordering, consensus));
    values.put("ORG1_MSP", members(1).mspFolder());
    values.put("ORG2_MSP", members(2).mspFolder());
    var _ = ConfigurationTemplate.write("configtx.yaml", folder, values);
    programs.writeGenesis(folder, CHANNEL, block);
  }

  /** The file with the genesis block of the channel. */
  Path genesisFile() {
    return folder.resolve("genesis.block");
  }

  /** The genesis block of the channel. */
  Bytes genesis() {
    return read(genesisFile());
  }

  static Bytes read(Path block) {
    try {
      return Bytes.wrap(Files.readAllBytes(block));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Those that order the blocks of the channel. */
  List<FabricOrderer> orderers() {
    return orderers;
  }

  /**
   * Replaces one of the channel's orderers with the spare orderer, which creates a block. The
   * removed orderer keeps running. Requires BFT and must be the first configuration update.
   */
  void replaceBySpare(FabricOrderer leaving) throws InvalidProtocolBufferException {
    List<FabricOrderer> next = all.stream().filter(orderer -> orderer != leaving).toList();
    Path draft = folder.resolve("draft.block");
    writeBlock(draft, next, NO_ANCHORS);
    configure(
        ConfigUpdateRequest.of(
            genesis(), NewConfigurations.groupOf(draft, "Orderer"), organization()));
    orderers = next;
    start(all.getLast(), false);
    all.getLast().join(CHANNEL, genesisFile());
  }

  /** The first peer of organization 1, 2 or 3; the last one is not in the channel. */
  SigningPeer peer(int org) {
    return SigningPeer.of(members(org), members(org).nodes().getFirst());
  }

  /** An orderer as a client of others. */
  SigningPeer orderer() {
    return SigningPeer.of(organization(), organization().nodes().getFirst());
  }

  /** Organization 1, 2 or 3; the last one is not in the channel. */
  Organization members(int org) {
    return material.peerOrganizations().get(org - 1);
  }

  /** The organization of the orderers. */
  Organization organization() {
    return material.ordererOrganizations().getFirst();
  }

  /** The number of blocks in the channel. */
  long height() {
    return height;
  }

  /** Counts the block of a transaction that a peer has submitted. */
  void countBlock() {
    height++;
  }

  /** A client with the certificates of {@code peer}, which is not started. */
  static GrpcOrdererClient client(
      SigningPeer peer, UnaryOperator<Bytes> sign, InstantSource clock, GrpcTransports transports) {
    Path tls = peer.member().tlsFolder();
    TransportSecurity security =
        TransportSecurity.MutualTls.of(
            new TransportSecurity.KeyFiles(tls.resolve("server.crt"), tls.resolve("server.key")),
            List.of());
    return new GrpcOrdererClient(
        GrpcOrdererSettings.defaults(security),
        transports,
        peer.self().identity(),
        sign,
        clock,
        GrpcLimits.Sizes.DEFAULTS);
  }

  /** Has the orderers create a block with a transaction of this size. */
  void order(int bytes) {
    if (consensus == Consensus.BFT) {
      Envelope envelope = sender().envelope(CHANNEL, bytes);
      await("an orderer accepts an envelope").atMost(TIMEOUT).until(() -> isAccepted(envelope));
    } else {
      sender().sendEnvelope(CHANNEL, bytes);
    }
    height++;
  }

  /** Sends an envelope to all orderers, as clients do with BFT: any of them may ignore it. */
  private boolean isAccepted(Envelope envelope) {
    boolean isAccepted = false;
    for (FabricOrderer orderer : orderers) {
      if (orderer.isAlive()) {
        isAccepted |= senderTo(orderer).isAccepted(envelope);
      }
    }
    return isAccepted;
  }

  /** Changes the configuration of the channel, which creates a block. */
  void configure(Envelope update) {
    await("the orderers accept a configuration")
        .atMost(TIMEOUT)
        .until(() -> sender().send(update) == Status.SUCCESS);
    height++;
  }

  /** Sends transactions to the first orderer that is running. */
  TransactionSender sender() {
    return senderTo(orderers.stream().filter(FabricOrderer::isAlive).findFirst().orElseThrow());
  }

  private TransactionSender senderTo(FabricOrderer orderer) {
    return orderer.sender(members(1).admin());
  }

  @Override
  public void close() {
    all.forEach(FabricOrderer::close);
  }
}
