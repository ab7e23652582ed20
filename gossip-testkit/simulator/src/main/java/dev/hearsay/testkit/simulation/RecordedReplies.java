// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Output;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.BlockEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.ReceivedMessage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Everything that a node reported to its embedder, in order, including earlier runs. */
@InternalApi
public final class RecordedReplies {

  private final Map<Long, Reply> replies = new LinkedHashMap<>();
  private final List<Output> forSubscribers = new ArrayList<>();

  /** The blocks from one number up to, but not including, another were skipped for a subscriber. */
  public record Loss(long subscription, ChannelId channel, long from, long to) {}

  RecordedReplies() {}

  void add(Output output) {
    if (output instanceof Output.Replied(long ticket, Reply reply)) {
      replies.put(ticket, reply);
    } else {
      forSubscribers.add(output);
    }
  }

  private <O extends Output> Stream<O> all(Class<O> kind) {
    return forSubscribers.stream().filter(kind::isInstance).map(kind::cast);
  }

  /** The reply to a command; empty as long as there is none. */
  public Optional<Reply> to(long ticket) {
    return Optional.ofNullable(replies.get(ticket));
  }

  /** Delivered messages, once for each subscription. */
  public List<ChannelMessage> delivered() {
    return all(Output.Delivered.class).map(Output.Delivered::message).toList();
  }

  /** Skipped blocks, once for each subscription. */
  public List<Loss> losses() {
    return all(Output.OfBlocks.class)
        .flatMap(told ->
            told.event() instanceof BlockEvent.GivenUp(var range)
                ? Stream.of(new Loss(told.subscription(), told.channel(), range.from(), range.to()))
                : Stream.empty())
        .toList();
  }

  /** The subscriptions that were reported as lagging, once for each report. */
  public List<Long> lagging() {
    return all(Output.Lagging.class).map(Output.Lagging::subscription).toList();
  }

  /** Messages that were passed on without verification. */
  public List<ReceivedMessage> passedThrough() {
    return all(Output.PassedThrough.class).map(Output.PassedThrough::message).toList();
  }
}
