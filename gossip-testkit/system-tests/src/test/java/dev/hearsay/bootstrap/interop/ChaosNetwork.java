// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.interop.HearsayPeer.Role;
import dev.hearsay.bootstrap.it.SigningPeer;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.client.AdminException;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.grpc.GrpcOrdererClient;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.ledger.BlockLog;
import dev.hearsay.testkit.contracts.OrdererRecorder;
import dev.hearsay.wire.config.ConfigBlocks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongUnaryOperator;
import java.util.function.ObjLongConsumer;
import org.awaitility.core.ConditionFactory;

/**
 * An orderer and five node processes of one organization, which elect their leaders. There are two
 * channels, and each lacks a different node. The nodes join the first channel with a later
 * configuration block, so they backfill it. The last node joins that channel by command. Closing
 * kills all processes.
 */
final class ChaosNetwork implements NetworkPerClass.TestNetwork {
  private static final ChannelId BACKFILLED = OrdererCluster.CHANNEL;
  private static final ChannelId FROM_GENESIS = ChannelId.of("second");
  static final List<ChannelId> CHANNELS = List.of(BACKFILLED, FROM_GENESIS);

  /** The number of the configuration block with which the nodes join {@link #BACKFILLED}. */
  private static final int JOIN_BLOCK = 50;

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
    addNode(List.of(BACKFILLED), List.of(BACKFILLED));
    addNode(List.of(FROM_GENESIS), List.of(FROM_GENESIS));
    while (nodes.size() < NODES - 1) {
      addNode(CHANNELS, CHANNELS);
    }
    addNode(CHANNELS, List.of(FROM_GENESIS));
  }

  /** Returns the release archive's launcher, with one CPU and the Helm chart's heap. */
  private static ChildProcess hearsay() {
    return ChildProcess.of(variable("CHAOS_LAUNCHER"))
        .withoutVariables(name -> name.startsWith("CORE_") || name.startsWith("HEARSAY_"))
        .environment(Map.of("JAVA_HOME", variable("CHAOS_JAVA_HOME")))
        .environment(Map.of("HEARSAY_OPTS", "-Xmx256m -XX:ActiveProcessorCount=1"));
  }

  private static String variable(String name) {
    return Objects.requireNonNull(System.getenv(name), name + " is not set: run .ci/fabric chaos");
  }

  private void addNode(List<ChannelId> channels, List<ChannelId> atStartup) {
    Member member = ordering.members(1).nodes().get(nodes.size());
    HearsayPeer peer =
        HearsayPeer.in(
            ordering.members(1), ordering.genesisFile(), member, Role.CANDIDATE, List.of());
    ChildProcess process =
        peer.process(hearsay())
            .environment(TIMERS)
            .environment(Map.of("CORE_PEER_FILESYSTEMPATH", folder.toString()));
    atStartup.forEach(each -> process.arguments("--channel", each + "=" + joinBlock(each)));
    nodes.add(new Node(peer, process, channels));
  }

  private Path joinBlock(ChannelId channel) {
    return folder.resolve(channel + ".block");
  }

  @Override
  public void start() {
    int anchor = nodes.getLast().peer().endpoint().port();
    ordering.writeGenesis(Map.of("ORG1_ANCHOR", anchor, "ORG2_ANCHOR", TestPorts.next()));
    programs.writeGenesis(folder, FROM_GENESIS, joinBlock(FROM_GENESIS));
    ordering.start();
    orderer().join(FROM_GENESIS, joinBlock(FROM_GENESIS));
    orderUpToJoinBlock();
    String all =
        String.join(" ", nodes.stream().map(node -> node.peer().endpoint().text()).toList());
    nodes.forEach(
        node -> node.process().environment(Map.of("CORE_PEER_GOSSIP_BOOTSTRAP", all)).start());
    joinByCommand(nodes.getLast());
    CHANNELS.forEach(this::awaitOneLeader);
  }

  private void orderUpToJoinBlock() {
    order(BACKFILLED, 1, 3_000_000);
    order(BACKFILLED, JOIN_BLOCK - 2, 1_000);
    try {
      ordering.configure(
          ConfigUpdateRequest.of(
              ordering.genesis(),
              NewConfigurations::addPolicy,
              ordering.members(1),
              ordering.members(2)));
      List<Bytes> blocks = new ArrayList<>();
      fetch(BACKFILLED, JOIN_BLOCK, JOIN_BLOCK + 1, (block, _) -> blocks.add(block));
      Files.write(joinBlock(BACKFILLED), blocks.getFirst().toArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void joinByCommand(Node node) {
    node.process().awaitOutput("serving at");
    hearsay()
        .arguments("channel", "join", "--admin", node.peer().admin().text())
        .arguments(joinBlock(BACKFILLED).toString())
        .run()
        .expectSuccess();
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
    try {
      return Boolean.TRUE.equals(status(node, channel).get("leads"));
    } catch (AdminException stillStarting) {
      return false;
    }
  }

  /** Returns what a node's admin API reports about a channel, which is empty before the join. */
  private static Map<?, ?> status(Node node, ChannelId channel) throws InterruptedException {
    try (AdminClient client = new AdminClient(node.peer().admin())) {
      for (Object each :
          (List<?>) Objects.requireNonNull(client.get("/channels").get("channels"))) {
        if (each instanceof Map<?, ?> status && channel.toString().equals(status.get("name"))) {
          return status;
        }
      }
      return Map.of();
    }
  }

  /** Orders blocks that have one transaction of the given size each. */
  void order(ChannelId channel, int blocks, int bytes) {
    for (int i = 0; i < blocks; i++) {
      ordering.sender().sendEnvelope(channel, bytes);
      orderedBytes += bytes;
    }
  }

  /**
   * Kills the orderer once its heights have stopped growing. A Fabric orderer cannot restart if it
   * was killed while it was writing a large block to its Raft log.
   */
  void killOrderer() {
    AtomicReference<List<Long>> previous = new AtomicReference<>(List.of());
    awaitNodes("the orderer has written its blocks")
        .pollInterval(Duration.ofSeconds(1))
        .until(
            () -> CHANNELS.stream().map(orderer()::height).toList(),
            heights -> heights.equals(previous.getAndSet(heights)));
    orderer().kill();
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
    // A history log numbers its blocks downward.
    compare(
        BACKFILLED, 0, JOIN_BLOCK, ".blocks.history", number -> BlockNumbers.HIGHEST - 1 - number);
    compare(BACKFILLED, JOIN_BLOCK, heights.getFirst(), ".blocks", number -> number);
    compare(FROM_GENESIS, 0, heights.getLast(), ".blocks", number -> number);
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
      awaitNodes("%s has block 0 of %s".formatted(node, channel))
          .until(
              () -> status(node, channel),
              status -> status.get("firstBlock") instanceof Number first && first.longValue() == 0);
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

  /** Checks that each member's block log with the given suffix has a range of blocks. */
  private void compare(
      ChannelId channel, long from, long to, String suffix, LongUnaryOperator key) {
    List<Node> members = membersOf(channel);
    List<BlockLog> logs = members.stream().map(node -> logOf(node, channel + suffix)).toList();
    try {
      fetch(
          channel,
          from,
          to,
          (block, number) -> {
            for (int i = 0; i < members.size(); i++) {
              assertThat(logs.get(i).read(key.applyAsLong(number)))
                  .withFailMessage(
                      "%s lacks the orderer's block %d of %s", members.get(i), number, channel)
                  .contains(block);
            }
          });
    } finally {
      logs.forEach(BlockLog::close);
    }
  }

  /** Fetches the orderer's blocks from {@code from}, inclusive, to {@code to}, exclusive. */
  private void fetch(ChannelId channel, long from, long to, ObjLongConsumer<Bytes> onBlock) {
    SigningPeer reader = ordering.peer(1);
    Orderer address =
        ConfigBlocks.orderingService(ordering.genesis()).orElseThrow().orderers().getFirst();
    OrdererRecorder delivered = new OrdererRecorder();
    try (GrpcTransports transports = new GrpcTransports(1);
        GrpcOrdererClient client =
            OrdererCluster.client(
                reader, reader.crypto()::sign, InstantSource.system(), transports)) {
      client.start(delivered);
      client.deliver(0, address, DeliverRequest.from(channel, from, Content.BLOCKS));
      for (long number = from; number < to; number++) {
        client.request(0, 1);
        onBlock.accept(delivered.awaitBlocks(0, 1).getFirst(), number);
      }
    }
  }

  private BlockLog logOf(Node node, String name) {
    String file = "hearsay-%s/ledgers/%s".formatted(node.peer().endpoint().port(), name);
    return BlockLog.open(folder.resolve(file), 0);
  }

  @Override
  public void close() {
    nodes.forEach(node -> node.process().close());
    ordering.close();
  }
}
