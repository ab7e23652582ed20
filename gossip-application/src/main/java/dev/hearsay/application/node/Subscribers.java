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

/**
 * The subscribers of the embedder, and how much each has not read yet.
 *
 * <p>Subscribers report what they read, so the limits are enforced here. Blocks are never skipped:
 * while a subscriber has too many unread ones, its channels accept only the lowest missing blocks,
 * for which a subscriber that reads in order waits; beyond a second limit they accept none. They
 * accept all again when half of the unread blocks are read. If that takes longer than {@link
 * ServiceSettings#readerPatience}, the embedder gets {@link Output.Lagging}, and ends subscriptions
 * from which nothing was read. Other messages are dropped and counted when the queue is full.
 *
 * <p>Owned by the node loop.
 */
final class Subscribers {

  private final ServiceSettings settings;
  private final Load inVerification;

  /** The number of unread blocks beyond which not even missing ones are accepted. */
  private final Load maxUnreadBlocks;

  private final Consumer<Output> outputs;
  private final Rejections rejections;
  private final Scheduler<Long> timers;
  private final Consumer<Now> onAdmissionChanged;
  private final Map<Long, Subscriber> ofChannels = new LinkedHashMap<>();
  private final Map<Long, Listener> ofArrivals = new LinkedHashMap<>();

  /**
   * @param inVerification how many blocks of a channel may still arrive after it accepts no more
   * @param timers calls {@link #due}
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
   * Adds a subscriber of verified messages.
   *
   * @param past the blocks of its channel that were delivered before
   */
  void add(long id, Interest interest, List<BlockRange> past) {
    ofChannels.put(id, new Subscriber(id, interest));
    for (BlockRange range : past) {
      outputs.accept(new Output.OfBlocks(id, interest.channel(), new BlockEvent.GivenUp(range)));
    }
  }

  /** Adds a subscriber of messages that are not verified. */
  void addPassThrough(long id, Interest interest) {
    ofArrivals.put(id, new Listener(id, interest, new UnreadMessages(settings.unreadMessages())));
  }

  /** Removes a subscriber, if it was not removed before. */
  void remove(long id, Now now) {
    ofArrivals.remove(id);
    Subscriber gone = ofChannels.remove(id);
    if (gone != null && gone.admission != BlockAdmission.ALL) {
      onAdmissionChanged.accept(now);
    }
  }

  /** Records that a subscriber has read messages. */
  void read(Input.Command.SubscriberRead read, Now now) {
    Listener listener = ofArrivals.get(read.subscription());
    if (listener != null) {
      listener.unread().read(read.others().items());
    }
    Subscriber reader = ofChannels.get(read.subscription());
    if (reader != null) {
      reader.others = reader.others.minus(read.others());
      reader.blocks = reader.blocks.minus(read.blocks());
      updateAdmission(reader, now);
    }
  }

  /** Which blocks a channel may accept: as many as its slowest subscriber permits. */
  BlockAdmission admission(ChannelId channel) {
    return ofChannels.values().stream()
        .filter(subscriber -> subscriber.interest.coversChannel(channel))
        .map(subscriber -> subscriber.admission)
        .max(Comparator.naturalOrder())
        .orElse(BlockAdmission.ALL);
  }

  /** Passes a verified message of a channel to its subscribers. */
  void delivered(ChannelMessage message, Now now) {
    for (Subscriber subscriber : ofChannels.values()) {
      if (subscriber.interest.covers(message.channel(), message.content())) {
        deliver(subscriber, message, now);
      }
    }
  }

  /** Tells the subscribers of a channel what happens to its blocks. */
  void onBlocks(ChannelId channel, BlockEvent event, Now now) {
    switch (event) {
      case BlockEvent.Delivered(VerifiedBlock block) ->
          delivered(new ChannelMessage(channel, block.message()), now);
      case BlockEvent.OfRange ofRange -> tell(channel, ofRange);
    }
  }

