// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.channel;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.ChannelId;
import java.util.List;

/**
 * The unsigned heights of one channel.
 *
 * @param ledger the height of the node's ledger
 * @param proven the height below which all blocks are known to exist
 * @param claims the ledger height that each of the channel's peers has published
 */
@InternalApi
public record Heights(ChannelId channel, long ledger, long proven, List<Long> claims) {

  /** Returns the heights of each channel that the node has joined and not left. */
  public static List<Heights> of(NodeView node) {
    return node.channels().stream().filter(view -> !view.left()).map(Heights::of).toList();
  }

  /** Returns the heights of a channel, even if the node has left it. They are 0 before it joins. */
  static Heights of(NodeView node, ChannelId name) {
    int index = ChannelView.indexIn(node.channels(), name);
    return index < 0 ? new Heights(name, 0, 0, List.of()) : of(node.channels().get(index));
  }

  private static Heights of(ChannelView view) {
    return new Heights(
        view.channel(),
        view.ledgerHeight(),
        view.provenHeight(),
        view.peers().stream().map(peer -> peer.properties().ledgerHeight()).toList());
  }

  /** Returns the greatest height that a peer claims to have reached, or 0. */
  public long highestClaim() {
    return claims.stream().reduce(0L, BlockNumbers::higher);
  }

  /** Returns the greatest height that more than half of the peers claim to have reached, or 0. */
  public long majorityClaim() {
    int lowerHalf = Math.max(0, claims.size() - 1) / 2;
    return claims.stream().sorted(BlockNumbers.ORDER).skip(lowerHalf).findFirst().orElse(0L);
  }
}
