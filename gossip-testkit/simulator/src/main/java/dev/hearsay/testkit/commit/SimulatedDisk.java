// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.testkit.simulation.SimulatedLedger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A ledger that behaves as badly as the {@link Ledger} port allows. In a crash, all blocks that
 * were not forced to disk are lost. They may also be lost when a write fails. Only reads are
 * thread-safe.
 */
public final class SimulatedDisk implements Ledger {

  /** The ways in which a full disk can fail. */
  public enum Failure {
    /** Appending fails, but earlier blocks are kept. */
    APPEND,
    /** Appending fails, and the blocks that were not forced are lost. */
    APPEND_WITH_LOSS,
    /** Forcing fails, and the blocks that were not forced are lost. */
    FORCE
  }

  private final SimulatedLedger ledger = new SimulatedLedger();
  private final List<Shortage> shortages = new ArrayList<>();
  private long durableHeight;

  /** A lack of disk space that makes writes fail from block number {@code limit} onward. */
  private record Shortage(Failure failure, long limit, Runnable onFailure) {}

  /** Creates a ledger that has only the genesis block. */
  SimulatedDisk(Bytes genesis) {
    this();
    append(0, genesis, true);
    force();
  }

  /** Creates an empty ledger. */
  SimulatedDisk() {}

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
    requireRoom(number, false);
    ledger.append(number, block, configures);
  }

  @Override
  public void force() {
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
}
