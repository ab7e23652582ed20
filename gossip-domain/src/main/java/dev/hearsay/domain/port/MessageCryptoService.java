// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Rejection;
import java.util.Optional;

/**
 * The service that validates identities, verifies signatures and blocks, and signs on behalf of
 * this node. Implementations must be thread-safe, and are mostly called outside the node loop.
 * However, an idle node loop verifies blocks of up to 32 KiB itself, so {@link #verifyBlock} and
 * {@link #linkOf} should not wait for a disk or the network.
 *
 * <p>This interface is enough for the gossip service. An adapter for a full node implements {@link
 * StrictCryptoService}, and a wrapper can extend {@link ForwardingCryptoService}. Callers depend on
 * the narrowest of the role interfaces that this interface extends.
 *
 * <p>The eight methods of Fabric's {@code MessageCryptoService} map to this interface as follows:
 *
 * <ul>
 *   <li>{@code Sign}: {@link #sign}
 *   <li>{@code GetPKIidOfCert}: {@link #pkiIdOf}
 *   <li>{@code ValidateIdentity}: {@link #validate}
 *   <li>{@code Expiration}: {@link ValidatedIdentity#expiresAt()} in the result of {@link
 *       #validate}
 *   <li>{@code Verify}: {@link #verify}
 *   <li>{@code VerifyByChannel}: {@link #verifyByChannel}
 *   <li>{@code VerifyBlock}: {@link #verifyBlock}
 *   <li>{@code VerifyBlockAttestation}: {@link LedgerCrypto#verifyHeader}
 * </ul>
 *
 * <p>Not promised: constant-time execution, or that signing the same bytes twice produces the same
 * signature.
 */
public interface MessageCryptoService
    extends SigningService, IdentityValidator, ChannelAuthorizer, BlockVerifier {

  /**
   * Returns the hashes that link a block to its neighbors. A node rejects a block that does not
   * continue the chain.
   *
   * @param block a block, with or without its data; it may not have been verified
   * @return the hashes, or {@link BlockLink#UNKNOWN} if the block is malformed
   */
  BlockLink linkOf(Bytes block);

  /**
   * Returns the height that the ledger must reach to contain the configuration that a block claims
   * to depend on. A block that is rejected while the ledger is below this height is reported as
   * having arrived early rather than as invalid. The block is rejected either way.
   *
   * @return the height as an unsigned value, or 0 if no configuration would make the block valid or
   *     if this service cannot tell
   */
  default long verifiableFrom(ChannelId channel, long claimedNumber, Bytes block) {
    return 0;
  }

  /**
   * Returns the checks that a full node needs, or empty if this adapter is only for the gossip
   * service.
   */
  Optional<LedgerCrypto> ledgerCrypto();

  /**
   * Data with a signature that is not necessarily valid.
   *
   * @param signer the claimed signer
   * @param data the signed data
   * @param signature the signature
   */
  record SignedData(PeerIdentity signer, Bytes data, Bytes signature) {}

  /**
   * The hashes that link a block to its neighbors.
   *
   * @param hash the hash of this block, which the next block contains; empty if the hashes are
   *     unknown
   * @param previousHash the hash of the previous block, as recorded in this block
   */
  record BlockLink(Bytes hash, Bytes previousHash) {

    /** The value that is used for a block whose hashes are not known. */
    public static final BlockLink UNKNOWN = new BlockLink(Bytes.EMPTY, Bytes.EMPTY);

    private static final Bytes ZEROS = Bytes.wrap(new byte[32]);

    /** Copies the hashes, so that they do not keep the block in memory. */
    public BlockLink {
      hash = hash.compact();
      previousHash = previousHash.compact();
    }

    /** Returns whether the hashes are known. */
    public boolean isKnown() {
      return !hash.isEmpty();
    }

    /**
     * Returns whether the hash that this block records for its predecessor is all zeros. This is
     * allowed in block 1, even though a genesis block precedes it.
     */
    public boolean hasZerosAsPrevious() {
      return previousHash.equals(ZEROS);
    }

    /**
     * Returns whether this block may follow the block with the given hash. This is the rule of the
     * hash chain. It holds trivially if either hash is unknown.
     *
     * @param number the number of this block, unsigned
     * @param predecessor the hash of the previous block, or empty if it is unknown
     */
    @InternalApi
    public boolean follows(long number, Bytes predecessor) {
      return !isKnown()
          || predecessor.isEmpty()
          || previousHash.equals(predecessor)
          || (number == 1 && hasZerosAsPrevious());
    }
  }

  /** The result of validating an identity. */
  sealed interface IdentityVerdict {
    /** The identity was issued by a trusted organization. */
    record Valid(ValidatedIdentity identity) implements IdentityVerdict {}

    /**
     * The identity is invalid.
     *
     * @param reason the kind of rejection
     * @param detail a one-line description for the log
     */
    record Refused(Rejection reason, String detail) implements IdentityVerdict {}
  }

  /** The result of verifying a block. */
  sealed interface BlockVerdict {
    /** The block is valid. */
    record Valid() implements BlockVerdict {}

    /**
     * The block is invalid.
     *
     * @param detail a one-line description of the failed check, for the log
     */
    record Refused(String detail) implements BlockVerdict {}
  }
}
