// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.election;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.peer.delivery.DeliverySettings;
import dev.hearsay.domain.peer.election.StandbyOwner.Supply;
import dev.hearsay.domain.peer.election.StandbyTimer.Kind;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.time.Now;
import java.time.Duration;

/**
 * Decides when a follower fetches and publishes a channel's blocks in place of the leader. That is
 * whenever the leader's blocks are not arriving, whatever the reason. Fetching a block twice is
 * harmless, so standing in needs no election (ADR 45).
 *
 * <p>The standbys of an organization take turns in the order of their PKI-IDs, so normally only the
 * first one acts. These are all transitions between the six states:
 *
 * <pre>
 * From        To          Trigger
 * ----------  ----------  -------------------------------------------------------------------
 * Stopped     Following   start
 *
 * Following   Following   Peers have supplied a block, which begins a new silence.
 *             Watching    This node's turn has come, and no block is arriving.
 *
 * Watching    Following   Peers have supplied a block.
 *             Expecting   An orderer reports that the next block exists.
 *
 * Expecting   Following   Peers have supplied a block.
 *             Fetching    The leader's time is up, and the block is not arriving.
 *
 * Fetching    Following   The node is relieved, or the diagnosis becomes SlowLink.
 *             Watching    The fetch is idle: the orderer may hang, or the leader may be back.
 *             StandingIn  A fetched block is valid, and no peer had delivered it.
 *
 * StandingIn  Following   The node is relieved.
 *             Watching    The fetch is idle.
 *             StandingIn  A probe is due, so the next block is held back for a moment.
 *
 * Any         Following   restart: fetching has failed, or the node is outside the channel.
 *             Fetching    leaderDied, if this node is first in line.
 *             Stopped     stop
 * </pre>
 *
 * <p>"Any" includes every state except {@code Stopped}. A node is <em>relieved</em> if its ledger
 * has no gap, and a peer has pushed a block or is sending the next one. After {@code leaderDied},
 * blocks from peers do not count for 2.3 s, because they may be the dead leader's last ones. A
 * leader does not publish the blocks that it gets from a stand-in, so only a <em>probe</em> gives
 * it the chance to show that it has recovered. If leaders push their blocks, pulled blocks end only
 * two silences in a row, unless the node is catching up.
 *
 * <p>The diagnosis of the leader outlasts the states, and decides how long the leader may take:
 *
 * <pre>
 * From      To        Trigger
 * --------  --------  -----------------------------------------------------------------------
 * Working   SlowLink  In Fetching, a download is running a second after one began.
 * SlowLink  Working   Peers supply smaller or more frequent blocks, or the channel was idle.
 * Any       Failed    The node enters StandingIn, or leaderDied makes it enter Fetching.
 * Failed    Working   Peers have supplied a block, or the node is relieved.
 * Any       Working   stop
 * </pre>
 *
 * <p>While watching, a standby learns that a block exists, but not its size. With {@code SlowLink},
 * the standby therefore assumes that the leader is slow for the same reason, and tolerates silence
 * for {@link DeliverySettings#lagTimeout} per place in line. With {@code Failed}, the leader gets
 * only the shortest grace period.
 *
 * <p>This class is not thread-safe.
 */
@InternalApi
public final class Standby {

  /** The silence before each standby's turn. It exceeds Fabric's default batch timeout of 2 s. */
  private static final Duration TURN = Duration.ofMillis(2_300);

  /** The least time that the leader, and each earlier standby, gets to start sending a block. */
  private static final Duration GRACE = Duration.ofMillis(300);

  /** The latest turn of a node that is behind its peers, because no peer will stand in for it. */
  private static final int MAX_TURNS_IF_BEHIND = 3;

  /**
   * Pulled blocks count as the leader's for this many turns in a row, because pushes can be lost.
   */
  private static final int MAX_TURNS_WITHOUT_PUSH = 2;

  /** If a block takes this long to download, the leader may still be downloading it too. */
  private static final Duration SLOW_DOWNLOAD = Duration.ofSeconds(1);

