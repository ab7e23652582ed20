// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.connection.Clearance;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.discovery.DisclosurePolicy;
import dev.hearsay.domain.discovery.MembershipView;
import dev.hearsay.domain.emitter.BatchingEmitter;
import dev.hearsay.domain.emitter.EmitterSettings;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockPushed;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.BlockId;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.IdentityStore;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Pushes messages to a few peers. It collects the messages into a batch for a short time, asks the
 * {@link Router} to select the targets for the batch, and sends a copy to each target.
 *
 * <p>Owned by the node loop. Messages in one {@link Buffer} do not delay messages in another. Each
 * buffer is bounded. When a buffer overflows, its oldest messages are dropped and counted.
 */
@InternalApi
public final class PushGossip {

  /**
   * The source reported in rejections. It identifies a local processing step rather than a peer.
   */
  private static final String SOURCE = "push";

  private final PushSettings settings;
  private final GossipMetrics metrics;
  private final Rejections rejections;
  private final IdentityStore identities;
  private final Predicate<PkiId> isWithinReach;
  private final Sender sender;
  private final DisseminationStrategy strategy;
  private final Router router;
  private final BatchingEmitter<OutgoingMessage> blocks;
  private final BatchingEmitter<OutgoingMessage> heartbeats;
  private final BatchingEmitter<OutgoingMessage> others;
  private @Nullable MembershipView members;
  private ChannelAudience.@Nullable Lookup channels;

  /** A group of messages that are batched together. */
  public enum Buffer {
    /** Blocks, which are batched as specified by the {@link DisseminationStrategy}. */
    BLOCKS,
    /**
     * Heartbeats that do not carry an identity. Peers already know the authors of these heartbeats,
     * so the heartbeats can wait longer than other messages.
     */
    HEARTBEATS,
    /** All other messages, such as a node's first heartbeats. */
    OTHER;

    private static Buffer of(SignedMessage message) {
      return switch (message.content()) {
        case Content.DataMessage block -> BLOCKS;
        case Content.AliveMessage alive when alive.identity().isNone() -> HEARTBEATS;
        default -> OTHER;
      };
    }
  }

  /** Sends one copy of a message to one peer, as {@code Connections} does. */
  @FunctionalInterface
  public interface Sender {
    /** Sends the envelope on an open link, or dials the peer if no link is open. */
    void send(PeerAddress target, Envelope envelope, Lane lane, Now now);
  }

  /**
   * Creates an instance with empty buffers. The membership and channel components need this
   * instance to push their messages, so they are created after it and then passed to {@link
   * #start}.
   *
   * @param strategies the provider of the strategy for blocks
   * @param heartbeatBatchDelay how long {@link Buffer#HEARTBEATS} may be batched
   * @param timers the scheduler whose timers are routed to {@link #due}
   * @param isWithinReach tests whether a peer can be reached without dialing it
   */
  public PushGossip(
      PushSettings settings,
      StrategyProvider strategies,
      Duration heartbeatBatchDelay,
      Scheduler<Buffer> timers,
      Randomness randomness,
      GossipMetrics metrics,
      IdentityStore identities,
      Predicate<PkiId> isWithinReach,
      Sender sender) {
    this.settings = settings;
    this.metrics = metrics;
    this.rejections = new Rejections(metrics);
    this.identities = identities;
    this.isWithinReach = isWithinReach;
    this.sender = sender;
    this.strategy = strategies.create(new OwnNode());
    this.router = new Router(strategy, settings.propagatePeerNum(), randomness);
    this.blocks = emitter(strategy.batching(), Buffer.BLOCKS, timers);
    this.heartbeats =
        emitter(settings.emitter().patient(heartbeatBatchDelay), Buffer.HEARTBEATS, timers);
    this.others = emitter(settings.emitter(), Buffer.OTHER, timers);
  }

  private BatchingEmitter<OutgoingMessage> emitter(
      EmitterSettings batching, Buffer buffer, Scheduler<Buffer> timers) {
    return new BatchingEmitter<>(
        batching,
        message -> message.signed().weight(),
        delay -> timers.schedule(delay, buffer),
        this::emit);
  }

  private BatchingEmitter<OutgoingMessage> emitter(Buffer buffer) {
    return switch (buffer) {
      case BLOCKS -> blocks;
      case HEARTBEATS -> heartbeats;
      case OTHER -> others;
    };
  }

  private final class OwnNode implements PushingNode {
    @Override
    public PkiId self() {
      return identities.self().pkiId();
    }

    @Override
    public PushSettings settings() {
      return settings;
    }

    @Override
    public boolean isInTree(ChannelId channel, PkiId peer) {
      return audience(channel).filter(known -> known.isInTree(peer)).isPresent();
    }

    @Override
    public boolean getsManyCopies(ChannelId channel) {
      return audience(channel).filter(ChannelAudience::getsManyCopies).isPresent();
    }

    @Override
    public Set<PkiId> recipientsOfParts(ChannelId channel, long number) {
      return audience(channel)
          .map(known -> known.recipientsOfParts(number))
          .orElse(Collections.emptySet());
    }

    private Optional<ChannelAudience> audience(ChannelId channel) {
      return channels == null ? Optional.empty() : channels.audience(channel);
    }
  }

  /** Returns the strategy for pushing blocks. */
  public DisseminationStrategy strategy() {
    return strategy;
  }

