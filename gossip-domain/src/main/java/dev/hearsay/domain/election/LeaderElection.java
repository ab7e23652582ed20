// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.election;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.election.ElectionTimer.Kind;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.time.Now;
import java.time.Duration;

/**
 * This node as a candidate in the leader election of its organization in one channel (election and
 * state transfer §A.1).
 *
 * <p>Who misses a leader proposes itself, waits, and becomes the leader unless it hears of one, or
 * of a candidate with a smaller PKI-ID. A leader declares itself again and again, and steps down
 * for one with a smaller PKI-ID. So one leader remains among peers that hear each other.
 *
 * <p>Unlike Fabric's peers, a candidate does not count a leader that passes no blocks on. So
 * another one is elected beside it.
 *
 * <p>Not thread-safe.
 */
@InternalApi
public final class LeaderElection {

  /** A leader that yields leaves the next elections to others for so many alive thresholds. */
  private static final int YIELD_THRESHOLDS = 6;

  /** Hears whether this node is the leader. */
  @FunctionalInterface
  public interface Listener {

    /** This node has become the leader, or is a follower from now on. Called when that changes. */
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
  private final SilentLeaderDetector silent = new SilentLeaderDetector();

  private State state = State.STARTING;
  private long waits;
  private long startedNanos;
  private long incarnation;
  private long messages;
  private int knownPeers;

  /** Whether a leader has declared itself in the current wait of a follower, or is this node. */
  private boolean leaderExists;

  private boolean leading;

  /** Whether a peer with a smaller PKI-ID has proposed itself since this node is a follower. */
  private boolean outbid;

  private boolean yielding;
  private long yields;

  /** Creates a candidate. It takes part from {@link #start} on. */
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
   * Starts to wait until the membership is stable, and then takes part in elections. Can be called
   * again after {@link #stop}.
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

  /** Whether this node is the leader. */
  public boolean isLeader() {
    return leading;
  }

  /** A peer has proposed or declared itself. Ignored unless it is alive and in the channel. */
  public void receive(LeadershipMessage message) {
    if (state == State.STOPPED || !peers.alive().contains(message.pkiId())) {
      return;
    }
    boolean precedes = message.pkiId().compareTo(self) < 0;
    if (message.declaration()) {
      BlockProgress progress = peers.blocks();
      silent.recordDeclaration(message.pkiId(), progress);
      if (!silent.contains(message.pkiId(), progress)) {
        declared(precedes);
      }
    } else {
      outbid |= precedes;
    }
  }

  private void declared(boolean precedes) {
    leaderExists = true;
    if (precedes) {
      stopLeading();
    }
    if (state == State.PROPOSED || state == State.LEADER) {
      continueAsDecided();
    }
  }

  /** A timer of this election has expired. */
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
      case PROPOSED -> conclude();
      case LEADER -> seekLeader();
      case FOLLOWER -> {
        silent.waited(peers.blocks());
        seekLeader();
      }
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
      gossip(false);
      enter(State.PROPOSED, settings.leaderElectionDuration());
    }
  }

  private void conclude() {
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
   * Gives up the leadership, because this node gets no blocks. It proposes itself again when
   * another peer has led, or after a minute with the default settings. Ignored unless it is the
   * leader.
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

  /** Takes part no more. A leader stops being one; its peers notice after a while. */
  public void stop() {
    state = State.STOPPED;
    stopLeading();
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