  /**
   * A fetch that has received nothing for this long ends. The time doubles after each empty fetch,
   * because a client may not report the progress of a large block.
   */
  private static final Duration IDLE_TIMEOUT = TURN.multipliedBy(2);

  /** How long a stand-in holds back a block to see whether the leader pushes it. */
  private static final Duration PROBE_LENGTH = Duration.ofMillis(500);

  private static final Duration FIRST_PROBE_INTERVAL = Duration.ofSeconds(5);
  private static final int MAX_DOUBLINGS = 3;

  private sealed interface State {}

  /** This node is the leader, or its first election is still open. */
  private record Stopped() implements State {}

  /** A state in which the node gets its blocks from peers only. */
  private sealed interface Waiting extends State {
    Silence silence();
  }

  /** Blocks are arriving, or this node's turn has not come yet. */
  private record Following(Silence silence, long deadlineNanos) implements Waiting {}

  /** The channel is idle or the leader has failed. The orderers will tell which. */
  private record Watching(Silence silence) implements Waiting {}

  /** The next block exists, and the leader has until the deadline to start sending it. */
  private record Expecting(Silence silence, long deadlineNanos) implements Waiting {}

  /** A state in which the node fetches blocks from an orderer. */
  private sealed interface Active extends State {
    Fetch fetch();
  }

  /** No fetched block has been needed yet, so this may be a false alarm. */
  private record Fetching(Fetch fetch) implements Active {}

  /** The node supplies its organization, and probes from time to time whether it still has to. */
  private record StandingIn(Fetch fetch, int probes, long nextProbeNanos) implements Active {}

  /**
   * A period in which peers have supplied no block.
   *
   * @param before what they had supplied when the period began
   * @param turnsWithoutPush for how many earlier periods in a row blocks arrived only by pull
   * @param emptyFetches how many fetches have received no block during this period
   */
  private record Silence(long sinceNanos, Supply before, int turnsWithoutPush, int emptyFetches) {}

  /** The progress of one period of fetching. */
  private static final class Fetch {
    /** Whether the blocks that arrive from peers may be the last ones of a dead leader. */
    private boolean ignoresPeers;

    /** The number of pushed blocks. A higher number means that another peer is fetching too. */
    private long pushed;

    /** How much of the current block has arrived. */
    private long downloadedBytes;

    /** The last time that the orderer sent anything or, if it has not, when the fetch began. */
    private long activeNanos;

    /** How many earlier fetches received no block, or 0 once this fetch has added one. */
    private int emptyFetches;

    Fetch(boolean ignoresPeers, long pushed, int emptyFetches, Now now) {
      this.ignoresPeers = ignoresPeers;
      this.pushed = pushed;
      this.emptyFetches = emptyFetches;
      this.activeNanos = now.elapsedNanos();
    }
  }

  /** What this node has concluded about the leader. It outlasts the states. */
  private sealed interface Diagnosis {
    record Working() implements Diagnosis {}

    /** Blocks of this size take so long to download that silence is normal. */
    record SlowLink(long bytes) implements Diagnosis {}

    /** The leader has died or has missed a block, and no peer has supplied one since. */
    record Failed() implements Diagnosis {}
  }

  private final DeliverySettings settings;
  private final boolean expectsPushes;
  private final StandbyOwner owner;
  private final Scheduler<StandbyTimer> scheduler;

  private State state = new Stopped();
  private Diagnosis diagnosis = new Diagnosis.Working();

  /** Counts the states, so that late timers and answers can be recognized. */
  private long epoch;

  /**
   * Creates a standby, which does nothing until {@link #start} is called.
   *
   * @param expectsPushes whether leaders publish their blocks to the organization
   */
  public Standby(
      DeliverySettings settings,
      boolean expectsPushes,
      StandbyOwner owner,
      Scheduler<StandbyTimer> scheduler) {
    this.settings = settings;
    this.expectsPushes = expectsPushes;
    this.owner = owner;
    this.scheduler = scheduler;
  }

