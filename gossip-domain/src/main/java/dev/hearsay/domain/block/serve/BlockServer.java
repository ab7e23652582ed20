// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.serve;

import dev.hearsay.domain.block.state.BlockStore;
import dev.hearsay.domain.block.transfer.StateTransfer;
import dev.hearsay.domain.compression.BlockCompression;
import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.id.BlockId;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.parts.BlockParts;
import dev.hearsay.domain.parts.PartPeers;
import dev.hearsay.domain.time.Now;
import java.util.List;
import java.util.Optional;

/**
 * Passes a channel's requests for blocks to the {@link StateTransferResponder}, which reads and
 * compresses the blocks outside the node loop.
 */
public record BlockServer(
    ChannelId channel,
    BlockStore store,
    BlockParts parts,
    PartPeers peers,
    Messenger messenger,
    StateTransferResponder responder) {

  /** Answers a request for a range of blocks. */
  public void answerRange(ConnectionInfo from, long nonce, RemoteStateRequest range, Now now) {
    answer(
        from,
        new RangeReader.Format(
            nonce,
            /* isPull= */ false,
            BlockCompression.isPermittedBy(nonce) && responder.compression().isEnabled()),
        StateTransfer.numbersOf(range),
        now);
  }

  /** Answers a pull request, or returns false if its blocks can be sent from memory as they are. */
  public boolean answerPull(ConnectionInfo from, long nonce, List<Long> numbers, Now now) {
    boolean compresses =
        responder.compression().isEnabled()
            && numbers.stream()
                .anyMatch(number -> store.sizeOf(number) >= BlockCompression.MIN_BYTES)
            && peers.acceptsCompression(from.peer().pkiId());
    // Blocks in memory do not wait for a reader, which may be stuck on a ledger.
    if (!(compresses && responder.hasReaderFor(from.peer().pkiId(), channel, now))
        && numbers.stream().allMatch(number -> store.get(number).isPresent())) {
      return false;
    }
    answer(from, new RangeReader.Format(nonce, /* isPull= */ true, compresses), numbers, now);
    return true;
  }

  /**
   * Truncates the request at the first block that is already being sent to the peer. There is no
   * response if no blocks remain.
   */
  private void answer(ConnectionInfo from, RangeReader.Format format, List<Long> numbers, Now now) {
    responder.answer(
        from,
        channel,
        now,
        () -> {
          List<Long> unsent =
              numbers.stream()
                  .takeWhile(number -> !isSending(from.peer().pkiId(), number))
                  .toList();
          return unsent.isEmpty() && !numbers.isEmpty()
              ? Optional.empty()
              : Optional.of(
                  new RangeReader.Request(from, channel, format, unsent, store.get(unsent)));
        });
  }

  /** Returns whether a block is being sent to a peer, or being read for it. */
  public boolean isSending(PkiId peer, long number) {
    BlockId block = new BlockId(number, channel);
    return messenger.isSending(peer, block)
        || parts.isSending(peer, number)
        || responder.isReading(peer, block);
  }
}
