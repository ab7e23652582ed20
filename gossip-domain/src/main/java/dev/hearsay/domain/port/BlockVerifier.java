// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;

/** Verifies the orderers' signatures on blocks. This is a part of {@link MessageCryptoService}. */
@FunctionalInterface
public interface BlockVerifier {

  /**
   * Verifies that a block belongs to {@code channel}, has the claimed number, contains the data
   * that its header describes, and is signed as the channel's policy requires.
   */
  BlockVerdict verifyBlock(ChannelId channel, long claimedNumber, Bytes block);
}
