// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.bootstrap.it.SigningPeer;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.crypto.generate.OrganizationFiles;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.config.NewChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;

/**
 * A network of Fabric programs on loopback: an orderer, and two organizations with two peers each
 * in one channel, with TLS. The first peer of each organization is its anchor peer and receives
 * blocks from the orderer; the second one receives them by gossip.
 *
 * <p>The keys are generated for more peers than Fabric runs, so that tests can add others. Closing
 * ends all processes.
 */
final class FabricNetwork implements NetworkPerClass.TestNetwork {
  static final ChannelId CHANNEL = OrdererCluster.CHANNEL;

  /** The number of Fabric peers in each organization. */
  static final int PEERS = 2;

  private static final int MEMBERS = 24;
  private static final int TRANSACTION_BYTES = 1000;
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(2);

  private final FabricPrograms programs;
  private final Path folder;
  private final OrdererCluster ordering;
  private final List<FabricPeer> peers;
  private final AtomicInteger used = new AtomicInteger(PEERS);

  FabricNetwork(FabricPrograms programs, Path folder) {
    this.programs = programs;
    this.folder = folder;
    ordering = new OrdererCluster(programs, folder, Consensus.RAFT, 1, MEMBERS);
    peers =
        IntStream.of(1, 2)
            .boxed()
            .flatMap(org -> IntStream.range(0, PEERS).mapToObj(number -> peerOf(org, number)))
            .toList();
  }

  private FabricPeer peerOf(int org, int number) {
    return new FabricPeer(programs, folder, organization(org), number);
  }

  /** Starts the network. When this method returns, its peers see each other in the channel. */
  @Override
  public void start() {
    ordering.writeGenesis(
        Map.of("ORG1_ANCHOR", peer(1, 0).port(), "ORG2_ANCHOR", peer(2, 0).port()));
    ordering.start();
    var _ = ConfigurationTemplate.write("core.yaml", folder, Map.of("FOLDER", folder));
    writeBuilder();
    for (int i = 0; i < peers.size(); i++) {
      peers.get(i).startWithBootstrap(peers.get(i ^ 1));
    }
    peers.forEach(peer -> peer.join(genesis()));
    awaitMembership(TIMEOUT);
    Member unused = unusedMember(1);
    await("Fabric's peers respond")
        .atMost(TIMEOUT)
        .until(() ->
            peers.stream()
                .allMatch(
                    peer -> GrpcChannels.respondsToPing(peer.port(), peer.tlsRoot(), unused)));
  }

  private void awaitMembership(Duration timeout) {
    List<Endpoint> all = peers.stream().map(FabricPeer::endpoint).toList();
    await("Fabric's peers know each other")
        .atMost(timeout)
        .until(() -> peers.stream().allMatch(peer -> peer.members().keySet().containsAll(all)));
  }

  /** Joins the orderer and all peers to a channel from its genesis block. */
  void join(ChannelId channel, Path genesis) {
    orderer().join(channel, genesis);
    peers.forEach(peer -> peer.join(genesis));
  }

  /** The genesis block of the channel. */
  Path genesis() {
    return ordering.genesisFile();
  }

