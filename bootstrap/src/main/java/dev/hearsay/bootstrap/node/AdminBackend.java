// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.application.admin.LedgerInfo;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.ChannelManager;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.participation.ChannelParticipation;
import dev.hearsay.application.participation.JoinOutcome;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.UnknownChannelException;
import dev.hearsay.application.startup.FullNode;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.http.admin.AdminServer;
import dev.hearsay.ledger.ChannelFile;
import java.util.Optional;

/** Executes admin API requests on a running node. */
final class AdminBackend implements AdminServer.Backend {
  private final FullNode node;
  private final GossipService service;
  private final ChannelParticipation participation;
  private final ChannelManager channels;
  private final PublishedBlocks published;

  /** Runs after a join command. */
  private final Runnable afterJoin;

  AdminBackend(
      FullNode node,
      ChannelParticipation participation,
      ChannelManager channels,
      PublishedBlocks published,
      Runnable afterJoin) {
    this.node = node;
    this.service = node.service();
    this.participation = participation;
    this.channels = channels;
    this.published = published;
    this.afterJoin = afterJoin;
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
    try {
      Optional<String> rejection = node.publisher().publish(channel, block);
      if (rejection.isEmpty()) {
        published.add(channel, block);
      }
      return rejection;
    } catch (UnknownChannelException left) {
      return Optional.of("the node has left channel '" + channel + "'");
    }
  }

  @Override
  public JoinOutcome join(ChannelId channel, Bytes block) {
    JoinBlock start = ChannelFile.parse("the join block", block);
    if (!start.channel().equals(channel)) {
      throw new SetupException(
          "the join block belongs to channel '%s', not to '%s'"
              .formatted(start.channel(), channel));
    }
    JoinOutcome outcome = participation.join(node.channels(), start);
    afterJoin.run();
    return outcome;
  }

  @Override
  public boolean leave(ChannelId channel) {
    return participation.leave(node.channels(), channel);
  }
}
