// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.operate;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import dev.hearsay.domain.peer.delivery.DeliveryView;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.channel.ChannelManager;
import dev.hearsay.peer.channel.ChannelSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Supplies the status of a node's channels. Thread-safe. */
public final class ChannelStatuses implements Supplier<List<ChannelStatus>> {
  private final PkiId self;
  private final ChannelManager channels;
  private final Duration leaderTimeout;
  private final LongSupplier elapsedNanos;
  private final Map<ChannelId, Declaration> declarations = new ConcurrentHashMap<>();

  /** The latest claim of another peer to be a channel's leader. */
  private record Declaration(PkiId leader, long nanos) {}

  /** Creates the statuses of the node with the given PKI-ID. */
  public ChannelStatuses(
      PkiId self, ChannelManager channels, ElectionSettings election, LongSupplier elapsedNanos) {
    this.elapsedNanos = elapsedNanos;
    this.self = self;
    this.channels = channels;
    this.leaderTimeout = election.leaderAliveThreshold();
  }

  /** Tracks the leaders until the result is closed, even if the node takes no part in elections. */
  AutoCloseable watchLeaders(GossipService service) {
    Subscription<ChannelMessage> messages =
        service.accept(MessageFilter.<ChannelMessage>everything().saying(LeadershipMessage.class));
    messages.consume(message -> {
      if (message.content() instanceof LeadershipMessage leadership && leadership.declaration()) {
        declarations.put(
            message.channel(), new Declaration(leadership.pkiId(), elapsedNanos.getAsLong()));
      }
    });
    return messages;
  }

  private PkiId declaredLeader(ChannelId channel) {
    Declaration last = declarations.get(channel);
    return last == null || elapsedNanos.getAsLong() - last.nanos() > leaderTimeout.toNanos()
        ? PkiId.NONE
        : last.leader();
  }

  @Override
  public List<ChannelStatus> get() {
    return channels.all().stream().map(this::status).toList();
  }

  private ChannelStatus status(ChannelLifecycle joined) {
    ChannelSnapshot state = joined.snapshot();
    ChannelId channel = state.channel();
    Optional<DeliveryView> delivery = state.delivery();
    return new ChannelStatus(
        channel,
        delivery.isPresent() ? self : declaredLeader(channel),
        delivery.orElse(null),
        joined.committer().firstStored(),
        state.position().lastConfig(),
        state.failure().map(reason -> String.valueOf(reason.getMessage())).orElse(""),
        state.waiting(),
        joined.backfill(),
        joined.progress(),
        state.isMember() ? null : outside(state));
  }

  private static ChannelStatus.Outside outside(ChannelSnapshot state) {
    return new ChannelStatus.Outside(state.position().height(), state.config().sequence());
  }
}
