// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import java.util.List;
import java.util.Optional;

/**
 * The checks that only a node with a ledger needs: for configuration updates, old blocks, orderers
 * and private data. A full node does not start without this port, and a followed channel then
 * leaves its updates to the application. A node gets the port from {@link
 * MessageCryptoService#ledgerCrypto}, so both must use the same channel configurations.
 * Implementations must be thread-safe.
 *
 * <p>Not promised: constant-time execution.
 */
public interface LedgerCrypto {

  /**
   * Returns the port of a service.
   *
   * @throws IllegalArgumentException if the service has none
   */
  static LedgerCrypto of(MessageCryptoService crypto) {
    return crypto
        .ledgerCrypto()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the crypto adapter has no LedgerCrypto, so it cannot check the signers of"
                    + " configuration updates; implement StrictCryptoService, or forward"
                    + " ledgerCrypto() if the adapter is a wrapper"));
  }

  /**
   * Returns a channel member with its roles, for the policy of a private data collection.
   *
   * @param member an identity that {@link MessageCryptoService#verifyByChannel} accepts in this
   *     channel
   */
  Signers signer(ChannelId channel, ValidatedIdentity member);

  /**
   * Returns the signers that are valid channel members and whose signatures are correct, together
   * with their roles. Each signer appears once, in signing order. Administrators and orderers also
   * count as members. An unknown channel has no members.
   *
   * @return the signers, of which there may be none; or empty if this adapter cannot tell, in which
   *     case the channel stops at its next configuration update
   */
  Optional<Signers> signers(ChannelId channel, List<SignedData> signatures);

  /**
   * Works like {@link #signers}, but under a configuration that need not be in effect. An
   * application needs this to validate an update that the node has already applied. The default
   * uses the configuration in effect.
   */
  default Optional<Signers> signersUnder(ChannelConfig config, List<SignedData> signatures) {
    return signers(config.channel(), signatures);
  }

  /**
   * Verifies a header-only block, that is, a block without its data. Orderers send such blocks on
   * request, which shows whether another orderer is withholding blocks. This method checks that the
   * block has the claimed number and is signed as the channel's policy requires.
   *
   * <p>Not promised: that the block belongs to {@code channel}, if the same orderers serve several
   * channels.
   */
  BlockVerdict verifyHeader(ChannelId channel, long claimedNumber, Bytes header);

  /**
   * Verifies a block whose header is already trusted, because a later block contains the header's
   * hash. This method checks that the block belongs to {@code channel}, has the claimed number, and
   * contains the data that its header describes. It does not check the signatures, so it accepts a
   * genesis block, and blocks from orderers that the channel has since removed.
   */
  BlockVerdict verifyContent(ChannelId channel, long claimedNumber, Bytes block);

  /**
   * Uses an earlier configuration to verify the channel's older blocks and to find the {@link
   * #signers} of configuration updates. A node needs this if it joins with a configuration block
   * that its ledger has not reached yet. Each call replaces the configuration set by the previous
   * call, and applies until {@link #verifyPresent} is called.
   *
   * @param last the unsigned number of the last block to verify with the earlier configuration
   */
  void verifyPast(ChannelConfig earlier, long last);

  /** Switches back to verifying all of a channel's blocks with its current configuration. */
  void verifyPresent(ChannelId channel);

  /**
   * Returns a verifier for the blocks that were created under a configuration, without affecting
   * any other verification. A node uses it to check the signatures of backfilled blocks.
   *
   * @return the verifier, or empty if this adapter has none, in which case the node serves no
   *     backfilled blocks
   * @throws IllegalArgumentException if the configuration cannot be used
   */
  Optional<BlockVerifier> verifierOf(ChannelConfig config);
}
