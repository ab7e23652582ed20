// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.judge;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.application.follower.CommitTarget;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a block continues a chain, and that its signatures are valid under the configuration
 * that precedes it. The node has verified the block on arrival, but possibly before an update took
 * effect. Confined to the channel's loop.
 */
public final class BlockJudge {
  private final ChannelGossip node;
  private final MessageCryptoService crypto;

  /** Blocks below this number may have been verified before the last configuration update. */
  private long staleBelow;

  public BlockJudge(ChannelGossip node, MessageCryptoService crypto) {
    this.node = node;
    this.crypto = crypto;
  }

  /**
   * Returns why a block must be discarded, or empty if it may be the chain's next block. After a
   * gap, there is no previous hash to compare.
   */
  public Optional<String> problemWith(
      long number, Bytes block, BlockLink link, CommitTarget chain) {
    if (number == chain.height() && !link.follows(number, chain.lastHash())) {
      return Optional.of("its previous hash does not match the ledger's last block");
    }
    return isBelow(number, staleBelow)
            && crypto.verifyBlock(node.channel(), number, block)
                instanceof BlockVerdict.Refused(var detail)
        ? Optional.of(detail)
        : Optional.empty();
  }

  /** Has the blocks that have arrived so far verified again, because the configuration changes. */
  public void requireReverification() {
    // This includes a channel that the update has made the node leave.
    List<ChannelView> views = node.view().channels();
    int index = ChannelView.indexIn(views, node.channel());
    if (index >= 0) {
      staleBelow = higher(staleBelow, views.get(index).provenHeight());
    }
  }
}
