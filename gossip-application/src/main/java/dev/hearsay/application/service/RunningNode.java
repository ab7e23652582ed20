// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.log.DeliverCallLog;
import dev.hearsay.application.log.EventLog;
import dev.hearsay.application.loop.InputQueue;
import dev.hearsay.application.loop.NodeThread;
import dev.hearsay.application.loop.SystemTime;
import dev.hearsay.application.node.AckReport;
import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.DrivenNode;
import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.Ingress;
import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodeEnvironment;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.application.node.Output;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.port.SecurityCheck;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node that runs on its own thread and uses the shared threads of a {@link NodeRuntime} for slow
 * work. Start one with {@link #start}.
 *
 * <p>If a step or an offloaded job throws anything, including an {@link Error}, the node stops. It
 * logs the failure, closes its links, and fails the pending commands. It then completes {@link
 * #termination()} with the failure, even if one of those cleanup actions has thrown an exception.
 * The node never terminates the JVM.
 */
public final class RunningNode implements GossipService {

  private static final Logger LOG = LoggerFactory.getLogger(RunningNode.class);
  private static final String LOGGER_PREFIX = "hearsay.node.";
  private static final long STOP_MILLIS = 5_000;

  /** An upper bound on the size of a StateInfo, excluding its chaincodes. */
  private static final int STATE_INFO_OVERHEAD_BYTES = 1_024;

  private final NodePorts ports;
  private final NodeRuntime runtime;
  private final DrivenNode node;
  private final InputQueue<Input> queue = new InputQueue<>(System::nanoTime);
  private final NodeThread thread;
  private final PendingCommands pending = new PendingCommands();
  private final CommandSender commands = new CommandSender(this::put, pending, this::hasEnded);
  private final DirectMessages sending;
  private final MessagePublisher publishing;
  private final SubscriptionQueues subscriptions;
  private final Ledgers ledgers = new Ledgers();
  private final int maxMetadataBytes;
  private final int maxChaincodeBytes;
  private final AtomicBoolean closed = new AtomicBoolean();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final DeliverCallLog deliverCalls = new DeliverCallLog();
  private volatile boolean mayBeListed = true;
  private volatile boolean failed;

  /**
   * Starts a node. The node is accepting connections when this method returns.
   *
   * <p>If the heap is smaller than 1 GiB, the byte limits in the settings are lowered to fit.
   *
   * <p>The node logs its events for the operator, unless a listener in {@code ports} {@link
   * GossipMetrics#replacesLog replaces} that log. The logger name is {@code hearsay.node.} followed
   * by the name in the node's certificate. Dots in that name become hyphens, because log formats
   * abbreviate everything before the last dot.
   *
   * <p>A warning is always logged for each {@link SecurityCheck} that the crypto adapter omits.
   *
   * @param self the node's description of itself
   * @throws dev.hearsay.domain.port.CommException if the transport cannot start
   */
  public static RunningNode start(
      NodeSettings settings, SelfDescription self, NodePorts ports, NodeRuntime runtime) {
    return start(settings, self, ports, runtime, GossipNode::new);
  }

  /**
   * Starts a node like {@link #start(NodeSettings, SelfDescription, NodePorts, NodeRuntime)}, using
   * {@code maker} to create it.
   */
  public static RunningNode start(
      NodeSettings settings,
      SelfDescription self,
      NodePorts ports,
      NodeRuntime runtime,
      NodeMaker maker) {
    return start(settings, self, ports, runtime, maker, LoopPorts.defaults(runtime));
  }

  /**
   * Starts a node like {@link #start(NodeSettings, SelfDescription, NodePorts, NodeRuntime,
   * NodeMaker)}, with custom adapters for slow work, timers and random numbers.
   */
  public static RunningNode start(
      NodeSettings settings,
      SelfDescription self,
      NodePorts ports,
      NodeRuntime runtime,
      NodeMaker maker,
      LoopPorts loop) {
    for (SecurityCheck missing : SecurityCheck.missingFrom(ports.crypto())) {
      LOG.warn("reduced security: {}", missing.warning());
    }
    HeapLimits heap = HeapLimits.ofThisProcess();
    NodePorts logged = ports.metrics().replacesLog() ? ports : logged(ports, self.identity());
    RunningNode running =
        new RunningNode(heap.applyTo(settings), self, logged, runtime, maker, loop);
    running.commands.send(new Command.LimitStoredBlocks(heap.storedBlocks()));
    running.commands.send(new Command.LimitMemory(heap.stateInfos(), heap.unreadBlocks()));
    ports
        .comm()
        .start(new Ingress(ports.codec(), running::put, logged.metrics(), running::onDeliverCall));
    running.thread.start();
    return running;
  }

  private static NodePorts logged(NodePorts ports, ValidatedIdentity self) {
    MessageCryptoService crypto = ports.crypto();
    String name = crypto.nameOf(self.pkiId()).orElseGet(() -> self.pkiId().toString());
    EventLog log =
        new EventLog(
            LoggerFactory.getLogger(LOGGER_PREFIX + name.replace('.', '-')),
            System::nanoTime,
            crypto::nameOf);
    return new NodePorts(
        ports.comm(),
        ports.codec(),
        crypto,
        ports.advisor(),
        ports.channels(),
        ports.tls(),
        GossipMetrics.all(List.of(ports.metrics(), log)));
  }

  private RunningNode(
      NodeSettings settings,
      SelfDescription self,
      NodePorts ports,
      NodeRuntime runtime,
      NodeMaker maker,
      LoopPorts loop) {
    this.ports = ports;
    this.runtime = runtime;
    this.sending = new DirectMessages(ports.codec(), commands, this::view);
    this.publishing = new MessagePublisher(ports, commands, settings.service().unpushed().bytes());
    this.subscriptions =
        new SubscriptionQueues(
            settings.service(), ports.metrics(), pending, commands, sending, this::hasEnded);
    this.maxChaincodeBytes =
        settings.channels().limits().maxStateInfoBytes() - STATE_INFO_OVERHEAD_BYTES;
    this.maxMetadataBytes = settings.discovery().limits().maxMetadataBytes();
    SystemTime clock = new SystemTime();
    NodeInbox inbox = new Inbox(self.identity().pkiId());
    NodeEnvironment environment =
        new NodeEnvironment(
            loop.offload().create(inbox),
            loop.timers().create(inbox),
            loop.randomness(),
            this::onOutput);
    this.node = maker.make(settings, self, ports, environment, clock.get());
    node.readBlocksFrom(ledgers::of);
    this.thread =
        new NodeThread(self.identity().pkiId().toString(), node, queue, clock, this::onBug);
  }

  private final class Inbox implements NodeInbox {
    private final PkiId self;

    Inbox(PkiId self) {
      this.self = self;
    }

    @Override
    public PkiId node() {
      return self;
    }

    @Override
    public void put(Input input) {
      RunningNode.this.put(input);
    }

    @Override
    public boolean isEmpty() {
      return queue.isEmpty();
    }

    @Override
    public void fail(Throwable bug) {
      RunningNode.this.fail(bug);
    }

    @Override
    public Scheduler<Input.TimerDue> timers() {
      return queue.mapping(timer -> timer);
    }
  }

  private void put(Input input) {
    if (input.isUrgent()) {
      queue.putUrgent(input);
    } else if (input instanceof Input.Receiving) {
      queue.putLazily(input); // On a fast link, the complete message follows immediately.
    } else {
      queue.put(input);
    }
  }

  private void fail(Throwable bug) {
    markFailed();
    thread.fail(bug);
  }

  /** Marks the node as failed without allocating memory. */
  private void markFailed() {
    failed = true;
    runtime.releaseMemoryReserve();
  }

  private void onBug(Throwable bug) {
    markFailed();
    try {
      try {
        LOG.error("node {} stopped because of a bug", node.view().self().pkiId(), bug);
      } finally {
        closeAfterBug();
      }
    } catch (Throwable secondary) {
      if (!secondary.equals(bug)) {
        bug.addSuppressed(secondary);
      }
    } finally {
      ended.completeExceptionally(bug);
    }
  }

  private void closeAfterBug() {
    try {
      if (closed.compareAndSet(false, true)) {
        ports.comm().close();
      }
    } finally {
      failWaiting();
    }
  }

  private void failWaiting() {
    pending.failAll();
    subscriptions.endAll();
  }

  /** Returns whether the node has stopped executing commands. */
  private boolean hasEnded() {
    return closed.get() || node.view().stopped();
  }

  /**
   * Routes the node's outputs to pending commands and subscriptions. Called on the node's thread.
   */
  private void onOutput(Output output) {
    if (output instanceof Output.Replied(long ticket, Reply reply)) {
      pending.replied(ticket, reply);
    } else {
      subscriptions.accept(output);
    }
  }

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
    return view().channel(channel).flatMap(ChannelView::ownStateInfo);
  }

  @Override
  public List<ChannelPeer> peersOfChannel(ChannelId channel) {
    return hasEnded() ? List.of() : joined(channel).peers();
  }

  private ChannelView joined(ChannelId channel) {
    return view().channel(channel).orElseThrow(() -> new UnknownChannelException(channel));
  }

  @Override
  public Predicate<NetworkMember> peerFilter(
      ChannelId channel, Predicate<PeerSignature> predicate) {
    var ignored = joined(channel);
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
    OrgId own = view().org();
    return identityInfo().stream()
        .anyMatch(known -> known.pkiId().equals(peer) && known.org().equals(own));
  }

  @Override
  public CompletionStage<Void> updateMetadata(Bytes metadata) {
    if (metadata.length() > maxMetadataBytes) {
      throw new IllegalArgumentException(
          "metadata of %s bytes; at most %s fit into a heartbeat"
              .formatted(metadata.length(), maxMetadataBytes));
    }
    return commands.execute(new Command.UpdateMetadata(metadata));
  }

  @Override
  public CompletionStage<Void> suspectPeers(Predicate<ValidatedIdentity> suspect) {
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
    if (!config.channel().isWellFormed()) {
      throw new IllegalArgumentException(
          "'"
              + config.channel()
              + "' is not a valid channel name: use a to z, 0 to 9, dots, and hyphens");
    }
    return commands.execute(new Command.JoinChannel(config));
  }

  @Override
  public CompletionStage<Void> leaveChan(ChannelId channel) {
    return commands.execute(new Command.LeaveChannel(channel));
  }

  @Override
  public CompletionStage<Void> updateLedgerHeight(long height, ChannelId channel) {
    return commands.execute(new Command.UpdateLedgerHeight(channel, height));
  }

  @Override
  public CompletionStage<Void> updateLedgerHeight(long height, Bytes lastHash, ChannelId channel) {
    return commands.execute(new Command.UpdateLedgerHeight(channel, height, lastHash));
  }

  @Override
  public void ledgerGrew(long height, Bytes lastHash, ChannelId channel) {
    queue.putLazily(
        new Input.Commanded(0, new Command.UpdateLedgerHeight(channel, height, lastHash)));
  }

  @Override
  public CompletionStage<Void> limitStoredBlocks(long maxBytes) {
    if (maxBytes < 0) {
      throw new IllegalArgumentException("maxBytes is " + maxBytes + "; it must be 0 or more");
    }
    return commands.execute(new Command.LimitStoredBlocks(maxBytes));
  }

  @Override
  public CompletionStage<Void> listInServiceDiscovery(boolean listed) {
    mayBeListed = listed;
    return commands.execute(new Command.ListInServiceDiscovery(listed));
  }

  private void onDeliverCall(String remoteHost) {
    if (mayBeListed && !selfMembershipInfo().externalEndpoint().isNone()) {
      deliverCalls.warn(remoteHost);
    }
  }

  @Override
  public CompletionStage<Void> updateChaincodes(
      List<Content.Chaincode> chaincodes, ChannelId channel) {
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
    return publishing.gossip(message);
  }

  @Override
  public CompletionStage<Void> send(GossipMessage message, PeerAddress... peers) {
    return sending.send(message, List.of(peers));
  }

  @Override
  public CompletionStage<AckReport> sendByCriteria(GossipMessage message, SendCriteria criteria) {
    return sending.sendByCriteria(message, criteria);
  }

  @Override
  public Subscription<ChannelMessage> accept(MessageFilter<ChannelMessage> filter) {
    return subscriptions.accept(filter);
  }

  @Override
  public Subscription<BlockNews> acceptBlocks(ChannelId channel) {
    return subscriptions.acceptBlocks(channel, BlockNews.class);
  }

  @Override
  public Subscription<ChainNews> acceptChain(ChannelId channel) {
    return subscriptions.acceptBlocks(channel, ChainNews.class);
  }

  @Override
  public void serveBlocks(ChannelId channel, BlockReader ledger) {
    ledgers.put(channel, ledger);
  }

  @InternalApi
  @Override
  public void requireEveryBlock(ChannelId channel, boolean required) {
    commands.send(new Command.RequireEveryBlock(channel, required));
  }

  @Override
  public Subscription<IncomingMessage> acceptPassThrough(MessageFilter<IncomingMessage> filter) {
    return subscriptions.acceptPassThrough(filter);
  }

  @InternalApi
  @Override
  public CompletionStage<List<Content.Payload>> fetchBlocks(
      ChannelId channel, PeerAddress peer, Content.RemoteStateRequest range) {
    return commands
        .request(new Command.FetchBlocks(channel, peer, range))
        .thenApply(reply -> reply instanceof Reply.Fetched(var blocks) ? blocks : List.of());
  }

  @InternalApi
  @Override
  public CompletionStage<List<PkiId>> respondingPeers(Duration requestAge) {
    return commands
        .request(new Command.ListResponding(requestAge))
        .thenApply(reply -> reply instanceof Reply.Responding(var peers) ? peers : List.of());
  }

  @Override
  public CompletionStage<Map<PkiId, Integer>> queuedMessages() {
    return commands
        .request(new Command.CountQueued())
        .thenApply(reply -> reply instanceof Reply.Queued(var messages) ? messages : Map.of());
  }

  @Override
  public CompletionStage<Void> connect(Seed seed) {
    return commands.execute(new Command.Connect(seed));
  }

  @Override
  public CompletionStage<Void> contact(Seed peer) {
    return commands.execute(new Command.Contact(peer));
  }

  @Override
  public GossipMetrics metrics() {
    return ports.metrics();
  }

  @Override
  public NodeView view() {
    return node.view();
  }

  @Override
  public CompletionStage<Void> termination() {
    return ended.minimalCompletionStage();
  }

  @Override
  public boolean hasFailed() {
    return failed;
  }

  @Override
  public void close() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    // Queue the stop command directly, because the command sender rejects all commands once the
    // node is closed.
    put(new Input.Commanded(0, new Command.Stop()));
    try {
      thread.join(STOP_MILLIS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    try {
      ports.comm().close();
    } finally {
      failWaiting();
      ended.complete(null);
    }
  }
}
