// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.ledger.BlockLog;
import dev.hearsay.bootstrap.Main;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.interop.HearsayPeer.Role;
import dev.hearsay.bootstrap.it.SigningPeer;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.client.AdminException;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.grpc.GrpcOrdererClient;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.testkit.contracts.OrdererRecorder;
import dev.hearsay.wire.config.ConfigBlocks;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.awaitility.core.ConditionFactory;

/**
 * An orderer and five node processes of one organization, which elect their leaders. There are two
 * channels, and each lacks a different node. Closing kills all processes.
 */
final class ChaosNetwork implements NetworkPerClass.TestNetwork {
  static final List<ChannelId> CHANNELS = List.of(OrdererCluster.CHANNEL, ChannelId.of("second"));

  private static final int NODES = 5;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Short enough for a frozen node to lose its leadership, and sometimes to be declared dead. */
  private static final Map<String, String> TIMERS =
      Map.of(
          "CORE_PEER_GOSSIP_ELECTION_MEMBERSHIPSAMPLEINTERVAL", "1s",
          "CORE_PEER_GOSSIP_ELECTION_LEADERALIVETHRESHOLD", "3s",
          "CORE_PEER_GOSSIP_ALIVETIMEINTERVAL", "2s",
          "CORE_PEER_GOSSIP_ALIVEEXPIRATIONTIMEOUT", "10s",
          "CORE_PEER_GOSSIP_RECONNECTINTERVAL", "2s");

  /** A node, its process, and the channels that it joins. */
  record Node(HearsayPeer peer, ChildProcess process, List<ChannelId> channels) {
    @Override
    public String toString() {
      return peer.member().name();
    }
  }

  private final FabricPrograms programs;
  private final Path folder;
  private final OrdererCluster ordering;
  private final List<Node> nodes = new ArrayList<>();
  private long orderedBytes;

  ChaosNetwork(FabricPrograms programs, Path folder) {
    this.programs = programs;
    this.folder = folder;
    ordering = new OrdererCluster(programs, folder, Consensus.RAFT, 1, NODES);
    addNode(CHANNELS.subList(0, 1));
    addNode(CHANNELS.subList(1, 2));
    while (nodes.size() < NODES) {
      addNode(CHANNELS);
    }
  }

  /**
   * Returns Hearsay with the heap that the launcher sets up under the Helm chart's memory limit.
   */
  static ChildProcess withChartHeap() {
    return ChildProcess.jvm(Main.class, "-Xmx256m", "-Xms24m", "-XX:NewSize=8m", "-XX:NewRatio=7");
  }

  private void addNode(List<ChannelId> channels) {
    Member member = ordering.members(1).nodes().get(nodes.size());
    HearsayPeer peer =
        HearsayPeer.in(
            ordering.members(1), ordering.genesisFile(), member, Role.CANDIDATE, List.of());
    ChildProcess process =
        peer.process(withChartHeap())
            .withoutVariables(name -> name.startsWith("CORE_"))
            .environment(TIMERS)
            .environment(Map.of("CORE_PEER_FILESYSTEMPATH", folder.toString()));
    channels.forEach(channel -> process.arguments("--channel", channel + "=" + genesis(channel)));
    nodes.add(new Node(peer, process, channels));
  }

  private Path genesis(ChannelId channel) {
    return channel.equals(OrdererCluster.CHANNEL)
        ? ordering.genesisFile()
        : folder.resolve(channel + ".block");
  }

  @Override
  public void start() {
    ChannelId second = CHANNELS.getLast();
    int anchor = nodes.getLast().peer().endpoint().port();
    ordering.writeGenesis(Map.of("ORG1_ANCHOR", anchor, "ORG2_ANCHOR", TestPorts.next()));
    programs.writeGenesis(folder, second, genesis(second));
    ordering.start();
    orderer().join(second, genesis(second));
    String all =
        String.join(" ", nodes.stream().map(node -> node.peer().endpoint().text()).toList());
    nodes.forEach(
        node -> node.process().environment(Map.of("CORE_PEER_GOSSIP_BOOTSTRAP", all)).start());
    CHANNELS.forEach(this::awaitOneLeader);
  }

  FabricOrderer orderer() {
    return ordering.orderers().getFirst();
  }

  List<Node> membersOf(ChannelId channel) {
    return nodes.stream().filter(node -> node.channels().contains(channel)).toList();
  }