  private void tell(ChannelId channel, BlockEvent.OfRange event) {
    for (Subscriber subscriber : ofChannels.values()) {
      if (subscriber.interest.coversChannel(channel)) {
        outputs.accept(new Output.OfBlocks(subscriber.id, channel, event));
      }
    }
  }

  private void deliver(Subscriber subscriber, ChannelMessage message, Now now) {
    Load load = new Load(1, message.signed().weight());
    if (message.content() instanceof Content.DataMessage) {
      subscriber.blocks = subscriber.blocks.plus(load);
      outputs.accept(new Output.Delivered(subscriber.id, message));
      updateAdmission(subscriber, now);
    } else if (addUnread(subscriber, load, message.content())) {
      outputs.accept(new Output.Delivered(subscriber.id, message));
    }
  }

  /** Too many unread blocks reduce the admission, half as many restore it. */
  private void updateAdmission(Subscriber subscriber, Now now) {
    BlockAdmission former = subscriber.admission;
    if (!subscriber.blocks.isWithin(maxUnreadBlocks)) {
      subscriber.admission = BlockAdmission.NONE;
    } else if (!subscriber.blocks.isWithin(settings.unreadBlocks())) {
      subscriber.admission = BlockAdmission.MISSING;
    } else if (subscriber.blocks.isWithin(settings.unreadBlocks().part(2))) {
      subscriber.admission = BlockAdmission.ALL;
    } else if (former == BlockAdmission.NONE) {
      subscriber.admission = BlockAdmission.MISSING;
    }
    if (subscriber.admission != former) {
      onAdmissionChanged.accept(now);
    }
    subscriber.watch();
  }

  /**
   * Called some time after a subscriber had too many unread blocks. If it still has, the embedder
   * gets {@link Output.Lagging}.
   */
  void due(long id) {
    Subscriber subscriber = ofChannels.get(id);
    if (subscriber != null) {
      subscriber.watched = false;
      if (subscriber.admission != BlockAdmission.ALL) {
        outputs.accept(new Output.Lagging(id));
        subscriber.watch();
      }
    }
  }

  /**
   * Passes a message to the subscribers that take it unverified.
   *
   * @return whether there was any
   */
  boolean passThrough(ReceivedMessage message) {
    boolean wanted = false;
    ChannelId channel = message.signed().message().channel();
    for (Listener listener : ofArrivals.values()) {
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
   * The usage of the fullest subscriber. For blocks, only subscribers with a single channel count.
   */
  List<ResourceUsage> fills() {
    Load bound = maxUnreadBlocks.plus(inVerification).plus(new Load(1, 0));
    int blocks = 0;
    int others = 0;
    for (Subscriber subscriber : ofChannels.values()) {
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
    if (total.isWithin(settings.unreadMessages())) {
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

  /** A subscriber of messages that are not verified. */
  private record Listener(long id, Interest interest, UnreadMessages unread) {}

  /** A subscriber of verified messages. */
  private final class Subscriber {
    private final long id;
    private final Interest interest;
    private Load blocks = Load.NONE;
    private Load others = Load.NONE;
    private BlockAdmission admission = BlockAdmission.ALL;
    private boolean watched;

    Subscriber(long id, Interest interest) {
      this.id = id;
      this.interest = interest;
    }

    /** Sets a timer while the subscriber has too many unread blocks, one at a time. */
    private void watch() {
      if (!watched && admission != BlockAdmission.ALL) {
        watched = true;
        timers.schedule(settings.readerPatience(), id);
      }
    }
  }

  /**
   * The unread messages of a pass-through subscriber, and how many of them each sender has. A
   * sender that has some may add more only if it leaves as much free as it uses; others may exceed
   * the limit up to twice.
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
     * @return false if the limit does not permit it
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

    /** Removes the oldest messages, because the subscriber has read them. */
    void read(int count) {
      for (int i = 0; i < count && !queue.isEmpty(); i++) {
        Unread read = queue.remove();
        shares.remove(read.sender(), read.bytes());
      }
    }
  }
}
