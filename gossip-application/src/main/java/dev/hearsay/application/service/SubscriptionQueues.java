// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Interest;
import dev.hearsay.application.node.Output;
import dev.hearsay.application.node.Reply;
import dev.hearsay.application.node.ServiceSettings;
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
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The queues from which the application reads its subscriptions. Thread-safe. */
final class SubscriptionQueues {

  /** The content types that channels deliver. */
  private static final List<Class<? extends Content>> DELIVERED =
      List.of(Content.DataMessage.class, Content.StateInfo.class, Content.LeadershipMessage.class);

  private final ServiceSettings settings;
  private final GossipMetrics metrics;
  private final CommandSender commands;
  private final DirectMessages answers;
  private final Map<Long, Route<ChannelMessage>> channelRoutes = new ConcurrentHashMap<>();
  private final Map<Long, Route<ReceivedMessage>> passThroughRoutes = new ConcurrentHashMap<>();

  /** Routes one subscription's messages and other block events to its queue. */
  private record Route<M>(SubscriptionQueue<?> queue, Consumer<M> put, Consumer<ChainNews> news) {
    Route(SubscriptionQueue<?> queue, Consumer<M> put) {
      this(queue, put, news -> {});
    }
  }

  SubscriptionQueues(
      ServiceSettings settings,
      GossipMetrics metrics,
      CommandSender commands,
      DirectMessages answers) {
    this.settings = settings;
    this.metrics = metrics;
    this.commands = commands;
    this.answers = answers;
  }

  Subscription<ChannelMessage> accept(MessageFilter<ChannelMessage> filter) {
    requireDelivered(filter.interest());
    long id = commands.nextId();
    ReadReceipts receipts = receiptsOf(id);
    SubscriptionQueue<ChannelMessage> queue =
        new SubscriptionQueue<>(filter.predicate(), listener(id, channelRoutes));
    channelRoutes.put(
        id, new Route<>(queue, message -> queue.put(message, receipt(receipts, message))));
    return opened(queue, new Command.Subscribe(id, filter.interest()));
  }

  /**
   * Subscribes to the blocks of a channel.
   *
   * @param kind the event type, {@link BlockNews} or {@link ChainNews}; events of other types are
   *     dropped
   */
  <N extends ChainNews> Subscription<N> acceptBlocks(ChannelId channel, Class<N> kind) {
    long id = commands.nextId();
    ReadReceipts receipts = receiptsOf(id);
    SubscriptionQueue<N> queue = new SubscriptionQueue<>(news -> true, listener(id, channelRoutes));
    Consumer<ChainNews> put =
        news -> {
          if (kind.isInstance(news)) {
            queue.put(kind.cast(news), () -> {});
          }
        };
    channelRoutes.put(
        id,
        new Route<>(
            queue, message -> put.accept(delivery(message, receipt(receipts, message))), put));
    return opened(queue, new Command.Subscribe(id, MessageFilter.blocksOf(channel).interest()));
  }

  private static BlockDelivery delivery(ChannelMessage message, Runnable receipt) {
    if (message.content() instanceof Content.DataMessage(Content.Payload payload)) {
      return new BlockDelivery(message.channel(), payload.number(), payload.block(), receipt);
    }
    throw new IllegalArgumentException("not a block: " + message);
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
    long id = commands.nextId();
    ReadReceipts receipts = receiptsOf(id);
    SubscriptionQueue<IncomingMessage> queue =
        new SubscriptionQueue<>(filter.predicate(), listener(id, passThroughRoutes));
    passThroughRoutes.put(
        id,
        new Route<>(
            queue,
            message ->
                queue.put(
                    new IncomingMessage(message, answers),
                    receipts.receipt(false, message.signed().weight()))));
    return opened(queue, new Command.SubscribePassThrough(id, filter.interest()));
  }

  private <T> Subscription<T> opened(SubscriptionQueue<T> queue, Command subscribe) {
    commands.send(subscribe);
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

  private SubscriptionQueue.Listener listener(long id, Map<Long, ?> routes) {
    return new SubscriptionQueue.Listener() {
      @Override
      public void failed(Throwable thrown) {
        metrics.on(new GossipEvent.SubscriberFailed(thrown.toString()));
      }

      @Override
      public void closed() {
        if (routes.remove(id) != null) {
          commands.send(new Command.Unsubscribe(id));
        }
      }
    };
  }

  /** Routes an output to its subscription or command. Called on the node's thread. */
  void route(Output output) {
    switch (output) {
      case Output.Delivered(long id, ChannelMessage message) -> put(channelRoutes.get(id), message);
      case Output.OfBlocks(long id, ChannelId channel, BlockEvent.OfRange event) ->
          put(id, news(channel, event));
      case Output.Lagging(long id) -> cutOffIfUnread(id);
      case Output.PassedThrough(long id, ReceivedMessage message) ->
          put(passThroughRoutes.get(id), message);
      case Output.Replied(long ticket, Reply reply) -> commands.replied(ticket, reply);
    }
  }

  private static ChainNews news(ChannelId channel, BlockEvent.OfRange event) {
    return switch (event) {
      case BlockEvent.Skipped(BlockRange(long from, long to)) ->
          new BlockNews.GivenUp(channel, from, to);
      case BlockEvent.Withdrawn(BlockRange(long from, long to)) ->
          new ChainNews.Withdrawn(channel, from, to);
    };
  }

  private void put(long subscription, ChainNews news) {
    Route<?> route = channelRoutes.get(subscription);
    if (route != null) {
      route.news().accept(news);
    }
  }

  /** Ends a subscription if nothing has been read from it since the last call. */
  private void cutOffIfUnread(long subscription) {
    Route<?> route = channelRoutes.get(subscription);
    if (route != null && route.queue().cutOffIfUnread()) {
      channelRoutes.remove(subscription);
      commands.send(new Command.Unsubscribe(subscription));
      metrics.on(new GossipEvent.SubscriberCutOff(settings.readerPatience()));
    }
  }

  /**
   * Routes a message, or drops it if the subscription has been closed and no longer has a route.
   */
  private static <M> void put(@Nullable Route<M> route, M message) {
    if (route != null) {
      route.put().accept(message);
    }
  }

  /** Ends all subscriptions because the node has stopped. */
  void endAll() {
    channelRoutes.values().forEach(route -> route.queue().end());
    passThroughRoutes.values().forEach(route -> route.queue().end());
  }
}
