// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.time.Progress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * One node's end of a link. Owned by its {@link MemoryComm} and guarded by the network's lock.
 *
 * <p>A link end is in one of three states: dialing (outbound links only), up or down. Data from the
 * other side stays in {@code inTransit} until the {@link Delivery} delivers it. A message then
 * stays in {@code unread} until the node requests it. If the writer's {@link Uplink} has limited
 * bandwidth, a message waits in the writer's {@code flow} queue before either of these stages. Only
 * such a link reports the progress of a large message.
 */
final class MemoryLinkEnd {

  /**
   * The number of bytes added to each message's size for flow control, so that empty messages also
   * fill the window.
   */
  private static final int OVERHEAD = 16;

  private static final String RESET = "connection reset";

  private enum State {
    DIALING,
    UP,
    DOWN
  }

  /** Something that one side of a link sends to the other. */
  private sealed interface Signal {

    /** The dial was accepted. */
    record Opened(LinkInfo info) implements Signal {}

    /**
     * An envelope.
     *
     * @param cost the number of bytes that reading the envelope frees in the writer's window
     */
    record Message(Envelope envelope, long cost) implements Signal {}

    /**
     * A placeholder for a lost envelope. It frees the envelope's space in the writer's flow control
     * window. Without it, the window would shrink permanently.
     */
    record Lost(long cost) implements Signal {}

    /** More bytes of the next envelope. */
    record Fragment(int bytes) implements Signal {}

    /** The writer may write more. */
    record Writable() implements Signal {}

    /** The link was closed. */
    record Ended(LinkEnd cause, String detail) implements Signal {}
  }

  /** A signal in flight to this side. */
  private static final class InTransit {
    private final Signal signal;
    private boolean arrived;

    InTransit(Signal signal) {
      this.signal = signal;
    }
  }

  private final MemoryComm owner;
  private final LinkId id;
  private final int windowBytes;

  /**
   * The signals in flight. They are handled in the order in which they were sent, as on a TCP
   * connection.
   */
  private final Queue<InTransit> inTransit = new ArrayDeque<>();

  /** The time at which the most recent in-flight signal was sent. See {@link Delivery#moment()}. */
  private long lastSent = Delivery.ON_ITS_OWN;

  private final Deque<Signal.Message> unread = new ArrayDeque<>();

  /** The other side and the direction toward it. Both are null until the dial reaches a node. */
  private @Nullable MemoryLinkEnd far;

  private @Nullable LinkDirection direction;
  private State state = State.DIALING;

  /**
   * The data that this side has written but not yet sent. Null unless the node's uplink is limited.
   */
  private Uplink.@Nullable Flow flow;

  /** The number of messages that the node has requested but not yet received. */
  private long requested;

  /** The bytes that this side has read and written, as counted for flow control. */
  private long readBytes;

  private long writtenBytes;

  /** Whether the node has been told to wait before writing more. */
  private boolean stalled;

  /**
   * Whether the other side has finished writing. If so, the link closes once everything has been
   * read.
   */
  private boolean completing;

  /**
   * Whether this side is down without the other side knowing. If so, the next incoming message
   * triggers a reset.
   */
  private boolean halfOpen;

  /** Whether this side has stopped responding altogether, so that it does not even send a reset. */
  private boolean mute;

  /** Whether everything that arrives is lost, although neither side knows. */
  private boolean isSilenced;

  MemoryLinkEnd(MemoryComm owner, LinkId id, int windowBytes) {
    this.owner = owner;
    this.id = id;
    this.windowBytes = windowBytes;
  }

  LinkId id() {
    return id;
  }

  /** Returns the name of the node on the other side, or empty until the dial reaches it. */
  Optional<String> remoteName() {
    return Optional.ofNullable(far).map(MemoryLinkEnd::ownerName);
  }

  String ownerName() {
    return owner.name();
  }

  boolean isDialing() {
    return state == State.DIALING;
  }

  boolean isUp() {
    return state == State.UP;
  }

  // ---- opening

  /**
   * Connects a dialing side to the accepting side. The accepting side comes up immediately, and the
   * dialing side comes up when it receives the response.
   */
  static void connect(
      MemoryLinkEnd dialler, LinkInfo diallerInfo, MemoryLinkEnd acceptor, LinkInfo acceptorInfo) {
    dialler.attach(acceptor);
    acceptor.attach(dialler);
    acceptor.signal(new Signal.Opened(diallerInfo));
    acceptor.open(acceptorInfo);
  }

  private void attach(MemoryLinkEnd other) {
    far = other;
    direction = owner.network().direction(ownerName(), other.ownerName());
  }

  /** Fails the dial. {@code from} is the name of the node that refuses it. */
  void refuseDial(String from, String detail) {
    receive(new Signal.Ended(LinkEnd.DIAL_FAILED, detail), from, Duration.ZERO);
  }

