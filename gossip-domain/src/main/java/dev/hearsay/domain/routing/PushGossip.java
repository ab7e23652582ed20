// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.InternalApi;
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
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Pushes messages to a few peers: collects them for a moment, has the {@link Router} select the
 * targets of the batch, and sends each its copy.
 *
 * <p>Owned by the node loop. What is in one {@link Buffer} does not delay what is in another. Each
 * is bounded: the oldest messages are dropped and counted.
 */
@InternalApi
public final class PushGossip {

  /** What rejections name as their source: an own step, no peer. */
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

  /** Messages that are collected together. */
  public enum Buffer {
    /** Blocks, which the {@link DisseminationStrategy} batches. */
    BLOCKS,
    /** Heartbeats without an identity: their authors are known, so they can wait longer. */
    HEARTBEATS,
    /** Everything else, such as the first heartbeats of a node. */
    OTHER;

    private static Buffer of(SignedMessage message) {
      return switch (message.content()) {
        case Content.DataMessage block -> BLOCKS;
        case Content.AliveMessage alive when alive.identity().isNone() -> HEARTBEATS;
        default -> OTHER;
      };
    }
  }

  /** Sends one copy to one peer, as {@code Connections} does. */
  @FunctionalInterface
  public interface Sender {
    /** Sends on an open link, or dials the peer. */
    void send(PeerAddress target, Envelope envelope, Lane lane, Now now);
  }

  /**
   * A push that has collected nothing. Members and channels push messages themselves, so they are
   * created afterwards, and given to {@link #start}.
   *
   * @param strategies creates the strategy for blocks
   * @param heartbeatBatchDelay how long {@link Buffer#HEARTBEATS} may be collected
   * @param timers brings {@link #due} back
   * @param isWithinReach whether a message to a peer costs no dial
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

  /** How blocks are pushed. */
  public DisseminationStrategy strategy() {
    return strategy;
  }

  /** Begins to push to these members, and to the peers of these channels. */
  public void start(MembershipView members, ChannelAudience.Lookup channels) {
    this.members = members;
    this.channels = channels;
  }

  /**
   * Adds a message that is to be pushed.
   *
   * @param from the peer that sent it; {@link PkiId#NONE} for an own message
   */
  public void add(SignedMessage message, PkiId from, Now now) {
    int dropped = emitter(Buffer.of(message)).add(new OutgoingMessage(message, from), now);
    for (int i = 0; i < dropped; i++) {
      rejections.drop(
          GossipEvent.Queue.PUSH_BUFFER, Rejection.LANE_FULL, SOURCE, "the push buffer is full");
    }
  }

  /** The messages in {@code buffer} may have been collected for long enough. */
  public void due(Buffer buffer, Now now) {
    emitter(buffer).due(now);
  }

  /** Drops what was collected; nothing is pushed any more. */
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
      Lane lane = Lane.of(copy.message().content());
      sender.send(copy.target().address(), copy.envelope(), lane, now);
    }
    result.unrouted().forEach(this::reject);
    reportBlocks(result.messages());
  }

  /** A newer heartbeat may have come while this one waited; that one is pushed itself. */
  private static boolean isSuperseded(OutgoingMessage message, MembershipView members) {
    return !message.isOwn()
        && message.content() instanceof Content.AliveMessage heartbeat
        && members
            .lookup(heartbeat.author())
            .filter(author -> !author.envelope().isCopyOf(message.signed().envelope()))
            .isPresent();
  }

  /** Own heartbeats are pushed even if the own certificate has ended: others decide about that. */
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

  /** The number of blocks that wait to be pushed. */
  public int pendingBlocks() {
    return blocks.size();
  }

  /** The bytes of these blocks. */
  public long pendingBlockBytes() {
    return blocks.pendingBytes();
  }

  /** How full the buffers are. */
  public List<ResourceUsage> fills() {
    int max = settings.emitter().maxPending();
    return List.of(
        new ResourceUsage("blocks to be pushed", blocks.size(), max),
        new ResourceUsage("heartbeats to be pushed", heartbeats.size(), max),
        new ResourceUsage("messages to be pushed", others.size(), max));
  }
}
