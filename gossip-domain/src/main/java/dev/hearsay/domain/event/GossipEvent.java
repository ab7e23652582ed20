// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.event;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import java.time.Instant;

/**
 * An event that occurs in a node. Metrics, logs and live views are built from these events.
 *
 * <p>An event reports something that has already happened. The domain does not depend on event
 * listeners.
 *
 * <p>Later releases add events, so a {@code switch} over them needs a {@code default} branch.
 */
public sealed interface GossipEvent {

  // ---- Messages ----

  /** A message was received from an authenticated peer. */
  record MessageReceived(PkiId peer, Lane lane, int bytes) implements GossipEvent {}

  /** A message was passed to the transport. */
  record MessageSent(PkiId peer, Lane lane, int bytes) implements GossipEvent {}

  /**
   * A message, a connection or an identity was rejected.
   *
   * @param source the peer that caused the rejection: its PKI-ID if known, and otherwise its
   *     address
   * @param detail a one-line description for the log; empty if the reason is self-explanatory
   */
  record Rejected(Rejection reason, String source, String detail) implements GossipEvent {}

  /** A queue that drops messages when it is full. */
  enum Queue {
    /** The lane that carries handshakes, acknowledgments and leadership messages to a peer. */
    CONTROL_LANE,
    /** The lane that carries heartbeats, membership messages and identities to a peer. */
    MEMBERSHIP_LANE,
    /**
     * The lane that carries StateInfo messages to a peer, along with the requests and digests used
     * to pull blocks.
     */
    STATE_INFO_LANE,
    /** The lane that carries blocks and private data to a peer. */
    BLOCK_LANE,
    /** The messages that are waiting to be pushed. */
    PUSH_BUFFER,
    /** The messages that a subscriber has not read yet. */
    SUBSCRIPTION;

    /** Returns the queue that corresponds to a lane. */
    public static Queue of(Lane lane) {
      return switch (lane) {
        case CONTROL -> CONTROL_LANE;
        case MEMBERSHIP -> MEMBERSHIP_LANE;
        case STATE_INFO -> STATE_INFO_LANE;
        case BLOCKS -> BLOCK_LANE;
      };
    }
  }

  /**
   * A message was dropped from a queue. A separate {@link Rejected} event reports the same drop,
   * together with the source and a description.
   */
  record Dropped(Queue queue, Rejection reason) implements GossipEvent {}

  /** Signatures were verified outside the node loop. */
  record SignaturesChecked(int count) implements GossipEvent {}

  /** This node's key could not be used, so a message was not sent. */
  record SigningFailed(String detail) implements GossipEvent {}

  // ---- Connections ----

  /** The node started dialing an endpoint. */
  record DialStarted(Endpoint endpoint) implements GossipEvent {}

  /** A dial or the subsequent handshake failed. */
  record DialFailed(Endpoint endpoint, String detail) implements GossipEvent {}

  /** A link to an authenticated peer was opened and is now in use. */
  record LinkOpened(LinkId link, PkiId peer, OrgId org, String remoteAddress)
      implements GossipEvent {}

  /** A link to an authenticated peer was closed. */
  record LinkClosed(LinkId link, PkiId peer, String cause) implements GossipEvent {}

  /** The source of a seed's endpoint. A seed is a bootstrap or anchor peer. */
  enum SeedKind {
    /** The endpoint comes from this node's settings. */
    BOOTSTRAP,
    /** The endpoint comes from a channel's configuration. */
    ANCHOR
  }

  /**
   * A bootstrap or anchor peer could not be reached or has an unexpected identity. The node will
   * retry.
   */
  record SeedUnavailable(Endpoint endpoint, SeedKind kind, String cause) implements GossipEvent {}

  /**
   * A bootstrap or anchor peer was reached, either on the first attempt or after {@link
   * SeedUnavailable}.
   *
   * @param peer the peer that listens at the endpoint, which can be this node
   */
  record SeedReached(Endpoint endpoint, SeedKind kind, PkiId peer) implements GossipEvent {}

  /** The node has stopped calling a seed, because no channel configuration lists it anymore. */
  record SeedRemoved(Endpoint endpoint, SeedKind kind) implements GossipEvent {}

  // ---- Membership ----

  /** The reason why a member was marked alive. */
  enum AliveCause {
    /** The member was previously unknown. */
    LEARNED,
    /** The member had been declared dead, but then sent a new heartbeat. */
    RESURRECTED
  }

