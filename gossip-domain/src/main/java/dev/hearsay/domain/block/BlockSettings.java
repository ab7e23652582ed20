// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.limit.Require;
import dev.hearsay.domain.pull.PullSettings;
import dev.hearsay.domain.time.DerivedTimeout;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Settings that control which of a channel's blocks are stored for other peers, and when missing
 * blocks are pulled.
 *
 * @param pull the pull intervals and limits
 * @param gapTimeout how long to wait for a missing block to be pushed before pulling it
 * @param store the limits on stored blocks
 * @param checks the limits on verification
 * @param rememberedNumbers the maximum number of runs to track, where a run is a sequence of
 *     consecutive delivered blocks between gaps; beyond this limit, the lowest missing blocks are
 *     skipped
 * @param isTtlSet whether the application has set the time to live of stored blocks
 */
public record BlockSettings(
    PullSettings pull,
    Duration gapTimeout,
    Store store,
    Checks checks,
    int rememberedNumbers,
    boolean isTtlSet) {

  private static final int PULL_INTERVALS_PER_TTL = 100;
  private static final int PULL_INTERVALS_UNTIL_LOST = 3;

  /**
   * Limits on the blocks that are stored for other peers.
   *
   * @param maxBytes the maximum total size of the blocks, including their envelopes; the
   *     lowest-numbered blocks are evicted first
   * @param ttl how long a block is stored
   * @param maxBlockCount the maximum distance from the highest block number, or 0 for no limit. As
   *     with Fabric's {@code maxBlockCountToStore}, up to {@code maxBlockCount + 1} blocks are
   *     stored. A missing block that is further behind is delivered but not stored
   */
  public record Store(long maxBytes, Duration ttl, int maxBlockCount) {

    /**
     * Validates the limits.
     *
     * @throws IllegalArgumentException if a value is invalid; the message identifies the value
     */
    public Store {
      Require.positive("maxBytes", maxBytes);
      Require.positive("ttl", ttl);
      Require.that(
          maxBlockCount >= 0, "maxBlockCount", maxBlockCount, "be 0 for no limit, or more");
    }

    private Store withTtl(Duration other) {
      return new Store(maxBytes, other, maxBlockCount);
    }
  }

  /**
   * Limits on the blocks that are verified concurrently.
   *
   * @param maxBlockBytes the maximum size of a block, including its envelope
   * @param maxNumbers the maximum number of distinct block numbers
   * @param maxCopies the maximum number of distinct copies with the same block number
   * @param maxBytes the maximum total size; a block that is larger than this limit is verified on
   *     its own. The memory that all channels share for verification and for the parts of large
   *     blocks is a multiple of this limit or of {@code maxBlockBytes}
   */
  public record Checks(int maxBlockBytes, int maxNumbers, int maxCopies, long maxBytes) {

    /**
     * Validates the limits.
     *
     * @throws IllegalArgumentException if a value is not positive
     */
    public Checks {
      Require.positive("maxBlockBytes", maxBlockBytes);
      Require.positive("maxNumbers", maxNumbers);
      Require.positive("maxCopies", maxCopies);
      Require.positive("maxBytes", maxBytes);
    }

    /**
     * Returns the default limits: 100 MiB per block (Fabric's message size limit), 1,024 block
     * numbers with 4 copies each, and 64 MiB in total.
     */
    public static Checks defaults() {
      return new Checks(100 * 1024 * 1024, 1_024, 4, 64L * 1024 * 1024);
    }
  }

  /**
   * Validates the settings.
   *
   * @throws IllegalArgumentException if a value is invalid; the message identifies the value
   */
  public BlockSettings {
    Require.notNegative("gapTimeout", gapTimeout);
    Require.positive("rememberedNumbers", rememberedNumbers);
  }

  /**
   * Returns the minimum time to wait for blocks that no peer has, if those blocks were published
   * before this node joined. For any other missing block, the wait equals the time to live of
   * stored blocks. Neither wait applies once the subscribers have no room for later blocks.
   */
  public Duration lossTimeout() {
    return pull.pullInterval().multipliedBy(PULL_INTERVALS_UNTIL_LOST);
  }

  /**
   * Returns the default settings: Fabric's pull intervals, 200 ms between pull rounds that start
   * ahead of schedule, 64 MiB of stored blocks with no limit on their count, and up to 100,000
   * tracked runs of delivered blocks.
   */
  public static BlockSettings defaults() {
    return new Builder().build();
  }

  /**
   * Returns a modified copy of these settings, for example {@code with(values ->
   * values.rememberedNumbers = 1_000)}. Unless it is set, the time to live of stored blocks grows
   * to 100 times a longer pull interval.
   */
  public BlockSettings with(Consumer<Builder> change) {
    Builder values = new Builder();
    values.pull = pull;
    values.gapTimeout = gapTimeout;
    values.store = store.withTtl(values.ttl.offer(store.ttl(), isTtlSet));
    values.checks = checks;
    values.rememberedNumbers = rememberedNumbers;
    change.accept(values);
    values.store =
        values.store.withTtl(values.ttl.resolve(values.store.ttl(), storeFor(values.pull).ttl()));
    return values.build();
  }

  /** Returns a copy with the given pull settings. */
  public BlockSettings withPull(PullSettings other) {
    return with(values -> values.pull = other);
  }

  /** Returns a copy of these settings with every duration divided by {@code factor}. */
  public BlockSettings faster(int factor) {
    return with(faster -> {
      faster.pull = pull.faster(factor);
      faster.gapTimeout = gapTimeout.dividedBy(factor);
      faster.store = store.withTtl(faster.ttl.offer(store.ttl().dividedBy(factor), isTtlSet));
    });
  }

  private static Store storeFor(PullSettings pull) {
    return new Store(
        64L * 1024 * 1024, pull.pullInterval().multipliedBy(PULL_INTERVALS_PER_TTL), 0);
  }

  /** Mutable values for building new settings, initialized to the defaults. */
  public static final class Builder {
    public PullSettings pull =
        PullSettings.defaults().with(pull -> pull.earlyRoundGap = Duration.ofMillis(200));
    public Duration gapTimeout = Duration.ofMillis(100);
    public Store store = storeFor(pull);
    public Checks checks = Checks.defaults();
    public int rememberedNumbers = 100_000;
    private final DerivedTimeout ttl = new DerivedTimeout();

    private Builder() {}

    private BlockSettings build() {
      return new BlockSettings(pull, gapTimeout, store, checks, rememberedNumbers, ttl.isSet());
    }
  }
}