  /** Fails the dial after the transport's timeout, because the dial or its response was lost. */
  void timeOutDial() {
    owner.after(
        MemoryNetwork.DIAL_TIMEOUT,
        () -> {
          if (isDialing()) {
            abandon(LinkEnd.FAILED, "dial timed out");
            owner.report(listener -> listener.linkDown(id, LinkEnd.DIAL_FAILED, "dial timed out"));
          }
        });
  }

  private void open(LinkInfo info) {
    state = State.UP;
    owner.report(listener -> listener.linkUp(id, info));
  }

  // ---- calls from the node

  void request(int messages) {
    requested += messages;
    if (!unread.isEmpty()) {
      owner.later(this::readRequested);
    }
  }

  /** Writes an envelope and returns whether more can be written immediately. */
  boolean write(Envelope envelope) {
    MemoryLinkEnd to = far;
    LinkDirection way = direction;
    if (state != State.UP || to == null || way == null) {
      return false;
    }
    way.countWritten(envelope);
    long cost = (long) OVERHEAD + envelope.weight();
    writtenBytes += cost;
    stalled = isWindowFull(to);
    LinkBreak linkBreak = way.linkBreak();
    if (linkBreak == LinkBreak.BOTH) {
      breakLink(RESET);
      return false;
    }
    send(envelope, () -> to.receive(way.pass(envelope), cost, ownerName()));
    if (linkBreak == LinkBreak.WRITER) {
      drainAndEnd(LinkEnd.FAILED, RESET);
      reportLater(LinkEnd.FAILED, RESET);
    }
    return !stalled && state == State.UP;
  }

  private void send(Envelope envelope, Runnable onSent) {
    if (flow == null) {
      flow = owner.network().uplink(ownerName()).map(Uplink::newFlow).orElse(null);
    }
    if (flow == null) {
      onSent.run();
      return;
    }
    int rest = WireSize.of(envelope);
    for (; rest > Progress.STEP_BYTES; rest -= Progress.STEP_BYTES) {
      flow.send(Progress.STEP_BYTES, () -> signal(new Signal.Fragment(Progress.STEP_BYTES)));
    }
    flow.send(rest, onSent);
  }

  private void discardUnsent() {
    if (flow != null) {
      flow.discard();
    }
  }

  private boolean isWindowFull(MemoryLinkEnd reader) {
    return writtenBytes - reader.readBytes >= windowBytes;
  }

  /**
   * Closes the link from this side. The other side reads what was already sent and then learns why
   * the link was closed.
   */
  void end(LinkEnd cause, String detail) {
    if (state != State.DOWN) {
      abandon(cause, detail);
      reportLater(LinkEnd.CLOSED_HERE, detail);
    }
  }

  /**
   * Closes the link from this side without notifying this node. Data that is waiting for the uplink
   * is sent only if the link completed normally.
   */
  void abandon(LinkEnd cause, String detail) {
    if (cause != LinkEnd.COMPLETED) {
      discardUnsent();
    }
    drainAndEnd(cause, detail);
  }

  private void drainAndEnd(LinkEnd cause, String detail) {
    stopReading();
    Signal ended = new Signal.Ended(cause, detail);
    if (flow == null) {
      signal(ended);
    } else {
      flow.whenDrained(() -> signal(ended));
    }
  }

  // ---- faults

  /** Breaks the link. Both sides report the failure. */
  void breakLink(String detail) {
    discardUnsent();
    if (state == State.DOWN) {
      return;
    }
    LinkEnd cause = isDialing() ? LinkEnd.DIAL_FAILED : LinkEnd.FAILED;
    shut();
    reportLater(cause, detail);
    if (far != null) {
      far.breakLink(detail);
    }
  }

  /**
   * Drops the link on this side and reports the failure. The other side still believes that the
   * link is up. Anything the other side writes is lost and gets no response until {@link #unmute()}
   * is called.
   */
  void loseSilently(String detail) {
    shut();
    halfOpen = true;
    mute = true;
    reportLater(LinkEnd.FAILED, detail);
  }

  /**
   * Makes a link that was dropped by {@link #loseSilently} respond to the next message with a
   * reset.
   */
  void unmute() {
    mute = false;
  }

  /** Makes the link carry nothing in either direction, and returns the action that breaks it. */
  Runnable silence() {
    List<MemoryLinkEnd> sides = far == null ? List.of(this) : List.of(this, far);
    sides.forEach(side -> side.isSilenced = true);
    return () ->
        sides.stream()
            .filter(side -> side.state != State.DOWN)
            .forEach(side -> side.breakLink("connection reset"));
  }

  // ---- signals from the other side

  /** Sends a control signal, unless a condition suppresses it. */
  private void signal(Signal signal) {
    MemoryLinkEnd to = far;
    LinkDirection way = direction;
    if (to == null || way == null) {
      return;
    }
    if (way.access() != Access.SILENT) {
      to.receive(signal, ownerName(), way.signalDelay());
    } else if (signal instanceof Signal.Opened) {
      to.timeOutDial();
    } else if (!(signal instanceof Signal.Fragment)) {
      halfOpen = true;
    }
  }

