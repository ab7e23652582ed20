// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.block.BlockMemory;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.block.serve.StateTransferResponder;
import dev.hearsay.domain.block.state.BlockExtension;
import dev.hearsay.domain.block.state.LookAhead;
import dev.hearsay.domain.channel.BlockExtensionFactory;
import dev.hearsay.domain.channel.ChannelContext;
import dev.hearsay.domain.channel.ChannelState;
import dev.hearsay.domain.compression.BlockCompression;
import dev.hearsay.domain.compression.CompressionQueue;
import dev.hearsay.domain.connection.ConnectionPorts;
import dev.hearsay.domain.connection.Connections;
import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.discovery.Discovery;
import dev.hearsay.domain.discovery.DiscoveryContext;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.extension.HearsayBlockExtension;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.identity.CertStore;
import dev.hearsay.domain.identity.IdentityMapper;
import dev.hearsay.domain.message.HeartbeatFlags;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.Compressor;
import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.routing.GossipMessenger;
import dev.hearsay.domain.routing.PushGossip;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.AdvisedCrypto;
import dev.hearsay.domain.trust.BlockVerificationQueue;
import dev.hearsay.domain.trust.MessageSigner;
import dev.hearsay.domain.trust.MessageVerificationQueue;
import dev.hearsay.domain.trust.MessageVerifier;
import dev.hearsay.domain.trust.SigningQueue;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Creates the components of a node in dependency order, and connects them.
 *
 * <p>If a component needs to call another component that is created after it, the call goes through
 * {@link NodeEvents} or {@link MessageRouter}. These two listeners work only after the constructor
 * has returned. Only they and {@link GossipNode} may hold this object. Every other class lists what
 * it needs in its constructor.
 */
final class NodeComponents {

  final OrgId ownOrg;
  final IdentityMapper identities;
  final MessageVerificationQueue verifications;
  final SigningQueue signatures;
  final CompressionQueue compression;
  final Connections connections;
  final Discovery discovery;
  final PushGossip push;
  final CertStore certStore;
  final BlockVerificationQueue blockVerifications;
  final StateTransferResponder transferResponder;
  final ChannelState channels;
  final NegativeAnswers negativeAnswers;
  final OutputBuffer outputs;
  final Subscribers subscribers;
  final PassThroughSubscribers passThrough;
  final AcknowledgedSends acknowledgedSends;
  final TopicSender topicSender;
  final TopicReceiver topicReceiver;
  final BlockFetches blockFetches;
  final CopyQuestions copyQuestions;
  final WatchedLeaders leaders;

  // The use cases that continue in later steps, and the dispatcher of all commands.
  final JoinChannel join;
  final LeaveChannel leave;
  final Publish publish;
  final Subscribe subscribe;
  final Revalidate revalidate;
  final Stop stop;
  final CommandHandler commands;

