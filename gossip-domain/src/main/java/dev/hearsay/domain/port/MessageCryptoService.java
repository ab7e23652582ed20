// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.policy.Peers;
import dev.hearsay.domain.policy.Signers;
import java.util.List;
import java.util.Optional;

/**
 * Validates identities, verifies signatures and blocks, and signs for this node. Thread-safe;
 * called outside of the node loop.
 *
 * <p>Not promised: constant time, and equal signatures for equal bytes.
 */
public interface MessageCryptoService {

  /** The identity of this node. It is valid at start. */
  ValidatedIdentity self();

  /**
   * Computes the PKI-ID of an identity without validating it; empty if the bytes are not an
   * identity.
   */
  Optional<PkiId> pkiIdOf(PeerIdentity identity);

  /**
   * Checks that a trusted organization issued an identity. Expiry is not checked here: compare
   * {@link ValidatedIdentity#expiresAt()}.
   */
  IdentityVerdict validate(PeerIdentity identity);

  /**
   * Signs with this node's key. The node cannot cancel this call, so an implementation that waits
   * for a device or the network needs its own deadline of a few seconds.
   *
   * @throws SigningException if the key cannot be used, for example because an HSM does not respond
   */
  Bytes sign(Bytes message);

  /** Whether {@code signature} is a signature of {@code author} over {@code message}. */
  boolean verify(ValidatedIdentity author, Bytes signature, Bytes message);

  /**
   * Whether {@code signature} over {@code message} satisfies the readers policy of a channel. False
   * for an unknown channel.
   */
  boolean verifyByChannel(ChannelId channel, PeerIdentity author, Bytes signature, Bytes message);

  /**
   * Whether a peer satisfies the readers policy of a channel, by the handshake of its link. False
   * for an unknown channel.
   */
  default boolean isReader(ChannelId channel, ConnectionInfo peer) {
    return verifyByChannel(
        channel, peer.peer().identity(), peer.proof().signature(), peer.proof().payload());
  }

  /**
   * How the policies of a channel see one of its members. Crypto that knows no roles and units sees
   * a peer of its organization.
   *
   * @param member whom {@link #verifyByChannel} accepts in this channel
   */
  default Signers signer(ChannelId channel, ValidatedIdentity member) {
    return Peers.one(member.org(), member.identity());
  }

  /**
   * Those who signed something, as the policies of a channel see them: its valid members whose
   * signatures are right, each once, in the order in which they signed. Administrators and orderers
   * are members, too.
   *
   * @return empty if this service does not know the roles of members. Then it cannot be found out
   *     whether administrators agreed to a new configuration, and the orderers' word counts
   */
  default Optional<Signers> signers(ChannelId channel, List<SignedData> signatures) {
    return Optional.empty();
  }

  /**
   * A signature, which need not be valid.
   *
   * @param signer who is said to have signed
   * @param data what was signed
   * @param signature the signature
   */
  record SignedData(PeerIdentity signer, Bytes data, Bytes signature) {}

  /**
   * Verifies that a block belongs to {@code channel}, has the claimed number, and is signed as the
   * channel's policy requires.
   */
  BlockVerdict verifyBlock(ChannelId channel, long claimedNumber, Bytes block);

  /**
   * The ledger height from which on a block can be verified: the configuration that it needs is
   * below, as it states itself. A refusal before does not mean that it is invalid.
   *
   * @return unsigned; 0 if no configuration makes the block valid, or if this service does not know
   */
  default long verifiableFrom(ChannelId channel, long claimedNumber, Bytes block) {
    return 0;
  }

  /**
   * Verifies older blocks of a channel by an earlier configuration than the one in force, and finds
   * the {@link #signers} of changes by it. A node needs that if it has joined with a newer
   * configuration than its ledger has reached. Each call replaces the one before, until {@link
   * #verifyPresent}. Unless this is implemented, the configuration in force decides.
   *
   * @param last the last of the older blocks, unsigned
   */
  default void verifyPast(ChannelConfig earlier, long last) {}

  /** Verifies all blocks of a channel by the configuration in force. */
  default void verifyPresent(ChannelId channel) {}

  /**
   * Verifies a block without its data, as orderers send it on request: that it has the claimed
   * number, and is signed as the channel's policy requires. Refuses all unless it is implemented.
   *
   * <p>Not promised: that it belongs to {@code channel}, if the same orderers serve several.
   */
  default BlockVerdict verifyHeader(ChannelId channel, long claimedNumber, Bytes header) {
    return new BlockVerdict.Refused("headers cannot be verified");
  }

  /**
   * What operators call a peer whose identity was validated here lately: the name in its
   * certificate. For logs; empty if nothing is known.
   */
  default Optional<String> nameOf(PkiId peer) {
    return Optional.empty();
  }

  /**
   * The hashes that link a block with its neighbours. Not called with untrusted blocks, except for
   * those of the embedder.
   *
   * @return {@link BlockLink#UNKNOWN} if the block is malformed, or if this service knows no
   *     hashes: then nobody checks whether blocks continue each other
   */
  default BlockLink linkOf(Bytes block) {
    return BlockLink.UNKNOWN;
  }

  /**
   * The hashes that link a block with its neighbours.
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