  /** Returns the nodes that claim to lead a channel. No node may be frozen. */
  List<Node> leadersOf(ChannelId channel) throws InterruptedException {
    List<Node> leaders = new ArrayList<>();
    for (Node node : membersOf(channel)) {
      if (leads(node, channel)) {
        leaders.add(node);
      }
    }
    return leaders;
  }

  private static boolean leads(Node node, ChannelId channel) throws InterruptedException {
    try (AdminClient client = new AdminClient(node.peer().admin())) {
      List<?> channels = (List<?>) Objects.requireNonNull(client.get("/channels").get("channels"));
      return channels.stream()
          .anyMatch(each ->
              each instanceof Map<?, ?> status
                  && channel.toString().equals(status.get("name"))
                  && Boolean.TRUE.equals(status.get("leads")));
    } catch (AdminException stillStarting) {
      return false;
    }
  }

  /** Orders blocks that have one transaction of the given size each. */
  void order(ChannelId channel, int blocks, int bytes) {
    for (int i = 0; i < blocks; i++) {
      ordering.sender().sendEnvelope(channel, bytes);
      orderedBytes += bytes;
    }
  }

  long orderedBytes() {
    return orderedBytes;
  }

  void assertNodesAreRunning() {
    for (Node node : nodes) {
      assertThat(node.process().isAlive())
          .withFailMessage("%s has exited, see %s", node, node.process().log())
          .isTrue();
    }
  }

  private void awaitOneLeader(ChannelId channel) {
    awaitNodes(channel + " has one leader")
        .untilAsserted(() -> assertThat(leadersOf(channel)).hasSize(1));
  }

  /** Waits until the nodes have recovered, stops them, and compares their ledgers. */
  void assertLedgersEqualTheOrderers() {
    CHANNELS.forEach(this::awaitOneLeader);
    List<Long> heights = CHANNELS.stream().map(this::awaitOrderersHeight).toList();
    assertNodesAreRunning();
    for (Node node : nodes) {
      node.process().stop();
      assertThat(node.process().output().lines().filter(line -> line.contains("OutOfMemoryError")))
          .as("errors in %s", node.process().log())
          .isEmpty();
    }
    CHANNELS.forEach(channel -> compare(channel, heights.get(CHANNELS.indexOf(channel))));
  }

  private long awaitOrderersHeight(ChannelId channel) {
    // Blocks are not counted as they are ordered, because a killed orderer loses transactions.
    long height =
        awaitNodes("the orderer responds")
            .until(() -> orderer().height(channel), known -> known > 1);
    for (Node node : membersOf(channel)) {
      try (AdminClient client = new AdminClient(node.peer().admin())) {
        awaitNodes("%s has %s blocks of %s".formatted(node, height, channel))
            .until(() -> client.ledger(channel).height(), stored -> stored >= height);
      }
    }
    return height;
  }

  private ConditionFactory awaitNodes(String description) {
    return await(description)
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(500))
        .failFast(this::assertNodesAreRunning)
        .ignoreExceptionsInstanceOf(AdminException.class);
  }

  private void compare(ChannelId channel, long height) {
    SigningPeer reader = ordering.peer(1);
    Orderer address =
        ConfigBlocks.orderingService(ordering.genesis()).orElseThrow().orderers().getFirst();
    OrdererRecorder delivered = new OrdererRecorder();
    List<Node> members = membersOf(channel);
    List<BlockLog> ledgers = members.stream().map(node -> ledgerOf(node, channel)).toList();
    try (GrpcTransports transports = new GrpcTransports(1);
        GrpcOrdererClient client =
            OrdererCluster.client(
                reader, reader.crypto()::sign, InstantSource.system(), transports)) {
      client.start(delivered);
      client.deliver(0, address, new DeliverRequest(channel, 0, Content.BLOCKS));
      for (long number = 0; number < height; number++) {
        client.request(0, 1);
        Bytes block = delivered.awaitBlocks(0, 1).getFirst();
        for (int i = 0; i < members.size(); i++) {
          assertThat(ledgers.get(i).read(number))
              .withFailMessage(
                  "%s lacks the orderer's block %d of %s", members.get(i), number, channel)
              .contains(block);
        }
      }
    } finally {
      ledgers.forEach(BlockLog::close);
    }
  }

  private BlockLog ledgerOf(Node node, ChannelId channel) {
    String file = "hearsay-%s/ledgers/%s.blocks".formatted(node.peer().endpoint().port(), channel);
    return BlockLog.open(folder.resolve(file), 0);
  }

  @Override
  public void close() {
    nodes.forEach(node -> node.process().close());
    ordering.close();
  }
}
