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

/** Passes fetched blocks to a follower as its next blocks. Confined to the follower's loop. */
public abstract class NextBlocks implements FetchTarget {
  private final Follower follower;
  private final FetchedBlockVerifier verifier;

  protected NextBlocks(ChannelId channel, MessageCryptoService crypto, Follower follower) {
    this.follower = follower;
    this.verifier = new FetchedBlockVerifier(channel, crypto, follower);
  }

  /** Returns whether a block was rejected for its previous hash. */
  protected boolean isFork(long number, Bytes block) {
    return verifier.hasWrongPreviousHash(number, block);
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
