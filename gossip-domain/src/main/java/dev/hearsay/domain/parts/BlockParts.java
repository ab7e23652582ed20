// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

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
import dev.hearsay.domain.parts.PartMessage.Part;
import dev.hearsay.domain.parts.PartMessage.Status;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.SlowLink;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Sends and receives the large blocks of one channel in parts.
 *
 * <p>It does not verify blocks, and does not promise that a block arrives: its {@link Owner}
 * verifies what was assembled, and fetches what was abandoned. Owned by the node loop. Block
 * numbers are unsigned.
 */
public final class BlockParts {

  /** How often deadlines and send queues are checked while a block is in progress. */
  private static final Duration TICK = Duration.ofMillis(25);

  private static final int REMEMBERED = 1_024;

  /** The only timer of this class. */
  public record Tick() {}

  /** The blocks of the channel. */
  public interface Owner {

    /** Whether this node has a block, or has given it up. */
    boolean isPast(long number);

    /**
     * All parts have arrived. If the owner verifies the block, it reports {@link #valid} or {@link
     * #invalid}.
     */
    void assembled(SignedMessage block, PkiId source, Now now);

    /** A block that was {@linkplain #isInTransit in transit} will not arrive in parts. */
    void abandoned(Now now);
  }

  private final PartServices services;
  private final Scheduler<Tick> timers;
  private final Reputation reputation = new Reputation();
  private final Assembler assembler;
  private final Dealer dealer;
  private final PartAuthenticator authenticator;

  /** The blocks that this node has offered or assembled. */
  private final Set<Long> split = BoundedCollections.set(REMEMBERED);

  /** The valid blocks that other sources have spread. */
  private final Set<Long> assembled = BoundedCollections.set(REMEMBERED);

  private boolean isTicking;

  /**
   * No block is in progress.
   *
   * @param maxBlockBytes the size of the largest block
   * @param maxBufferedBytes the limit for incomplete blocks, unless the largest block needs more
   */
  public BlockParts(
      ChannelId channel,
      int maxBlockBytes,
      long maxBufferedBytes,
      NodeServices<Tick> node,
      PartPeers peers,
      Owner owner) {
    PartCodec codec = new PartCodec(channel, node.codec(), maxBlockBytes);
    this.services = new PartServices(channel, peers, codec, node.messenger(), node.metrics());
    this.timers = node.timers();
    this.assembler =
        new Assembler(
            services,
            owner,
            number -> !owner.isPast(number) || isQueued(number),
            reputation,
            Math.max(maxBufferedBytes, maxBlockBytes));
    this.dealer = new Dealer(services, assembler, maxBufferedBytes, this::pushWhole);
    this.authenticator = new PartAuthenticator(services, assembler, this::announced);
  }

  private boolean isQueued(long number) {
    return dealer.isQueued(number);
  }

  /** Whether a message belongs to this protocol, although its content is that of a pull. */
  public static boolean isPartMessage(GossipMessage message) {
    return PartCodec.isPartMessage(message);
  }

  // ---- as a source

  /**
   * Splits a valid block that starts at this node, if it is large and at least half of the prefix
   * tree accepts parts. Otherwise the tree has to carry the whole block anyway.
   *
   * @param from the peer outside of the tree that pushed it; {@link PkiId#NONE} if it was published
   * @param treeSize how many other members the prefix tree has
   */
  public void offer(SignedMessage block, long number, PkiId from, int treeSize, Now now) {
    if (block.envelope().payload().length() < SlowLink.LARGE_BYTES || assembled.contains(number)) {
      return;
    }
    int members = services.peers().members().size();
    if (members > 0 && 2 * (members + 1) >= treeSize + 1) {
      split.add(number);
      int recipients = services.membersWithout(number).size();
      if (recipients > 0) {
        dealer.add(new Dealer.Block(block, number, from, recipients));
        advance(now);
      }
    }
  }

  private void pushWhole(Dealer.Block block, Now now) {
    split.remove(block.number());
    services.messenger().gossip(block.message(), block.from(), now);
  }

  // ---- inputs

  /**
   * Handles a pull message of an eligible member if it belongs to this protocol.
   *
   * @return false if it is a real pull message
   */
  public boolean receive(ReceivedMessage received, Now now) {
    if (!isPartMessage(received.signed().message())) {
      return false;
    }
    PkiId from = received.from().peer().pkiId();
    int weight = received.signed().weight();
    switch (services.codec().decode(received.signed()).orElse(null)) {
      case Announcement announcement -> authenticator.receive(announcement, from, weight, now);
      case Part part -> authenticator.receive(part, from, weight, now);
      case Status status -> {
        dealer.receive(status, from, now);
        advance(now);
      }
      case null -> services.rejections().add(Rejection.BAD_PART, from, "malformed or too large");
    }
    return true;
  }

  private void announced(Manifest manifest, Now now) {
    dealer.announcedBy(manifest.source());
    advance(now);
  }

  /** An assembled block has passed verification. */
  public void valid(long number, PkiId source) {
    split.add(number);
    assembled.add(number);
    reputation.sentValidBlock(source);
    dealer.spreadByOther(number);
  }

  /** An assembled block has failed verification. */
  public void invalid(PkiId source, Now now) {
    reputation.sentInvalidBlock(source, now);
  }

  /** The timer is due. */
  public void tick(Now now) {
    isTicking = false;
    assembler.check(now);
    advance(now);
  }

  private void advance(Now now) {
    dealer.advance(now);
    if (!isTicking && !(dealer.isIdle() && assembler.isIdle())) {
      isTicking = true;
      timers.schedule(TICK, new Tick());
    }
  }

  /** Drops all blocks in progress. The owner passes no input afterward. */
  public void stop() {
    dealer.stop();
    assembler.stop();
  }

  // ---- queries

  /** Whether a block is arriving in parts, so that fetching it would be wasteful. */
  public boolean isInTransit(long number) {
    return assembler.expects(number);
  }

  /** Whether this node is about to send, or is sending, the parts of a block to a peer. */
  public boolean isSending(PkiId peer, long number) {
    return dealer.isDealing(number) && recipientsOf(number).contains(peer);
  }

  /** The members that get a block in parts; empty if the block travels whole. */
  public Set<PkiId> recipientsOf(long number) {
    return split.contains(number)
        ? services.peers().members().stream()
            .map(Reachable::pkiId)
            .collect(Collectors.toCollection(LinkedHashSet::new))
        : Collections.emptySet();
  }

  /** The bytes of the blocks that wait to be dealt, counted once for each member. */
  public long backlogBytes() {
    return dealer.backlogBytes();
  }

  /** How full the queue and the buffer are. */
  public List<ResourceUsage> fills() {
    return List.of(dealer.fill(), assembler.fill());
  }
}