  /**
   * Writes an external chaincode builder, which peers require. It takes packages that name the
   * address of a running chaincode.
   */
  private void writeBuilder() {
    Map<String, String> steps =
        Map.of(
            "detect", "exit 0",
            "build", "cp \"$1/connection.json\" \"$3\"",
            "release",
                "mkdir -p \"$2/chaincode/server\" && cp \"$1/connection.json\""
                    + " \"$2/chaincode/server\"");
    try {
      Path bin = Files.createDirectories(folder.resolve("builder/bin"));
      for (Map.Entry<String, String> step : steps.entrySet()) {
        Path script =
            Files.writeString(bin.resolve(step.getKey()), "#!/bin/sh\n" + step.getValue() + "\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Organization 1, 2 or 3; the last one is not in the channel. */
  Organization organization(int number) {
    return ordering.members(number);
  }

  /** The organization of the orderer. */
  Organization orderers() {
    return ordering.organization();
  }

  /** Peer 0 or 1 of organization 1 or 2. */
  FabricPeer peer(int org, int number) {
    return peers.get((org - 1) * PEERS + number);
  }

  /** A peer of an organization that no other peer knows yet. */
  SigningPeer newPeer(int org) {
    return testPeer(org, unusedMember(org));
  }

  /** A member of an organization whose keys are not in use. */
  Member unusedMember(int org) {
    return organization(org).nodes().get(used.getAndIncrement());
  }

  /** A test peer with the keys of a member. */
  SigningPeer testPeer(int org, Member member) {
    return SigningPeer.of(organization(org), member);
  }

  /** The PKI-ID of a Fabric peer. */
  PkiId pkiIdOf(int org, int number) {
    return testPeer(org, peer(org, number).member()).self().pkiId();
  }

  /** All Fabric peers. */
  List<FabricPeer> peers() {
    return peers;
  }

  /** Creates {@code count} blocks and waits until all peers have them. */
  void addBlocks(int count) {
    orderBlocks(count);
    peers.stream().filter(FabricPeer::isAlive).forEach(peer -> peer.awaitHeight(CHANNEL, height()));
  }

  /**
   * Creates a block that no leader fetches for an organization, because its first peer is stopped.
   * Publish it soon: its peers also get it from the other organization after some seconds.
   *
   * @return the block
   */
  Bytes addBlockFor(int org) {
    orderBlocks(1);
    return newestBlockFor(org);
  }

  /** Creates a block with one transaction of this size, without waiting until any peer has it. */
  void orderLargeBlock(int bytes) {
    ordering.order(bytes);
  }

  /** Fetches the newest block from the other organization. */
  Bytes newestBlockFor(int org) {
    Path file = folder.resolve("block-" + (height() - 1));
    FabricPeer other = peer(3 - org, 0);
    other.awaitHeight(CHANNEL, height());
    other.fetch(height() - 1, file, orderer());
    return OrdererCluster.read(file);
  }

  /** Creates blocks without waiting until any peer has them. */
  void orderBlocks(int count) {
    for (int i = 0; i < count; i++) {
      ordering.order(TRANSACTION_BYTES);
    }
  }

  /**
   * Updates the channel's configuration.
   *
   * @param signers the organizations whose administrators sign the update
   * @return the file with the new configuration block
   */
  Path reconfigure(UnaryOperator<ConfigGroup.Builder> change, Organization... signers)
      throws InvalidProtocolBufferException {
    Path current = folder.resolve("configuration-before-" + height());
    peer(1, 0).order(orderer(), "channel", "fetch", "config", current.toString()).expectSuccess();
    assertThat(send(ConfigUpdateRequest.of(OrdererCluster.read(current), change, signers)))
        .isEqualTo(Status.SUCCESS);
    Path updated = folder.resolve("configuration-" + height());
    peer(1, 0).fetch(height(), updated, orderer());
    ordering.countBlock();
    return updated;
  }

  /** Sends an envelope to the orderer once, and returns its status. */
  Status send(Envelope envelope) {
    return ordering.sender().send(envelope);
  }

  /**
   * Returns a change that adds an organization to the channel.
   *
   * @param draft a new file for a block that the change is derived from
   */
  UnaryOperator<ConfigGroup.Builder> adding(
      Organization organization, Path draft, Endpoint... anchors) {
    var _ =
        ChannelFile.create(
            draft,
            new NewChannel(
                CHANNEL,
                ChannelLevel.V1_4_3,
                List.of(files(organization).inChannel(List.of(anchors))),
                List.of(files(orderers()).ordering(List.of()))));
    return NewConfigurations.withMembersOf(draft);
  }

  private static OrganizationFiles files(Organization organization) {
    return new OrganizationFiles(
        organization.plan().mspId(), organization.mspFolder().resolveSibling(""));
  }

  /** Starts whatever an earlier test has stopped, and waits until the peers know each other. */
  void restore() {
    orderer().restore();
    peers.stream().filter(peer -> !peer.isAlive()).forEach(FabricPeer::start);
    awaitMembership(CATCH_UP_TIMEOUT);
  }

  FabricOrderer orderer() {
    return ordering.orderers().getFirst();
  }

  /** Creates a Fabric peer that has not been started. The caller must close it. */
  FabricPeer newFabricPeer(int org) {
    return peerOf(org, used.getAndIncrement());
  }

  /** Sends a transaction to the orderer, which puts it into a block according to the channel. */
  void addEnvelope(ChannelId channel) {
    ordering.sender().sendEnvelope(channel, TRANSACTION_BYTES);
  }

  /**
   * Waits until a node has all blocks. If the node is listed, a Fabric peer of the second
   * organization must report that height.
   */
  void awaitHeightOf(HearsayPeer node) {
    if (!node.isListed()) {
      node.awaitHeight(height());
      return;
    }
    await(node.member().name() + " has all blocks, as Fabric sees")
        .atMost(CATCH_UP_TIMEOUT)
        .until(() -> peer(2, 1).members().getOrDefault(node.endpoint(), 0L) == height());
  }

  /** Counts the block of an envelope that the orderer has accepted from {@link #send}. */
  void countBlock() {
    ordering.countBlock();
  }

  /** The number of blocks in the channel. */
  long height() {
    return ordering.height();
  }

  /**
   * Approves a chaincode with a peer for its organization, and waits until it has the block with
   * the approval. This is private data of the organization, so another of its peers must keep them.
   */
  void approve(String chaincode, FabricPeer peer, String... options) {
    transact(peer, definition("approveformyorg", chaincode, options));
  }

  /** The command for a step of the life cycle of a chaincode. */
  static String[] definition(String step, String chaincode, String... options) {
    List<String> command = new ArrayList<>(List.of("lifecycle", "chaincode", step));
    command.addAll(List.of("--name", chaincode, "--version", "1", "--sequence", "1"));
    command.addAll(List.of(options));
    return command.toArray(String[]::new);
  }

  /** Runs a command that makes a transaction, and waits until the peer has its block. */
  void transact(FabricPeer peer, String... command) {
    peer.order(orderer(), command).expectSuccess();
    ordering.countBlock();
    peer.awaitCommitted(CHANNEL, height());
  }

  @Override
  public void close() {
    peers.forEach(FabricPeer::close);
    ordering.close();
  }
}
