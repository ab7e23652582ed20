// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.testkit.simulation.SimulatedLedger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongConsumer;

/**
 * A ledger that behaves as badly as its port allows. In a crash, all blocks that were not forced to
 * disk are lost. They may also be lost when a write fails. Backfilled blocks become durable only in
 * groups. Only reads are thread-safe.
 */
public final class SimulatedDisk implements BackfillableLedger {

  /** The ways in which a full disk can fail. */
  public enum Failure {
    /** Appending fails, but earlier blocks are kept. */
    APPEND,
    /** Appending fails, and the blocks that were not forced are lost. */
    APPEND_WITH_LOSS,
    /** Forcing fails, and the blocks that were not forced are lost. */
    FORCE
  }

  /** The number of backfilled blocks that become durable together. */
  private static final int BACKFILL_GROUP = 8;

  private final SimulatedLedger ledger = new SimulatedLedger();
  private final Deque<Long> unforcedBackfill = new ArrayDeque<>();
  private LongConsumer onPrepend = number -> {};
  private final List<Shortage> shortages = new ArrayList<>();
  private Runnable beforeForce = () -> {};
  private boolean hasPower = true;
  private long durableHeight;
  private long firstVerified;

  /** A lack of disk space that makes writes fail from block number {@code limit} onward. */
  private record Shortage(Failure failure, long limit, Runnable onFailure) {}

  /** Creates a ledger that has only the genesis block. */
  SimulatedDisk(Bytes genesis) {
    reset(0, genesis);
  }

  /** Creates an empty ledger. */
  SimulatedDisk() {}

  /** Discards all blocks, and starts over with a join block. */
  void reset(long number, Bytes joinBlock) {
    ledger.truncate(0);
    unforcedBackfill.clear();
    ledger.append(number, joinBlock, true);
    durableHeight = height();
    firstVerified = number;
  }

  /** Sets the actions to run after a block has been backfilled, and before blocks are forced. */
  void watch(LongConsumer afterPrepend, Runnable forcing) {
    onPrepend = afterPrepend;
    beforeForce = forcing;
  }

  /**
   * Without power, the disk ignores writes from a process that was killed in the middle of a step.
   */
  void setPower(boolean on) {
    hasPower = on;
  }

  /**
   * Simulates a full disk.
   *
   * @param room the number of additional blocks that still fit
   * @param onFailure called for each failed write
   * @return an action that frees the space again
   */
  public Runnable fill(Failure failure, int room, Runnable onFailure) {
    Shortage shortage = new Shortage(failure, height() + room, onFailure);
    shortages.add(shortage);
    return () -> shortages.remove(shortage);
  }

  /** Discards the blocks that were not forced, and returns how many there were. */
  int loseUnforced() {
    return ledger.truncate(durableHeight);
  }

  /** Discards the backfilled blocks that are not durable yet, and returns how many there were. */
  int loseUnforcedBackfill() {
    int count = unforcedBackfill.size();
    unforcedBackfill.forEach(ledger::remove);
    unforcedBackfill.clear();
    return count;
  }

  /** Returns the height that would survive a crash. */
  public long durableHeight() {
    return durableHeight;
  }

  @Override
  public long first() {
    return ledger.first();
  }

  @Override
  public long height() {
    return ledger.height();
  }

  @Override
  public Optional<Bytes> configuration() {
    return ledger.configuration();
  }

  @Override
  public Optional<Bytes> read(long number) {
    return ledger.read(number);
  }

  @Override
  public void append(long number, Bytes block, boolean configures) {
    if (hasPower) {
      requireRoom(number, false);
      boolean restarts = number != height();
      ledger.append(number, block, configures);
      if (restarts) {
        durableHeight = height();
        firstVerified = number;
      }
    }
  }

  @Override
  public boolean prepend(long number, Bytes block) {
    if (first() == 0 || number != first() - 1) {
      return false;
    }
    requireRoomForOldBlock();
    ledger.add(number, block);
    unforcedBackfill.add(number);
    if (number == 0 || unforcedBackfill.size() == BACKFILL_GROUP) {
      unforcedBackfill.clear();
    }
    onPrepend.accept(number);
    return true;
  }

  @Override
  public long firstVerified() {
    return Math.max(firstVerified, first());
  }

  @Override
  public void markVerified(long first) {
    if (first >= first() && !unforcedBackfill.contains(first)) {
      firstVerified = Math.min(firstVerified, first);
    }
  }

  @Override
  public boolean replace(long number, Bytes block) {
    requireRoomForOldBlock();
    ledger.add(number, block);
    return true;
  }

  private void requireRoomForOldBlock() {
    if (!shortages.isEmpty()) {
      throw new UncheckedIOException(new IOException("No space left on device"));
    }
  }

  @Override
  public void force() {
    if (hasPower && durableHeight != height()) {
      beforeForce.run();
    }
    if (durableHeight != height()) {
      requireRoom(height() - 1, true);
      durableHeight = height();
    }
  }

  private void requireRoom(long number, boolean isForce) {
    for (Shortage shortage : shortages) {
      if (number >= shortage.limit() && isForce == (shortage.failure() == Failure.FORCE)) {
        if (shortage.failure() != Failure.APPEND) {
          loseUnforced();
        }
        shortage.onFailure().run();
        throw new UncheckedIOException(new IOException("No space left on device"));
      }
    }
  }

  /**
   * {@inheritDoc} This implementation does nothing, so that the node's next process can continue to
   * use the ledger.
   */
  @Override
  public void close() {}

  @Override
  public OptionalLong firstAppended() {
    return OptionalLong.empty();
  }
}
