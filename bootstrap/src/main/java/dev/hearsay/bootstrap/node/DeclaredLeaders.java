// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks which other peer in the organization most recently declared itself the leader of each
 * channel, even if this node does not participate in elections. Thread-safe.
 */
final class DeclaredLeaders implements AutoCloseable {
  private final Duration validity;
  private final Map<ChannelId, Declaration> latest = new ConcurrentHashMap<>();
  private final Subscription<ChannelMessage> messages;

  private record Declaration(PkiId leader, long nanos) {}

  /**
   * Subscribes to a node's leadership messages.
   *
   * @param validity the time for which a peer is considered the leader after its declaration
   */
  DeclaredLeaders(GossipService service, Duration validity) {
    this.validity = validity;
    this.messages =
        service.accept(MessageFilter.<ChannelMessage>everything().saying(LeadershipMessage.class));
    messages.consume(this::received);
  }

  private void received(ChannelMessage message) {
    if (message.content() instanceof LeadershipMessage leadership && leadership.declaration()) {
      latest.put(message.channel(), new Declaration(leadership.pkiId(), System.nanoTime()));
    }
  }

  /** Returns the leader of a channel, or {@link PkiId#NONE} if no other peer is the leader. */
  PkiId of(ChannelId channel) {
    Declaration last = latest.get(channel);
    return last == null || System.nanoTime() - last.nanos() > validity.toNanos()
        ? PkiId.NONE
        : last.leader();
  }

  @Override
  public void close() {
    messages.close();
  }
}
