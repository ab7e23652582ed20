// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.fetch;

import dev.hearsay.application.follower.Follower;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import java.util.Optional;

/** Verifies the blocks that a node fetches outside of gossip, from orderers or from peers. */
public final class FetchedBlockVerifier {

  private final ChannelId channel;
  private final MessageCryptoService crypto;
  private final Follower ledger;

  /** The number of the block after the last valid block, whose hash is {@code lastHash}. */
  private long next;

  private Bytes lastHash = Bytes.EMPTY;

  /** Creates a verifier for the next blocks of a ledger. */
  public FetchedBlockVerifier(ChannelId channel, MessageCryptoService crypto, Follower ledger) {
    this.channel = channel;
    this.crypto = crypto;
    this.ledger = ledger;
  }

  /** Returns the reason why a block is not the ledger's next block, or empty if it is. */
  public Optional<String> problemWith(long number, Bytes block) {
    BlockLink link = crypto.linkOf(block);
    if (!continuesLedger(number, link)) {
      return Optional.of(
          "block %s does not extend the ledger: its previous hash does not match"
              .formatted(Long.toUnsignedString(number)));
    }
    if (crypto.verifyBlock(channel, number, block) instanceof BlockVerdict.Refused(var detail)) {
      return Optional.of("block %s: %s".formatted(Long.toUnsignedString(number), detail));
    }
    next = number + 1;
    lastHash = link.hash();
    return Optional.empty();
  }

  /** Returns whether a block's previous hash does not match the ledger. */
  public boolean hasWrongPreviousHash(long number, Bytes block) {
    return !continuesLedger(number, crypto.linkOf(block));
  }

  /**
   * Returns whether the header is signed by the orderers and extends the ledger's hash chain. An
   * orderer may send the whole block instead, which a crypto adapter need not accept as a header.
   */
  public boolean isHeaderOfNext(long number, Bytes header) {
    return continuesLedger(number, crypto.linkOf(header))
        && (LedgerCrypto.of(crypto).verifyHeader(channel, number, header)
                instanceof BlockVerdict.Valid
            || crypto.verifyBlock(channel, number, header) instanceof BlockVerdict.Valid);
  }

  /** Falls back to {@code lastHash}, because not every ledger tracks the hash of its last block. */
  private boolean continuesLedger(long number, BlockLink link) {
    Bytes known = ledger.lastHash();
    return link.follows(number, known.isEmpty() && number == next ? lastHash : known);
  }
}
