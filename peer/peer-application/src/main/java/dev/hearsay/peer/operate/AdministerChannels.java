// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.operate;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.UnknownChannelException;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.peer.admin.LedgerInfo;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.channel.ChannelManager;
import dev.hearsay.peer.channel.ChannelSnapshot;
import dev.hearsay.peer.participation.ChannelParticipation;
import dev.hearsay.peer.participation.JoinOutcome;
import java.util.Optional;
import java.util.function.Function;

/**
 * The use case of an operator's commands. {@link ChannelParticipation} has the rules for joining
 * and leaving. While the node is being replaced, commands wait for the new node. Thread-safe.
 *
 * @param parser reads a join block, or throws a {@link SetupException}
 * @param claimStorage prepares the place in which joined channels are stored
 */
public record AdministerChannels(
    NodeHolder current,
    ChannelManager channels,
    ChannelParticipation participation,
    SuperviseChannels supervisor,
    PublishedBlocks published,
    Function<Bytes, JoinBlock> parser,
    Runnable claimStorage)
    implements PeerAdministration {

  @Override
  public Optional<LedgerInfo> ledger(ChannelId channel) {
    return current.use(node -> ledger(node.service(), channel));
  }

  private Optional<LedgerInfo> ledger(GossipService service, ChannelId channel) {
    // The node may leave the channel at any moment, so its view is read only once.
    Optional<ChannelView> view = service.view().channel(channel);
    Optional<ChannelSnapshot> state = channels.find(channel).map(ChannelLifecycle::snapshot);
    Optional<Throwable> failure = state.flatMap(ChannelSnapshot::failure);
    if (view.isEmpty() && failure.isPresent()) {
      throw new IllegalStateException(
          "channel '%s' is stalled: %s".formatted(channel, failure.get().getMessage()));
    }
    return state
        .filter(_ -> view.isPresent())
        .map(ChannelSnapshot::position)
        .map(position ->
            new LedgerInfo(
                position.height(),
                position.lastHash(),
                position.lastConfig(),
                peersHeight(service, view.orElseThrow())));
  }

  private static long peersHeight(GossipService service, ChannelView channel) {
    return channel.peers().stream()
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
    claimStorage.run();
    JoinBlock start = parser.apply(block);
    if (!start.channel().equals(channel)) {
      throw new SetupException(
          "the join block belongs to channel '%s', not to '%s'"
              .formatted(start.channel(), channel));
    }
    return current.use(node -> {
      JoinOutcome outcome = participation.join(node.full(), start);
      supervisor.reportUnusedOrderers();
      return outcome;
    });
  }

  @Override
  public boolean leave(ChannelId channel) {
    return current.use(node -> participation.leave(node.full(), channel));
  }
}
