// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.application.admin.LedgerInfo;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.participation.JoinOutcome;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.UnknownChannelException;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.http.admin.AdminServer;
import dev.hearsay.ledger.ChannelFile;
import java.util.Optional;

/** Executes admin API requests. During a replacement, requests wait for the new node. */
record AdminBackend(
    NodeHolder current, ProcessChannels channels, PublishedBlocks published, DataOwnership data)
    implements AdminServer.Backend {

  @Override
  public Optional<LedgerInfo> ledger(ChannelId channel) {
    return current.use(node -> ledger(node.service(), channel));
  }

  private Optional<LedgerInfo> ledger(GossipService service, ChannelId channel) {
    return channels
        .manager()
        .find(channel)
        .filter(ignored -> service.view().channel(channel).isPresent())
        .map(joined -> joined.committer().position())
        .map(position ->
            new LedgerInfo(
                position.height(),
                position.lastHash(),
                position.lastConfig(),
                peersHeight(service, channel)));
  }

  private static long peersHeight(GossipService service, ChannelId channel) {
    return service.peersOfChannel(channel).stream()
        .filter(peer -> service.isInMyOrg(peer.member().pkiId()))
        .mapToLong(peer -> peer.properties().ledgerHeight())
        .reduce(0, BlockNumbers::higher);
  }

  @Override
  public Optional<String> publish(ChannelId channel, Bytes block) {
    return current.use(node -> {
      try {
        Optional<String> rejection = node.full().publisher().publish(channel, block);
        if (rejection.isEmpty()) {
          published.add(channel, block);
        }
        return rejection;
      } catch (UnknownChannelException left) {
        return Optional.of("the node has left channel '" + channel + "'");
      }
    });
  }

  @Override
  public JoinOutcome join(ChannelId channel, Bytes block) {
    var ignored = data.directory();
    JoinBlock start = ChannelFile.parse("the join block", block);
    if (!start.channel().equals(channel)) {
      throw new SetupException(
          "the join block belongs to channel '%s', not to '%s'"
              .formatted(start.channel(), channel));
    }
    return current.use(node -> channels.join(node.full(), start));
  }

  @Override
  public boolean leave(ChannelId channel) {
    return current.use(node -> channels.leave(node.full(), channel));
  }
}
