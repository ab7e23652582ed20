// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.TreeSet;

/**
 * The bottleneck that all of a node's links share, in the way that TCP connections share a host's
 * Internet connection. Every link with data to send gets an equal share of the bandwidth and sends
 * its messages in order.
 *
 * <p>The algorithm is fair queuing in virtual time. Each link's send queue is a flow, and a flow is
 * busy while it has data to send. All busy flows advance at the same speed, so one counter, {@link
 * #served}, tracks them all. A message has been sent completely when the counter reaches a
 * precomputed value, the message's finish tag. The cost per message is logarithmic in the number of
 * busy flows.
 *
 * <p>The links' flow control windows bound the amount of data queued here. An uplink is owned by
 * the {@link MemoryNetwork} and guarded by the network's lock.
 */
final class Uplink {

  private static final double NANOS_PER_SECOND = 1e9;
  private static final double ROUNDING_BYTES = 1e-3;
  private static final long NEVER = Long.MAX_VALUE;

  private final MemoryNetwork network;
  private final String node;

  /**
   * The flows that have data to send, ordered by when each flow will finish sending its first
   * message.
   */
  private final TreeSet<Flow> busy = new TreeSet<>();

  private long bytesPerSecond;
  private long flows;

  /** The bytes that a flow would have sent if it had been busy since the uplink was last idle. */
  private double served;

  private long servedAtNanos;
  private long timerAtNanos = NEVER;

  private record Queued(int bytes, Runnable onSent) {}

  Uplink(MemoryNetwork network, String node) {
    this.network = network;
    this.node = node;
  }

  /**
   * Changes the rate. The new rate also applies to the remainder of any partially sent messages.
   */
  void setRate(long otherBytesPerSecond) {
    advance();
    bytesPerSecond = otherBytesPerSecond;
    setTimer();
  }

  /** Creates the send queue of one link. */
  Flow newFlow() {
    return new Flow(flows++);
  }

  private void advance() {
    long now = network.moment();
    served = busy.isEmpty() ? 0 : served + (now - servedAtNanos) * bytesPerNanoAndFlow();
    servedAtNanos = now;
  }

  private double bytesPerNanoAndFlow() {
    return bytesPerSecond / NANOS_PER_SECOND / busy.size();
  }

  /**
   * Sets a timer for the moment when the next message will have been sent completely. Timers cannot
   * be canceled, so if an existing timer is due earlier, it is kept and sets the next timer when it
   * fires.
   */
  private void setTimer() {
    if (busy.isEmpty()) {
      return;
    }
    double missing = Math.max(0, busy.first().finishTag - served);
    long delay = (long) Math.ceil(missing / bytesPerNanoAndFlow());
    long due = servedAtNanos + delay;
    if (due < timerAtNanos) {
      timerAtNanos = due;
      network.deliver(new Transit(node, node, 0, Duration.ofNanos(delay)), () -> timerFired(due));
    }
  }

  private void timerFired(long due) {
    if (due != timerAtNanos) {
      return;
    }
    timerAtNanos = NEVER;
    advance();
    while (!busy.isEmpty() && busy.first().finishTag <= served + ROUNDING_BYTES) {
      busy.first().completeFirst();
    }
    setTimer();
  }

  /** The data that one link has written but the uplink has not sent yet. */
  final class Flow implements Comparable<Flow> {

    private final long id;
    private final Queue<Queued> queue = new ArrayDeque<>();

    /**
     * The value of {@link #served} at which the first message in the queue has been sent
     * completely.
     */
    private double finishTag;

    private Flow(long id) {
      this.id = id;
    }

    /** Queues a message, and runs {@code onSent} when the message's last byte has been sent. */
    void send(int bytes, Runnable onSent) {
      queue.add(new Queued(bytes, onSent));
      if (queue.size() == 1) {
        advance();
        finishTag = served + bytes;
        busy.add(this);
        setTimer();
      }
    }

    /** Runs {@code action} as soon as everything queued so far has been sent or discarded. */
    void whenDrained(Runnable action) {
      if (queue.isEmpty()) {
        action.run();
      } else {
        queue.add(new Queued(0, action));
      }
    }

    /**
     * Discards the queued messages, freeing this flow's share of the bandwidth for the other flows.
     */
    void discard() {
      advance();
      busy.remove(this);
      for (Queued next = queue.poll(); next != null; next = queue.poll()) {
        if (next.bytes() == 0) {
          next.onSent().run();
        }
      }
      setTimer();
    }

    private void completeFirst() {
      busy.remove(this);
      Queued sent = queue.remove();
      Queued next = queue.peek();
      if (next != null) {
        finishTag += next.bytes();
        busy.add(this);
      }
      sent.onSent().run();
    }

    @Override
    public int compareTo(Flow other) {
      int byTag = Double.compare(finishTag, other.finishTag);
      return byTag == 0 ? Long.compare(id, other.id) : byTag;
    }
  }
}
