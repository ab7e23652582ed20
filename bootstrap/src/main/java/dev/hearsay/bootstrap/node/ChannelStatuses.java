// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.application.commit.ChannelLifecycle;
import dev.hearsay.application.commit.ChannelManager;
import dev.hearsay.application.commit.Committer;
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

  ChannelStatuses(PkiId self, ChannelManager channels, DeclaredLeaders leaders) {
    this.self = self;
    this.channels = channels;
    this.leaders = leaders;
  }

  @Override
  public List<ChannelStatus> get() {
    return channels.all().stream().map(this::status).toList();
  }

  private ChannelStatus status(ChannelLifecycle joined) {
    ChannelId channel = joined.joinBlock().channel();
    Optional<DeliveryView> delivery = joined.delivery();
    return new ChannelStatus(
        channel,
        delivery.isPresent() ? self : leaders.of(channel),
        delivery.orElse(null),
        joined.committer().firstStored(),
        joined.committer().position().lastConfig(),
        joined.failure().map(reason -> String.valueOf(reason.getMessage())).orElse(""),
        joined.waiting(),
        joined.backfill(),
        joined.committer().isMember() ? null : outside(joined.committer()));
  }

  private static ChannelStatus.Outside outside(Committer committer) {
    return new ChannelStatus.Outside(committer.position().height(), committer.config().sequence());
  }
}
