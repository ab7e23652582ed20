// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;

/** The part of {@link MessageCryptoService} that verifies the orderers' signatures on blocks. */
public interface BlockVerifier {

  /**
   * Verifies that a block belongs to {@code channel}, has the claimed number, contains the data
   * that its header describes, and is signed as the channel's policy requires.
   */
  BlockVerdict verifyBlock(ChannelId channel, long claimedNumber, Bytes block);

  /**
   * Verifies a header-only block, that is, a block without its data. Orderers send such blocks on
   * request. This method checks that the block has the claimed number and is signed as the
   * channel's policy requires. The default implementation rejects every header, which disables
   * {@link SecurityCheck#BLOCK_WITHHOLDING}. Gossip does not call this method; the delivery from
   * orderers does.
   *
   * <p>Not promised: that the block belongs to {@code channel}, if the same orderers serve several
   * channels.
   */
  default BlockVerdict verifyHeader(ChannelId channel, long claimedNumber, Bytes header) {
    DefaultMethodProbe.signalIfProbe(channel);
    return new BlockVerdict.Refused("the crypto adapter does not implement verifyHeader");
  }

  /**
   * Verifies a block whose header is already trusted, because a later block contains the header's
   * hash. This method checks that the block belongs to {@code channel}, has the claimed number, and
   * contains the data that its header describes. It does not check the signatures, so it accepts a
   * genesis block, and blocks from orderers that the channel has since removed.
   *
   * <p>The default implementation calls {@link #verifyBlock}. That is safe, but a node can then
   * backfill only the blocks that its current configuration accepts, and it logs a warning at
   * startup.
   */
  default BlockVerdict verifyContent(ChannelId channel, long claimedNumber, Bytes block) {
    DefaultMethodProbe.signalIfProbe(channel);
    return verifyBlock(channel, claimedNumber, block);
  }

  /** Returns whether a call to {@link #verifyContent} avoids the default implementation. */
  @InternalApi
  static boolean implementsVerifyContent(BlockVerifier crypto) {
    return !DefaultMethodProbe.reachesDefault(
        () -> crypto.verifyContent(DefaultMethodProbe.CHANNEL, 0, DefaultMethodProbe.BLOCK));
  }

  /**
   * Returns the height that the ledger must reach to contain the configuration that a block claims
   * to depend on. A block that is rejected while the ledger is below this height is reported as
   * having arrived early rather than as invalid. The block is rejected either way, so the default
   * implementation does not disable any security check.
   *
   * @return the height as an unsigned value, or 0 if no configuration would make the block valid or
   *     if this service cannot tell
   */
  default long verifiableFrom(ChannelId channel, long claimedNumber, Bytes block) {
    return 0;
  }
}
