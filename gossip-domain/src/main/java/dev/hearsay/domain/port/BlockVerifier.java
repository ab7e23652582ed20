// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;

/** The role of {@link MessageCryptoService} that verifies the orderers' signatures on blocks. */
public interface BlockVerifier {

  /**
   * Verifies that a block belongs to {@code channel}, has the claimed number, and is signed as the
   * channel's policy requires.
   */
  BlockVerdict verifyBlock(ChannelId channel, long claimedNumber, Bytes block);

  /**
   * Verifies a block without its data, as orderers send it on request: that it has the claimed
   * number, and is signed as the channel's policy requires. The default refuses every header, which
   * omits {@link SecurityCheck#BLOCK_WITHHOLDING}.
   *
   * <p>Not promised: that it belongs to {@code channel}, if the same orderers serve several.
   */
  default BlockVerdict verifyHeader(ChannelId channel, long claimedNumber, Bytes header) {
    DefaultMethodProbe.signalIfProbe(channel);
    return new BlockVerdict.Refused("headers cannot be verified");
  }

  /**
   * The lowest ledger height that includes the configuration that a block says it needs. A block
   * that is refused at a lower height is reported as early instead of invalid. It is refused either
   * way, so the default omits no check.
   *
   * @return unsigned; 0 if no configuration makes the block valid, or if this service does not know
   */
  default long verifiableFrom(ChannelId channel, long claimedNumber, Bytes block) {
    return 0;
  }
}
