// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.trust;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;

/**
 * A block that satisfies its channel's policy. Only {@link MessageVerifier} creates instances, so
 * code that receives an instance does not need to verify the block again.
 */
public final class VerifiedBlock {

  private final BlockCheck check;
  private final BlockLink link;

  VerifiedBlock(BlockCheck check, BlockLink link) {
    this.check = check;
    this.link = link;
  }

  /** Returns the block's channel. */
  public ChannelId channel() {
    return check.channel();
  }

  /** Returns the block number as an unsigned value. */
  public long number() {
    return check.number();
  }

  /** Returns the serialized block. */
  public Bytes block() {
    return check.block();
  }

  /** Returns the hashes that link the block to its neighbors, if they are known. */
  public BlockLink link() {
    return link;
  }

  /**
   * Returns the data message that contains the block. It has its original bytes, unless private
   * data had to be removed.
   */
  public SignedMessage message() {
    return check.message();
  }

  @Override
  public String toString() {
    return "Verified[block " + Long.toUnsignedString(number()) + " of " + channel() + "]";
  }
}