  NodeComponents(
      NodeSettings settings,
      SelfDescription self,
      NodePorts ports,
      NodeEnvironment environment,
      Function<ChannelId, BlockReader> ledgers,
      Now created,
      Supplier<Now> now) {
    ownOrg = ownOrg(ports);
    Setup setup = new Setup(settings, self, ports, environment, created);
    StrategyProvider strategies =
        Objects.requireNonNullElseGet(ports.strategy(), settings.push()::strategyProvider);
    Compressor compressor = ports.compressor();
    AdvisedCrypto crypto = new AdvisedCrypto(ports.crypto(), ports.advisor());
    MessageVerifier verifier = new MessageVerifier(crypto, ports.codec());
    Rejections rejections = new Rejections(ports.metrics());
    // These two read this object's fields only after the constructor has returned.
    NodeEvents events = new NodeEvents(this);
    MessageRouter router = new MessageRouter(this, rejections);

    // What the node gives to the application.
    outputs = new OutputBuffer(environment.replies()::accept);
    subscribers = subscribers(setup, outputs, rejections, events);
    passThrough =
        new PassThroughSubscribers(settings.service().unreadMessages(), outputs, rejections);

    // Identities, and the work that runs outside the node loop.
    identities = identities(setup, events);
    Revalidations revalidations = new Revalidations(crypto, environment.offload());
    verifications = messageVerifications(setup, verifier);
    signatures = signatures(setup);
    compression = compression(setup, compressor);

    // Sending and receiving.
    connections = connections(setup, crypto, identities, router);
    acknowledgedSends = new AcknowledgedSends(setup.fork("acknowledged-sends"), outputs);
    push = push(setup, strategies, identities, connections);
    Messenger messenger = new GossipMessenger(connections, push);
    blockFetches =
        new BlockFetches(messenger, setup.fork("block-fetches"), compression, rejections, outputs);

    // The protocols: membership, the identity pull, and the channels.
    NodeServices<Input.TimerDue> services = services(setup, messenger);
    discovery = discovery(setup, services, identities, verifications, signatures, events, push);
    certStore = certStore(setup, services, verifications, discovery, identities);
    blockVerifications = blockVerifications(setup, verifier);
    transferResponder = transferResponder(setup, services, ledgers, connections);
    channels =
        new ChannelState(
            new ChannelContext(
                self,
                settings.channels(),
                services.fork("channels").withTimers(Input.ChannelDue::new),
                discovery,
                identities,
                verifications,
                signatures,
                blockVerifications,
                transferResponder,
                blockExtension(setup, compression),
                events,
                push.strategy().isPrefixTree()));
    copyQuestions = new CopyQuestions(self.pkiId(), channels, services.fork("copies"), outputs);

    // What the use cases share.
    PublishBackpressure backpressure =
        new PublishBackpressure(
            settings.service(),
            unpushed(push, connections),
            unsplit(channels),
            isCongested(channels, connections, identities),
            now,
            outputs);
    leaders = new WatchedLeaders(discovery, outputs);
    ChannelOrder order = channelOrder(settings.service());
    negativeAnswers =
        new NegativeAnswers(
            channel -> channels.view(channel).isPresent(),
            passThrough,
            connections,
            router::reject);
    TrustUpdates trust = new TrustUpdates(ports.channels(), ports.tls(), environment.offload());

    // The use cases.
    Scheduler<Input.TimerDue> timers = environment.timers();
    stop = new Stop(order, channels, discovery, certStore, identities, push, connections, timers);
    revalidate =
        new Revalidate(
            identities, revalidations, verifications, blockVerifications, connections, rejections);
    TopicAudience audience = new TopicAudience(channels, discovery, identities);
    topicSender =
        new TopicSender(
            connections, channels, audience, acknowledgedSends::newToken, timers, outputs);
    Load unhandled = settings.service().unreadMessages();
    topicReceiver =
        new TopicReceiver(
            audience, unhandled, connections, channels, discovery, rejections, outputs);
    subscribe = new Subscribe(subscribers, passThrough, negativeAnswers, channels, order);
    leave = new LeaveChannel(order, push, channels, leaders, discovery, trust, revalidate, outputs);
    join =
        new JoinChannel(
            channels,
            order,
            trust,
            discovery,
            connections,
            revalidate,
            subscribe,
            leave,
            outputs,
            ports.metrics());
    publish = new Publish(channels, push, backpressure, stop, outputs);
    commands =
        new CommandHandler(
            join,
            leave,
            publish,
            new Send(connections, channels, acknowledgedSends, stop, outputs),
            subscribe,
            topicSender,
            topicReceiver,
            revalidate,
            stop,
            new LimitMemory(blockFetches, connections, channels, subscribers),
            new PeerCommands(discovery, channels, leaders, blockFetches, copyQuestions, outputs),
            discovery,
            channels,
            connections,
            order,
            outputs);
    push.start(discovery, channels);
  }

  /** The constructor's arguments that most factories need. */
  private record Setup(
      NodeSettings settings,
      SelfDescription self,
      NodePorts ports,
      NodeEnvironment environment,
      Now created) {

    BlockSettings.Checks blockChecks() {
      return settings.channels().blocks().checks();
    }

    /** Returns a component's own source of randomness. */
    Randomness fork(String component) {
      return environment.randomness().fork(component);
    }
  }

