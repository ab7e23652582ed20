// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.BlockId;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.GossipMetrics;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The messages that are waiting to be written to one peer. There is one queue per lane, and the
 * lanes are drained in priority order.
 *
 * <p>Each queue has its own message and byte limits, so blocks never displace heartbeats. Together,
 * the block queues of all peers are limited to {@value #MAX_FULL_QUEUES} times the byte limit of a
 * single block queue, and to their share of the heap. An empty queue accepts a message of any size.
 * A full queue drops its oldest messages, because newer messages supersede them. The block queue is
 * the exception: it rejects the new message instead, because blocks are needed in order and missing
 * blocks are pulled later.
 *
 * <p>Responses that contain blocks have their own queue, which is drained before the queue of
 * pushed blocks. These responses take priority because the peer cannot add newer blocks to its
 * ledger until the requested blocks have arrived.
 *
 * <p>Every dropped message is counted.
 */
final class SendQueues {
  private static final String DATA_DROPPED =
      "too many blocks or direct messages are queued; peers fetch a dropped block later, but a"
          + " direct message is lost, so send fewer at once";

  private static final int MAX_FULL_QUEUES = 8;

  /** A channel's StateInfo, its request for StateInfos, and its answer to such a request. */
  private static final int STATE_INFO_MESSAGES_PER_CHANNEL = 3;

  /**
   * A message and its lane.
   *
   * @param blocks the blocks in the message; only populated if the message has to wait
   */
  record QueuedMessage(Lane lane, Envelope envelope, List<BlockId> blocks) {

    QueuedMessage(Lane lane, Envelope envelope) {
      this(lane, envelope, List.of());
    }
  }

  /** The queues, in the order in which they are drained. */
  private enum Slot {
    CONTROL,
    MEMBERSHIP,
    STATE_INFO,
    REQUESTED_BLOCKS,
    PUSHED_BLOCKS;

    static Slot of(Lane lane, boolean isResponse) {
      return switch (lane) {
        case CONTROL -> CONTROL;
        case MEMBERSHIP -> MEMBERSHIP;
        case STATE_INFO -> STATE_INFO;
        case BLOCKS -> isResponse ? REQUESTED_BLOCKS : PUSHED_BLOCKS;
      };
    }
  }

  private final PkiId peer;
  private final ConnectionSettings.Lanes limits;
  private final Totals totals;
  private final GossipMetrics metrics;
  private final Map<Slot, Queue> queues = new EnumMap<>(Slot.class);

  /** For each block, the number of queued messages that contain it. */
  private final Map<BlockId, Integer> blocks = new HashMap<>();

  private int size;

  SendQueues(PkiId peer, ConnectionSettings.Lanes limits, Totals totals, GossipMetrics metrics) {
    this.peer = peer;
    this.limits = limits;
    this.totals = totals;
    this.metrics = metrics;
  }

  /** Adds a message, and returns false if it was rejected. */
  boolean offer(QueuedMessage message, boolean isResponse) {
    Lane lane = message.lane();
    Envelope envelope = message.envelope();
    Queue queue = queues.computeIfAbsent(Slot.of(lane, isResponse), slot -> new Queue());
    if (lane == Lane.BLOCKS
        && !(fits(queue, message, limits.blockBytes()) && isWithinTotal(queue, envelope))) {
      countDrop(metrics, peer, lane, Rejection.LANE_FULL, DATA_DROPPED);
      return false;
    }
    while (lane != Lane.BLOCKS && !fits(queue, message, limits.lightBytes())) {
      remove(queue);
      countDrop(metrics, peer, lane, Rejection.LANE_FULL, "the lane is " + lane);
    }
    queue.messages.add(message);
    count(message, 1);
    queue.bytes += envelope.weight();
    return true;
  }

  private boolean fits(Queue queue, QueuedMessage message, int maxBytes) {
    return queue.messages.isEmpty()
        || (queue.messages.size() < totals.maxMessages(message.lane(), limits)
            && queue.bytes + message.envelope().weight() <= maxBytes);
  }

  /**
   * Returns whether the limit on blocks across all peers allows another block. An empty queue
   * always accepts one.
   */
  private boolean isWithinTotal(Queue queue, Envelope envelope) {
    return queue.messages.isEmpty()
        || (totals.bytes(Lane.BLOCKS) < (long) MAX_FULL_QUEUES * limits.blockBytes()
            && (totals.heldBytes < totals.maxHeldBytes
                || totals.copies.containsKey(envelope.payload())));
  }

  /**
   * Returns whether this peer's queue of pushed blocks is less than half full and the block queues
   * of all peers together are also less than half full.
   */
  boolean hasRoomForBlocks() {
    return isBelowHalf(Slot.PUSHED_BLOCKS);
  }

  /** Like {@link #hasRoomForBlocks}, for the queues of acknowledgments and large responses. */
  boolean hasRoomForResponses() {
    return isBelowHalf(Slot.CONTROL) && isBelowHalf(Slot.REQUESTED_BLOCKS);
  }

  private boolean isBelowHalf(Slot slot) {
    Queue queue = queues.get(slot);
    return queue == null
        || queue.messages.isEmpty()
        || (2 * queue.messages.size() < limits.messages()
            && 2 * queue.bytes < limits.blockBytes()
            && totals.heldBytes < totals.maxHeldBytes
            && 2 * totals.bytes(Lane.BLOCKS) < (long) MAX_FULL_QUEUES * limits.blockBytes());
  }

  /** Returns whether a block is waiting in one of the queues. */
  boolean holds(BlockId block) {
    return blocks.containsKey(block);
  }

  /**
   * Returns whether two conditions both hold: this peer's queue of pushed blocks is not empty, and
   * the given block is still queued for at least one peer. If they do, the bottleneck is this
   * node's uplink rather than one slow peer, and the given block is still being pushed.
   */
  boolean isCongestedWith(BlockId block) {
    Queue pushes = queues.get(Slot.PUSHED_BLOCKS);
    return pushes != null && !pushes.messages.isEmpty() && totals.blocks.containsKey(block);
  }

  /** Removes and returns the next message to write. */
  Optional<QueuedMessage> poll() {
    for (Queue queue : queues.values()) {
      if (!queue.messages.isEmpty()) {
        return Optional.of(remove(queue));
      }
    }
    return Optional.empty();
  }

  private QueuedMessage remove(Queue queue) {
    QueuedMessage message = queue.messages.remove();
    count(message, -1);
    queue.bytes -= message.envelope().weight();
    return message;
  }

  /** Updates the counters for a message that was added (1) or removed (-1). */
  private void count(QueuedMessage message, int change) {
    size += change;
    totals.add(message, change);
    for (BlockId block : message.blocks()) {
      blocks.merge(block, change, SendQueues::sumUnlessZero);
      totals.blocks.merge(block, change, SendQueues::sumUnlessZero);
    }
  }

  private static @Nullable Integer sumUnlessZero(int count, int change) {
    return count + change == 0 ? null : count + change;
  }

  /** Drops all messages, because the peer cannot be reached. */
  void clear(String detail) {
    for (var next = poll(); next.isPresent(); next = poll()) {
      countDrop(metrics, peer, next.get().lane(), Rejection.UNREACHABLE, detail);
    }
  }

  boolean isEmpty() {
    return size == 0;
  }

  /** Returns the number of messages in all queues. */
  int size() {
    return size;
  }

  /** Returns the number of messages in the longest queue. */
  int longest() {
    if (isEmpty()) {
      return 0; // Skip the scan in this common case, because a node may have hundreds of peers.
    }
    int longest = 0;
    for (Queue queue : queues.values()) {
      longest = Math.max(longest, queue.messages.size());
    }
    return longest;
  }

  /** Counts a message that was dropped instead of being sent. */
  static void countDrop(
      GossipMetrics metrics, PkiId peer, Lane lane, Rejection reason, String detail) {
    new Rejections(metrics).drop(GossipEvent.Queue.of(lane), reason, peer.toString(), detail);
  }

  private static final class Queue {
    private final Deque<QueuedMessage> messages = new ArrayDeque<>(2);
    private long bytes;
  }

  /** The totals across the send queues of all of a node's peers. */
  static final class Totals {
    private final Map<Lane, Long> bytes = new EnumMap<>(Lane.class);
    private final Map<ChannelId, Integer> channelMessages = new HashMap<>();
    private final Map<ChannelId, Long> channelBytes = new HashMap<>();
    private final Map<BlockId, Integer> blocks = new HashMap<>();

    /** How often each payload is in a block queue. The copies share their memory. */
    private final IdentityHashMap<Bytes, Integer> copies = new IdentityHashMap<>();

    private long heldBytes;
    private long maxHeldBytes = Long.MAX_VALUE;
    private int furtherChannels;

    /** Makes room for the given number of channels in each queue of StateInfos. */
    void makeRoomFor(int channels) {
      furtherChannels = Math.max(furtherChannels, channels - 1);
    }

    /**
     * Returns how many messages a queue holds. Channels that were joined together also send
     * together, so a queue of a fixed length would drop the same channels' StateInfos each time.
     */
    long maxMessages(Lane lane, ConnectionSettings.Lanes limits) {
      long further = (long) STATE_INFO_MESSAGES_PER_CHANNEL * furtherChannels;
      return limits.messages() + (lane == Lane.STATE_INFO ? further : 0);
    }

    void limit(long maxBytes) {
      maxHeldBytes = maxBytes;
    }

    /** Returns whether the block queues hold more than twice their share of the heap. */
    boolean isFarAboveLimit() {
      return heldBytes / 2 > maxHeldBytes;
    }

    private void add(QueuedMessage message, int change) {
      if (message.lane() == Lane.BLOCKS) {
        Bytes payload = message.envelope().payload();
        long before = copies.size();
        copies.merge(payload, change, SendQueues::sumUnlessZero);
        heldBytes += (copies.size() - before) * payload.length();
      }
      long weight = (long) change * message.envelope().weight();
      bytes.merge(message.lane(), weight, Long::sum);
      if (!message.blocks().isEmpty()) {
        ChannelId channel = message.blocks().getFirst().channel();
        channelMessages.merge(channel, change, SendQueues::sumUnlessZero);
        channelBytes.merge(channel, weight, Long::sum);
        channelBytes.remove(channel, 0L);
      }
    }

    int messages(ChannelId channel) {
      return channelMessages.getOrDefault(channel, 0);
    }

    long bytes(ChannelId channel) {
      return channelBytes.getOrDefault(channel, 0L);
    }

    long bytes(Lane lane) {
      return bytes.getOrDefault(lane, 0L);
    }
  }
}
