// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.InternalSettings;
import dev.hearsay.domain.block.BlockMemory;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.block.serve.StateTransferResponder;
import dev.hearsay.domain.block.state.BlockExtension;
import dev.hearsay.domain.block.state.LookAhead;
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
import dev.hearsay.domain.identity.CertStore;
import dev.hearsay.domain.identity.IdentityMapper;
import dev.hearsay.domain.message.HeartbeatFlags;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.Compressor;
import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.port.Randomness;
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
import java.util.function.Function;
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
  final BlockFetches blockFetches;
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
      InternalSettings internal,
      StrategyProvider strategies,
      SelfDescription self,
      NodePorts ports,
      NodeEnvironment environment,
      Compressor compressor,
      Function<ChannelId, BlockReader> ledgers,
      Now created,
      Supplier<Now> now) {
    this.ownOrg = ownOrg(ports);
    Randomness randomness = environment.randomness();
    MessageSigner signer = new MessageSigner(ports.crypto(), ports.codec());
    AdvisedCrypto crypto = new AdvisedCrypto(ports.crypto(), ports.advisor());
    MessageVerifier verifier = new MessageVerifier(crypto, ports.codec());
    Rejections rejections = new Rejections(ports.metrics());
    NodeEvents events = new NodeEvents(this);
    MessageRouter router = new MessageRouter(this, rejections);
    outputs = new OutputBuffer(environment.replies()::accept);
    subscribers =
        new Subscribers(
            settings.service(),
            inVerification(settings.channels().blocks().checks()),
            outputs,
            rejections,
            environment.timers().mapping(Input.SubscriberDue::new),
            events::admissionChanged);
    passThrough =
        new PassThroughSubscribers(settings.service().unreadMessages(), outputs, rejections);

    identities =
        new IdentityMapper(
            settings.trust().identities(),
            self.identity(),
            environment.timers().mapping(Input.IdentityDue::new),
            ports.metrics(),
            events);
    Revalidations revalidations = new Revalidations(crypto, environment.offload());
    verifications =
        new MessageVerificationQueue(
            verifier,
            Offload.mapping(environment.offload(), Input.MessageVerified::new),
            ports.metrics(),
            settings.trust().checks().newLimiter(),
            BlockMemory.forMessageChecks(settings.channels().blocks().checks()));
    signatures =
        new SigningQueue(signer, Offload.mapping(environment.offload(), Input.MessageSigned::new));
    compression =
        new CompressionQueue(
            new BlockCompression(compressor, ports.codec()),
            Offload.mapping(environment.offload(), Input.CompressionDone::new),
            internal.compresses());
    connections =
        new Connections(
            settings.connections(),
            self.identity(),
            new ConnectionPorts(
                ports.comm(),
                ports.codec(),
                crypto,
                environment.timers().mapping(Input.ConnectionDue::new),
                Offload.mapping(environment.offload(), Input.ConnectionJobDone::new),
                randomness.fork("connections"),
                ports.metrics(),
                identities::peek),
            router);
    acknowledgedSends =
        new AcknowledgedSends(
            connections::sendAcked, randomness.fork("acknowledged-sends"), outputs);
    push =
        new PushGossip(
            settings.push(),
            strategies,
            settings.discovery().heartbeatBatchDelay(),
            environment.timers().mapping(Input.PushDue::new),
            randomness.fork("push"),
            ports.metrics(),
            identities,
            connections::isWithinReach,
            connections::send);
    Messenger messenger = new GossipMessenger(connections, push);
    blockFetches =
        new BlockFetches(
            messenger, randomness.fork("block-fetches"), compression, rejections, outputs);
    NodeServices<Input.TimerDue> services =
        new NodeServices<>(
            messenger, ports.codec(), environment.timers(), randomness, ports.metrics(), internal);
    Comm.Resolver resolver = Comm.Resolver.of(ports.comm(), ports.tls());
    discovery =
        new Discovery(
            new DiscoveryContext(
                self,
                settings.discovery(),
                services.fork("discovery").withTimers(Input.DiscoveryDue::new),
                identities,
                verifications,
                signatures,
                events,
                name ->
                    environment
                        .offload()
                        .submit(
                            new Comm.Resolver.Lookup(name),
                            () -> new Input.Resolved(name, resolver.addressesOf(name))),
                internal.extendsBlocks() && push.strategy().splitsLargeBlocks()
                    ? HeartbeatFlags.SPLITS_BLOCKS
                    : 0),
            created);
    certStore =
        new CertStore(
            settings.trust().pull(),
            services.fork("identity-pull").withTimers(Input.IdentityPullDue::new),
            verifications,
            discovery,
            identities);
    blockVerifications =
        new BlockVerificationQueue(
            verifier,
            Offload.mapping(environment.offload(), Input.BlockVerified::new),
            ports.metrics(),
            settings.trust().checks().newLimiter(),
            BlockMemory.forBlockChecks(settings.channels().blocks().checks()));
    transferResponder =
        new StateTransferResponder(
            services,
            ports.crypto(),
            ledgers,
            connections::unsentBytes,
            Offload.mapping(environment.offload(), Input.BlocksRead::new),
            ports.comm().maxMessageBytes());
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
                internal.extendsBlocks()
                    ? HearsayBlockExtension.factory(
                        settings.channels().blocks().checks(), compression)
                    : (host, session) -> BlockExtension.NONE,
                events,
                push.strategy().isPrefixTree()));
    channels.listInServiceDiscovery(internal.startsListed(), created);
    PublishBackpressure backpressure =
        new PublishBackpressure(
            settings.service(), unpushed(push, connections), unsplit(channels), now, outputs);
    leaders = new WatchedLeaders(discovery, outputs);
    ChannelOrder order =
        new ChannelOrder(
            new Load(
                settings.service().maxWaitingPublishers(), settings.service().unpushed().bytes()));
    negativeAnswers =
        new NegativeAnswers(
            channel -> channels.view(channel).isPresent(), connections, router::reject);
    TrustUpdates trust = new TrustUpdates(ports.channels(), ports.tls(), environment.offload());

    stop =
        new Stop(
            order,
            channels,
            discovery,
            certStore,
            identities,
            push,
            connections,
            environment.timers());
    revalidate =
        new Revalidate(
            identities, revalidations, verifications, blockVerifications, connections, rejections);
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
            revalidate,
            stop,
            new LimitMemory(blockFetches, connections, channels, subscribers),
            new PeerCommands(discovery, channels, leaders, blockFetches, outputs),
            discovery,
            channels,
            connections,
            order,
            outputs);
    push.start(discovery, channels);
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

  private static OrgId ownOrg(NodePorts ports) {
    return ports
        .advisor()
        .orgOf(ports.crypto().self().identity())
        .orElseThrow(() ->
            new IllegalArgumentException(
                "this node's own organization is not trusted: check the MSP directory"));
  }
}
