// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.msgstore.FairShares;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * The application's subscribers to messages as they arrive, before they are checked. If a
 * subscriber has too many unread messages, further messages are dropped and counted. Owned by the
 * node loop.
 */
final class PassThroughSubscribers {

  private record Subscriber(long id, Interest interest, UnreadMessages unread, boolean isFallback)
      implements InterestIndex.Entry {}

  private final Load limit;
  private final Consumer<Output> outputs;
  private final Rejections rejections;
  private final InterestIndex<Subscriber> subscribers = new InterestIndex<>();

  /**
   * Creates an empty set of subscribers.
   *
   * @param limit the limit on each subscriber's unread messages
   */
  PassThroughSubscribers(Load limit, Consumer<Output> outputs, Rejections rejections) {
    this.limit = limit;
    this.outputs = outputs;
    this.rejections = rejections;
  }

  void add(long id, Interest interest) {
    subscribers.add(
        new Subscriber(id, interest, new UnreadMessages(limit), /* isFallback= */ false));
  }

  /** Adds a subscriber that gets only the messages that are passed to {@link #offerUnclaimed}. */
  void addFallback(long id, Interest interest) {
    subscribers.add(
        new Subscriber(id, interest, new UnreadMessages(limit), /* isFallback= */ true));
  }

  /** Removes a subscriber, if it is still registered. */
  void remove(long id) {
    subscribers.remove(id);
  }

  /** Records that a subscriber has read messages. */
  void read(Input.Command.SubscriberRead read) {
    subscribers
        .find(read.subscription())
        .ifPresent(reader -> reader.unread().read(read.others().items()));
  }

  /** Passes a message to the subscribers that select it, and returns their interests. */
  List<Interest> offer(ReceivedMessage message) {
    return offer(message, /* toFallbacks= */ false);
  }

  private List<Interest> offer(ReceivedMessage message, boolean toFallbacks) {
    List<Interest> selecting = new ArrayList<>();
    for (Subscriber subscriber :
        subscribers.selecting(message.signed().message().channel(), message.content())) {
      if (subscriber.isFallback() == toFallbacks) {
        selecting.add(subscriber.interest());
        pass(message, subscriber);
      }
    }
    return selecting;
  }

  /** Passes on a message that no other subscriber wants, and returns whether one selects it now. */
  boolean offerUnclaimed(ReceivedMessage message) {
    return !offer(message, /* toFallbacks= */ true).isEmpty();
  }

  private void pass(ReceivedMessage message, Subscriber subscriber) {
    if (subscriber.unread().add(message.from().peer().pkiId(), message.signed().weight())) {
      outputs.accept(new Output.PassedThrough(subscriber.id(), message));
    } else {
      Subscribers.countDrop(rejections, subscriber.id(), message.content());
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
