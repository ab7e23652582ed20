// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.application.commit.ChannelManager;
import dev.hearsay.application.commit.ChannelManager.JoinedChannel;
import dev.hearsay.application.commit.Committer;
import dev.hearsay.application.startup.FullNode;
import dev.hearsay.domain.delivery.DeliveryView;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.http.report.ChannelStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Supplies the status of a node's channels. Thread-safe. */
final class ChannelStatuses implements Supplier<List<ChannelStatus>> {
  private final PkiId self;
  private final ChannelManager channels;
  private final DeclaredLeaders leaders;
  private final FullNode node;

  ChannelStatuses(PkiId self, ChannelManager channels, DeclaredLeaders leaders, FullNode node) {
    this.self = self;
    this.channels = channels;
    this.leaders = leaders;
    this.node = node;
  }

  @Override
  public List<ChannelStatus> get() {
    List<DeliveryView> fetched = node.deliveries();
    return channels.all().stream().map(channel -> status(channel, fetched)).toList();
  }

  private ChannelStatus status(JoinedChannel joined, List<DeliveryView> fetched) {
    ChannelId channel = joined.follower().channel();
    Optional<DeliveryView> delivery =
        fetched.stream().filter(view -> view.channel().equals(channel)).findFirst();
    return new ChannelStatus(
        channel,
        delivery.isPresent() ? self : leaders.of(channel),
        delivery.orElse(null),
        joined.committer().firstStored(),
        joined.committer().position().lastConfig(),
        joined.failure().map(reason -> String.valueOf(reason.getMessage())).orElse(""),
        node.backfill(channel),
        joined.committer().isMember() ? null : outside(joined.committer()));
  }

  private static ChannelStatus.Outside outside(Committer committer) {
    return new ChannelStatus.Outside(committer.position().height(), committer.config().sequence());
  }
}
