// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.serve;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.Randomness;
import java.security.MessageDigest;

/**
 * The wire format with which a writer learns which block a peer has stored. It is a range request
 * for one block with a special nonce, and the response has the block's digest instead of the block.
 */
public final class BlockDigests {

  /** The upper half of the nonce: a zero, and "HSD" in ASCII. */
  private static final long MAGIC = 0x00485344;

  private BlockDigests() {}

  /** Returns a nonce that asks for a digest. */
  public static long newNonce(Randomness randomness) {
    return (MAGIC << Integer.SIZE) | (randomness.nextLong() >>> Integer.SIZE);
  }

  /** Returns whether the nonce of a range request or response is that of a digest. */
  public static boolean isMarkedBy(long nonce) {
    return nonce >>> Integer.SIZE == MAGIC;
  }

  /** Returns a block's hash, or the SHA-256 of its bytes if the crypto adapter has no hashes. */
  public static Bytes of(Bytes block, MessageCryptoService crypto) {
    BlockLink link = crypto.linkOf(block);
    if (link.isKnown()) {
      return link.hash();
    }
    MessageDigest digest = Sha256.digest();
    digest.update(block.asByteBuffer());
    return Bytes.wrap(digest.digest());
  }
}
