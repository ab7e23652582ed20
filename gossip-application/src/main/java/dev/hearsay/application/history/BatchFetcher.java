// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Semaphore;

/**
 * Supplies a {@link FetchTarget} with one batch after another until the target needs no more
 * blocks. The fetcher stays with a source for as long as that source is useful, and then moves on
 * to the next source. It never gives up.
 */
final class BatchFetcher {

  /** How often to look for a source, or for a turn, while there is none. */
  private static final Duration RETRY = Duration.ofSeconds(1);

  /** How often to return to the preferred order, in case a better source has appeared. */
  private static final Duration ORDER_RESET = Duration.ofMinutes(1);

  private final FetchTarget target;
  private final List<BlockSource> preferred;
  private final List<BlockSource> sources;
  private final Semaphore turns;
  private final HistoryPorts ports;
  private long resetNanos;
  private boolean isActive;
  private boolean hasTurn;
  private boolean closed;

  /**
   * Creates an idle fetcher.
   *
   * @param sources the sources, in order of preference
   * @param turns the permits that limit how many fetchers have a batch in memory
   */
  BatchFetcher(FetchTarget target, List<BlockSource> sources, Semaphore turns, HistoryPorts ports) {
    this.target = target;
    this.preferred = List.copyOf(sources);
    this.sources = new ArrayList<>(sources);
    this.turns = turns;
    this.ports = ports;
    this.resetNanos = ports.now().elapsedNanos();
  }

  /** Starts fetching if the target needs blocks and the fetcher is idle. */
  void wake() {
    if (!isActive) {
      proceed();
    }
  }

  private void proceed() {
    isActive = !closed && target.prepare();
    if (!isActive) {
      return;
    }
    hasTurn = turns.tryAcquire();
    if (!hasTurn) {
      ports.after(RETRY, this::proceed);
      return;
    }
    if (ports.now().hasPassed(ORDER_RESET, resetNanos)) {
      resetNanos = ports.now().elapsedNanos();
      sources.sort(Comparator.comparingInt(preferred::indexOf));
    }
    for (BlockSource source : sources) {
      if (source.fetch(target, result -> finished(source, result))) {
        return;
      }
    }
    endTurn();
    Duration pause = target.finished(BatchResult.NO_SOURCE);
    ports.after(pause.compareTo(RETRY) < 0 ? RETRY : pause, this::proceed);
  }

  private void finished(BlockSource source, BatchResult result) {
    endTurn();
    sources.remove(source);
    sources.add(result.hasFailed() ? sources.size() : 0, source);
    ports.after(target.finished(result), this::proceed);
  }

  private void endTurn() {
    if (hasTurn) {
      hasTurn = false;
      turns.release();
    }
  }

  /** Stops fetching permanently. */
  void close() {
    closed = true;
    endTurn();
    sources.forEach(BlockSource::close);
  }
}