  /**
   * Receives the copies of one envelope. Only the first copy frees space in the writer's window. If
   * there are no copies, a placeholder for the lost envelope frees the space instead.
   */
  private void receive(List<Passage> copies, long cost, String from) {
    if (copies.isEmpty()) {
      receive(new Signal.Lost(cost), from, Duration.ZERO);
    }
    long open = cost;
    for (Passage copy : copies) {
      Signal.Message message = new Signal.Message(copy.envelope(), open);
      if (copy.inOrder()) {
        receive(message, from, copy.delay());
      } else {
        deliver(message, from, copy.delay(), () -> handle(message));
      }
      open = 0;
    }
  }

  /**
   * Receives a signal, which will be handled after everything that was sent before it. If this
   * signal and the previous one were sent at the same instant, they are delivered together.
   */
  private void receive(Signal signal, String from, Duration delay) {
    InTransit item = new InTransit(signal);
    long moment = owner.network().moment();
    boolean travelsWithLast =
        moment != Delivery.ON_ITS_OWN && moment == lastSent && !inTransit.isEmpty();
    inTransit.add(item);
    if (travelsWithLast && delay.isZero()) {
      item.arrived = true;
      return;
    }
    lastSent = moment;
    deliver(
        signal,
        from,
        delay,
        () -> {
          item.arrived = true;
          handleArrived();
        });
  }

  private void deliver(Signal signal, String from, Duration delay, Runnable arrival) {
    int bytes = signal instanceof Signal.Message message ? message.envelope().weight() : 0;
    owner.network().deliver(new Transit(from, ownerName(), bytes, delay), arrival);
  }

  private void handleArrived() {
    for (InTransit next = inTransit.peek(); next != null && next.arrived; next = inTransit.peek()) {
      inTransit.remove();
      handle(next.signal);
    }
  }

  private void handle(Signal signal) {
    if (isSilenced) {
      return;
    }
    if (state == State.DOWN) {
      if (signal instanceof Signal.Ended) {
        discardUnsent();
      }
      answerWithReset(signal);
      return;
    }
    switch (signal) {
      case Signal.Opened(LinkInfo info) -> open(info);
      case Signal.Message message -> {
        unread.add(message);
        readRequested();
      }
      case Signal.Fragment(int bytes) -> {
        if (requested > 0 && unread.isEmpty()) {
          owner.report(listener -> listener.receiving(id, bytes));
        }
      }
      case Signal.Lost(long cost) -> acknowledge(cost);
      case Signal.Writable() -> owner.report(listener -> listener.writable(id));
      case Signal.Ended(LinkEnd cause, String detail) -> ended(cause, detail);
    }
  }

  private void answerWithReset(Signal signal) {
    if (halfOpen && !mute && signal instanceof Signal.Message) {
      halfOpen = false;
      signal(new Signal.Ended(LinkEnd.FAILED, RESET));
    }
  }

  private void ended(LinkEnd cause, String detail) {
    if (cause == LinkEnd.COMPLETED) {
      completing = true;
      readRequested();
    } else {
      down(cause, detail);
    }
  }

  private void readRequested() {
    while (requested > 0 && !unread.isEmpty() && state == State.UP) {
      read(unread.remove());
    }
    if (completing && unread.isEmpty() && state == State.UP) {
      down(LinkEnd.COMPLETED, "completed by the other side");
    }
  }

  private void read(Signal.Message message) {
    requested--;
    acknowledge(message.cost());
    Envelope envelope = message.envelope();
    if (envelope.weight() > owner.network().largestMessage()) {
      rejectOversized(envelope);
    } else {
      owner.report(listener -> listener.received(id, envelope));
    }
  }

  private void rejectOversized(Envelope envelope) {
    String detail =
        "message of %s bytes; at most %s"
            .formatted(envelope.weight(), owner.network().largestMessage());
    abandon(LinkEnd.FAILED, detail);
    owner.report(listener -> listener.linkDown(id, LinkEnd.OVERSIZED, detail));
  }

  private void acknowledge(long cost) {
    readBytes += cost;
    if (far != null) {
      far.readByPeer(this);
    }
  }

  /**
   * Called when the reader has freed space in the flow control window. Link conditions never block
   * this window update, because a real transport retransmits such updates until they arrive.
   */
  private void readByPeer(MemoryLinkEnd reader) {
    if (stalled && !isWindowFull(reader)) {
      stalled = false;
      receive(new Signal.Writable(), reader.ownerName(), Duration.ZERO);
    }
  }

  private void down(LinkEnd cause, String detail) {
    shut();
    owner.report(listener -> listener.linkDown(id, cause, detail));
  }

  private void reportLater(LinkEnd cause, String detail) {
    owner.later(() -> owner.report(listener -> listener.linkDown(id, cause, detail)));
  }

  private void shut() {
    discardUnsent();
    stopReading();
  }

  private void stopReading() {
    state = State.DOWN;
    unread.clear();
    owner.remove(id);
  }
}