  /** The reason why a member was declared dead. */
  enum DeathCause {
    /** The member sent no heartbeat within the expiration timeout. */
    SILENT,
    /** The member is no longer reachable. */
    UNREACHABLE,
    /** The member was previously unknown, and another member reported it as dead. */
    REPORTED
  }

  /** The reason why a member was removed. */
  enum ForgetCause {
    /** The member's last message expired. */
    EXPIRED,
    /** The member's identity was removed. */
    IDENTITY_PURGED,
    /** The table was full, and this member had been dead the longest. */
    DISPLACED
  }

  /** A member was marked alive. */
  record MemberAlive(PkiId peer, Endpoint endpoint, AliveCause cause) implements GossipEvent {}

  /**
   * The addresses and metadata of a live member. Reported after {@link MemberAlive}, and whenever
   * they change.
   *
   * @param endpoint the address that this node dials
   * @param external the address for other organizations; may be {@link Endpoint#NONE}
   */
  record MemberUpdated(PkiId peer, Endpoint endpoint, Endpoint external, Bytes metadata)
      implements GossipEvent {}

  /** A member was declared dead. */
  record MemberDead(PkiId peer, Endpoint endpoint, DeathCause cause) implements GossipEvent {}

  /** A member was removed from the membership table. */
  record MemberForgotten(PkiId peer, ForgetCause cause) implements GossipEvent {}

  /**
   * Another node is using this node's PKI-ID, usually at a different endpoint. The endpoint is
   * {@link Endpoint#NONE} if it is unknown.
   */
  record DuplicateIdentity(Endpoint endpoint) implements GossipEvent {}

  /** This node has no external endpoint, so it is invisible to other organizations. */
  record HiddenFromOtherOrgs() implements GossipEvent {}

  // ---- Identities ----

  /** The reason why an identity was removed. */
  enum PurgeCause {
    /** The identity's certificate expired. */
    EXPIRED,
    /** The identity went unused for longer than the {@code usageThreshold} setting allows. */
    UNUSED,
    /** The identity is no longer valid. */
    SUSPECTED,
    /** A different identity from the same organization now answers at the peer's endpoint. */
    SWITCHED,
    /** The table was full, and this identity was the least recently used. */
    DISPLACED
  }

  /** An identity was stored. */
  record IdentityLearned(PkiId peer, OrgId org) implements GossipEvent {}

  /** An identity was removed. */
  record IdentityPurged(PkiId peer, PurgeCause cause) implements GossipEvent {}

  // ---- Channels ----

  /** The route by which a block reached this node. */
  enum BlockRoute {
    /** The application that embeds this node published the block. */
    PUBLISHED,
    /** A peer pushed the block. */
    PUSHED,
    /**
     * This node requested the block, either in a pull exchange, in a state transfer, or in response
     * to a peer's announcement of the block (lazy push).
     */
    PULLED
  }

  /** This node applied a channel's configuration, either on joining the channel or as an update. */
  record ChannelConfigured(ChannelId channel, long sequence) implements GossipEvent {}

  /**
   * A configuration was rejected.
   *
   * @param detail a one-line description of what is wrong with the configuration
   */
  record ChannelConfigRefused(ChannelId channel, long sequence, String detail)
      implements GossipEvent {}

  /** This node has left a channel. */
  record ChannelLeft(ChannelId channel) implements GossipEvent {}

  /**
   * The number of live, eligible peers in a channel, excluding this node. Reported periodically.
   */
  record ChannelPeers(ChannelId channel, int peers) implements GossipEvent {}

  /** A peer in a channel came online. */
  record ChannelPeerOnline(ChannelId channel, PkiId peer, Endpoint endpoint)
      implements GossipEvent {}

  /** A peer in a channel is no longer alive. */
  record ChannelPeerOffline(ChannelId channel, PkiId peer, Endpoint endpoint)
      implements GossipEvent {}

  /** The ledger height that the application reported for a channel. */
  record LedgerHeight(ChannelId channel, long height) implements GossipEvent {}

  /**
   * A block was delivered to this node's subscribers. Reported once per block.
   *
   * @param number the block number, unsigned
   * @param from the sender, or {@link PkiId#NONE} if the block was published on this node
   * @param bytes the size of the block
   * @param sinceFirstSight the time from the arrival of the first copy until delivery
   */
  record BlockDelivered(
      ChannelId channel,
      long number,
      BlockRoute route,
      PkiId from,
      int bytes,
      Duration sinceFirstSight)
      implements GossipEvent {}

