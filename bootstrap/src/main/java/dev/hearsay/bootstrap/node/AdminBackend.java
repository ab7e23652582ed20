// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.application.commit.ChannelManager;
import dev.hearsay.application.commit.LedgerPublisher;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.http.admin.AdminServer;
import dev.hearsay.http.admin.LedgerInfo;
import java.util.Optional;

/** Executes admin API requests on a running node. */
final class AdminBackend implements AdminServer.Backend {
  private final GossipService service;
  private final LedgerPublisher publisher;
  private final ChannelManager channels;
  private final PublishedBlocks published;

  AdminBackend(
      GossipService service,
      LedgerPublisher publisher,
      ChannelManager channels,
      PublishedBlocks published) {
    this.service = service;
    this.publisher = publisher;
    this.channels = channels;
    this.published = published;
  }

  @Override
  public Optional<LedgerInfo> ledger(ChannelId channel) {
    return channels
        .find(channel)
        .filter(ignored -> service.view().channel(channel).isPresent())
        .map(joined -> joined.committer().position())
        .map(position ->
            new LedgerInfo(
                position.height(),
                position.lastHash(),
                position.lastConfig(),
                peersHeight(channel)));
  }

  private long peersHeight(ChannelId channel) {
    return service.peersOfChannel(channel).stream()
        .filter(peer -> service.isInMyOrg(peer.member().pkiId()))
        .mapToLong(peer -> peer.properties().ledgerHeight())
        .reduce(0, BlockNumbers::higher);
  }

  @Override
  public Optional<String> publish(ChannelId channel, Bytes block) {
    Optional<String> rejection = publisher.publish(channel, block);
    if (rejection.isEmpty()) {
      published.add(channel, block);
    }
    return rejection;
  }
}
