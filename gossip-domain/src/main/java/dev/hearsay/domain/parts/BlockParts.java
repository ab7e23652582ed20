// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.block.state.BlockCarrier;
import dev.hearsay.domain.compression.CompressionQueue;
import dev.hearsay.domain.connection.Clearance;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.parts.PartMessage.Announcement;
import dev.hearsay.domain.parts.PartMessage.Held;
import dev.hearsay.domain.parts.PartMessage.Part;
import dev.hearsay.domain.parts.PartMessage.Status;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.SlowLink;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Sends and receives a channel's large blocks in parts.
 *
 * <p>This class does not verify blocks, and does not guarantee that a block arrives. Its {@link
 * Owner} verifies assembled blocks and fetches abandoned ones.
 *
 * <p>Owned by the node loop. Block numbers are unsigned.
 */
public final class BlockParts implements BlockCarrier {

  /** How often deadlines and send queues are checked while a block is in progress. */
  private static final Duration TICK = Duration.ofMillis(25);

  private static final int REMEMBERED = 1_024;

  /** The only timer that this class uses. */
  public record Tick() {}

  /** The component that manages the channel's blocks. */
  public interface Owner {

    /** Returns whether this node already has the block or has skipped it. */
    boolean isPast(long number);

    /** Returns whether an announced block is too large. If it is, the owner reports it. */
    boolean rejectsSize(long number, int bytes, PkiId source);

    /** Returns whether an assembled block can be accepted now, or should wait. */
    boolean hasRoomFor(long number, PkiId source);

    /**
     * Called when all parts of a block have arrived. If the owner verifies the block, it reports
     * the result by calling {@link #valid} or {@link #invalid}.
     */
    void assembled(SignedMessage block, PkiId source, Now now);

    /**
     * Called when a block that was {@linkplain #isInTransit in transit} will not arrive in parts
     * after all.
     */
    void abandoned(Now now);
  }

  private final PartServices services;
  private final Scheduler<Tick> timers;
  private final Reputation reputation = new Reputation();
  private final Assembler assembler;
  private final Forwarder forwarder;
  private final Dealer dealer;
  private final PartAuthenticator authenticator;

  /** The blocks that this node has split into parts or assembled from parts. */
  private final Set<Long> split = BoundedCollections.set(REMEMBERED);

  /** The valid blocks that other sources have distributed. */
  private final Set<Long> assembled = BoundedCollections.set(REMEMBERED);

  private boolean isTicking;
  private long tickDueNanos;

  /**
   * Creates an instance with no blocks in progress.
   *
   * @param maxBlockBytes the maximum size of a block
   * @param maxBufferedBytes the size of the parts that a source expects a member to buffer
   */
  public BlockParts(
      ChannelId channel,
      int maxBlockBytes,
      long maxBufferedBytes,
      PartBudgets budgets,
      NodeServices<Tick> node,
      PartPeers peers,
      CompressionQueue compression,
      Owner owner) {
    PartCodec codec = new PartCodec(channel, node.codec(), maxBlockBytes);
    this.services =
        new PartServices(channel, peers, codec, compression, node.messenger(), node.metrics());
    this.timers = node.timers();
    this.forwarder = new Forwarder(services, budgets.parts());
    this.assembler =
        new Assembler(
            services,
            owner,
            number -> !owner.isPast(number) || isQueued(number),
            reputation,
            budgets,
            forwarder);
    this.dealer =
        new Dealer(services, assembler, maxBufferedBytes, budgets.parts(), this::pushWhole);
    this.authenticator =
        new PartAuthenticator(services, assembler, budgets.parts(), this::announced);
  }

  /**
   * Returns whether a message belongs to the protocol for block parts. Such messages have the same
   * format as pull messages.
   */
  public static boolean isPartMessage(GossipMessage message) {
    return PartCodec.isPartMessage(message);
  }

  // ---- as a source

  /**
   * Splits a valid block that enters the prefix tree at this node, provided that the block is large
   * and at least half of the tree's members accept parts. If fewer members accept parts, the tree
   * has to carry the whole block anyway. So it does if the block is withheld from a member, because
   * the others would have to wait for that member's share.
   *
   * @param from the peer outside the tree that pushed the block, or {@link PkiId#NONE} if this node
   *     published it
   * @param treeSize the number of other members in the prefix tree
   */
  public void offer(SignedMessage block, long number, PkiId from, int treeSize, Now now) {
    if (block.envelope().payload().length() < SlowLink.LARGE_BYTES || assembled.contains(number)) {
      return;
    }
    List<Reachable> members = services.peers().members();
    Clearance clearance = services.peers().clearance();
    if (!members.isEmpty()
        && 2 * (members.size() + 1) >= treeSize + 1
        && members.stream().noneMatch(member -> clearance.isWithheld(member.pkiId(), number))) {
      split.add(number);
      int recipients = services.membersWithout(number).size();
      if (recipients > 0) {
        dealer.add(new Dealer.Block(block, number, from, recipients), now);
        advance(now);
      }
    }
  }

