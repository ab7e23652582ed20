// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.base.ReorderBuffer;
import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Interest;
import dev.hearsay.application.node.Output;
import dev.hearsay.application.node.ServiceSettings;
import dev.hearsay.application.node.TopicMessage;
import dev.hearsay.domain.block.BlockEvent;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.port.GossipMetrics;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/** The queues from which the application reads its subscriptions. Thread-safe. */
final class SubscriptionQueues {

  /** The content types that channels deliver. */
  private static final List<Class<? extends Content>> DELIVERED =
      List.of(Content.DataMessage.class, Content.StateInfo.class, Content.LeadershipMessage.class);

  private final CallbackPool consumers;
  private final ServiceSettings settings;
  private final GossipMetrics metrics;
  private final CommandSender commands;
  private final DirectMessages answers;
  private final Map<Long, Route<?>> routes = new ConcurrentHashMap<>();
  private volatile boolean areConsumersEnded;

  /** Converts an output of the node into a subscription's message type, and queues it. */
  @FunctionalInterface
  private interface Converter<T> {
    void put(Output output, SubscriptionQueue<T> queue, ReadReceipts receipts);
  }

  /** An open subscription. */
  private record Route<T>(
      Converter<T> converter, SubscriptionQueue<T> queue, ReadReceipts receipts) {
    void put(Output output) {
      converter.put(output, queue, receipts);
    }
  }

  SubscriptionQueues(
      ServiceSettings settings,
      GossipMetrics metrics,
      CommandSender commands,
      DirectMessages answers,
      CallbackPool consumers) {
    this.consumers = consumers;
    this.settings = settings;
    this.metrics = metrics;
    this.commands = commands;
    this.answers = answers;
  }

  Feed<ChannelMessage> accept(MessageFilter<ChannelMessage> filter) {
    requireDelivered(filter.interest());
    return subscribe(
        filter,
        Command.Subscribe::new,
        (output, queue, receipts) -> {
          if (output instanceof Output.Delivered(long _, ChannelMessage message)) {
            queue.put(message, receipt(receipts, message));
          }
        });
  }

  /** See {@link CommitService#acceptChain}. */
  Feed<ChainNews> acceptChain(ChannelId channel) {
    return subscribe(
        new MessageFilter<ChainNews>(MessageFilter.blocksOf(channel).interest(), news -> true),
        Command.Subscribe::new,
        (output, queue, receipts) -> queue.put(news(output, receipts), () -> {}));
  }

  private static ChainNews news(Output output, ReadReceipts receipts) {
    if (output instanceof Output.OfBlocks(long _, var channel, var event)) {
      return switch (event) {
        case BlockEvent.Skipped(BlockRange(long from, long to)) -> new ChainNews.GivenUp(from, to);
        case BlockEvent.Withdrawn(BlockRange(long from, long to)) ->
            new ChainNews.Withdrawn(from, to);
      };
    }
    if (output instanceof Output.Delivered(long _, ChannelMessage message)
        && message.content() instanceof Content.DataMessage(Content.Payload payload)) {
      return new ChainNews.Delivered(
          new ReorderBuffer.Item(payload.number(), payload.block(), receipt(receipts, message)));
    }
    throw new IllegalArgumentException("not a block: " + output);
  }

  private static void requireDelivered(Interest interest) {
    for (Class<? extends Content> content : interest.contents()) {
      if (!DELIVERED.contains(content)) {
        throw new IllegalArgumentException(
            "channels do not deliver "
                + content.getSimpleName()
                + "; subscribe to it with acceptPassThrough");
      }
    }
  }

  Subscription<IncomingMessage> acceptPassThrough(MessageFilter<IncomingMessage> filter) {
    return subscribe(
        new MessageFilter<>(filter.interest(), message -> selectsOrDeclines(filter, message)),
        Command.SubscribePassThrough::new,
        passedThrough());
  }

  Subscription<IncomingMessage> acceptUnclaimed(Class<? extends Content> content) {
    return subscribe(
        MessageFilter.<IncomingMessage>everything().saying(content),
        Command.SubscribeUnclaimed::new,
        passedThrough());
  }

  /** A topic's messages need no receipts, because the node counts the unhandled ones. */
  Subscription<Output.ToTopic> openTopic(TopicMessage.Name name) {
    return subscribe(
        MessageFilter.<Output.ToTopic>everything(),
        (id, _) -> new Command.OpenTopic(id, name),
        (output, queue, _) -> queue.put((Output.ToTopic) output, () -> {}));
  }

  private Converter<IncomingMessage> passedThrough() {
    return (output, queue, receipts) -> {
      if (output instanceof Output.PassedThrough(long _, ReceivedMessage message)) {
        Runnable receipt = receipts.receipt(false, message.signed().weight());
        queue.put(new IncomingMessage(message, answers), receipt);
      }
    };
  }

  /** Applies a predicate, and lets the node answer a request that the predicate does not select. */
  private boolean selectsOrDeclines(
      MessageFilter<IncomingMessage> filter, IncomingMessage message) {
    boolean isSelected = false;
    try {
      isSelected = filter.predicate().test(message);
      return isSelected;
    } finally {
      if (!isSelected && Command.Decline.appliesTo(message.content())) {
        commands.send(new Command.Decline(message.received()));
      }
    }
  }

  private <T> Feed<T> subscribe(
      MessageFilter<T> filter,
      BiFunction<Long, Interest, Command> command,
      Converter<T> converter) {
    long id = commands.nextId();
    SubscriptionQueue<T> queue =
        new SubscriptionQueue<>(
            filter.predicate(),
            consumers,
            thrown ->
                metrics.on(
                    new GossipEvent.SubscriberFailed(CallbackFailure.printable(thrown).toString())),
            () -> unsubscribe(id),
            () -> areConsumersEnded);
    routes.put(id, new Route<>(converter, queue, receiptsOf(id)));
    commands.send(command.apply(id, filter.interest()));
    if (commands.hasEnded()) {
      queue.end();
    }
    return queue;
  }

  private static Runnable receipt(ReadReceipts receipts, ChannelMessage message) {
    boolean isBlock = message.content() instanceof Content.DataMessage;
    return receipts.receipt(isBlock, message.signed().weight());
  }

  private ReadReceipts receiptsOf(long id) {
    return new ReadReceipts(
        settings,
        (blocks, others) -> commands.send(new Command.SubscriberRead(id, blocks, others)));
  }

  private void unsubscribe(long id) {
    if (routes.remove(id) != null) {
      commands.send(new Command.Unsubscribe(id));
    }
  }

  /** Queues an output, or drops it if the subscription has been closed. */
  void put(long subscription, Output output) {
    Route<?> route = routes.get(subscription);
    if (route != null) {
      route.put(output);
    }
  }

  /** Ends a subscription if nothing has been read from it since the last call. */
  void cutOffIfUnread(long subscription) {
    Route<?> route = routes.get(subscription);
    if (route != null && route.queue().cutOffIfUnread()) {
      unsubscribe(subscription);
      metrics.on(new GossipEvent.SubscriberCutOff(settings.readerTimeout()));
    }
  }

  /** Ends the subscriptions that have a consumer, so that no further callback starts. */
  void endConsumers() {
    areConsumersEnded = true;
    routes.values().stream()
        .map(Route::queue)
        .filter(SubscriptionQueue::hasConsumer)
        .forEach(SubscriptionQueue::end);
  }

  /** Ends all subscriptions because the node has stopped. */
  void endAll() {
    areConsumersEnded = true;
    routes.values().forEach(route -> route.queue().end());
    consumers.release();
  }
}
