// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The connection state of a peer: its open links, its queued messages and its dial state.
 *
 * <p>Owned by the {@link LinkTable}. {@link LinkOpener} and {@link LinkCloser} update the links,
 * and the {@link Dialer} updates everything else.
 */
final class Peer {

  /** The state of the {@link Dialer}'s attempt to reach the peer. */
  sealed interface DialState {

    /** No attempt is in progress. */
    record Idle() implements DialState {}

    /** A dial is running or queued. */
    record Dialing(Link.Purpose.Connect dial) implements DialState {}

    /**
     * The next dial is waiting for a timer.
     *
     * @param number the sequence number of this backoff, used to recognize stale timers from the
     *     peer's earlier backoffs
     * @param isExitCheck whether the dial only checks that the peer is still running. A message
     *     does not wait for such a dial
     */
    record BackingOff(long number, boolean isExitCheck) implements DialState {}
  }

  private final PkiId id;
  private final SendQueues sendQueues;
  private final List<Link> open = new ArrayList<>();
  private @Nullable Link own;

  private Endpoint endpoint = Endpoint.NONE;
  private DialState dialState = new DialState.Idle();
  private boolean redialWhenClosed;
  private long notBeforeNanos;
  private long backOffs;
  private int failures;
  private int unansweredDials;
  private int flaps;
  private boolean wasAskedForSeveralBlocks;

  Peer(PkiId id, SendQueues sendQueues, Now now) {
    this.id = id;
    this.sendQueues = sendQueues;
    this.notBeforeNanos = now.elapsedNanos();
  }

  PkiId id() {
    return id;
  }

  /**
   * Returns the messages that are waiting for a link to open, or for the newest link to become
   * writable.
   */
  SendQueues sendQueues() {
    return sendQueues;
  }

  /**
   * Returns whether this entry can be removed without losing anything but the peer's dial history.
   */
  boolean isIdle() {
    return open.isEmpty()
        && own == null
        && dialState instanceof DialState.Idle
        && sendQueues.isEmpty();
  }

  /** Records a request whose response may contain several blocks. */
  void askedForSeveralBlocks() {
    wasAskedForSeveralBlocks = true;
  }

  /** Returns whether a message from this peer may be a response with several blocks. */
  boolean wasAskedForSeveralBlocks() {
    return wasAskedForSeveralBlocks;
  }

  /** Returns whether several blocks have been requested in one message since the last call. */
  boolean pollAskedForSeveralBlocks() {
    boolean wasAsked = wasAskedForSeveralBlocks;
    wasAskedForSeveralBlocks = false;
    return wasAsked;
  }

  // ---- Links ----

  /** Returns the open links, oldest first. */
  List<Link> openLinks() {
    return List.copyOf(open);
  }

  /** Returns the open links that the peer dialed, oldest first. */
  List<Link> openInboundLinks() {
    return open.stream().filter(link -> link.id().isInbound()).toList();
  }

  /** Returns the most recently established open link, which is the one used for sending. */
  Optional<Link> newestLink() {
    return open.isEmpty() ? Optional.empty() : Optional.of(open.getLast());
  }

  /**
   * Returns the link that this node dialed, whether it is open or closing. There is at most one,
   * because the next dial waits until that link is down.
   */
  Optional<Link> outboundLink() {
    return Optional.ofNullable(own);
  }

  boolean isConnected() {
    return !open.isEmpty();
  }

  /** Returns whether a message can be sent without starting a new dial. */
  boolean isWithinReach() {
    return isConnected() || dialState instanceof DialState.Dialing;
  }

  /** Adds an open link. */
  void add(Link link) {
    open.add(link);
    if (!link.id().isInbound()) {
      own = link;
    }
  }

  /** Stops using a link that is closing but is not down yet. */
  void stopUsing(Link link) {
    open.remove(link);
  }

  /** Removes a link that is down. */
  void remove(Link link) {
    open.remove(link);
    if (own == link) {
      own = null;
    }
  }

  // ---- Dials ----

  /** Returns the endpoint to dial, or {@link Endpoint#NONE} if it is unknown. */
  Endpoint endpoint() {
    return endpoint;
  }

  /** Sets the endpoint, unless {@code known} is {@link Endpoint#NONE}. */
  void setEndpoint(Endpoint known) {
    if (!known.isNone()) {
      endpoint = known;
    }
  }

  DialState dialState() {
    return dialState;
  }

  void setDialState(DialState next) {
    dialState = next;
  }

  /** Starts a new backoff and returns the new dial state. */
  DialState.BackingOff startBackOff(boolean isExitCheck) {
    DialState.BackingOff next = new DialState.BackingOff(++backOffs, isExitCheck);
    dialState = next;
    return next;
  }

  /** Returns whether to redial the peer as soon as its link finishes closing. */
  boolean redialWhenClosed() {
    return redialWhenClosed;
  }

  void setRedialWhenClosed(boolean redial) {
    redialWhenClosed = redial;
  }

  /** Returns the earliest time for the next dial, on the monotonic clock. */
  long notBeforeNanos() {
    return notBeforeNanos;
  }

  void setNotBefore(long elapsedNanos) {
    notBeforeNanos = elapsedNanos;
  }

  boolean mayDial(Now now) {
    return now.elapsedNanos() - notBeforeNanos >= 0;
  }

  /** Returns the number of consecutive failed dials. */
  int failures() {
    return failures;
  }

  /** Returns the number of consecutive dials that went unanswered. */
  int unansweredDials() {
    return unansweredDials;
  }

  /**
   * Records a failed dial.
   *
   * @param answered whether a link was established and the peer then closed it
   */
  void dialFailed(boolean answered) {
    failures++;
    unansweredDials = answered ? 0 : unansweredDials + 1;
  }

  void dialSucceeded() {
    failures = 0;
    unansweredDials = 0;
  }

  /** Returns the number of consecutive links that broke soon after opening. */
  int flaps() {
    return flaps;
  }

  void setFlaps(int count) {
    flaps = count;
  }
}
