// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.extension;

import dev.hearsay.domain.block.accept.ChannelBlocks;
import dev.hearsay.domain.block.fetch.BlockFetcher;
import dev.hearsay.domain.block.state.BlockContext;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.parts.BlockParts;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.domain.time.Now;

/** Passes the blocks that have arrived in parts to the channel, which treats them as pushed. */
record AssembledBlocks(BlockContext context, ChannelBlocks.Entrance entrance, BlockFetcher fetcher)
    implements BlockParts.Owner {

  @Override
  public boolean isPast(long number) {
    return context.delivered().isPast(number);
  }

  @Override
  public boolean rejectsSize(long number, int bytes, PkiId source) {
    boolean isOversized = context.gate().oversized().rejects(source, number, bytes);
    if (isOversized) {
      report(Rejection.OVERSIZED_MESSAGE, source, number);
    }
    return isOversized;
  }

  @Override
  public boolean hasRoomFor(long number, PkiId source) {
    return (isPast(number) || context.gate().wants(number))
        && !context.pending().isBusyWith(source);
  }

  @Override
  public void assembled(SignedMessage block, PkiId source, Now now) {
    long number = BlockMessages.payloadOf(block).number();
    fetcher.assembled(number, source, now);
    entrance
        .admit(block, source, now)
        .ifPresent(reason -> {
          report(reason, source, number);
          fetcher.resume(now);
        });
  }

  @Override
  public void abandoned(Now now) {
    fetcher.resume(now);
  }

  private void report(Rejection reason, PkiId source, long number) {
    context.reports().rejected(reason, source, context.gate().notAdmitted(reason, source, number));
  }
}