  private void pushWhole(Dealer.Block block, Now now) {
    split.remove(block.number());
    services.messenger().gossip(block.message(), block.from(), now);
  }

  // ---- inputs

  /** Handles a {@linkplain #isPartMessage part message} from an eligible member. */
  public void receive(ReceivedMessage received, Now now) {
    PkiId from = received.from().peer().pkiId();
    int weight = received.signed().weight();
    switch (services.codec().decode(received.signed()).orElse(null)) {
      case Announcement announcement -> authenticator.receive(announcement, from, weight, now);
      case Part part -> {
        authenticator.receive(part, from, weight, now);
        keepTicking(now);
      }
      case Held held -> {
        dealer.receive(held, from, now);
        advance(now);
      }
      case Status status -> {
        dealer.receive(status, from, now);
        advance(now);
      }
      case null -> services.rejections().add(Rejection.BAD_PART, from, "malformed");
    }
  }

  private void announced(Manifest manifest, Now now) {
    dealer.announcedBy(manifest.source());
    advance(now);
  }

  /** Records that an assembled block passed verification. */
  public void valid(long number, PkiId source) {
    split.add(number);
    assembled.add(number);
    reputation.sentValidBlock(source);
    dealer.spreadByOther(number);
  }

  /** Records that an assembled block failed verification. */
  public void invalid(PkiId source, Now now) {
    reputation.sentInvalidBlock(source, now);
  }

  /** Stops waiting for the parts and acknowledgments of a member that is no longer connected. */
  @Override
  public void disconnected(PkiId member, Now now) {
    assembler.disconnected(member, now);
    dealer.disconnected(member);
  }

  /** Handles the timer by checking deadlines and send queues. */
  public void tick(Now now) {
    isTicking = false;
    assembler.check(Math.max(0, now.elapsedNanos() - tickDueNanos), now);
    advance(now);
  }

  private void advance(Now now) {
    forwarder.advance(now);
    dealer.advance(now);
    keepTicking(now);
  }

  private void keepTicking(Now now) {
    if (!isTicking && !(dealer.isIdle() && assembler.isIdle() && forwarder.isIdle())) {
      isTicking = true;
      tickDueNanos = now.elapsedNanos() + TICK.toNanos();
      timers.schedule(TICK, new Tick());
    }
  }

  /** Drops all blocks in progress. The owner must not pass any further input. */
  @Override
  public void stop() {
    dealer.stop();
    assembler.stop();
    forwarder.stop();
    authenticator.stop();
  }

  // ---- queries

  /** Returns whether a block is arriving in parts, in which case fetching it would be wasteful. */
  public boolean isInTransit(long number) {
    return assembler.expects(number);
  }

  /** Returns the lowest block that is {@linkplain #isInTransit in transit}. */
  @Override
  public Optional<Long> firstInTransit() {
    return assembler.firstExpected();
  }

  /** Returns whether a block is {@linkplain #isInTransit in transit} and its parts keep coming. */
  @Override
  public boolean isArriving(long number, Now now) {
    return isInTransit(number)
        && assembler.reliableCopiesOf(number, now).anyMatch(copy -> !copy.hasStalled(now));
  }

  /** Returns whether a block is waiting to be sent in parts, or a member has yet to confirm one. */
  @Override
  public boolean isSending() {
    return !dealer.isIdle() || !forwarder.isIdle();
  }

  /** Returns whether this node is about to send the block in parts. */
  public boolean isQueued(long number) {
    return dealer.isQueued(number);
  }

  /** Returns whether this node is sending, or is about to send, the block's parts to the peer. */
  @Override
  public boolean isSending(PkiId peer, long number) {
    return dealer.isDealingTo(peer, number) && recipientsOf(number).contains(peer);
  }

  /** Returns the members that receive the block in parts, or an empty set if it is sent whole. */
  @Override
  public Set<PkiId> recipientsOf(long number) {
    return split.contains(number)
        ? services.peers().members().stream()
            .map(Reachable::pkiId)
            .collect(Collectors.toCollection(LinkedHashSet::new))
        : Collections.emptySet();
  }

  /**
   * Returns the size in bytes of the blocks waiting to be sent in parts. A block is counted once
   * for each member that is expected to need it.
   */
  @Override
  public long backlogBytes() {
    return dealer.backlogBytes();
  }

  /** Returns the resource usage of the outgoing queue and the assembly buffer. */
  @Override
  public List<ResourceUsage> usages() {
    return List.of(dealer.usage(), assembler.usage());
  }
}
