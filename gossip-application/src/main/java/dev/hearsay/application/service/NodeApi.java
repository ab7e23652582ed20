// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.service;

import dev.hearsay.application.log.DeliverCallLog;
import dev.hearsay.application.node.AckReport;
import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.application.node.Output;
import dev.hearsay.application.node.Reply;
import dev.hearsay.application.node.TopicMessage;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.connection.ConnectionSettings.Lanes;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.limit.Require;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements the calls of {@link GossipService} for a {@link RunningNode}. A query reads the node's
 * view. Any other call is checked on the caller's thread, and then becomes a command. Thread-safe.
 */
abstract class NodeApi implements CommitService {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /** An upper bound on the size of a StateInfo, excluding its chaincodes. */
  private static final int STATE_INFO_OVERHEAD_BYTES = 1_024;

  /** A limit below which the node can calculate in nanoseconds. */
  static final Duration MAX_DURATION = Duration.ofDays(36_500);

  private static final Pattern TOPIC_NAME = Pattern.compile("[\\w.-]{1,249}");

  final NodePorts ports;
  final CommandSender commands = new CommandSender(this::submit, this::hasEnded);
  final SubscriptionQueues subscriptions;
  final CallbackPool consumers = new CallbackPool("subscriber");
  final Ledgers ledgers;
  final FollowedChannels followed;
  final Lanes peerQueue;
  final MessagePublisher publishing;
  private final DirectMessages sending;
  private final int maxMetadataBytes;
  private final int maxChaincodeBytes;
  private final DeliverCallLog deliverCalls;
  private final boolean startsListed;

  /** The number of each channel's joins that have not completed. */
  private final Map<ChannelId, Integer> joining = new ConcurrentHashMap<>();

  private final Set<TopicMessage.Name> openTopics = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean hasWarned = new AtomicBoolean();
  private volatile boolean mayBeListed;
  private volatile boolean isFullNode;

  NodeApi(NodeSettings settings, NodePorts ports, Supplier<Now> clock) {
    this.ports = ports;
    this.ledgers = new Ledgers(clock, ports.metrics());
    this.followed = new FollowedChannels(this, settings.channels().blocks());
    this.peerQueue = settings.connections().lanes();
    this.deliverCalls = new DeliverCallLog(clock);
    this.startsListed = settings.features().startsListed();
    this.sending = new DirectMessages(ports, commands, this::members);
    this.publishing = new MessagePublisher(ports, commands, settings.service().unpushed().bytes());
    this.subscriptions =
        new SubscriptionQueues(settings.service(), ports.metrics(), commands, sending, consumers);
    this.maxChaincodeBytes =
        settings.channels().limits().maxStateInfoBytes() - STATE_INFO_OVERHEAD_BYTES;
    this.maxMetadataBytes = settings.discovery().limits().maxMetadataBytes();
  }

  /** Queues a command for the node's thread. */
  abstract void submit(Input.Commanded command);

  /** Routes an output to its command or subscription. Called on the node's thread. */
  void route(Output output) {
    switch (output) {
      case Output.Replied(long ticket, Reply reply) -> commands.replied(ticket, reply);
      case Output.Delivered delivered -> subscriptions.put(delivered.subscription(), output);
      case Output.OfBlocks blocks -> subscriptions.put(blocks.subscription(), output);
      case Output.PassedThrough passed -> subscriptions.put(passed.subscription(), output);
      case Output.ToTopic message -> subscriptions.put(message.subscription(), output);
      case Output.Lagging(long id) -> subscriptions.cutOffIfUnread(id);
    }
  }

  /** Returns whether the node has stopped executing commands. */
  abstract boolean hasEnded();

  @Override
  public NetworkMember selfMembershipInfo() {
    NetworkMember self = view().self();
    return new NetworkMember(
        self.pkiId(),
        self.externalEndpoint(),
        Endpoint.NONE,
        self.metadata(),
        self.envelope().withoutSecret());
  }

