// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.trust;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.msgstore.FairShares;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.RateLimiter;
import java.util.function.Supplier;

/**
 * The verification queue for blocks. Blocks are large, so the queue is limited by bytes as well as
 * by count. Requested blocks are not rate-limited.
 *
 * <p>An encoded block counts with its declared size, and is decoded as part of its check.
 */
public class BlockVerificationQueue extends VerificationQueue<BlockCheck, VerifiedBlock> {

  private static final int MAX_CHECKS = 4_096;

  /**
   * The number of concurrent checks that are shared among all peers. The remaining capacity is
   * reserved for peers that have no check running, so that each of them can still have one block
   * checked.
   */
  static final int MAX_SHARED_CHECKS = MAX_CHECKS / 2;

  /**
   * The maximum size of a small block. For small blocks, signature verification accounts for almost
   * the entire cost of a check.
   */
  private static final int SMALL_BLOCK_BYTES = 32 * 1024;

  private final MessageVerifier verifier;
  private final Offload<Completed<VerifiedBlock>> offload;

  /**
   * The offload lane for one peer's blocks. Blocks have their own lanes, so that a peer's
   * heartbeats do not wait behind its blocks.
   */
  private record BlocksFrom(PkiId peer) {}

  /**
   * Creates an empty queue.
   *
   * @param pushLimiter the limit on how many blocks a peer may push
   * @param maxSharedBytes the byte budget for blocks, shared among peers. A block from a peer that
   *     has no check running is accepted until twice the budget is in use
   */
  public BlockVerificationQueue(
      MessageVerifier verifier,
      Offload<Completed<VerifiedBlock>> offload,
      GossipMetrics metrics,
      RateLimiter<PkiId> pushLimiter,
      long maxSharedBytes) {
    super(
        "running block checks",
        MAX_CHECKS,
        2 * maxSharedBytes,
        new FairShares<>(MAX_SHARED_CHECKS, maxSharedBytes),
        pushLimiter,
        metrics);
    this.verifier = verifier;
    this.offload = offload;
  }

  @Override
  int submit(Key key, BlockCheck check, PkiId from, Now now) {
    BlocksFrom lane = new BlocksFrom(from);
    Supplier<Completed<VerifiedBlock>> job = () -> new Completed<>(key, run(check), 1);
    if (check.weight() <= SMALL_BLOCK_BYTES) {
      offload.submitShort(lane, job);
    } else {
      offload.submit(lane, job);
    }
    return 1;
  }

  private VerificationResult<VerifiedBlock> run(BlockCheck check) {
    if (!check.isEncoded()) {
      return verifier.verify(check);
    }
    return check
        .decoded()
        .map(verifier::verify)
        .orElseGet(() ->
            new VerificationResult.Failed<>(
                Rejection.BAD_BLOCK, "it does not decompress to the declared block and size"));
  }

  /**
   * Always returns false, because the channel's new configuration may accept a block that the
   * previous one rejected.
   */
  @Override
  boolean isValidAfterTrustChange(VerificationResult<VerifiedBlock> result) {
    return false;
  }

  @Override
  boolean dependsOn(BlockCheck check, ChannelId channel) {
    return check.channel().equals(channel);
  }

  @Override
  BlockCheck recheckFor(BlockCheck check) {
    return check;
  }
}
