// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Output;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.message.ReceivedMessage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Everything that a node has reported to its application, in order and across restarts. */
@InternalApi
public final class RecordedReplies {

  private final Map<Long, Reply> replies = new LinkedHashMap<>();
  private final List<Output> forSubscribers = new ArrayList<>();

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

  /** Returns the reply to a command, or empty if there is no reply yet. */
  public Optional<Reply> to(long ticket) {
    return Optional.ofNullable(replies.get(ticket));
  }

  /** Returns the delivered messages, with one entry per subscription that received them. */
  public List<ChannelMessage> delivered() {
    return all(Output.Delivered.class).map(Output.Delivered::message).toList();
  }

  /** Returns the messages that were passed through to subscribers without verification. */
  public List<ReceivedMessage> passedThrough() {
    return all(Output.PassedThrough.class).map(Output.PassedThrough::message).toList();
  }
}