  /** Copies of a block were pushed to peers. */
  record BlockPushed(ChannelId channel, long number, int copies) implements GossipEvent {}

  /**
   * The node skipped missing blocks, either because no live peer has them anymore or because the
   * blocks are too far behind the newest ones.
   *
   * @param below the block number below which all missing blocks are skipped
   * @param count the number of blocks that were never delivered
   */
  record BlocksSkipped(ChannelId channel, long below, long count) implements GossipEvent {}

  /** The ledger failed to read a block that a peer had requested. */
  record BlockUnreadable(ChannelId channel, long number) implements GossipEvent {}

  /**
   * The verification of a message or block finished, whether or not it succeeded.
   *
   * @param elapsed the time from the request to the result, including time spent in queues
   */
  record Verified(Lane lane, Duration elapsed) implements GossipEvent {}

  /**
   * A subscriber's callback threw an exception, or the listener that receives this event was so
   * slow that it has lost membership events. Delivery continues with the next message.
   */
  record SubscriberFailed(String detail) implements GossipEvent {}

  /**
   * The node closed a subscription that had too many unread blocks. Closing the subscription allows
   * the node to resume accepting blocks in the channels that the subscription covered.
   *
   * @param timeout the timeout; nothing was read from the subscription for at least this long
   */
  record SubscriberCutOff(Duration timeout) implements GossipEvent {}

  // ---- Components built on top of gossip ----

  /**
   * The steps of private data handling in the layer above gossip. Their durations are reported
   * under Fabric's metric names.
   */
  enum PrivateDataStep {
    /** A block was validated. */
    VALIDATION,
    /** The private data that is missing for a block was identified. */
    LIST_MISSING,
    /** Missing private data was fetched from peers. */
    FETCH,
    /** A block was committed with its private data. */
    COMMIT_BLOCK,
    /** Private data was purged. */
    PURGE,
    /** One element of private data was sent to the peers that are authorized to receive it. */
    SEND,
    /**
     * One round of reconciliation, which fetches missing private data for committed blocks, was
     * completed.
     */
    RECONCILIATION,
    /** One element of private data was pulled from a peer. */
    PULL,
    /** Elements of private data were read for a peer that requested them. */
    RETRIEVE
  }

  /** The application committed a block. */
  record BlockCommitted(ChannelId channel, Duration elapsed) implements GossipEvent {}

  /** The number of blocks that are waiting for an earlier block before they can be committed. */
  record BlocksWaiting(ChannelId channel, int count) implements GossipEvent {}

  /** This node became its organization's leader in a channel, or stopped being the leader. */
  record LeaderChanged(ChannelId channel, boolean leader) implements GossipEvent {}

  /** This node started or stopped fetching blocks in place of a leader that supplies none. */
  record StandingIn(ChannelId channel, boolean standingIn) implements GossipEvent {}

  /** This follower started or stopped waiting at a connected orderer for the next block. */
  record WatchingOrderer(ChannelId channel, boolean watching) implements GossipEvent {}

  /**
   * The orderer that is delivering a channel's blocks. Reported every second while the node is
   * fetching blocks, and when it stops fetching.
   *
   * @param orderer the orderer that is sending blocks, or {@link Endpoint#NONE} if there is none
   * @param lastBlock the time at which the last block arrived from an orderer or, if none has
   *     arrived, the time at which fetching began
   */
  record Fetching(ChannelId channel, Endpoint orderer, Instant lastBlock) implements GossipEvent {}

  /** An orderer has stopped sending a channel's blocks. */
  record OrdererFailed(ChannelId channel, Endpoint orderer, DeliveryEnd cause)
      implements GossipEvent {}

  /**
   * The number of old blocks that a ledger still has to backfill. Reported when the node joins the
   * channel and whenever the number changes, but only for ledgers that are being backfilled.
   *
   * @param remaining the unsigned number of missing blocks or, once all are fetched, of unverified
   *     blocks, so it rises again when fetching ends; 0 if the ledger starts at block 0
   */
  record Backfilling(ChannelId channel, long remaining) implements GossipEvent {}

  /** A step of private data handling finished. */
  record PrivateDataHandled(ChannelId channel, PrivateDataStep step, Duration elapsed)
      implements GossipEvent {}

  /** The node refused private data, or a request for it, because the crypto adapter failed. */
  record PrivateDataCryptoFailed(ChannelId channel, Instant time) implements GossipEvent {}
}
