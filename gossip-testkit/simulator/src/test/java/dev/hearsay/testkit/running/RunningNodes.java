// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.running;

import static org.awaitility.Awaitility.await;

import dev.hearsay.application.ledger.BlockSink;
import dev.hearsay.application.ledger.LedgerFollower;
import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.node.ServiceSettings;
import dev.hearsay.application.service.Await;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import dev.hearsay.testkit.crypto.KeylessCrypto;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.testkit.memory.RecordingMetrics;
import dev.hearsay.testkit.simulation.BlockContent;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;

/** Nodes of one organization with their own threads and faster timers, linked in memory. */
final class RunningNodes implements AutoCloseable {

  static final ChannelId CHANNEL = ChannelId.of("trade");
  static final ChannelId UNKNOWN = ChannelId.of("nowhere");
  static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static final OrgId ORG = new OrgId("Org1MSP");
  private static final OrgId ORDERERS = new OrgId("OrdererMSP");
  private static final int FASTER = 10;

  private final KeylessAuthority authority = new KeylessAuthority("running nodes");
  private final MemoryNetwork network = new MemoryNetwork(Delivery.immediate());
  private final NodeRuntime runtime = new NodeRuntime();
  private final Map<String, RunningNode> nodes = new LinkedHashMap<>();
  private final Map<RunningNode, RecordingMetrics> events = new LinkedHashMap<>();
  private final Map<RunningNode, KeylessCrypto> cryptos = new LinkedHashMap<>();

  RunningNode start(String name) {
    return start(name, ServiceSettings.defaults());
  }

  RunningNode start(String name, ServiceSettings service) {
    return start(name, service, GossipNode::new);
  }

  RunningNode start(String name, ServiceSettings service, NodeMaker maker) {
    return start(name, ORG, service, maker);
  }

  RunningNode start(String name, OrgId org, ServiceSettings service, NodeMaker maker) {
    ValidatedIdentity identity = authority.newIdentity(org, name, Instant.MAX);
    KeylessCrypto crypto = new KeylessCrypto(authority, identity, List.of());
    RecordingMetrics metrics = new RecordingMetrics();
    RunningNode node =
        RunningNode.start(
            settings(service),
            new SelfDescription(Endpoint.NONE, internal(name), Bytes.EMPTY, identity),
            new NodePorts(
                network.join(name, internal(name)),
                new ProtobufCodec(),
                crypto,
                crypto,
                crypto,
                certificates -> {},
                metrics),
            runtime,
            maker);
    nodes.put(name, node);
    events.put(node, metrics);
    cryptos.put(node, crypto);
    return node;
  }

  private static NodeSettings settings(ServiceSettings service) {
    return NodeSettings.defaults().faster(FASTER).with(service);
  }

  RecordingMetrics eventsOf(RunningNode node) {
    return Objects.requireNonNull(events.get(node));
  }

  long rejections(RunningNode node, Rejection reason) {
    return eventsOf(node).events(GossipEvent.Rejected.class).stream()
        .filter(event -> event.reason() == reason)
        .count();
  }

  KeylessCrypto cryptoOf(RunningNode node) {
    return Objects.requireNonNull(cryptos.get(node));
  }

  static Endpoint internal(String name) {
    return Endpoint.of(name + ".internal", 7051);
  }

  /** The address of {@code node}, to send to it alone. */
  static PeerAddress addressOf(GossipService node) {
    return new PeerAddress(node.selfMembershipInfo().pkiId(), Endpoint.NONE);
  }

  /** Connects all nodes, and waits until all see each other. */
  void connectAll() {
    Endpoint first = internal(nodes.keySet().iterator().next());
    nodes.values().stream().skip(1).forEach(node -> done(node.connect(new Seed.Bootstrap(first))));
    awaitUntil(() -> nodes.values().stream().allMatch(this::seesAllOthers));
  }

  private boolean seesAllOthers(GossipService node) {
    return node.peers().size() == nodes.size() - 1;
  }

  /** Joins the channel with all nodes, and waits until all see each other in it. */
  void joinChannel() {
    connectAll();
    nodes.values().forEach(node -> done(node.joinChan(config(1))));
    awaitUntil(() -> nodes.values().stream().allMatch(this::seesAllOthersInChannel));
  }

  private boolean seesAllOthersInChannel(GossipService node) {
    return node.peersOfChannel(CHANNEL).size() == nodes.size() - 1;
  }

  static ChannelConfig config(long sequence) {
    return new ChannelConfig(CHANNEL, sequence, List.of(bare(ORG)), List.of(bare(ORDERERS)));
  }

  /** A configuration that also contains {@code guest}. */
  static ChannelConfig config(ChannelId channel, long sequence, OrgId guest) {
    return new ChannelConfig(
        channel, sequence, List.of(bare(ORG), bare(guest)), List.of(bare(ORDERERS)));
  }

  private static Organization bare(OrgId org) {
    return new Organization(org, Bytes.EMPTY, List.of(), List.of());
  }

  GossipMessage block(long number) {
    return block(number, 10);
  }

  GossipMessage block(long number, int size) {
    return block(number, authority.newBlock(CHANNEL, number, BlockContent.of(number, size)));
  }

  /** Serialized blocks of a chain, beginning with number 1. */
  List<Bytes> chain(String transactions, int count) {
    List<Bytes> blocks = new ArrayList<>();
    for (int number = 1; number <= count; number++) {
      Bytes previous = blocks.isEmpty() ? Bytes.EMPTY : blocks.getLast();
      blocks.add(authority.newBlock(CHANNEL, number, previous, Bytes.utf8(transactions)));
    }
    return blocks;
  }

  static GossipMessage block(long number, Bytes block) {
    return ofChannel(new Content.DataMessage(new Content.Payload(number, block, List.of())));
  }

  static GossipMessage ofChannel(Content content) {
    return new GossipMessage(0, CHANNEL, TagRules.tagFor(content), content);
  }

  /** The serialized form of {@link #block(long)}. */
  Bytes serializedBlock(long number) {
    return ((Content.DataMessage) block(number).content()).payload().block();
  }

  /** Joins the channel, and commits its blocks to {@code sink}. */
  static LedgerFollower follow(GossipService node, BlockSink sink) {
    return done(LedgerFollower.join(node, config(1), sink));
  }

  static long heightOfItsOnlyPeer(GossipService node) {
    return node.peersOfChannel(CHANNEL).getFirst().properties().ledgerHeight();
  }

  static void awaitUntil(Callable<Boolean> condition) {
    await().atMost(TIMEOUT).until(condition);
  }

  /** Waits for a stage, and returns its result or throws its failure. */
  static <T> T done(CompletionStage<T> stage) {
    try {
      return Await.result(stage, TIMEOUT);
    } catch (TimeoutException late) {
      throw new AssertionError("a stage did not complete", late);
    } catch (InterruptedException interrupted) {
      throw new AssertionError(interrupted);
    }
  }

  @Override
  public void close() {
    nodes.values().forEach(RunningNode::close);
    runtime.close();
  }
}
