// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import static org.awaitility.Awaitility.await;

import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.node.ServiceSettings;
import dev.hearsay.application.service.Await;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.LoopPorts;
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
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import dev.hearsay.testkit.crypto.KeylessCrypto;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.testkit.memory.RecordingMetrics;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Nodes with their own threads and faster timers, linked in memory. They belong to one organization
 * unless a test specifies another. Only the thread of the test may start nodes.
 */
public final class RunningNodes implements AutoCloseable {

  public static final ChannelId CHANNEL = ChannelId.of("trade");
  public static final ChannelId UNKNOWN = ChannelId.of("nowhere");
  public static final Duration TIMEOUT = Duration.ofMinutes(3);
  public static final OrgId ORG = new OrgId("Org1MSP");

  /** The default settings of the nodes, with timers that are ten times faster than Fabric's. */
  public static final NodeSettings FAST = NodeSettings.defaults().faster(10);

  private static final OrgId ORDERERS = new OrgId("OrdererMSP");

  private final KeylessAuthority authority = new KeylessAuthority("running nodes");
  private final MemoryNetwork network = new MemoryNetwork(Delivery.immediate());
  private final NodeRuntime runtime = new NodeRuntime();
  private final Map<String, RunningNode> nodes = new LinkedHashMap<>();
  private final Map<RunningNode, RecordingMetrics> events = new LinkedHashMap<>();
  private final Map<RunningNode, KeylessCrypto> cryptos = new LinkedHashMap<>();

  public RunningNode start(String name) {
    return start(name, ServiceSettings.defaults());
  }

  public RunningNode start(String name, ServiceSettings service) {
    return start(name, service, GossipNode::new);
  }

  public RunningNode start(String name, ServiceSettings service, NodeMaker maker) {
    return start(name, ORG, service, maker);
  }

  public RunningNode start(String name, OrgId org, ServiceSettings service, NodeMaker maker) {
    return node(name).org(org).settings(FAST.with(service)).maker(maker).start();
  }

  /** Begins to describe a node that differs from the ones that {@link #start(String)} starts. */
  public Builder node(String name) {
    return new Builder(name);
  }

  /** The options of one node. */
  public final class Builder {
    private final String name;
    private OrgId org = ORG;
    private Endpoint external = Endpoint.NONE;
    private Instant expiry = Instant.MAX;
    private NodeSettings settings = FAST;
    private NodeMaker maker = GossipNode::new;
    private @Nullable GossipMetrics listener;
    private UnaryOperator<MessageCryptoService> cryptoWrapper = UnaryOperator.identity();
    private UnaryOperator<NodePorts> portsWrapper = UnaryOperator.identity();

    private Builder(String name) {
      this.name = name;
    }

    public Builder org(OrgId org) {
      this.org = org;
      return this;
    }

    /** Makes the node visible to other organizations at {@link RunningNodes#external}. */
    public Builder withExternalEndpoint() {
      this.external = external(name);
      return this;
    }

    /** Sets the time at which the node's identity expires. By default, it never expires. */
    public Builder expiry(Instant expiry) {
      this.expiry = expiry;
      return this;
    }

    public Builder settings(NodeSettings settings) {
      this.settings = settings;
      return this;
    }

    public Builder maker(NodeMaker maker) {
      this.maker = maker;
      return this;
    }

    /** Sends the node's events to {@code listener} instead of {@link RunningNodes#eventsOf}. */
    public Builder listener(GossipMetrics listener) {
      this.listener = listener;
      return this;
    }

    /** Wraps the port that signs and verifies messages. */
    public Builder crypto(UnaryOperator<MessageCryptoService> wrapper) {
      this.cryptoWrapper = wrapper;
      return this;
    }

    /** Wraps or replaces any of the ports, after the other options have been applied. */
    public Builder ports(UnaryOperator<NodePorts> wrapper) {
      this.portsWrapper = wrapper;
      return this;
    }

    /** Starts the node. If a closed node had the same name, the new node takes its place. */
    public RunningNode start() {
      ValidatedIdentity identity = authority.newIdentity(org, name, expiry);
      KeylessCrypto crypto = new KeylessCrypto(authority, identity, List.of());
      RecordingMetrics recorded = new RecordingMetrics();
      NodePorts ports =
          new NodePorts(
              external.equals(Endpoint.NONE)
                  ? network.join(name, internal(name))
                  : network.join(name, internal(name), external),
              new ProtobufCodec(),
              cryptoWrapper.apply(crypto),
              crypto,
              crypto,
              TlsTrust.NONE,
              listener == null ? recorded : listener);
      RunningNode node =
          RunningNode.launch(
              settings,
              new SelfDescription(external, internal(name), Bytes.EMPTY, identity),
              portsWrapper.apply(ports),
              runtime,
              maker,
              LoopPorts.defaults(runtime));
      nodes.put(name, node);
      events.put(node, recorded);
      cryptos.put(node, crypto);
      return node;
    }
  }