  private static Subscribers subscribers(
      Setup setup, OutputBuffer outputs, Rejections rejections, NodeEvents events) {
    return new Subscribers(
        setup.settings().service(),
        inVerification(setup.blockChecks()),
        outputs,
        rejections,
        setup.environment().timers().mapping(Input.SubscriberDue::new),
        events::admissionChanged);
  }

  private static IdentityMapper identities(Setup setup, NodeEvents events) {
    return new IdentityMapper(
        setup.settings().trust().identities(),
        setup.self().identity(),
        setup.environment().timers().mapping(Input.IdentityDue::new),
        setup.ports().metrics(),
        events);
  }

  private static MessageVerificationQueue messageVerifications(
      Setup setup, MessageVerifier verifier) {
    return new MessageVerificationQueue(
        verifier,
        Offload.mapping(setup.environment().offload(), Input.MessageVerified::new),
        setup.ports().metrics(),
        setup.settings().trust().checks().newLimiter(),
        BlockMemory.forMessageChecks(setup.blockChecks()));
  }

  private static SigningQueue signatures(Setup setup) {
    return new SigningQueue(
        new MessageSigner(setup.ports().crypto(), setup.ports().codec()),
        Offload.mapping(setup.environment().offload(), Input.MessageSigned::new));
  }

  private static CompressionQueue compression(Setup setup, Compressor compressor) {
    return new CompressionQueue(
        new BlockCompression(compressor, setup.ports().codec()),
        Offload.mapping(setup.environment().offload(), Input.CompressionDone::new),
        setup.settings().features().compresses());
  }

  private static Connections connections(
      Setup setup, AdvisedCrypto crypto, IdentityMapper identities, MessageRouter router) {
    return new Connections(
        setup.settings().connections(),
        setup.self().identity(),
        new ConnectionPorts(
            setup.ports().comm(),
            setup.ports().codec(),
            crypto,
            setup.environment().timers().mapping(Input.ConnectionDue::new),
            Offload.mapping(setup.environment().offload(), Input.ConnectionJobDone::new),
            setup.fork("connections"),
            setup.ports().metrics(),
            identities::peek),
        router);
  }

  private static PushGossip push(
      Setup setup,
      StrategyProvider strategies,
      IdentityMapper identities,
      Connections connections) {
    return new PushGossip(
        setup.settings().push(),
        strategies,
        setup.settings().discovery().heartbeatBatchDelay(),
        setup.environment().timers().mapping(Input.PushDue::new),
        setup.fork("push"),
        setup.ports().metrics(),
        identities,
        connections::isWithinReach,
        connections::send);
  }

  private static NodeServices<Input.TimerDue> services(Setup setup, Messenger messenger) {
    return new NodeServices<>(
        messenger,
        setup.ports().codec(),
        setup.environment().timers(),
        setup.environment().randomness(),
        setup.ports().metrics(),
        setup.settings().features());
  }

  private static Discovery discovery(
      Setup setup,
      NodeServices<Input.TimerDue> services,
      IdentityMapper identities,
      MessageVerificationQueue verifications,
      SigningQueue signatures,
      NodeEvents events,
      PushGossip push) {
    Comm.Resolver resolver = setup.ports().comm().resolver().orElse(name -> List.of());
    var offload = setup.environment().offload();
    boolean extendsBlocks = setup.settings().features().extendsBlocks();
    boolean splitsBlocks = extendsBlocks && push.strategy().splitsLargeBlocks();
    return new Discovery(
        new DiscoveryContext(
            setup.self(),
            setup.settings().discovery(),
            services.fork("discovery").withTimers(Input.DiscoveryDue::new),
            identities,
            verifications,
            signatures,
            events,
            name ->
                offload.submit(
                    new Comm.Resolver.Lookup(name),
                    () -> new Input.Resolved(name, resolver.addressesOf(name))),
            (splitsBlocks ? HeartbeatFlags.SPLITS_BLOCKS : 0)
                | (extendsBlocks
                    ? HeartbeatFlags.ACCEPTS_NOTICES | HeartbeatFlags.SENDS_DIGESTS
                    : 0)),
        setup.created());
  }

