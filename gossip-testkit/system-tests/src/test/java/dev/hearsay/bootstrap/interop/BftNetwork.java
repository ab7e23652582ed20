// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static dev.hearsay.bootstrap.interop.OrdererCluster.CHANNEL;
import static java.util.Comparator.comparingInt;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.bootstrap.interop.HearsayPeer.Role;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Four Fabric orderers with BFT on loopback, two Fabric peers of organization 1, and three Hearsay
 * nodes of organization 2. Each Fabric peer gets its blocks from the orderers alone, as with
 * Fabric's sample configuration. Closing ends all processes.
 */
final class BftNetwork implements NetworkPerClass.TestNetwork {
  private static final int ORDERERS = 4;
  private static final int PEERS = 2;
  private static final int NODES = 3;
  private static final int TRANSACTION_BYTES = 1000;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Pattern LEADER =
      Pattern.compile("current view: (\\d+), current leader: (\\d+)");

  private final Path folder;
  private final OrdererCluster ordering;
  private final List<FabricPeer> peers;
  private final List<HearsayPeer> nodes = new ArrayList<>();

  BftNetwork(FabricPrograms programs, Path folder) {
    this.folder = folder;
    ordering = new OrdererCluster(programs, folder, Consensus.BFT, ORDERERS, NODES);
    peers =
        IntStream.range(0, PEERS)
            .mapToObj(number -> new FabricPeer(programs, folder, ordering.members(1), number))
            .toList();
    for (int i = 0; i < NODES; i++) {
      nodes.add(newNode(ordering.members(2), i));
    }
  }

  /** Creates a node that is not started. The nodes before are its bootstrap peers. */
  private HearsayPeer newNode(Organization organization, int number) {
    return HearsayPeer.in(
        organization,
        ordering.genesisFile(),
        organization.nodes().get(number),
        Role.CANDIDATE,
        nodes.stream().map(HearsayPeer::endpoint).toList());
  }

  /**
   * Starts the network. When this method returns, all have joined the channel, and a node gets its
   * blocks from an orderer.
   */
  @Override
  public void start() {
    ordering.writeGenesis(
        Map.of(
            "ORG1_ANCHOR", peers.getFirst().port(),
            "ORG2_ANCHOR", nodes.getFirst().endpoint().port()));
    nodes.forEach(HearsayPeer::start);
    ordering.start();
    var _ = ConfigurationTemplate.write("core.yaml", folder, Map.of("FOLDER", folder));
    peers.forEach(peer -> peer.start(settings()));
    peers.forEach(peer -> peer.join(ordering.genesisFile()));
    var _ = sender();
  }

  private Map<String, String> settings() {
    return Map.of(
        "CORE_PEER_GOSSIP_BOOTSTRAP", peers.getFirst().endpoint().text(),
        "CORE_PEER_GOSSIP_ORGLEADER", "true",
        "CORE_PEER_GOSSIP_STATE_ENABLED", "false",
        "CORE_PEER_DELIVERYCLIENT_BLOCKCENSORSHIPTIMEOUTKEY", "5s"); // as in hearsay.yaml
  }

  List<HearsayPeer> nodes() {
    return nodes;
  }

  // ---- blocks

  /** Has the orderers create blocks, and waits until all peers and nodes have the same ones. */
  void addBlocks(int count) {
    for (int i = 0; i < count; i++) {
      ordering.order(TRANSACTION_BYTES);
    }
    nodes.forEach(node -> node.awaitHeight(ordering.height()));
    peers.forEach(peer -> peer.awaitHeight(CHANNEL, ordering.height()));
    await("all have the same last block").atMost(TIMEOUT).until(() -> lastHashes().size() == 1);
  }

  /** The hashes contain those of all blocks before. */
  private Set<Bytes> lastHashes() throws InterruptedException {
    Set<Bytes> hashes = new HashSet<>();
    for (HearsayPeer node : nodes) {
      hashes.add(node.lastHash());
    }
    peers.forEach(peer -> hashes.add(peer.lastHash(CHANNEL)));
    return hashes;
  }

  // ---- orderers

  /** The orderer that sends blocks to a node. */
  FabricOrderer sender() {
    return await("a node gets blocks from an orderer")
        .atMost(TIMEOUT)
        .until(this::findSender, Optional::isPresent)
        .orElseThrow();
  }

  /** Waits until another orderer than before sends blocks to a node. */
  void awaitOtherSender(FabricOrderer before) {
    await("a node gets blocks from another orderer")
        .atMost(TIMEOUT)
        .until(() -> findSender().filter(found -> found != before).isPresent());
  }

  private Optional<FabricOrderer> findSender() throws InterruptedException {
    Set<Endpoint> senders = new HashSet<>();
    for (HearsayPeer node : nodes) {
      senders.add(node.orderer());
    }
    return ordering.orderers().stream()
        .filter(orderer -> senders.contains(orderer.endpoint()))
        .findFirst();
  }

  /** The orderer that proposes the blocks, as the logs of all say. */
  FabricOrderer leader() {
    String newest =
        ordering.orderers().stream()
            .flatMap(orderer -> orderer.log().linesWith("current leader:").stream())
            .max(comparingInt((String line) -> number(line, 1)).thenComparing(FabricLog::timeOf))
            .orElseThrow();
    return ordering.orderers().stream()
        .filter(orderer -> orderer.id() == number(newest, 2))
        .findFirst()
        .orElseThrow();
  }

  /** The view in a line about a leader, or the leader. */
  private static int number(String line, int group) {
    return LEADER
        .matcher(line)
        .results()
        .mapToInt(found -> Integer.parseInt(found.group(group)))
        .findFirst()
        .orElseThrow();
  }

  /**
   * Starts or resumes the orderers that do not run, and waits until all have all blocks. One that
   * is a single block behind notices it when there is another one.
   */
  void restoreOrderers() {
    ordering.orderers().forEach(FabricOrderer::restore);
    await("all orderers have all blocks")
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> {
          boolean areComplete =
              ordering.orderers().stream()
                  .allMatch(orderer -> orderer.height(CHANNEL) >= ordering.height());
          if (!areComplete) {
            ordering.order(TRANSACTION_BYTES);
          }
          return areComplete;
        });
  }

  /** Replaces an orderer by a new one in the configuration. Possible once. */
  void replace(FabricOrderer orderer) throws InvalidProtocolBufferException {
    ordering.replaceBySpare(orderer);
  }

  @Override
  public void close() {
    nodes.forEach(HearsayPeer::close);
    peers.forEach(FabricPeer::close);
    ordering.close();
  }

  /** Skips tests with a warning if Fabric's programs are too old for BFT. */
  static final class Needed implements ExecutionCondition {
    private static final Logger LOG = LoggerFactory.getLogger(BftNetwork.class);

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      if (FabricPrograms.find().filter(programs -> programs.areOlderThan("3.0.0")).isEmpty()) {
        return ConditionEvaluationResult.enabled("no programs older than Fabric v3");
      }
      String reason = "this Fabric release has no BFT ordering, which is new in v3";
      LOG.warn("skipped {}: {}", context.getDisplayName(), reason);
      return ConditionEvaluationResult.disabled(reason);
    }
  }
}