  @Override
  public List<NetworkMember> peers() {
    return hasEnded() ? List.of() : view().alive();
  }

  @Override
  public Optional<SignedMessage> selfChannelInfo(ChannelId channel) {
    Arguments.requireComplete("channel", channel);
    return view().channel(channel).flatMap(ChannelView::ownStateInfo);
  }

  @Override
  public List<ChannelPeer> peersOfChannel(ChannelId channel) {
    Arguments.requireComplete("channel", channel);
    if (hasEnded()) {
      return List.of();
    }
    requireJoined(channel);
    return peersOf(channel);
  }

  private List<ChannelPeer> peersOf(ChannelId channel) {
    return view().channel(channel).map(ChannelView::peers).orElse(List.of());
  }

  /** Returns the peers in a channel, or all live members for {@link ChannelId#NONE}. */
  private List<NetworkMember> members(ChannelId channel) {
    return channel.isNone()
        ? view().alive()
        : peersOf(channel).stream().map(ChannelPeer::member).toList();
  }

  /** A channel counts as joined, although without peers, as soon as its join has been called. */
  private void requireJoined(ChannelId channel) {
    if (!joining.containsKey(channel) && view().channel(channel).isEmpty()) {
      throw new UnknownChannelException(channel);
    }
  }

  @Override
  public Predicate<NetworkMember> peerFilter(
      ChannelId channel, Predicate<PeerSignature> predicate) {
    Arguments.requireComplete("channel", channel);
    Arguments.requirePresent("predicate", predicate);
    requireJoined(channel);
    return member -> signatureOf(member, channel).filter(predicate).isPresent();
  }

  private Optional<PeerSignature> signatureOf(NetworkMember member, ChannelId channel) {
    NodeView now = view();
    return now.channel(channel)
        .flatMap(view -> find(view.peers(), member.pkiId()))
        .flatMap(peer -> now.identityOf(member.pkiId()).map(identity -> signature(peer, identity)));
  }

  private static Optional<ChannelPeer> find(List<ChannelPeer> peers, PkiId peer) {
    return peers.stream().filter(candidate -> candidate.member().pkiId().equals(peer)).findFirst();
  }

  private static PeerSignature signature(ChannelPeer peer, ValidatedIdentity identity) {
    Envelope stateInfo = peer.stateInfo();
    return new PeerSignature(stateInfo.payload(), stateInfo.signature(), identity.identity());
  }

  @Override
  public List<ValidatedIdentity> identityInfo() {
    return view().identities();
  }

  @Override
  public boolean isInMyOrg(PkiId peer) {
    Arguments.requireComplete("peer", peer);
    OrgId own = view().org();
    return view().identityOf(peer).filter(known -> known.org().equals(own)).isPresent();
  }

  @Override
  public CompletionStage<Void> updateMetadata(Bytes metadata) {
    Arguments.requireComplete("metadata", metadata);
    if (metadata.length() > maxMetadataBytes) {
      throw new IllegalArgumentException(
          "metadata of %s bytes; at most %s fit into a heartbeat"
              .formatted(metadata.length(), maxMetadataBytes));
    }
    return commands.execute(new Command.UpdateMetadata(metadata));
  }

  @Override
  public CompletionStage<Void> suspectPeers(Predicate<ValidatedIdentity> suspect) {
    Arguments.requirePresent("suspect", suspect);
    List<PkiId> cleared =
        identityInfo().stream()
            .filter(known -> !suspect.test(known))
            .map(ValidatedIdentity::pkiId)
            .sorted()
            .toList();
    return commands.execute(new Command.Suspect(cleared));
  }

