// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.election;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import dev.hearsay.domain.peer.election.ElectionTimer.Kind;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * This node's candidacy in its organization's leader election for one channel (election and state
 * transfer §A.1).
 *
 * <p>A candidate that has not heard from a leader proposes itself and waits. It becomes the leader
 * unless it hears from an existing leader or from a candidate with a lower PKI-ID. A leader
 * periodically sends a declaration that it is the leader, and steps down if it hears from a leader
 * with a lower PKI-ID. As a result, peers that can reach each other converge on a single leader.
 *
 * <p>A node that has just started must not depose a working leader. Unlike a Fabric peer, it
 * therefore repeats its proposal for peers that it discovers late, and a leader answers each
 * proposal with a declaration.
 *
 * <p>If the leader {@linkplain #resign resigns}, or {@linkplain #replaceLeaderIfDead is still dead}
 * after a grace period, the Hearsay nodes hold a short election. Fabric peers wait until they miss
 * its declarations.
 *
 * <p>This class is not thread-safe.
 */
@InternalApi
public final class LeaderElection {

  /**
   * How long a node that has given up leadership stays out of elections, as a multiple of {@code
   * leaderAliveThreshold}.
   */
  private static final int YIELD_THRESHOLDS = 6;

  /**
   * The highest unsigned sequence number, which marks a leader's last declaration. To a Fabric
   * peer, such a message is an ordinary declaration.
   */
  private static final long RESIGNATION = -1;

  /**
   * The election duration is divided by this number for the standby that no other standby can
   * outbid. If a peer with a lower PKI-ID takes over too, this node steps down again.
   */
  private static final int FIRST_SUCCESSOR_DIVISOR = 20;

  /** The other standbys wait longer, because the first one's proposal may be delayed. */
  private static final int LATER_SUCCESSOR_DIVISOR = 2;

  /** A listener for changes in this node's leadership status. */
  @FunctionalInterface
  public interface Listener {

    /**
     * Reports that this node has become the leader or has stepped down. Called only when the status
     * changes.
     */
    void changed(boolean leader);
  }

  private enum State {
    /** The membership is still growing. */
    STARTING,
    /** This node has proposed itself. */
    PROPOSED,
    LEADER,
    FOLLOWER,
    STOPPED
  }

  private final PkiId self;
  private final ElectionSettings settings;
  private final ElectionPeers peers;
  private final Listener listener;
  private final Scheduler<ElectionTimer> scheduler;

  private State state = State.STARTING;
  private long waits;
  private long startedNanos;
  private long incarnation;
  private long messages;
  private int knownPeers;

  /** How much of the election remains after the current wait. Negative if it has been extended. */
  private Duration untilDecision = Duration.ZERO;

  /**
   * Whether this node is the leader, or has heard from a leader during its current wait as a
   * follower.
   */
  private boolean leaderExists;

  /**
   * The peer that most recently declared itself the leader, unless it has since resigned or died.
   */
  private PkiId leader = PkiId.NONE;

  private boolean leading;
  private boolean defeated;

  /** Whether a peer with a lower PKI-ID has proposed itself since this node became a follower. */
  private boolean outbid;

  private boolean yielding;
  private long yields;

  /** Creates a candidate, which does not take part in elections until {@link #start} is called. */
  public LeaderElection(
      PkiId self,
      ElectionSettings settings,
      ElectionPeers peers,
      Listener listener,
      Scheduler<ElectionTimer> scheduler) {
    this.self = self;
    this.settings = settings;
    this.peers = peers;
    this.listener = listener;
    this.scheduler = scheduler;
  }

  /**
   * Starts the candidate, which waits for the membership to stabilize and then takes part in
   * elections. May be called again after {@link #stop}.
   */
  public void start(Now now) {
    startedNanos = now.elapsedNanos();
    incarnation = now.wallNanos();
    messages = 0;
    leaderExists = false;
    outbid = false;
    knownPeers = peers.alive().size();
    enter(State.STARTING, settings.membershipSampleInterval());
  }

  /** Returns whether this node is the leader. */
  public boolean isLeader() {
    return leading;
  }

  /**
   * Returns whether the latest election went to another peer. This is false while the outcome is
   * open, and after this node has given up leadership until another peer takes over.
   */
  public boolean isDefeated() {
    return defeated;
  }

  /**
   * Handles a proposal or declaration from a peer (election and state transfer §A.1). The message
   * is ignored unless the peer is alive and in the channel.
   *
   * <p>Unlike Fabric, whose behavior that section describes, a leader answers a proposal with a
   * declaration, and a declaration with the {@link #RESIGNATION} sequence number means that its
   * author has resigned.
   */
  public void receive(LeadershipMessage message) {
    if (state == State.STOPPED || !peers.alive().contains(message.pkiId())) {
      return;
    }
    boolean precedes = message.pkiId().compareTo(self) < 0;
    if (message.declaration() && message.time().sequence() == RESIGNATION) {
      seekSuccessor(message.pkiId());
    } else if (message.declaration()) {
      leader = message.pkiId();
      declared(precedes);
    } else {
      outbid |= precedes;
      if (leading) {
        gossip(true);
      }
    }
  }

  /** Returns the last peer that declared itself the leader, or {@link PkiId#NONE} if it is gone. */
  public PkiId leader() {
    return leader;
  }

  /** Returns whether this node follows a leader that has been declared dead. */
  public boolean isLeaderDead() {
    return !leading && !leader.equals(PkiId.NONE) && !peers.alive().contains(leader);
  }

  /** Treats a dead leader as having resigned. */
  public void replaceLeaderIfDead() {
    if (isLeaderDead()) {
      seekSuccessor(leader);
    }
  }

  private void seekSuccessor(PkiId gone) {
    leader = PkiId.NONE;
    if (!leading && !yielding) {
      leaderExists = false;
      outbid = false;
      boolean isFirst =
          peers.standbys().stream()
              .noneMatch(peer -> peer.compareTo(self) < 0 && !peer.equals(gone));
      int divisor = isFirst ? FIRST_SUCCESSOR_DIVISOR : LATER_SUCCESSOR_DIVISOR;
      propose(settings.leaderElectionDuration().dividedBy(divisor));
    }
  }

  private void declared(boolean precedes) {
    leaderExists = true;
    if (precedes) {
      stopLeading();
    }
    defeated = !leading;
    if (state == State.PROPOSED || state == State.LEADER) {
      continueAsDecided();
    }
  }

  /** Handles an election timer that has fired. */
  public void timer(ElectionTimer timer, Now now) {
    switch (timer.kind()) {
      case WAIT -> {
        if (timer.number() == waits) {
          waited(now);
        }
      }
      case YIELDING -> {
        if (timer.number() == yields) {
          yielding = false;
        }
      }
    }
  }

  private void waited(Now now) {
    switch (state) {
      case STARTING -> sampleMembership(now);
      case PROPOSED -> continueElection();
      case LEADER, FOLLOWER -> seekLeader();
      case STOPPED -> {}
    }
  }

  private void sampleMembership(Now now) {
    int before = knownPeers;
    knownPeers = peers.alive().size();
    if (knownPeers == before
        || leaderExists
        || now.hasPassed(settings.startupGracePeriod(), startedNanos)) {
      seekLeader();
    } else {
      enter(State.STARTING, settings.membershipSampleInterval());
    }
  }

  private void seekLeader() {
    if (leaderExists || yielding) {
      continueAsDecided();
    } else {
      propose(settings.leaderElectionDuration());
    }
  }

  private void propose(Duration wait) {
    defeated = false;
    untilDecision = wait;
    knownPeers = peers.alive().size();
    gossip(false);
    continueElection();
  }

  /** Samples the membership until the decision, so that new peers have time to object. */
  private void continueElection() {
    int before = knownPeers;
    knownPeers = peers.alive().size();
    Duration wait = settings.membershipSampleInterval();
    if (knownPeers > before && untilDecision.plus(settings.startupGracePeriod()).isPositive()) {
      gossip(false);
    } else if (untilDecision.isPositive()) {
      wait = Collections.min(List.of(wait, untilDecision));
    } else {
      conclude();
      return;
    }
    untilDecision = untilDecision.minus(wait);
    enter(State.PROPOSED, wait);
  }

  private void conclude() {
    defeated = outbid;
    if (!outbid) {
      leaderExists = true;
      leading = true;
      listener.changed(true);
    }
    continueAsDecided();
  }

  private void continueAsDecided() {
    if (leaderExists) {
      yielding = false;
    }
    if (leading) {
      gossip(true);
      enter(State.LEADER, settings.leaderAliveThreshold().dividedBy(2));
    } else {
      follow();
    }
  }

  private void follow() {
    outbid = false;
    leaderExists = false;

    enter(State.FOLLOWER, settings.leaderAliveThreshold());
  }

  /**
   * Steps down as the leader (election and state transfer §A.1). Called when this node is not
   * receiving blocks. The node does not propose itself again until another peer has become the
   * leader or a timeout has elapsed (one minute with the default settings). Has no effect unless
   * this node is the leader.
   */
  public void yieldLeadership() {
    if (leading) {
      yielding = true;
      leaderExists = false;
      stopLeading();
      yields++;
      scheduler.schedule(
          settings.leaderAliveThreshold().multipliedBy(YIELD_THRESHOLDS),
          new ElectionTimer(Kind.YIELDING, yields));
    }
  }

  /**
   * Withdraws from the election. If this node is the leader, it steps down, and its peers
   * eventually notice that there is no leader.
   */
  public void stop() {
    state = State.STOPPED;
    leader = PkiId.NONE;
    defeated = false;
    stopLeading();
  }

  /** Withdraws like {@link #stop}. If this node was the leader, it also tells its peers. */
  public void resign() {
    boolean wasLeading = leading;
    stop();
    if (wasLeading) {
      peers.gossip(new LeadershipMessage(self, new PeerTime(incarnation, RESIGNATION), true));
    }
  }

  private void stopLeading() {
    if (leading) {
      leading = false;
      listener.changed(false);
    }
  }

  private void gossip(boolean declaration) {
    messages++;
    peers.gossip(new LeadershipMessage(self, new PeerTime(incarnation, messages), declaration));
  }

  private void enter(State next, Duration wait) {
    state = next;
    waits++;
    scheduler.schedule(wait, new ElectionTimer(Kind.WAIT, waits));
  }
}