  /** Starts standing by, unless this node already is. */
  public void start(Now now) {
    if (state instanceof Stopped) {
      follow(now);
    }
  }

  /** Stops watching and fetching until the next call to {@link #start}. */
  public void stop() {
    diagnosis = new Diagnosis.Working();
    enter(new Stopped());
  }

  /**
   * Fetches blocks without waiting for a late one, if this node is next in line. A running fetch
   * starts over, because its publisher may be waiting for the dead leader.
   */
  public void leaderDied(Now now) {
    if (!(state instanceof Stopped) && owner.ahead().isEmpty()) {
      diagnosis = new Diagnosis.Failed();
      fetch(/* ignoresPeers= */ true, 0, now);
    }
  }

  /** Handles a timer that has fired. */
  public void timer(StandbyTimer timer, Now now) {
    if (timer.epoch() != epoch) {
      return;
    }
    switch (timer.kind()) {
      case CHECK -> check(now);
      case DOWNLOAD -> leaveSlowLinkToLeader(now);
      case HOLD -> owner.inspect(epoch, /* exists= */ false);
    }
  }

  private void check(Now now) {
    switch (state) {
      case Waiting waiting when hasEnded(waiting.silence()) -> endSilence(waiting.silence(), now);
      case Following following -> inspectAt(following.deadlineNanos(), /* exists= */ false, now);
      case Watching watching -> schedule(Kind.CHECK, TURN);
      case Expecting(Silence silence, long deadlineNanos) ->
          inspectAt(deadlineNanos, owner.supply().height() == silence.before().height(), now);
      case Active active -> checkFetch(active.fetch(), now);
      case Stopped stopped -> {}
    }
  }

  /** Handles the answer to {@link StandbyOwner#inspect}. */
  public void inspected(long askedEpoch, boolean isArriving, Now now) {
    if (askedEpoch != epoch) {
      return;
    }
    switch (state) {
      case Waiting waiting when isArriving -> schedule(Kind.CHECK, GRACE);
      case Following following -> watchInTurn(following.silence(), now);
      case Expecting expecting ->
          fetch(/* ignoresPeers= */ false, expecting.silence().emptyFetches(), now);
      case Active active -> releaseUnlessRelieved(active.fetch(), isArriving, now);
      case Watching watching -> {}
      case Stopped stopped -> {}
    }
  }

  // ---- Following

  private void follow(Now now) {
    follow(new Silence(now.elapsedNanos(), owner.supply(), 0, 0), now);
  }

  private void follow(Silence silence, Now now) {
    long timeoutNanos =
        diagnosis instanceof Diagnosis.SlowLink ? perTurn(settings.lagTimeout()) : TURN.toNanos();
    long deadlineNanos = silence.sinceNanos() + timeoutNanos;
    enter(new Following(silence, deadlineNanos));
    checkBy(deadlineNanos, now);
  }

  private boolean hasEnded(Silence silence) {
    Supply supply = owner.supply();
    return supply.height() != silence.before().height()
        && (!lacksPushes(silence, supply) || silence.turnsWithoutPush() < MAX_TURNS_WITHOUT_PUSH);
  }

  /** Returns whether no block was pushed, although the node is not catching up. */
  private boolean lacksPushes(Silence silence, Supply supply) {
    return expectsPushes
        && supply.pushed() == silence.before().pushed()
        && !BlockNumbers.isBelow(supply.height(), silence.before().advertised());
  }

  /** Starts over. Blocks that have become more frequent or smaller are no longer slow. */
  private void endSilence(Silence silence, Now now) {
    Supply supply = owner.supply();
    long blocks = supply.height() - silence.before().height();
    long intervalNanos = (supply.appendedNanos() - silence.before().appendedNanos()) / blocks;
    boolean isStillSlow =
        diagnosis instanceof Diagnosis.SlowLink(long bytes)
            && supply.appendedBytes() >= bytes
            && intervalNanos >= TURN.toNanos();
    if (!isStillSlow) {
      diagnosis = new Diagnosis.Working();
    }
    int turnsWithoutPush = lacksPushes(silence, supply) ? silence.turnsWithoutPush() + 1 : 0;
    follow(new Silence(supply.appendedNanos(), supply, turnsWithoutPush, 0), now);
  }