  @Override
  public CompletionStage<Void> joinChan(ChannelConfig config) {
    Arguments.requireComplete("config", config);
    if (!config.channel().isWellFormed()) {
      throw new IllegalArgumentException(
          "config: '"
              + config.channel()
              + "' is not a valid channel name: use a to z, 0 to 9, dots, and hyphens");
    }
    ChannelId channel = config.channel();
    // A consumer may pass on an update long after its channel has applied later ones.
    Optional<FollowedChannel> ahead = followed.find(channel).filter(log -> log.hasPassed(config));
    if (ahead.isPresent()) {
      return ahead.get().rejoin();
    }
    ChannelConfig withoutBlock = config.withBlock(Bytes.EMPTY);
    boolean mayBeRemoved = followed.find(channel).filter(log -> log.isUpdate(config)).isPresent();
    joining.merge(channel, 1, Integer::sum);
    return commands
        .request(new Command.JoinChannel(withoutBlock, mayBeRemoved), () -> joinEnded(channel))
        .thenAccept(_ -> followed.find(channel).ifPresent(log -> log.configured(withoutBlock)));
  }

  private void joinEnded(ChannelId channel) {
    joining.computeIfPresent(channel, (name, joins) -> joins > 1 ? joins - 1 : null);
  }

  @Override
  public CompletionStage<Void> leaveChan(ChannelId channel) {
    Arguments.requireComplete("channel", channel);
    return commands.execute(new Command.LeaveChannel(channel));
  }

  @Override
  public CompletionStage<Void> updateLedgerHeight(long height, ChannelId channel) {
    Arguments.requireComplete("channel", channel);
    warnIfLedgerIsBypassed(channel, "updateLedgerHeight");
    return commands.execute(new Command.UpdateLedgerHeight(channel, height));
  }

  /**
   * Gossip never delivers a block that was gossiped locally or is below a reported height, so a
   * ledger that the node fills would miss that block. Such a ledger uses the internal overloads.
   */
  private void warnIfLedgerIsBypassed(ChannelId channel, String method) {
    if (ledgers.contains(channel) && isInOrJoining(channel) && !hasWarned.getAndSet(true)) {
      LOG.warn(
          "channel '{}': {} bypasses the node's ledger, which can stall the ledger and the block"
              + " consumer; pass blocks to EmbeddedNode.publish or ChannelLog.publish, which also"
              + " report the height",
          channel,
          method);
    }
  }

  @InternalApi
  @Override
  public CompletionStage<Void> updateLedgerHeight(long height, Bytes lastHash, ChannelId channel) {
    Arguments.requireComplete("lastHash", lastHash);
    Arguments.requireComplete("channel", channel);
    return commands.execute(new Command.UpdateLedgerHeight(channel, height, lastHash));
  }

  @Override
  public CompletionStage<Void> limitStoredBlocks(long maxBytes) {
    Require.that(maxBytes >= 0, "maxBytes", maxBytes, "be 0 or more");
    return commands.execute(new Command.LimitStoredBlocks(maxBytes));
  }

  @Override
  public CompletionStage<Void> listInServiceDiscovery(boolean listed) {
    return commands.execute(listing(listed));
  }

  /**
   * Declares that this node stores private data, so that it need not hide from Fabric peers. Call
   * this method before the node joins a channel.
   */
  @InternalApi
  public void listAsFullNode() {
    isFullNode = true;
    commands.send(listing(startsListed));
  }

  /** Discovery never lists an internal node, so hiding a full one would only cost its services. */
  private Command listing(boolean listed) {
    mayBeListed = listed;
    return new Command.ListInServiceDiscovery(listed || (isFullNode && isInternal()));
  }

  private boolean isInternal() {
    return view().self().externalEndpoint().isNone();
  }

  /** Returns the log that warns about Deliver calls. */
  @InternalApi
  public DeliverCallLog deliverCallLog() {
    return deliverCalls;
  }

  /** Warns if an SDK mistakes this node for a Fabric peer because service discovery lists it. */
  void onDeliverCall(String remoteHost) {
    if (mayBeListed && !isInternal()) {
      deliverCalls.warn(remoteHost);
    }
  }

