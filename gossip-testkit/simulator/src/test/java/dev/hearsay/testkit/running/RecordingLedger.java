// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.running;

import dev.hearsay.application.follower.RefusedBlockException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Ledger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records the blocks that it is given, up to its capacity, but serves none. */
final class RecordingLedger implements Ledger {
  final List<Long> numbers = new CopyOnWriteArrayList<>();
  final List<Bytes> blocks = new CopyOnWriteArrayList<>();
  CompletableFuture<Void> disk = CompletableFuture.completedFuture(null);
  int capacity = Integer.MAX_VALUE;
  long refused;
  int forced;
  private long height = 1;

  @Override
  public long first() {
    return height;
  }

  @Override
  public long height() {
    return height;
  }

  @Override
  public Optional<Bytes> configuration() {
    return Optional.empty();
  }

  @Override
  public Optional<Bytes> read(long number) {
    return Optional.empty();
  }

  @Override
  public void append(long number, Bytes block, boolean configures) {
    if (numbers.size() >= capacity) {
      throw new UncheckedIOException(new IOException("no space left"));
    }
    if (number == refused) {
      throw new RefusedBlockException("block " + number + " is refused");
    }
    numbers.add(number);
    blocks.add(block);
    height = number + 1;
    disk.join();
  }

  @Override
  public void force() {
    forced++;
  }

  @Override
  public void close() {}
}