  /** Returns the issuer of all identities and blocks. */
  public KeylessAuthority authority() {
    return authority;
  }

  public MemoryNetwork network() {
    return network;
  }

  public RecordingMetrics eventsOf(RunningNode node) {
    return Objects.requireNonNull(events.get(node));
  }

  public long rejections(RunningNode node, Rejection reason) {
    return eventsOf(node).events(GossipEvent.Rejected.class).stream()
        .filter(event -> event.reason() == reason)
        .count();
  }

  public KeylessCrypto cryptoOf(RunningNode node) {
    return Objects.requireNonNull(cryptos.get(node));
  }

  public static Endpoint internal(String name) {
    return Endpoint.of(name + ".internal", 7051);
  }

  public static Endpoint external(String name) {
    return Endpoint.of(name + ".example.com", 7051);
  }

  /** The address of {@code node}, to send to it alone. */
  public static PeerAddress addressOf(GossipService node) {
    return new PeerAddress(node.selfMembershipInfo().pkiId(), Endpoint.NONE);
  }

  /** Connects all nodes, and waits until all see each other. */
  public void connectAll() {
    Endpoint first = internal(nodes.keySet().iterator().next());
    nodes.values().stream().skip(1).forEach(node -> done(node.connect(new Seed.Bootstrap(first))));
    awaitUntil(() -> nodes.values().stream().allMatch(this::seesAllOthers));
  }

  private boolean seesAllOthers(GossipService node) {
    return node.peers().size() == nodes.size() - 1;
  }

  /** Joins the channel with all nodes, and waits until all see each other in it. */
  public void joinChannel() {
    connectAll();
    nodes.values().forEach(node -> done(node.joinChan(config(1))));
    awaitUntil(() -> nodes.values().stream().allMatch(this::seesAllOthersInChannel));
  }

  private boolean seesAllOthersInChannel(GossipService node) {
    return node.peersOfChannel(CHANNEL).size() == nodes.size() - 1;
  }

  public static ChannelConfig config(long sequence) {
    return new ChannelConfig(CHANNEL, sequence, List.of(bare(ORG)), List.of(bare(ORDERERS)));
  }

  /** A configuration that also contains {@code guest}. */
  public static ChannelConfig config(ChannelId channel, long sequence, OrgId guest) {
    return new ChannelConfig(
        channel, sequence, List.of(bare(ORG), bare(guest)), List.of(bare(ORDERERS)));
  }

  private static Organization bare(OrgId org) {
    return new Organization(org, Bytes.EMPTY, List.of(), List.of());
  }

  public GossipMessage block(long number) {
    return block(number, 10);
  }

  /** Returns a block with incompressible data that depends only on its number and size. */
  public GossipMessage block(long number, int size) {
    byte[] data = new byte[size];
    new Random(number).nextBytes(data);
    return block(number, authority.newBlock(CHANNEL, number, Bytes.wrap(data)));
  }

  /** Serialized blocks of a chain, beginning with number 1. */
  public List<Bytes> chain(String transactions, int count) {
    List<Bytes> blocks = new ArrayList<>();
    for (int number = 1; number <= count; number++) {
      Bytes previous = blocks.isEmpty() ? Bytes.EMPTY : blocks.getLast();
      blocks.add(authority.newBlock(CHANNEL, number, previous, Bytes.utf8(transactions)));
    }
    return blocks;
  }

  public static GossipMessage block(long number, Bytes block) {
    return ofChannel(new Content.DataMessage(new Content.Payload(number, block, List.of())));
  }

  public static GossipMessage ofChannel(Content content) {
    return new GossipMessage(0, CHANNEL, TagRules.tagFor(content), content);
  }

  /** The serialized form of {@link #block(long)}. */
  public Bytes serializedBlock(long number) {
    return ((Content.DataMessage) block(number).content()).payload().block();
  }

  public static long heightOfItsOnlyPeer(GossipService node) {
    return node.peersOfChannel(CHANNEL).getFirst().properties().ledgerHeight();
  }

  public static void awaitUntil(Callable<Boolean> condition) {
    await().atMost(TIMEOUT).until(condition);
  }

  /** Waits for a stage, and returns its result or throws its failure. */
  public static <T> T done(CompletionStage<T> stage) {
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
