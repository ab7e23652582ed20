// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Interest;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * A filter that selects the messages of a subscription. The node applies {@code interest}. The
 * predicate runs on the thread that reads the subscription, so messages that it rejects still take
 * up space in the queue.
 *
 * @param interest the content types and channel to select
 * @param predicate an additional condition
 * @param <T> the type of the subscription's messages
 */
public record MessageFilter<T>(Interest interest, Predicate<? super T> predicate) {

  /** Returns a filter that selects all messages. */
  public static <T> MessageFilter<T> everything() {
    return new MessageFilter<>(Interest.EVERYTHING, message -> true);
  }

  /** Returns a filter that selects a channel's blocks, both pushed and pulled. */
  public static MessageFilter<ChannelMessage> blocksOf(ChannelId channel) {
    return MessageFilter.<ChannelMessage>everything().in(channel).saying(Content.DataMessage.class);
  }

  /**
   * Restricts this filter to one channel. With {@link GossipService#acceptPassThrough}, the
   * restricted filter excludes StateInfo messages, because they do not contain a channel name.
   */
  public MessageFilter<T> in(ChannelId channel) {
    Arguments.requireComplete("channel", channel);
    return new MessageFilter<>(new Interest(interest.contents(), channel), predicate);
  }

  /** Restricts this filter to the given content types. */
  @SafeVarargs
  @SuppressWarnings("varargs") // The array is only read.
  public final MessageFilter<T> saying(Class<? extends Content>... contents) {
    Arguments.requirePresent("contents", contents);
    Arguments.requireComplete("contents", Arrays.asList(contents));
    return new MessageFilter<>(new Interest(List.of(contents), interest.channel()), predicate);
  }

  /** Adds a condition to this filter. */
  public MessageFilter<T> where(Predicate<? super T> condition) {
    Arguments.requirePresent("condition", condition);
    return new MessageFilter<>(
        interest, message -> predicate.test(message) && condition.test(message));
  }
}