  /** Starts pushing to the given members and to the peers of the given channels. */
  public void start(MembershipView members, ChannelAudience.Lookup channels) {
    this.members = members;
    this.channels = channels;
  }

  /**
   * Queues a message to be pushed.
   *
   * @param from the peer that sent the message, or {@link PkiId#NONE} if it originated at this node
   */
  public void add(SignedMessage message, PkiId from, Now now) {
    int dropped = emitter(Buffer.of(message)).add(new OutgoingMessage(message, from), now);
    for (int i = 0; i < dropped; i++) {
      rejections.drop(
          GossipEvent.Queue.PUSH_BUFFER, Rejection.LANE_FULL, SOURCE, "the push buffer is full");
    }
  }

  /**
   * Handles a batch timer by pushing the messages in {@code buffer} if they have waited long
   * enough.
   */
  public void due(Buffer buffer, Now now) {
    emitter(buffer).due(now);
  }

  /** Pushes the queued blocks at once. */
  public void flushBlocks(Now now) {
    blocks.flush(now);
  }

  /** Discards all queued messages and stops pushing. */
  public void stop() {
    blocks.stop();
    heartbeats.stop();
    others.stop();
  }

  private void emit(List<OutgoingMessage> batch, Now now) {
    if (members == null || channels == null) {
      throw new IllegalStateException("start the push before adding messages");
    }
    MembershipView known = members;
    RoutingView view =
        new RoutingView(
            known,
            new DisclosurePolicy(identities.self().org()),
            peer -> orgOf(peer, now),
            channels,
            member -> isWithinReach.test(member.pkiId()));
    RoutingResult result =
        router.route(
            batch.stream().filter(message -> !isSuperseded(message, known)).toList(), view);
    for (PeerMessage copy : result.messages()) {
      send(copy, channels, now);
    }
    result.unrouted().forEach(this::reject);
    reportBlocks(result.messages());
  }

  private void send(PeerMessage copy, ChannelAudience.Lookup lookup, Now now) {
    Content content = copy.message().content();
    PeerAddress to = copy.target().address();
    Consumer<Now> send = at -> sender.send(to, copy.envelope(), Lane.of(content), at);
    if (content instanceof Content.DataMessage(Content.Payload block)) {
      Clearance clearance =
          lookup.audience(copy.message().message().channel()).orElseThrow().clearance();
      if (clearance.isWithheld(to.peer(), block.number())) {
        clearance.sendLater(to.peer(), block.number(), copy.envelope().weight(), send, now);
        return;
      }
    }
    send.accept(now);
  }

  /**
   * Returns whether a newer heartbeat arrived while this one was queued. The newer heartbeat is
   * pushed instead.
   */
  private static boolean isSuperseded(OutgoingMessage message, MembershipView members) {
    return !message.isOwn()
        && message.content() instanceof Content.AliveMessage heartbeat
        && members
            .lookup(heartbeat.author())
            .filter(author -> !author.envelope().isCopyOf(message.signed().envelope()))
            .isPresent();
  }

  /**
   * Returns a peer's organization. For this node itself, the organization is always returned, so
   * the node's heartbeats are pushed even if its certificate has expired. It is up to the receivers
   * to reject those heartbeats.
   */
  private @Nullable OrgId orgOf(PkiId peer, Now now) {
    ValidatedIdentity self = identities.self();
    return peer.equals(self.pkiId())
        ? self.org()
        : identities.get(peer, now).map(ValidatedIdentity::org).orElse(null);
  }

  private void reject(RoutingResult.Unrouted unrouted) {
    String content = unrouted.message().content().getClass().getSimpleName();
    switch (unrouted.cause()) {
      case CHANNEL_NOT_JOINED ->
          rejections.add(Rejection.UNKNOWN_CHANNEL, SOURCE, content + " is not pushed");
      case NOT_PUSHED -> rejections.add(Rejection.NO_ROUTE, SOURCE, content);
    }
  }

  /** Reports how many copies of each block were sent. */
  private void reportBlocks(List<PeerMessage> messages) {
    Map<BlockId, Integer> copies = new LinkedHashMap<>();
    for (PeerMessage copy : messages) {
      if (copy.message().content() instanceof Content.DataMessage data) {
        ChannelId channel = copy.message().message().channel();
        copies.merge(new BlockId(data.payload().number(), channel), 1, Integer::sum);
      }
    }
    copies.forEach(
        (block, count) -> metrics.on(new BlockPushed(block.channel(), block.number(), count)));
  }

  /** Returns whether nothing but routine heartbeats is waiting to be pushed. */
  public boolean holdsOnlyHeartbeats() {
    return blocks.size() == 0 && others.size() == 0;
  }

  /** Returns the number of blocks waiting to be pushed. */
  public int pendingBlocks() {
    return blocks.size();
  }

  /** Returns the total size in bytes of the blocks waiting to be pushed. */
  public long pendingBlockBytes() {
    return blocks.pendingBytes();
  }

  /** Returns the resource usage of the buffers. */
  public List<ResourceUsage> usages() {
    int max = settings.emitter().maxPending();
    return List.of(
        new ResourceUsage("blocks to be pushed", blocks.size(), max),
        new ResourceUsage("heartbeats to be pushed", heartbeats.size(), max),
        new ResourceUsage("messages to be pushed", others.size(), max));
  }
}
