// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.block.BlockAdmission;
import dev.hearsay.domain.block.BlockEvent;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.msgstore.FairShares;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.VerifiedBlock;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Tracks the application's subscribers and the number of unread messages that each one has.
 *
 * <p>Subscribers report what they have read, so this class can enforce the limits on unread
 * messages. Blocks are never dropped. While a subscriber has too many unread blocks, its channels
 * accept only the lowest missing blocks, because those are the ones that an in-order reader is
 * waiting for. Above a second limit, the channels do not accept any blocks. They accept all blocks
 * again once the backlog has fallen to half the first limit. If that takes longer than {@link
 * ServiceSettings#readerPatience}, the application receives {@link Output.Lagging} and closes
 * subscriptions from which nothing has been read. Messages other than blocks are dropped and
 * counted when the queue is full.
 *
 * <p>All subscribers also share a {@linkplain #limit total}. If a subscriber holds more than
 * remains free, its channels accept only the next block, and only once the subscriber has read the
 * previous one. A channel thus never waits for memory that other channels hold.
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
  private final Map<Long, Subscriber> channelSubscribers = new LinkedHashMap<>();
  private final Map<Long, Listener> passThroughSubscribers = new LinkedHashMap<>();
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
    maxTotalBytes = totalBytes;
    updateAdmissions(now);
  }

  /**
   * Registers a subscriber that receives verified messages.
   *
   * @param past the blocks in the subscriber's channel that were already delivered
   */
  void add(long id, Interest interest, List<BlockRange> past) {
    channelSubscribers.put(id, new Subscriber(id, interest));
    for (BlockRange range : past) {
      outputs.accept(new Output.OfBlocks(id, interest.channel(), new BlockEvent.Skipped(range)));
    }
  }

  /** Registers a subscriber that receives unverified messages. */
  void addPassThrough(long id, Interest interest) {
    passThroughSubscribers.put(
        id, new Listener(id, interest, new UnreadMessages(settings.unreadMessages())));
  }

  /** Removes a subscriber, if it is still registered. */
  void remove(long id, Now now) {
    passThroughSubscribers.remove(id);
    Subscriber gone = channelSubscribers.remove(id);
    if (gone != null && gone.admission != BlockAdmission.ALL) {
      onAdmissionChanged.accept(now);
    }
    updateAdmissions(now);
  }

  /** Records that a subscriber has read messages. */
  void read(Input.Command.SubscriberRead read, Now now) {
    Listener listener = passThroughSubscribers.get(read.subscription());
    if (listener != null) {
      listener.unread().read(read.others().items());
    }
    Subscriber reader = channelSubscribers.get(read.subscription());
    if (reader != null) {
      reader.others = reader.others.minus(read.others());
      reader.blocks = reader.blocks.minus(read.blocks());
      reader.readableBytes = Math.max(0, reader.readableBytes - read.blocks().bytes());
      updateAdmissions(now);
    }
  }

  /** Returns which blocks a channel may accept, as determined by its slowest subscriber. */
  BlockAdmission admission(ChannelId channel) {
    return channelSubscribers.values().stream()
        .filter(subscriber -> subscriber.interest.coversChannel(channel))
        .map(subscriber -> subscriber.admission)
        .max(Comparator.naturalOrder())
        .orElse(BlockAdmission.ALL);
  }

  /** Passes a verified channel message to the channel's subscribers. */
  void delivered(ChannelMessage message, Now now) {
    delivered(message, /* isInOrder= */ true, now);
  }

  /** Passes on a message that, if it is a block, may have to wait for an earlier block. */
  void delivered(ChannelMessage message, boolean isInOrder, Now now) {
    for (Subscriber subscriber : channelSubscribers.values()) {
      if (subscriber.interest.covers(message.channel(), message.content())) {
        deliver(subscriber, message, isInOrder, now);
      }
    }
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
    for (Subscriber subscriber : channelSubscribers.values()) {
      if (subscriber.interest.coversChannel(channel)) {
        outputs.accept(new Output.OfBlocks(subscriber.id, channel, event));
      }
    }
  }

  private void deliver(Subscriber subscriber, ChannelMessage message, boolean isInOrder, Now now) {
    Load load = new Load(1, message.signed().weight());
    if (message.content() instanceof Content.DataMessage) {
      subscriber.blocks = subscriber.blocks.plus(load);
      subscriber.readableBytes += isInOrder ? load.bytes() : 0;
      outputs.accept(new Output.Delivered(subscriber.id, message));
      updateAdmissions(now);
    } else if (addUnread(subscriber, load, message.content())) {
      outputs.accept(new Output.Delivered(subscriber.id, message));
    }
  }

  /** Updates every subscriber, because each one's share depends on what the others hold. */
  private void updateAdmissions(Now now) {
    long free = maxTotalBytes - totalHeld(subscriber -> subscriber.blocks);
    boolean hasChanged = false;
    for (Subscriber subscriber : channelSubscribers.values()) {
      BlockAdmission former = subscriber.admission;
      subscriber.updateAdmission(held(subscriber.blocks) > free);
      hasChanged |= subscriber.admission != former;
      subscriber.watch();
    }
    if (hasChanged) {
      onAdmissionChanged.accept(now);
    }
  }

  private long totalHeld(Function<Subscriber, Load> unread) {
    long bytes = 0;
    for (Subscriber subscriber : channelSubscribers.values()) {
      bytes += held(unread.apply(subscriber));
    }
    return bytes;
  }

  private static long held(Load unread) {
    return Math.max(0, unread.bytes() - UNREPORTED_BYTES);
  }

  /**
   * Rechecks a subscriber that had too many unread blocks. If it is still behind, the application
   * receives {@link Output.Lagging}.
   */
  void due(long id) {
    Subscriber subscriber = channelSubscribers.get(id);
    if (subscriber != null) {
      subscriber.watched = false;
      if (subscriber.isLagging()) {
        outputs.accept(new Output.Lagging(id));
        subscriber.watch();
      }
    }
  }

  /**
   * Passes a message to the matching pass-through subscribers.
   *
   * @return whether any subscriber matched
   */
  boolean passThrough(ReceivedMessage message) {
    boolean wanted = false;
    ChannelId channel = message.signed().message().channel();
    for (Listener listener : passThroughSubscribers.values()) {
      if (listener.interest().covers(channel, message.content())) {
        wanted = true;
        offer(listener, message);
      }
    }
    return wanted;
  }

  private void offer(Listener listener, ReceivedMessage message) {
    PkiId sender = message.from().peer().pkiId();
    if (listener.unread().add(sender, message.signed().weight())) {
      outputs.accept(new Output.PassedThrough(listener.id(), message));
    } else {
      dropped(listener.id(), message.content());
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
    for (Subscriber subscriber : channelSubscribers.values()) {
      boolean ofOneChannel = !subscriber.interest.channel().isNone();
      blocks = Math.max(blocks, ofOneChannel ? subscriber.blocks.items() : 0);
      others = Math.max(others, subscriber.others.items());
    }
    return List.of(
        new ResourceUsage("unread blocks", blocks, bound.items()),
        new ResourceUsage("other unread messages", others, settings.unreadMessages().items()));
  }

  private boolean addUnread(Subscriber subscriber, Load more, Content content) {
    Load total = subscriber.others.plus(more);
    long free = Math.max(0, maxTotalBytes / 8 - totalHeld(each -> each.others));
    if (total.isWithin(settings.unreadMessages()) && held(total) <= free) {
      subscriber.others = total;
      return true;
    }
    dropped(subscriber.id, content);
    return false;
  }

  private void dropped(long subscription, Content content) {
    rejections.drop(
        GossipEvent.Queue.SUBSCRIPTION,
        Rejection.SUBSCRIBER_FULL,
        "subscription " + subscription,
        content.getClass().getSimpleName() + " dropped");
  }

  /** A subscriber to unverified messages. */
  private record Listener(long id, Interest interest, UnreadMessages unread) {}

  /** A subscriber to verified messages. */
  private final class Subscriber {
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

    /**
     * Restricts which blocks are accepted when the subscriber has too many unread blocks. A
     * restriction by its own limit is lifted when the backlog has fallen to half the limit.
     */
    private void updateAdmission(boolean isOverShare) {
      if (!blocks.isWithin(maxUnreadBlocks)) {
        own = BlockAdmission.NONE;
      } else if (!blocks.isWithin(settings.unreadBlocks())) {
        own = BlockAdmission.MISSING;
      } else if (blocks.isWithin(settings.unreadBlocks().part(2))) {
        own = BlockAdmission.ALL;
      } else if (own == BlockAdmission.NONE) {
        own = BlockAdmission.MISSING;
      }
      if (isOverShare && own != BlockAdmission.NONE) {
        admission = readableBytes > UNREPORTED_BYTES ? BlockAdmission.NONE : BlockAdmission.NEXT;
      } else {
        admission = own;
      }
    }

    private boolean isLagging() {
      return own != BlockAdmission.ALL || admission == BlockAdmission.NONE;
    }

    /** Sets a timer if the subscriber has too many unread blocks and no timer is pending. */
    private void watch() {
      if (!watched && isLagging()) {
        watched = true;
        timers.schedule(settings.readerPatience(), id);
      }
    }
  }

  /**
   * The unread messages of a pass-through subscriber, counted per sender. A sender that already has
   * unread messages may add another only if the total space that its messages would then occupy
   * does not exceed the queue's current free space. A message from a sender with no unread messages
   * is accepted until the queue reaches twice the limit.
   */
  private static final class UnreadMessages {

    private record Unread(PkiId sender, int bytes) {}

    private final Load most;
    private final FairShares<PkiId> shares;
    private final Queue<Unread> queue = new ArrayDeque<>();

    UnreadMessages(Load bound) {
      this.most = bound.plus(bound);
      this.shares = new FairShares<>(bound.items(), bound.bytes());
    }

    /**
     * Adds a message that is about to be passed to the subscriber.
     *
     * @return false if the message would exceed the limit
     */
    boolean add(PkiId sender, int bytes) {
      Load total = new Load(queue.size() + 1, shares.bytes() + bytes);
      if (!shares.permits(sender, 1, bytes) || !total.isWithin(most)) {
        return false;
      }
      shares.add(sender, bytes);
      queue.add(new Unread(sender, bytes));
      return true;
    }

    /** Removes the oldest messages after the subscriber has read them. */
    void read(int count) {
      for (int i = 0; i < count && !queue.isEmpty(); i++) {
        Unread read = queue.remove();
        shares.remove(read.sender(), read.bytes());
      }
    }
  }
}
