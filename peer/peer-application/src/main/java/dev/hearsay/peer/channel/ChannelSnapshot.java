// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.channel;

import dev.hearsay.application.follower.RefusedBlockException;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.peer.delivery.DeliveryView;
import dev.hearsay.domain.time.Now;
import dev.hearsay.peer.commit.Committer;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of a channel at one moment. The channel's loop publishes it after each action and for
 * each block, so any thread can read it without waiting. It omits what that loop cannot report: the
 * work on old blocks, and how long the loop has been blocked.
 *
 * @param config the newest known configuration
 * @param position how far blocks have been committed
 * @param isMember whether the configuration lists the local organization
 * @param hasOrderers whether the configuration lists an orderer
 * @param storageProblem why blocks are not stored although they should be, or an empty string
 * @param cause the failure that has stopped or suspended the channel, or null
 * @param run the state of the most recently attached node, because a channel outlives a node that
 *     is replaced
 */
@InternalApi
public record ChannelSnapshot(
    ChannelConfig config,
    Committer.Position position,
    boolean isMember,
    boolean hasOrderers,
    String storageProblem,
    @Nullable Throwable cause,
    Run run) {

  /**
   * The state of the work that one node does for a channel.
   *
   * @param role the node's part in fetching blocks from orderers
   * @param acceptsCertificate false if the configuration rejects the node's certificate
   * @param waiting what the channel is waiting for and what to do about it, or an empty string
   * @param isNextOversized whether the channel is waiting for a block that is too large
   * @param ordererLag why a starting node is not level with the orderers yet, or an empty string
   * @param delivery the delivery from orderers, or null if the node is not the leader
   * @param outage the delivery's problem in words that any client may read, or an empty string
   * @param isWatchingOrderer whether the node, as a standby, is connected to an orderer
   * @param hasSteppedDown whether the last leadership ended because no orderer was reachable
   * @param leadingSinceNanos when the delivery started, on the monotonic clock
   * @param connectTimeout the time after which a delivery fails unless its orderer has responded
   */
  public record Run(
      Role role,
      boolean acceptsCertificate,
      String waiting,
      boolean isNextOversized,
      String ordererLag,
      @Nullable DeliveryView delivery,
      String outage,
      boolean isWatchingOrderer,
      boolean hasSteppedDown,
      long leadingSinceNanos,
      Duration connectTimeout) {

    /** The state before the first node attaches. */
    static final Run NONE =
        new Run(Role.DETACHED, true, "", false, "", null, "", false, false, 0, Duration.ZERO);
  }

  /** A node's part in fetching blocks from orderers. */
  public enum Role {
    /** No node has attached yet. */
    DETACHED,
    /** The node never fetches blocks. */
    RECEIVER,
    /**
     * The node takes part in an election that no other peer has won. The elected leader also has
     * this role.
     */
    CANDIDATE,
    /** The node is a static leader, or follows the winner of the election. */
    STATIC_LEADER_OR_FOLLOWER
  }

  /** Returns the channel's name. */
  public ChannelId channel() {
    return config.channel();
  }

  /** Returns the failure that has stopped or suspended the channel, if any. */
  public Optional<Throwable> failure() {
    return Optional.ofNullable(cause);
  }

  /** Returns whether the channel has stopped at a block that it has rejected. */
  public boolean hasRejectedBlock() {
    return cause instanceof RefusedBlockException;
  }

  /** Returns whether the configuration accepts this node's organization and certificate. */
  public boolean isAdmitted() {
    return isMember && run.acceptsCertificate;
  }

  /** Returns what the channel is waiting for and what to do about it, or an empty string. */
  public String waiting() {
    return run.waiting;
  }

  /** Returns whether this node is a static leader, or takes part in elections. */
  public boolean isSetToFetch() {
    return run.role == Role.CANDIDATE || run.role == Role.STATIC_LEADER_OR_FOLLOWER;
  }

  /** Returns whether this node takes part in a leader election that no other peer has won. */
  public boolean isCandidate() {
    return run.role == Role.CANDIDATE;
  }

  /** Returns the status of the delivery from orderers, or empty if this node is not the leader. */
  public Optional<DeliveryView> delivery() {
    return Optional.ofNullable(run.delivery);
  }

  /** Returns the problem of the {@link #delivery} in words that any client may read. */
  public String ordererOutage() {
    return run.outage.isEmpty() ? "no orderer is sending blocks" : run.outage;
  }

  /** Returns why a starting node does not count as level with the orderers yet, if it does not. */
  public Optional<String> ordererLag() {
    return Optional.of(run.ordererLag).filter(lag -> !lag.isEmpty());
  }

  /**
   * Returns whether this node has stepped down for lack of an orderer, and has not reached one
   * since. An orderer sends nothing on an idle channel, so only a connection that has outlasted the
   * connect timeout shows that it is back.
   */
  public boolean hasGivenUp(Now now) {
    boolean hasOutlasted = now.hasPassed(run.connectTimeout.plusSeconds(1), run.leadingSinceNanos);
    return run.hasSteppedDown
        && delivery().filter(view -> view.blocks() > 0 || hasOutlasted).isEmpty();
  }
}
