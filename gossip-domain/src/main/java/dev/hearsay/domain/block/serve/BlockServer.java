// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.serve;

import dev.hearsay.domain.block.state.BlockContext;
import dev.hearsay.domain.block.state.BlockStore;
import dev.hearsay.domain.block.state.DeliveredBlocks;
import dev.hearsay.domain.block.transfer.StateTransfer;
import dev.hearsay.domain.id.BlockId;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.BlockEncoding;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.time.Now;
import java.util.List;
import java.util.Optional;

/**
 * Passes a channel's requests for blocks to the {@link StateTransferResponder}, which reads and
 * encodes the blocks outside the node loop.
 */
public record BlockServer(BlockContext context, StateTransferResponder responder) {

  /**
   * Answers a request for a range of blocks. Another organization gets only committed blocks, as it
   * does from a Fabric peer. No peer gets a block above an update that this node has not judged. A
   * peer's verdict is not needed, because the Readers policy is evaluated for each request.
   */
  public void answerRange(
      ConnectionInfo from, boolean isFromOwnOrg, long nonce, RemoteStateRequest range, Now now) {
    BlockEncoding encoding = context.extension().encodingForRange(nonce);
    List<Long> numbers =
        StateTransfer.numbersOf(range).stream()
            .filter(number -> isFromOwnOrg || context.delivered().isInLedger(number))
            .toList();
    answer(from, new RangeReader.Format(nonce, /* isPull= */ false, encoding), numbers, now);
  }

  /**
   * Answers a pull request, or returns false if its blocks can be sent from memory as they are.
   * Withheld blocks are left out, so that the peer asks another node. They are still offered,
   * because the peer might otherwise skip them.
   */
  public boolean answerPull(ConnectionInfo from, long nonce, List<Long> requested, Now now) {
    PkiId peer = from.peer().pkiId();
    List<Long> numbers =
        requested.stream()
            .filter(number -> !context.peers().clearance().isWithheld(peer, number))
            .toList();
    BlockStore store = context.store();
    int largest = numbers.stream().mapToInt(store::sizeOf).max().orElse(0);
    BlockEncoding encoding = context.extension().encodingForPull(peer, largest);
    boolean encodes = !encoding.equals(BlockEncoding.NONE);
    // Blocks in memory do not wait for a reader, which may be stuck on a ledger.
    if (!(encodes && responder.hasReaderFor(peer, context.channel(), now))
        && numbers.size() == requested.size()
        && numbers.stream().allMatch(number -> store.get(number).isPresent())) {
      return false;
    }
    answer(from, new RangeReader.Format(nonce, /* isPull= */ true, encoding), numbers, now);
    return true;
  }

  /**
   * Truncates the request at the first block that is not shared, or is already being sent to the
   * peer. Blocks can arrive while the request is queued, so this happens when it is dequeued. There
   * is no response if no blocks remain, because an empty one would deny a block that may follow in
   * a moment.
   */
  private void answer(ConnectionInfo from, RangeReader.Format format, List<Long> numbers, Now now) {
    ChannelId channel = context.channel();
    responder.answer(
        from,
        channel,
        now,
        () -> {
          List<Long> unsent =
              numbers.stream()
                  .takeWhile(context.delivered()::isShared)
                  .takeWhile(number -> !isSending(from.peer().pkiId(), number))
                  .toList();
          return unsent.isEmpty() && !numbers.isEmpty() && !lacksWithheld(numbers.getFirst())
              ? Optional.empty()
              : Optional.of(
                  new RangeReader.Request(
                      from, channel, format, unsent, context.store().get(unsent)));
        });
  }

  private boolean lacksWithheld(long number) {
    DeliveredBlocks blocks = context.delivered();
    return !blocks.isShared(number)
        && !blocks.isInLedger(number)
        && !context.store().contains(number);
  }

  /** Returns whether a block is being sent to a peer, or being read for it. */
  public boolean isSending(PkiId peer, long number) {
    BlockId block = new BlockId(number, context.channel());
    return context.services().messenger().isSending(peer, block)
        || context.extension().carrier().isSending(peer, number)
        || responder.isReading(peer, block);
  }
}
