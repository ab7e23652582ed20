// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.fetch;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Semaphore;

/**
 * Supplies a {@link FetchTarget} with one batch after another until the target needs no more
 * blocks. The fetcher stays with a source for as long as that source is useful, and then moves on
 * to the next source. It never gives up, and stops only when its scope is closed.
 */
public final class BatchFetcher {

  /** How often to look for a source, or for a turn, while there is none. */
  private static final Duration RETRY = Duration.ofMillis(200);

  /**
   * How often to return to the preferred order, in case a better source has appeared. Otherwise, a
   * long backfill would stay with a slow peer in another organization. See {@code
   * RecoveryScenario.BACKFILL_UNTIL_LOCAL_PEER_RETURNS}.
   */
  private static final Duration ORDER_RESET = Duration.ofMinutes(1);

  private final FetchTarget target;
  private final List<BlockSource> preferred;
  private final List<BlockSource> sources;
  private final Semaphore turns;
  private final FetchPorts ports;
  private long resetNanos;
  private boolean isActive;
  private boolean hasTurn;

  /**
   * Creates an idle fetcher.
   *
   * @param sources the sources, in order of preference
   * @param turns the permits that limit how many fetchers receive a batch at a time. A fetcher
   *     gives up its turn when its source falls silent
   */
  public BatchFetcher(
      FetchTarget target, List<BlockSource> sources, Semaphore turns, FetchPorts ports) {
    this.target = target;
    this.preferred = List.copyOf(sources);
    this.sources = new ArrayList<>(sources);
    this.turns = turns;
    this.ports = ports;
    this.resetNanos = ports.now().elapsedNanos();
    ports.loop().onClose(this::endTurn);
  }

  /** Starts fetching if the target needs blocks and the fetcher is idle. */
  public void wake() {
    if (!isActive) {
      proceed();
    }
  }

  private void proceed() {
    isActive = target.prepare();
    if (!isActive) {
      return;
    }
    hasTurn = turns.tryAcquire();
    if (!hasTurn) {
      ports.loop().after(RETRY, this::proceed);
      return;
    }
    if (ports.now().hasPassed(ORDER_RESET, resetNanos)) {
      resetNanos = ports.now().elapsedNanos();
      sources.sort(Comparator.comparingInt(preferred::indexOf));
    }
    for (BlockSource source : sources) {
      if (source.fetch(target, this::endTurn, result -> finished(source, result))) {
        return;
      }
    }
    endTurn();
    Duration pause = target.finished(BatchResult.NO_SOURCE);
    ports.loop().after(pause.compareTo(RETRY) < 0 ? RETRY : pause, this::proceed);
  }

  private void finished(BlockSource source, BatchResult result) {
    endTurn();
    sources.remove(source);
    sources.add(result.hasFailed() ? sources.size() : 0, source);
    ports.loop().after(target.finished(result), this::proceed);
  }

  private void endTurn() {
    if (hasTurn) {
      hasTurn = false;
      turns.release();
    }
  }
}
