// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.SignedMessage;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of a channel after a step of the node. Immutable, and the same object until something
 * changes.
 */
public final class ChannelView {

  private final ChannelConfig config;
  private final boolean left;
  private final long ledgerHeight;
  private final long pushedBlocks;
  private final @Nullable SignedMessage ownStateInfo;
  private final List<ChannelPeer> peers;

  ChannelView(
      ChannelConfig config,
      boolean left,
      long ledgerHeight,
      long pushedBlocks,
      @Nullable SignedMessage ownStateInfo,
      List<ChannelPeer> peers) {
    this.config = config;
    this.left = left;
    this.ledgerHeight = ledgerHeight;
    this.pushedBlocks = pushedBlocks;
    this.ownStateInfo = ownStateInfo;
    this.peers = peers;
  }

  /** The channel. */
  public ChannelId channel() {
    return config.channel();
  }

  /** The configuration in force. */
  public ChannelConfig config() {
    return config;
  }

  /** Whether this node has left the channel and not joined it again. */
  public boolean left() {
    return left;
  }

  /** The height of the embedder's ledger, unsigned, as last reported; 1 before the first report. */
  public long ledgerHeight() {
    return ledgerHeight;
  }

  /** The number of blocks that this node has received by push since it joined the channel. */
  public long pushedBlocks() {
    return pushedBlocks;
  }

  /**
   * This node's newest signed state info; empty for a moment after joining. It may be older than
   * {@link #ledgerHeight()}.
   */
  public Optional<SignedMessage> ownStateInfo() {
    return Optional.ofNullable(ownStateInfo);
  }

  /** The peers of the channel, without this node; empty after it was left. */
  public List<ChannelPeer> peers() {
    return peers;
  }
}
