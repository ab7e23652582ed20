// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Rejection;

/**
 * Validates identities, verifies signatures and blocks, and signs for this node. Thread-safe;
 * called outside of the node loop.
 *
 * <p>An adapter implements this interface. Code that uses it depends on the narrowest of the six
 * role interfaces that it extends.
 *
 * <p>The eight methods of Fabric's {@code MessageCryptoService} are:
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
 *   <li>{@code VerifyBlockAttestation}: {@link #verifyHeader}
 * </ul>
 *
 * <p>Some methods have a default that omits a {@link SecurityCheck}. A node logs a warning for each
 * missing check at startup.
 *
 * <p>Not promised: constant time, and equal signatures for equal bytes.
 */
public interface MessageCryptoService
    extends SigningService,
        IdentityValidator,
        ChannelAuthorizer,
        BlockVerifier,
        BlockHasher,
        HistoricalVerifier {

  /**
   * A signature, which need not be valid.
   *
   * @param signer who is said to have signed
   * @param data what was signed
   * @param signature the signature
   */
  record SignedData(PeerIdentity signer, Bytes data, Bytes signature) {}

  /**
   * The hashes that link a block with its neighbors.
   *
   * @param hash the hash of this block, which the next one contains; empty if nothing is known
   * @param previousHash what this block contains as the hash of the previous one
   */
  record BlockLink(Bytes hash, Bytes previousHash) {

    /** The link of a block whose hashes are not known. */
    public static final BlockLink UNKNOWN = new BlockLink(Bytes.EMPTY, Bytes.EMPTY);

    private static final Bytes ZEROS = Bytes.wrap(new byte[32]);

    /** Copies the hashes, so that they do not keep the block in memory. */
    public BlockLink {
      hash = hash.compact();
      previousHash = previousHash.compact();
    }

    /** Whether the hashes are known. */
    public boolean isKnown() {
      return !hash.isEmpty();
    }

    /**
     * Whether the block has zeros in place of the hash of the previous one. Block 1 may have them,
     * although there is a genesis block.
     */
    public boolean hasZerosAsPrevious() {
      return previousHash.equals(ZEROS);
    }
  }

  /** The result of validating an identity. */
  sealed interface IdentityVerdict {
    /** A trusted organization issued the identity. */
    record Valid(ValidatedIdentity identity) implements IdentityVerdict {}

    /**
     * The identity is invalid.
     *
     * @param reason the kind of rejection
     * @param detail one line for a log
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
     * @param detail one line for a log: which check failed
     */
    record Refused(String detail) implements BlockVerdict {}
  }
}
