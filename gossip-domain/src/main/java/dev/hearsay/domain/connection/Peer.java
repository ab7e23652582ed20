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
 * A peer: its open links, the messages that wait for it, and the state of its dials.
 *
 * <p>Owned by the {@link LinkTable}. {@link LinkOpener} and {@link LinkCloser} change its links,
 * the {@link Dialer} changes the rest.
 */
final class Peer {

  /** What the {@link Dialer} is doing to reach the peer. */
  sealed interface DialState {

    /** Nothing. */
    record Idle() implements DialState {}

    /** A dial runs or waits in the queue. */
    record Dialling(Link.Purpose.Connect dial) implements DialState {}

    /**
     * The next dial waits for a timer.
     *
     * @param number counts the back-offs of this peer, to recognize the timer of an earlier one
     */
    record BackingOff(long number) implements DialState {}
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

  Peer(PkiId id, SendQueues sendQueues, Now now) {
    this.id = id;
    this.sendQueues = sendQueues;
    this.notBeforeNanos = now.elapsedNanos();
  }

  PkiId id() {
    return id;
  }

  /** Messages that wait for a link, or for the newest link to be writable. */
  SendQueues sendQueues() {
    return sendQueues;
  }

  /** Whether the peer can be removed without losing more than the history of its dials. */
  boolean isIdle() {
    return open.isEmpty()
        && own == null
        && dialState instanceof DialState.Idle
        && sendQueues.isEmpty();
  }

  // ---- links ----

  /** The open links, the newest last. */
  List<Link> openLinks() {
    return List.copyOf(open);
  }

  /** The open links that the peer dialled, the newest last. */
  List<Link> openInboundLinks() {
    return open.stream().filter(link -> link.id().isInbound()).toList();
  }

  /** The open link that was established last; messages are sent on it. */
  Optional<Link> newestLink() {
    return open.isEmpty() ? Optional.empty() : Optional.of(open.getLast());
  }

  /**
   * The link that this node dialled, open or closing. There is at most one: the next dial waits
   * until it is gone.
   */
  Optional<Link> ownLink() {
    return Optional.ofNullable(own);
  }

  boolean isConnected() {
    return !open.isEmpty();
  }

  /** Whether a message can be sent without starting a dial. */
  boolean isWithinReach() {
    return isConnected() || dialState instanceof DialState.Dialling;
  }

  /** Adds an open link. */
  void add(Link link) {
    open.add(link);
    if (!link.id().isInbound()) {
      own = link;
    }
  }

  /** Stops using a link. It is closing, but not gone yet. */
  void stopUsing(Link link) {
    open.remove(link);
  }

  /** Removes a link that is gone. */
  void remove(Link link) {
    open.remove(link);
    if (own == link) {
      own = null;
    }
  }

  // ---- dials ----

  /** Where to dial the peer; {@link Endpoint#NONE} if that is unknown. */
  Endpoint endpoint() {
    return endpoint;
  }

  /** Sets the endpoint, unless {@code known} is none. */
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

  /** Changes the dial state to a new back-off, and returns it. */
  DialState.BackingOff startBackOff() {
    DialState.BackingOff next = new DialState.BackingOff(++backOffs);
    dialState = next;
    return next;
  }

  /** Whether to dial the peer as soon as the closing link is gone. */
  boolean redialWhenClosed() {
    return redialWhenClosed;
  }

  void setRedialWhenClosed(boolean redial) {
    redialWhenClosed = redial;
  }

  /** The earliest time of the next dial, on the elapsed clock. */
  long notBeforeNanos() {
    return notBeforeNanos;
  }

  void setNotBefore(long elapsedNanos) {
    notBeforeNanos = elapsedNanos;
  }

  boolean mayDial(Now now) {
    return now.elapsedNanos() - notBeforeNanos >= 0;
  }

  /** Failed dials in a row. */
  int failures() {
    return failures;
  }

  /** Failed dials in a row that no peer answered. */
  int unansweredDials() {
    return unansweredDials;
  }

  /**
   * Counts a failed dial.
   *
   * @param answered whether a link was established, and the peer closed it
   */
  void dialFailed(boolean answered) {
    failures++;
    unansweredDials = answered ? 0 : unansweredDials + 1;
  }

  void dialSucceeded() {
    failures = 0;
    unansweredDials = 0;
  }

  /** Links in a row that broke soon after they were opened. */
  int flaps() {
    return flaps;
  }

  void setFlaps(int count) {
    flaps = count;
  }
}