  @Override
  public CompletionStage<Void> updateChaincodes(
      List<Content.Chaincode> chaincodes, ChannelId channel) {
    Arguments.requireComplete("chaincodes", chaincodes);
    Arguments.requireComplete("channel", channel);
    requireFits(chaincodes);
    return commands.execute(new Command.UpdateChaincodes(channel, chaincodes));
  }

  /**
   * Checks that the chaincodes fit in a StateInfo. Other peers would reject an oversized StateInfo
   * and drop this node from the channel.
   */
  private void requireFits(List<Content.Chaincode> chaincodes) {
    Content.Properties properties = new Content.Properties(0, false, chaincodes);
    Content stateInfo =
        new Content.StateInfo(
            new PeerTime(0, 0), selfMembershipInfo().pkiId(), Bytes.EMPTY, properties);
    int bytes = ports.codec().encode(GossipMessage.of(stateInfo)).length();
    if (bytes > maxChaincodeBytes) {
      throw new IllegalArgumentException(
          "chaincodes of %s bytes; at most %s fit into a StateInfo"
              .formatted(bytes, maxChaincodeBytes));
    }
  }

  @Override
  public CompletionStage<Void> gossip(GossipMessage message) {
    Arguments.requireComplete("message", message);
    if (message.content() instanceof Content.DataMessage) {
      warnIfLedgerIsBypassed(message.channel(), "gossip");
    }
    return publishing.gossip(message, /* accepted= */ null);
  }

  @Override
  public CompletionStage<Void> gossipBlock(ChannelId channel, long number, Bytes block) {
    Arguments.requireComplete("channel", channel);
    Arguments.requireComplete("block", block);
    warnIfLedgerIsBypassed(channel, "gossipBlock");
    return gossipBlock(channel, number, block, /* accepted= */ null);
  }

  @InternalApi
  @Override
  public CompletionStage<Void> gossipBlock(
      ChannelId channel, long number, Bytes block, @Nullable CompletableFuture<Reply> accepted) {
    return publishing.gossip(messageOf(channel, number, block), accepted);
  }

  static GossipMessage messageOf(ChannelId channel, long number, Bytes block) {
    Content content = new Content.DataMessage(new Content.Payload(number, block, List.of()));
    return new GossipMessage(0, channel, Tag.CHAN_AND_ORG, content);
  }

  @Override
  public CompletionStage<Void> send(GossipMessage message, PeerAddress... peers) {
    Arguments.requireComplete("message", message);
    Arguments.requirePresent("peers", peers);
    Arguments.requireComplete("peers", Arrays.asList(peers));
    return sending.send(message, List.of(peers));
  }

  @Override
  public CompletionStage<AckReport> sendByCriteria(GossipMessage message, SendCriteria criteria) {
    Arguments.requireComplete("message", message);
    Arguments.requireComplete("criteria", criteria);
    return sending.sendByCriteria(message, criteria);
  }

  @Override
  public Subscription<ChannelMessage> accept(MessageFilter<ChannelMessage> filter) {
    Arguments.requireComplete("filter", filter);
    return subscriptions.accept(filter);
  }

  @InternalApi
  @Override
  public Feed<ChainNews> acceptChain(ChannelId channel) {
    return subscriptions.acceptChain(channel);
  }

  @Override
  public ChannelLog follow(ChannelConfig config, ChannelStore store, BlockConsumer consumer) {
    return follow(config, store, consumer, GapPolicy.waitForEveryBlock());
  }

  @Override
  public ChannelLog follow(
      ChannelConfig config, ChannelStore store, BlockConsumer consumer, GapPolicy gaps) {
    Arguments.requireComplete("config", config);
    Arguments.requirePresent("store", store);
    Arguments.requirePresent("consumer", consumer);
    Arguments.requirePresent("gaps", gaps);
    return followed.follow(new FollowedChannel.Request(config, store, consumer, gaps));
  }

