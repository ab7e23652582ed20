// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.policy.Signers;
import java.util.List;
import java.util.Optional;

/**
 * The interface for new crypto adapters: a {@link MessageCryptoService} without the default methods
 * that disable a {@link SecurityCheck}. An adapter that omits one of these methods does not
 * compile. To wrap an adapter, extend {@link ForwardingCryptoService} instead, because a wrapper
 * must also forward the remaining default methods.
 *
 * <p>Not promised: that an implemented method is correct. Extend {@code CryptoContract} to test
 * that.
 *
 * <p>Three methods are optional. Without {@link #verifyContent}, the node cannot backfill the
 * genesis block and the blocks of former orderers. Without {@link #verifiableFrom}, a block that
 * needs a newer configuration is reported as invalid. {@link #nameOf} provides peer names for the
 * log.
 */
public interface StrictCryptoService extends MessageCryptoService {

  /**
   * Returns the channel members whose signatures are correct, once each and in signing order. If
   * there are none, return an empty set of signers, because an empty {@code Optional} disables
   * {@link SecurityCheck#ADMIN_SIGNATURES}.
   */
  @Override
  Optional<Signers> signers(ChannelId channel, List<SignedData> signatures);

  /** Returns a channel member with its roles, for {@link SecurityCheck#MEMBER_ROLES}. */
  @Override
  Signers signer(ChannelId channel, ValidatedIdentity member);

  /**
   * Returns the hashes that link a block to its neighbors, for {@link SecurityCheck#HASH_CHAIN}.
   */
  @Override
  BlockLink linkOf(Bytes block);

  /**
   * Verifies older blocks and configuration updates with an earlier configuration until {@link
   * #verifyPresent} is called, for {@link SecurityCheck#HISTORICAL_CONFIGURATION}.
   */
  @Override
  void verifyPast(ChannelConfig earlier, long last);

  @Override
  void verifyPresent(ChannelId channel);

  /**
   * Verifies the number and signatures of a header-only block, for {@link
   * SecurityCheck#BLOCK_WITHHOLDING}.
   */
  @Override
  BlockVerdict verifyHeader(ChannelId channel, long claimedNumber, Bytes header);

  /**
   * Returns an independent verifier for the blocks that were created under a configuration. An
   * empty result disables {@link SecurityCheck#BACKFILL_SIGNATURES}.
   *
   * @throws IllegalArgumentException if the configuration cannot be used
   */
  @Override
  Optional<BlockVerifier> verifierOf(ChannelConfig config);
}
