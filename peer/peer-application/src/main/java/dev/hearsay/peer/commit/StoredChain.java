// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.commit;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import java.io.UncheckedIOException;

/** Detects a join block that belongs to a different chain than the stored blocks. Thread-safe. */
record StoredChain(Ledger ledger, MessageCryptoService crypto) {

  /**
   * Compares a join block with the stored block that has its number, and with both neighbors.
   *
   * @throws ForeignChainException if they contradict each other
   */
  void requireSameChain(JoinBlock start, long number, BlockLink link) {
    BlockLink same = storedLink(number);
    if (same.isKnown() && !same.equals(link)) {
      throw new ForeignChainException(start, ledger, number, "does not match");
    }
    if (!storedLink(number + 1).follows(number + 1, link.hash())) {
      throw new ForeignChainException(start, ledger, number + 1, "does not follow");
    }
    if (number != 0 && !link.follows(number, storedLink(number - 1).hash())) {
      throw new ForeignChainException(start, ledger, number - 1, "does not precede");
    }
  }

  /** Within one chain, a later configuration block has a higher sequence number. */
  void requireSameOrder(JoinBlock start, long joinNumber, long number, ChannelConfig stored) {
    int bySequence = Long.compareUnsigned(stored.sequence(), start.config().sequence());
    if (Integer.signum(Long.compareUnsigned(number, joinNumber)) != Integer.signum(bySequence)) {
      throw new ForeignChainException(
          start, ledger, number, "has a configuration that does not fit");
    }
  }

  private BlockLink storedLink(long number) {
    try {
      return ledger.read(number).map(crypto::linkOf).orElse(BlockLink.UNKNOWN);
    } catch (UncheckedIOException damaged) {
      return BlockLink.UNKNOWN;
    }
  }
}