  @Override
  public Topic topic(
      ChannelId channel,
      String name,
      BiConsumer<ValidatedIdentity, Bytes> onEvent,
      BiFunction<ValidatedIdentity, Bytes, Bytes> onQuestion) {
    Arguments.requireComplete("channel", channel);
    Arguments.requirePresent("name", name);
    Arguments.requirePresent("onEvent", onEvent);
    Arguments.requirePresent("onQuestion", onQuestion);
    String rule = "have 1 to 249 ASCII letters, digits, periods, hyphens or underscores";
    Require.that(TOPIC_NAME.matcher(name).matches(), "name", name, rule);
    if (hasEnded()) {
      throw CommandSender.stopped();
    }
    if (!channel.isNone()) {
      requireJoined(channel);
    }
    TopicMessage.Name topic = new TopicMessage.Name(channel, name);
    if (!openTopics.add(topic)) {
      throw new IllegalStateException("topic '%s' is already open".formatted(name));
    }
    var handlers = new Topic.Handlers(onEvent, onQuestion);
    return new Topic(topic, handlers, this, () -> openTopics.remove(topic));
  }

  /** Returns whether the node is in a channel, or has begun to join it. */
  boolean isInOrJoining(ChannelId channel) {
    return joining.containsKey(channel)
        || view().channel(channel).filter(joined -> !joined.left()).isPresent();
  }

  @InternalApi
  @Override
  public Feed<ChannelMessage> acceptAsFeed(MessageFilter<ChannelMessage> filter) {
    return subscriptions.accept(filter);
  }

  @InternalApi
  @Override
  public void serveBlocks(ChannelId channel, BlockReader ledger) {
    Arguments.requireComplete("channel", channel);
    Arguments.requirePresent("ledger", ledger);
    ledgers.put(channel, ledger);
  }

  @Override
  public Subscription<IncomingMessage> acceptPassThrough(MessageFilter<IncomingMessage> filter) {
    Arguments.requireComplete("filter", filter);
    return subscriptions.acceptPassThrough(filter);
  }

  @InternalApi
  @Override
  public Subscription<IncomingMessage> acceptUnclaimed(Class<? extends Content> content) {
    Arguments.requirePresent("content", content);
    return subscriptions.acceptUnclaimed(content);
  }

  @InternalApi
  @Override
  public CompletionStage<List<Content.Payload>> fetchBlocks(
      ChannelId channel, PeerAddress peer, Content.RemoteStateRequest range) {
    Arguments.requireComplete("channel", channel);
    Arguments.requireComplete("peer", peer);
    Arguments.requireComplete("range", range);
    DirectMessages.requirePkiId("peer", peer);
    return commands
        .request(new Command.FetchBlocks(channel, peer, range))
        .thenApply(reply -> CommandSender.expect(Reply.Fetched.class, reply).blocks());
  }

  @InternalApi
  @Override
  public CompletionStage<List<PkiId>> respondingPeers(Duration requestAge) {
    Arguments.requireComplete("requestAge", requestAge);
    Require.that(
        !requestAge.isNegative() && requestAge.compareTo(MAX_DURATION) <= 0,
        "requestAge",
        requestAge,
        "be from 0 to 100 years");
    return commands
        .request(new Command.ListResponding(requestAge))
        .thenApply(reply -> CommandSender.expect(Reply.Responding.class, reply).peers());
  }

  @InternalApi
  @Override
  public CompletionStage<Reply> request(Command command) {
    return commands.request(command);
  }

  @Override
  public CompletionStage<Map<PkiId, Integer>> queuedMessages() {
    return commands
        .request(new Command.CountQueued())
        .thenApply(reply -> CommandSender.expect(Reply.Queued.class, reply).messages());
  }

  @Override
  public CompletionStage<Void> connect(Seed seed) {
    Arguments.requireComplete("seed", seed);
    return commands.execute(new Command.Connect(seed));
  }

  @Override
  public CompletionStage<Void> contact(Seed peer) {
    Arguments.requireComplete("peer", peer);
    return commands.execute(new Command.Contact(peer));
  }

  @Override
  public GossipMetrics metrics() {
    return ports.metrics();
  }
}