  // ---- Watching and expecting

  private void watchInTurn(Silence silence, Now now) {
    long turnNanos = silence.sinceNanos() + perTurn(TURN);
    if (now.elapsedNanos() < turnNanos) {
      checkBy(turnNanos, now);
    } else {
      watch(silence);
    }
  }

  private void watch(Silence silence) {
    enter(new Watching(silence));
    owner.startWatching(owner.supply().height());
    schedule(Kind.CHECK, TURN);
  }

  /**
   * Handles an orderer's report that the next block exists.
   *
   * @param waited how long the orderer took to answer
   * @param followsOutage whether all orderers had been unreachable before the request
   */
  public void exists(Duration waited, boolean followsOutage, Now now) {
    if (state instanceof Watching(Silence silence)) {
      if (diagnosis instanceof Diagnosis.SlowLink && waited.compareTo(TURN) > 0) {
        // The channel was idle.
        diagnosis = new Diagnosis.Working();
      }
      long deadlineNanos = now.elapsedNanos() + graceNanos(waited, followsOutage);
      enter(new Expecting(silence, deadlineNanos));
      checkBy(deadlineNanos, now);
    }
  }

  /**
   * Returns how long the leader may take. A block for which the orderer had to wait is new, so it
   * gets more time. After an outage, the leader may still be backing off.
   */
  private long graceNanos(Duration waited, boolean followsOutage) {
    if (diagnosis instanceof Diagnosis.Failed) {
      return perTurn(GRACE);
    }
    long backoffNanos = followsOutage ? settings.longestPause().minus(waited).toNanos() : 0;
    return Math.clamp(waited.toNanos(), perTurn(GRACE), perTurn(TURN)) + Math.max(0, backoffNanos);
  }

  // ---- Fetching and standing in

  private void fetch(boolean ignoresPeers, int emptyFetches, Now now) {
    enter(new Fetching(new Fetch(ignoresPeers, owner.supply().pushed(), emptyFetches, now)));
    schedule(Kind.CHECK, TURN);
    owner.startFetching();
  }

  private void checkFetch(Fetch fetch, Now now) {
    if (fetch.ignoresPeers) {
      fetch.ignoresPeers = false;
      fetch.pushed = owner.supply().pushed();
    }
    if (owner.isPublishing()) {
      fetch.activeNanos = now.elapsedNanos();
    }
    long idleAtNanos = fetch.activeNanos + (IDLE_TIMEOUT.toNanos() << fetch.emptyFetches);
    if (isRelieved(fetch, /* isArriving= */ false)) {
      standDown(now);
    } else if (now.elapsedNanos() < idleAtNanos) {
      checkBy(idleAtNanos, now);
    } else {
      int empty = state instanceof Fetching ? Math.min(fetch.emptyFetches + 1, MAX_DOUBLINGS) : 0;
      watch(new Silence(fetch.activeNanos, owner.supply(), 0, empty));
    }
  }

  private void standDown(Now now) {
    if (diagnosis instanceof Diagnosis.Failed) {
      diagnosis = new Diagnosis.Working();
    }
    follow(now);
  }

  /** Pushes do not relieve a node that lacks the blocks before them. */
  private boolean isRelieved(Fetch fetch, boolean isArriving) {
    Supply supply = owner.supply();
    return (isArriving || supply.pushed() != fetch.pushed)
        && !supply.hasGap()
        && !fetch.ignoresPeers;
  }

