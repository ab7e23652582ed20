// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.block.BlockAdmission;
import dev.hearsay.domain.block.BlockEvent;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.state.BlockGate;
import dev.hearsay.domain.block.state.LookAhead;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.VerifiedBlock;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Tracks the subscribers to verified messages and the number of unread messages that each one has.
 *
 * <p>Subscribers report what they have read, so this class can enforce the limits on unread
 * messages. Blocks are never dropped. While a subscriber has too many unread blocks, its channels
 * accept only the lowest missing blocks, because those are the ones that an in-order reader is
 * waiting for. Above a second limit, the channels do not accept any blocks. They accept all blocks
 * again once the backlog has fallen to half the first limit. If that takes longer than {@link
 * ServiceSettings#readerTimeout}, the application receives {@link Output.Lagging} and closes
 * subscriptions from which nothing has been read. Messages other than blocks are dropped and
 * counted when the queue is full.
 *
 * <p>All subscribers also share a {@linkplain #limit total}. If a subscriber holds more than
 * remains free, its channels accept only the blocks that it needs next: a look-ahead of ranges if
 * that much is free, and otherwise one block. The subscriber must read these blocks before it gets
 * more. A channel thus never waits for memory that other channels hold.
 *
 * <p>An application may have thousands of subscriptions, so a delivery or a read updates running
 * totals, and revisits only the subscribers whose admission it changes.
 *
 * <p>Owned by the node loop.
 */
final class Subscribers {

  /** Subscribers report in groups, so this many bytes may appear unread although they were read. */
  private static final long UNREPORTED_BYTES = Input.Command.SubscriberRead.MAX_UNREPORTED_BYTES;

  private final ServiceSettings settings;
  private final Load inVerification;

  /** The number of unread blocks above which even missing blocks are no longer accepted. */
  private final Load maxUnreadBlocks;

  private final Consumer<Output> outputs;
  private final Rejections rejections;
  private final Scheduler<Long> timers;
  private final Consumer<Now> onAdmissionChanged;
  private final InterestIndex<Subscriber> subscribers = new InterestIndex<>();

  /** The subscribers, ordered by the size of the blocks that they hold. */
  private final NavigableMap<Holding, Subscriber> byHolding = new TreeMap<>();

  /** The number of subscribers that restrict the blocks of a channel, or of all channels. */
  private final Map<Restriction, Integer> restrictions = new HashMap<>();

  private long heldBlockBytes;
  private long heldOtherBytes;
  private long maxTotalBytes = Long.MAX_VALUE;

  /**
   * Creates an empty set of subscribers.
   *
   * @param inVerification the maximum count and size of the blocks that may still be delivered
   *     after a channel has stopped accepting new ones
   * @param timers schedules calls to {@link #due}
   * @param onAdmissionChanged called when {@link #admission} may have changed
   */
  Subscribers(
      ServiceSettings settings,
      Load inVerification,
      Consumer<Output> outputs,
      Rejections rejections,
      Scheduler<Long> timers,
      Consumer<Now> onAdmissionChanged) {
    this.settings = settings;
    this.maxUnreadBlocks =
        settings.unreadBlocks().plus(settings.unreadBlocks()).plus(inVerification);
    this.inVerification = inVerification;
    this.outputs = outputs;
    this.rejections = rejections;
    this.timers = timers;
    this.onAdmissionChanged = onAdmissionChanged;
  }

  /**
   * Limits the total size of all subscribers' unread blocks. Their other verified messages are
   * limited to one eighth of that size.
   */
  void limit(long totalBytes, Now now) {
    long formerlyFree = free();
    maxTotalBytes = totalBytes;
    reportIf(updateShares(formerlyFree), now);
  }

  /** Registers a subscriber. */
  void add(long id, Interest interest, Now now) {
    Subscriber subscriber = new Subscriber(id, interest);
    subscribers.add(subscriber);
    byHolding.put(subscriber.holding(), subscriber);
    reportIf(subscriber.updateAdmission(), now);
  }

  /** Tells a subscriber, if it is still registered, which blocks came before its subscription. */
  void skip(long id, List<BlockRange> past) {
    subscribers
        .find(id)
        .ifPresent(subscriber -> {
          for (BlockRange range : past) {
            outputs.accept(
                new Output.OfBlocks(
                    id, subscriber.interest.channel(), new BlockEvent.Skipped(range)));
          }
        });
  }

  /** Removes a subscriber, if it is still registered. */
  void remove(long id, Now now) {
    subscribers
        .remove(id)
        .ifPresent(gone -> {
          long formerlyFree = free();
          byHolding.remove(gone.holding());
          heldBlockBytes -= held(gone.blocks);
          heldOtherBytes -= held(gone.others);
          boolean wasRestricting = gone.setAdmission(BlockAdmission.ALL);
          reportIf(updateShares(formerlyFree) || wasRestricting, now);
        });
  }

  /** Records that a subscriber has read messages. */
  void read(Input.Command.SubscriberRead read, Now now) {
    subscribers
        .find(read.subscription())
        .ifPresent(reader -> {
          setOthers(reader, reader.others.minus(read.others()));
          reader.readableBytes = Math.max(0, reader.readableBytes - read.blocks().bytes());
          reportIf(setBlocks(reader, reader.blocks.minus(read.blocks())), now);
        });
  }

  /** Returns which blocks a channel may accept, as determined by its slowest subscriber. */
  BlockAdmission admission(ChannelId channel) {
    return Stream.of(BlockAdmission.values())
        .filter(admission ->
            restrictions.containsKey(new Restriction(channel, admission))
                || restrictions.containsKey(new Restriction(ChannelId.NONE, admission)))
        .max(Comparator.naturalOrder())
        .orElse(BlockAdmission.ALL);
  }

  /** Passes a verified channel message to the channel's subscribers. */
  void delivered(ChannelMessage message, Now now) {
    delivered(message, /* isInOrder= */ true, now);
  }

  /** Passes on a message that, if it is a block, may have to wait for an earlier block. */
  void delivered(ChannelMessage message, boolean isInOrder, Now now) {
    Load load = new Load(1, message.signed().weight());
    boolean hasChanged = false;
    for (Subscriber subscriber : subscribers.selecting(message.channel(), message.content())) {
      if (message.content() instanceof Content.DataMessage) {
        subscriber.readableBytes += isInOrder ? load.bytes() : 0;
        hasChanged |= setBlocks(subscriber, subscriber.blocks.plus(load));
      } else if (hasRoomForOthers(subscriber.others.plus(load))) {
        setOthers(subscriber, subscriber.others.plus(load));
      } else {
        countDrop(rejections, subscriber.id, message.content());
        continue;
      }
      outputs.accept(new Output.Delivered(subscriber.id, message));
    }
    reportIf(hasChanged, now);
  }

  /** Notifies a channel's subscribers of a block event. */
  void onBlocks(ChannelId channel, BlockEvent event, Now now) {
    switch (event) {
      case BlockEvent.Delivered(VerifiedBlock block, boolean isInOrder) ->
          delivered(new ChannelMessage(channel, block.message()), isInOrder, now);
      case BlockEvent.OfRange ofRange -> notifySubscribers(channel, ofRange);
    }
  }

  private void notifySubscribers(ChannelId channel, BlockEvent.OfRange event) {
    for (Subscriber subscriber : subscribers.of(channel)) {
      outputs.accept(new Output.OfBlocks(subscriber.id, channel, event));
    }
  }

  /** Changes a subscriber's unread blocks, and returns whether any admission has changed. */
  private boolean setBlocks(Subscriber subscriber, Load blocks) {
    long formerlyFree = free();
    byHolding.remove(subscriber.holding());
    heldBlockBytes += held(blocks) - held(subscriber.blocks);
    subscriber.blocks = blocks;
    byHolding.put(subscriber.holding(), subscriber);
    boolean hasChanged = subscriber.updateAdmission();
    return updateShares(formerlyFree) || hasChanged;
  }

  /**
   * Updates the subscribers that hold more than was free, but not more than is free now, or the
   * reverse. If there is or was room for ranges, also updates the few subscribers that hold even
   * more. Returns whether any admission has changed.
   */
  private boolean updateShares(long formerlyFree) {
    Holding low = new Holding(Math.min(formerlyFree, free()), Long.MAX_VALUE);
    long most = Math.max(formerlyFree, free());
    Holding high = new Holding(most < rangeBytes() ? most : Long.MAX_VALUE, Long.MAX_VALUE);
    boolean hasChanged = false;
    for (Subscriber subscriber : byHolding.subMap(low, high).values()) {
      hasChanged |= subscriber.updateAdmission();
    }
    return hasChanged;
  }

  private void reportIf(boolean hasChanged, Now now) {
    if (hasChanged) {
      onAdmissionChanged.accept(now);
    }
  }

  /** Returns the unused part of the total for blocks, which is negative if it is exceeded. */
  private long free() {
    return maxTotalBytes - heldBlockBytes;
  }

  /** Returns the room for a channel's {@link LookAhead}, which is 1/64 of the heap at most. */
  private long rangeBytes() {
    return Math.max(LookAhead.MIN_BYTES, maxTotalBytes / 8);
  }

  private boolean hasRoomForOthers(Load others) {
    return others.isWithin(settings.unreadMessages())
        && held(others) <= Math.max(0, maxTotalBytes / 8 - heldOtherBytes);
  }

  private void setOthers(Subscriber subscriber, Load others) {
    heldOtherBytes += held(others) - held(subscriber.others);
    subscriber.others = others;
  }

  private static long held(Load unread) {
    return Math.max(0, unread.bytes() - UNREPORTED_BYTES);
  }

  /**
   * Rechecks a subscriber that had too many unread blocks. If it is still behind, the application
   * receives {@link Output.Lagging}. The subscriber is also reported, because a channel that merely
   * stops fetching or assembling blocks rejects nothing.
   *
   * @param awaitedBlock returns the missing block that explains the backlog in a channel, if any
   */
  void due(long id, Function<ChannelId, OptionalLong> awaitedBlock) {
    subscribers
        .find(id)
        .ifPresent(subscriber -> {
          subscriber.watched = false;
          if (subscriber.isLagging()) {
            reportLagging(subscriber, awaitedBlock.apply(subscriber.interest.channel()));
            outputs.accept(new Output.Lagging(id));
            subscriber.watch();
          }
        });
  }

  private void reportLagging(Subscriber subscriber, OptionalLong awaitedBlock) {
    ChannelId channel = subscriber.interest.channel();
    if (awaitedBlock.isPresent()) {
      rejections.add(
          Rejection.WAITING_FOR_BLOCK,
          "any peer",
          BlockGate.describeGap(channel, awaitedBlock.getAsLong()));
    } else {
      rejections.add(
          Rejection.SUBSCRIBER_FULL, nameOf(subscriber.id), BlockGate.describeBacklog(channel));
    }
  }

  /**
   * Returns the queue usage of the subscriber with the largest backlog. For blocks, only
   * single-channel subscribers are considered.
   */
  List<ResourceUsage> usages() {
    Load bound = maxUnreadBlocks.plus(inVerification).plus(new Load(1, 0));
    int blocks = 0;
    int others = 0;
    for (Subscriber subscriber : subscribers.all()) {
      boolean ofOneChannel = !subscriber.interest.channel().isNone();
      blocks = Math.max(blocks, ofOneChannel ? subscriber.blocks.items() : 0);
      others = Math.max(others, subscriber.others.items());
    }
    return List.of(
        new ResourceUsage("unread blocks", blocks, bound.items()),
        new ResourceUsage("other unread messages", others, settings.unreadMessages().items()));
  }

  /** Counts a message for which a subscription has no room. */
  static void countDrop(Rejections rejections, long subscription, Content content) {
    rejections.drop(
        GossipEvent.Queue.SUBSCRIPTION,
        Rejection.SUBSCRIBER_FULL,
        nameOf(subscription),
        content.getClass().getSimpleName() + " dropped");
  }

  private static String nameOf(long subscription) {
    return "subscription " + subscription;
  }

  /** The size of the unread blocks that a subscriber holds. */
  private record Holding(long bytes, long id) implements Comparable<Holding> {
    @Override
    public int compareTo(Holding other) {
      return bytes != other.bytes ? Long.compare(bytes, other.bytes) : Long.compare(id, other.id);
    }
  }

  private record Restriction(ChannelId channel, BlockAdmission admission) {}

  private final class Subscriber implements InterestIndex.Entry {
    private final long id;
    private final Interest interest;
    private Load blocks = Load.NONE;
    private Load others = Load.NONE;

    /** A lower bound on the size of the unread blocks that do not wait for an earlier block. */
    private long readableBytes;

    /** The admission that results from this subscriber's own limits. */
    private BlockAdmission own = BlockAdmission.ALL;

    private BlockAdmission admission = BlockAdmission.ALL;
    private boolean watched;

    Subscriber(long id, Interest interest) {
      this.id = id;
      this.interest = interest;
    }

    @Override
    public long id() {
      return id;
    }

    @Override
    public Interest interest() {
      return interest;
    }

    private Holding holding() {
      return new Holding(held(blocks), id);
    }

    /**
     * Restricts which blocks are accepted when the subscriber has too many unread blocks. A
     * restriction by its own limit is lifted when the backlog has fallen to half the limit.
     *
     * @return whether the admission has changed
     */
    private boolean updateAdmission() {
      if (!blocks.isWithin(maxUnreadBlocks)) {
        own = BlockAdmission.NONE;
      } else if (!blocks.isWithin(settings.unreadBlocks())) {
        own = BlockAdmission.MISSING;
      } else if (blocks.isWithin(settings.unreadBlocks().part(2))) {
        own = BlockAdmission.ALL;
      } else if (own == BlockAdmission.NONE) {
        own = BlockAdmission.MISSING;
      }
      BlockAdmission next = own;
      if (held(blocks) > free() && own != BlockAdmission.NONE) {
        next = admissionAboveShare();
      }
      boolean hasChanged = setAdmission(next);
      watch();
      return hasChanged;
    }

    private BlockAdmission admissionAboveShare() {
      if (free() >= rangeBytes() && readableBytes <= rangeBytes()) {
        return own == BlockAdmission.ALL ? BlockAdmission.NEAR : own;
      }
      return readableBytes > UNREPORTED_BYTES ? BlockAdmission.NONE : BlockAdmission.NEXT;
    }

    private boolean setAdmission(BlockAdmission next) {
      if (next == admission) {
        return false;
      }
      countRestriction(-1);
      admission = next;
      countRestriction(1);
      return true;
    }

    private void countRestriction(int change) {
      if (admission != BlockAdmission.ALL) {
        Restriction restriction = new Restriction(interest.channel(), admission);
        restrictions.merge(restriction, change, Integer::sum);
        restrictions.remove(restriction, 0);
      }
    }

    private boolean isLagging() {
      return own != BlockAdmission.ALL || admission == BlockAdmission.NONE;
    }

    /** Sets a timer if the subscriber has too many unread blocks and no timer is pending. */
    private void watch() {
      if (!watched && isLagging()) {
        watched = true;
        timers.schedule(settings.readerTimeout(), id);
      }
    }
  }
}
