// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.fetch;

import dev.hearsay.application.base.ReorderBuffer.Item;
import dev.hearsay.application.follower.Follower;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.MessageCryptoService;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/** Passes fetched blocks to a follower as its next blocks. Confined to the follower's loop. */
public final class NextBlocks implements FetchTarget {
  private final Follower follower;
  private final FetchedBlockVerifier verifier;
  private final BooleanSupplier isNeeded;

  /** Creates a target that asks for blocks while {@code isNeeded} returns true. */
  public NextBlocks(
      ChannelId channel, MessageCryptoService crypto, Follower follower, BooleanSupplier isNeeded) {
    this.follower = follower;
    this.verifier = new FetchedBlockVerifier(channel, crypto, follower);
    this.isNeeded = isNeeded;
  }

  @Override
  public boolean prepare() {
    return next().isPresent() && isNeeded.getAsBoolean();
  }

  @Override
  public OptionalLong next() {
    return follower.isWaitingForNode() || follower.hasNext()
        ? OptionalLong.empty()
        : OptionalLong.of(follower.height());
  }

  @Override
  public BlockRange range(long count) {
    return new BlockRange(follower.height(), follower.height() + count);
  }

  @Override
  public Verdict accept(long number, Bytes block, String source) {
    Optional<String> problem = verifier.problemWith(number, block);
    if (problem.isPresent()) {
      return new Verdict.Rejected(Rejection.BAD_BLOCK, problem.get());
    }
    follower.add(new Item(number, block));
    follower.forceSoon();
    return new Verdict.Stored();
  }

  @Override
  public Duration finished(BatchResult result) {
    return Duration.ZERO;
  }
}