  private static CertStore certStore(
      Setup setup,
      NodeServices<Input.TimerDue> services,
      MessageVerificationQueue verifications,
      Discovery discovery,
      IdentityMapper identities) {
    return new CertStore(
        setup.settings().trust().pull(),
        services.fork("identity-pull").withTimers(Input.IdentityPullDue::new),
        verifications,
        discovery,
        identities);
  }

  private static BlockVerificationQueue blockVerifications(Setup setup, MessageVerifier verifier) {
    return new BlockVerificationQueue(
        verifier,
        Offload.mapping(setup.environment().offload(), Input.BlockVerified::new),
        setup.ports().metrics(),
        setup.settings().trust().checks().newLimiter(),
        BlockMemory.forBlockChecks(setup.blockChecks()));
  }

  private static StateTransferResponder transferResponder(
      Setup setup,
      NodeServices<Input.TimerDue> services,
      Function<ChannelId, BlockReader> ledgers,
      Connections connections) {
    return new StateTransferResponder(
        services,
        setup.ports().crypto(),
        ledgers,
        connections::unsentBytes,
        Offload.mapping(setup.environment().offload(), Input.BlocksRead::new),
        setup.ports().comm().maxMessageBytes());
  }

  private static BlockExtensionFactory blockExtension(Setup setup, CompressionQueue compression) {
    return setup.settings().features().extendsBlocks()
        ? HearsayBlockExtension.factory(setup.blockChecks(), compression)
        : (host, session) -> BlockExtension.NONE;
  }

  private static ChannelOrder channelOrder(ServiceSettings service) {
    return new ChannelOrder(new Load(service.maxWaitingPublishers(), service.unpushed().bytes()));
  }

  /**
   * Measures a channel's blocks that are waiting to be written to a peer, counting each copy. The
   * push buffer counts for every channel, because it does not wait for peers.
   */
  private static Function<ChannelId, Load> unpushed(PushGossip push, Connections connections) {
    return channel ->
        new Load(
            push.pendingBlocks() + connections.backlogCount(channel),
            push.pendingBlockBytes() + connections.backlog(channel));
  }

  /** Tests whether most of a channel's peers in the local organization lack room for blocks. */
  private static Predicate<ChannelId> isCongested(
      ChannelState channels, Connections connections, IdentityMapper identities) {
    return channel -> {
      if (connections.backlogCount(channel) == 0) {
        return false;
      }
      List<PkiId> local =
          channels.view(channel).stream()
              .flatMap(view -> view.peers().stream())
              .flatMap(peer -> identities.peek(peer.member().pkiId()).stream())
              .filter(peer -> peer.org().equals(identities.self().org()))
              .map(ValidatedIdentity::pkiId)
              .toList();
      return 2 * local.stream().filter(connections::hasRoomForBlocks).count() < local.size();
    };
  }

  /** Measures a channel's large blocks that are waiting to be sent in parts. */
  private static Function<ChannelId, Load> unsplit(ChannelState channels) {
    return channel -> new Load(0, channels.backlogBytes(channel));
  }

  /**
   * Returns the maximum count and size of two groups of blocks combined: those that can be under
   * verification, and those that can be accepted before the lowest missing block arrives.
   */
  private static Load inVerification(BlockSettings.Checks checks) {
    return new Load(checks.maxNumbers(), Math.max(checks.maxBytes(), checks.maxBlockBytes()))
        .plus(new Load(LookAhead.MAX_BLOCKS, LookAhead.MAX_BYTES));
  }

  /** As for a peer, the advisor can refuse the identity, but does not decide its organization. */
  private static OrgId ownOrg(NodePorts ports) {
    ValidatedIdentity self = ports.crypto().self();
    if (ports.advisor().orgOf(self.identity()).isEmpty()) {
      throw new IllegalArgumentException(
          "this node's own organization is not trusted: the SecurityAdvisor does not know the identity of the MessageCryptoService; replace the whole CryptoAdapter instead of one port, or make orgOf return %s"
              .formatted(self.org()));
    }
    return self.org();
  }
}