  /** Handles the progress of a large block that is being fetched. */
  public void receiving(int bytes, Now now) {
    if (state instanceof Active active) {
      Fetch fetch = active.fetch();
      if (fetch.downloadedBytes == 0 && diagnosis instanceof Diagnosis.Working) {
        schedule(Kind.DOWNLOAD, SLOW_DOWNLOAD);
      }
      fetch.downloadedBytes += bytes;
      fetch.activeNanos = now.elapsedNanos();
    }
  }

  private void leaveSlowLinkToLeader(Now now) {
    if (state instanceof Fetching(Fetch fetch) && fetch.downloadedBytes > 0) {
      diagnosis = new Diagnosis.SlowLink(fetch.downloadedBytes);
      follow(now);
    }
  }

  /**
   * Handles a fetched block. A leader does not publish the blocks that it gets from this node. To
   * find out whether the leader has recovered, a stand-in therefore holds back a block from time to
   * time.
   */
  public void received(Now now) {
    if (state instanceof Active active) {
      active.fetch().downloadedBytes = 0;
      active.fetch().activeNanos = now.elapsedNanos();
    }
    switch (state) {
      case Fetching fetching -> schedule(Kind.HOLD, Duration.ZERO);
      case StandingIn standIn when now.elapsedNanos() < standIn.nextProbeNanos() ->
          releaseUnlessRelieved(standIn.fetch(), /* isArriving= */ false, now);
      case StandingIn standIn -> {
        standIn(standIn.fetch(), Math.min(standIn.probes() + 1, MAX_DOUBLINGS), now);
        schedule(Kind.HOLD, PROBE_LENGTH);
      }
      case Waiting waiting -> {}
      case Stopped stopped -> {}
    }
  }

  private void releaseUnlessRelieved(Fetch fetch, boolean isArriving, Now now) {
    if (isRelieved(fetch, isArriving)) {
      standDown(now);
    } else {
      owner.releaseBlocks();
    }
  }

  /** Handles a fetched block that is valid, and that no peer had delivered before. */
  public void added(Now now) {
    if (state instanceof Fetching(Fetch fetch)) {
      diagnosis = new Diagnosis.Failed();
      fetch.emptyFetches = 0;
      standIn(fetch, 0, now);
      owner.standingIn(true);
    }
  }

  /** Continues a fetch, so its timers stay in effect. */
  private void standIn(Fetch fetch, int probes, Now now) {
    long intervalNanos = FIRST_PROBE_INTERVAL.toNanos() << probes;
    state = new StandingIn(fetch, probes, now.elapsedNanos() + intervalNanos);
  }

  /** Starts over after fetching has failed, or while the node is outside the channel. */
  public void restart(Now now) {
    if (!(state instanceof Stopped)) {
      follow(now);
    }
  }

  // ---- States and timers

  /** Ends the current state's timers and connections. */
  private void enter(State next) {
    State previous = state;
    state = next;
    epoch++;
    if (previous instanceof Watching) {
      owner.stopWatching();
    }
    if (previous instanceof Active) {
      owner.stopFetching();
    }
    if (previous instanceof StandingIn) {
      owner.standingIn(false);
    }
  }

  private void inspectAt(long deadlineNanos, boolean exists, Now now) {
    if (now.elapsedNanos() < deadlineNanos) {
      checkBy(deadlineNanos, now);
    } else {
      owner.inspect(epoch, exists);
    }
  }

  /** Sets the next check, which is at most one turn away so that new blocks are noticed. */
  private void checkBy(long deadlineNanos, Now now) {
    long delayNanos = Math.clamp(deadlineNanos - now.elapsedNanos(), 0, TURN.toNanos());
    schedule(Kind.CHECK, Duration.ofNanos(delayNanos));
  }

  private void schedule(Kind kind, Duration delay) {
    scheduler.schedule(delay, new StandbyTimer(kind, epoch));
  }

  /** Returns a duration in nanoseconds, multiplied by this node's place in line. */
  private long perTurn(Duration duration) {
    int turns = owner.ahead().size() + 1;
    return duration.toNanos()
        * (owner.supply().isBehind() ? Math.min(turns, MAX_TURNS_IF_BEHIND) : turns);
  }
}
