// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.id.ChannelId;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Buffers outputs for the application until the end of the step, so that the node's view is up to
 * date by the time the application receives them. Replies that no caller is waiting for are
 * dropped. Owned by the node loop.
 */
final class OutputBuffer implements Consumer<Output> {

  private final Consumer<Output> application;
  private final Queue<Output> buffered = new ArrayDeque<>();

  OutputBuffer(Consumer<Output> application) {
    this.application = application;
  }

  @Override
  public void accept(Output output) {
    if (!(output instanceof Output.Replied(long ticket, Reply _) && ticket == 0)) {
      buffered.add(output);
    }
  }

  /** Adds the reply to a command. */
  void reply(long ticket, Reply reply) {
    accept(new Output.Replied(ticket, reply));
  }

  /** Replies that a command has been executed. */
  void done(long ticket) {
    reply(ticket, new Reply.Done());
  }

  /** Replies that the node is not in a command's channel. */
  void unknownChannel(long ticket, ChannelId channel) {
    reply(ticket, new Reply.UnknownChannel(channel));
  }

  boolean isEmpty() {
    return buffered.isEmpty();
  }

  /** Emits all buffered outputs in order. Called at the end of each step. */
  void flush() {
    for (Output next = buffered.poll(); next != null; next = buffered.poll()) {
      application.accept(next);
    }
  }
}
