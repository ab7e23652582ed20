// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.benchmarks;

import dev.hearsay.domain.block.BlockMemory;
import dev.hearsay.domain.block.BlockPeers;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.block.accept.ChannelBlocks;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.parts.PartPeers;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.RateLimiter;
import dev.hearsay.domain.trust.BlockVerificationQueue;
import dev.hearsay.domain.trust.MessageVerifier;
import dev.hearsay.domain.trust.VerificationQueue.Completed;
import dev.hearsay.domain.trust.VerificationResult;
import dev.hearsay.domain.trust.VerifiedBlock;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Measures the cost of receiving a duplicate of a 1 KiB block that has already been delivered or is
 * being verified.
 */
public class DuplicateBlockBenchmark extends Microbenchmark {

  private static final Now NOW = BenchmarkData.now(1);
  private static final ValidatedIdentity PEER = BenchmarkData.peer(1);
  private static final int BLOCK_BYTES = 1_024;

  @Param({"100", "10000"})
  private int delivered;

  private final LastEvent events = new LastEvent();
  private final TrustingCrypto crypto = new TrustingCrypto(BenchmarkData.peer(0));
  private final Deque<Supplier<? extends Completed<VerifiedBlock>>> jobs = new ArrayDeque<>();
  private final BlockVerificationQueue verifications =
      new BlockVerificationQueue(
          new MessageVerifier(crypto, BenchmarkData.CODEC),
          BenchmarkData.COMPRESSION,
          (lane, job) -> jobs.add(job),
          events,
          RateLimiter.perSecond(1_000_000, 1_000_000, 1_000),
          Long.MAX_VALUE);
  private ChannelBlocks blocks;
  private ReceivedMessage known;
  private ReceivedMessage beingChecked;
  private int checksNeeded;

  /** An empty set of peers, so no blocks are ever requested. */
  private static final class NoPeers implements BlockPeers, PartPeers {
    @Override
    public List<Reachable> ofOwnOrg() {
      return List.of();
    }

    @Override
    public List<Reachable> ofOwnOrgAbove(long height) {
      return List.of();
    }

    @Override
    public List<Reachable> ofOtherOrgsAbove(long height) {
      return List.of();
    }

    @Override
    public long heightClaimedBy(PkiId peer) {
      return 0;
    }

    @Override
    public boolean acceptsCompression(PkiId member) {
      return false;
    }

    @Override
    public PkiId self() {
      return PkiId.NONE;
    }

    @Override
    public List<Reachable> members() {
      return List.of();
    }

    @Override
    public boolean acceptLargeParts() {
      return false;
    }

    @Override
    public void sign(
        GossipMessage draft,
        BiConsumer<SignedMessage, Now> onSigned,
        BiConsumer<String, Now> onFailed) {}

    @Override
    public void verify(
        SignedMessage message,
        PkiId author,
        PkiId from,
        Now now,
        BiConsumer<VerificationResult<VerifiedMessage>, Now> callback) {}
  }

  @Setup
  public void deliver() {
    blocks = newBlocks();
    for (int number = 0; number < delivered; number++) {
      blocks.receivePushed(copyOf(number), NOW);
      answer();
    }
    blocks.receivePushed(copyOf(delivered), NOW);
    known = copyOf(delivered / 2);
    beingChecked = copyOf(delivered);
    checksNeeded = crypto.checks();
  }

  private ChannelBlocks newBlocks() {
    return new ChannelBlocks(
        BenchmarkData.CHANNEL,
        BlockSettings.defaults(),
        BenchmarkData.services(events),
        new NoPeers(),
        new NoPeers(),
        verifications,
        BenchmarkData.idleResponder(crypto),
        new BlockMemory(BlockSettings.Checks.defaults()),
        (event, now) -> {});
  }

  private static ReceivedMessage copyOf(long number) {
    SignedMessage message = BenchmarkData.unsigned(BenchmarkData.block(number, BLOCK_BYTES));
    return BenchmarkData.received(BenchmarkData.copy(message), PEER);
  }

  private void answer() {
    verifications.complete(jobs.remove().get(), NOW);
  }

  @TearDown
  public void nothingWasCheckedAgain() {
    if (jobs.size() != 1 || crypto.checks() != checksNeeded) {
      throw new IllegalStateException(jobs.size() + " checks of duplicates were asked for");
    }
  }

  @Benchmark
  public void deliveredBlock() {
    blocks.receivePushed(known, NOW);
  }

  /**
   * Measures the cost of receiving a duplicate, including decoding it. A real node decodes messages
   * on a transport thread.
   */
  @Benchmark
  public void decodedDeliveredBlock() {
    blocks.receivePushed(
        BenchmarkData.received(BenchmarkData.decode(known.signed().envelope()), PEER), NOW);
  }

  @Benchmark
  public void blockInVerification() {
    blocks.receivePushed(beingChecked, NOW);
  }
}
