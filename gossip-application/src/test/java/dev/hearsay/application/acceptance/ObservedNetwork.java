// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.FAST;
import static dev.hearsay.application.acceptance.RunningNodes.TIMEOUT;
import static dev.hearsay.application.acceptance.RunningNodes.config;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static dev.hearsay.application.acceptance.RunningNodes.internal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;

/**
 * Running nodes whose traffic is recorded, so that a test can check what a node was never sent. The
 * nodes converge quickly, but a pause of the machine does not make them declare each other dead.
 */
final class ObservedNetwork implements AutoCloseable {

  static final OrgId ORG2 = new OrgId("Org2MSP");

  /** Blocks keep their default timers, so that none is skipped merely because it is late. */
  static final NodeSettings QUICK = quick();

  /** For nodes that must fetch blocks, because no peer pushes the blocks to them. */
  static final NodeSettings PULLING_OFTEN =
      QUICK.with(QUICK.channels().withBlocks(FAST.channels().blocks()));

  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  private final RunningNodes nodes = new RunningNodes();
  private final MessageCodec codec = new ProtobufCodec();
  private final Queue<Sent> traffic = new ConcurrentLinkedQueue<>();

  /** A message that one node wrote to its link with another node. */
  record Sent(String from, String to, SignedMessage signed) {
    Content content() {
      return signed.content();
    }
  }

  ObservedNetwork() {
    nodes
        .network()
        .listen((from, to, envelope) -> traffic.add(new Sent(from, to, decode(envelope))));
  }

  private static NodeSettings quick() {
    NodeSettings faster = NodeSettings.defaults().faster(20);
    return faster
        .with(
            faster
                .discovery()
                .with(discovery -> {
                  discovery.aliveExpirationTimeout = TIMEOUT;
                  discovery.responseTimeout = FAST.discovery().responseTimeout();
                  discovery.maxConnectionAttempts = 10_000;
                }))
        .with(faster.channels().withBlocks(BlockSettings.defaults()));
  }

  RunningNodes nodes() {
    return nodes;
  }

  RunningNodes.Builder node(String name) {
    return nodes.node(name).settings(QUICK);
  }

  GossipService start(String name) {
    return node(name).start();
  }

  /** Starts a node that other organizations can see. */
  GossipService startVisible(String name, OrgId org) {
    return node(name).org(org).withExternalEndpoint().start();
  }

  /** Starts nodes whose bootstrap peer is the first of them, and waits until all see each other. */
  List<GossipService> startGroup(NodeSettings settings, String... names) {
    List<GossipService> group =
        Stream.of(names).<GossipService>map(name -> node(name).settings(settings).start()).toList();
    bootstrap(names[0], group);
    return group;
  }

  /** Connects nodes to a bootstrap peer among them, and waits until all see each other. */
  static void bootstrap(String peer, List<GossipService> group) {
    group.forEach(node -> done(node.connect(new Seed.Bootstrap(internal(peer)))));
    awaitPeers(group);
  }

  /** Starts a group like {@link #startGroup}, and waits until all see each other in the channel. */
  List<GossipService> startChannel(NodeSettings settings, String... names) {
    List<GossipService> group = startGroup(settings, names);
    join(config(1), group);
    awaitChannelPeers(CHANNEL, group);
    return group;
  }

  /** Joins a channel with ledgers that hold only the genesis block. */
  static void join(ChannelConfig config, List<GossipService> group) {
    for (GossipService node : group) {
      done(node.joinChan(config));
      done(node.updateLedgerHeight(1, config.channel()));
    }
  }

  static ChannelConfig channel(ChannelId name, Organization... members) {
    return new ChannelConfig(name, 1, List.of(members), config(1).ordererOrgs());
  }

  /** Returns an organization of a channel, with the names of its anchor peers. */
  static Organization member(OrgId org, String... anchors) {
    return new Organization(
        org, Bytes.EMPTY, Stream.of(anchors).map(RunningNodes::external).toList(), List.of());
  }

  void publish(GossipService publisher, ChannelId channel, long number) {
    Bytes block = nodes.authority().newBlock(channel, number, Bytes.utf8("transactions"));
    done(publisher.gossipBlock(channel, number, block));
  }

  /** Returns the numbers of a subscription's next blocks. */
  static List<Long> read(Subscription<ChannelMessage> blocks, int count)
      throws InterruptedException {
    List<Long> numbers = new ArrayList<>();
    while (numbers.size() < count) {
      Content content = blocks.poll(TIMEOUT).orElseThrow().content();
      numbers.add(((Content.DataMessage) content).payload().number());
    }
    return numbers;
  }

  /** Returns all messages so far, oldest first. */
  List<Sent> traffic() {
    return List.copyOf(traffic);
  }

  List<GossipMessage> messages(String from, String to) {
    return traffic.stream()
        .filter(sent -> sent.from().equals(from) && sent.to().equals(to))
        .map(sent -> sent.signed().message())
        .toList();
  }

  /** Returns the numbers of a channel's blocks that were pushed or served to a node. */
  List<Long> blocksSentTo(String node, ChannelId channel) {
    return traffic.stream()
        .filter(sent -> sent.to().equals(node) && sent.signed().message().channel().equals(channel))
        .flatMap(sent -> blocksIn(sent.content()))
        .map(Content.Payload::number)
        .toList();
  }

  private Stream<Content.Payload> blocksIn(Content content) {
    return switch (content) {
      case Content.DataMessage pushed -> Stream.of(pushed.payload());
      case Content.DataUpdate pulled ->
          pulled.data().stream().flatMap(block -> blocksIn(decode(block).content()));
      case Content.RemoteStateResponse transferred -> transferred.payloads().stream();
      case Content other -> Stream.empty();
    };
  }

  SignedMessage decode(Envelope envelope) {
    return switch (codec.decode(envelope)) {
      case Decoded.Value<SignedMessage> decoded -> decoded.value();
      case Decoded.Failed<SignedMessage> failed -> throw new AssertionError(failed.explanation());
    };
  }

  static PkiId idOf(GossipService node) {
    return node.selfMembershipInfo().pkiId();
  }

  /** Waits until each node sees exactly the other nodes of the group. */
  static void awaitPeers(List<GossipService> group) {
    for (GossipService node : group) {
      eventually(() ->
          assertThat(node.peers())
              .extracting(NetworkMember::pkiId)
              .containsExactlyInAnyOrderElementsOf(others(node, group)));
    }
  }

  /** Waits until each node sees exactly the other nodes of the group in a channel. */
  static void awaitChannelPeers(ChannelId channel, List<GossipService> group) {
    for (GossipService node : group) {
      eventually(() ->
          assertThat(node.peersOfChannel(channel))
              .extracting(peer -> peer.member().pkiId())
              .containsExactlyInAnyOrderElementsOf(others(node, group)));
    }
  }

  private static List<PkiId> others(GossipService node, List<GossipService> group) {
    return group.stream().map(ObservedNetwork::idOf).filter(id -> !id.equals(idOf(node))).toList();
  }

  /** Repeats an assertion until it holds. */
  static void eventually(ThrowingRunnable assertion) {
    await()
        // Tests that run in parallel make threads fail on purpose.
        .dontCatchUncaughtExceptions()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(POLL_INTERVAL)
        .atMost(TIMEOUT)
        .untilAsserted(assertion);
  }

  @Override
  public void close() {
    nodes.close();
  }
}
