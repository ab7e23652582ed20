// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BackfillableLedger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** A ledger in memory, which keeps the blocks below a gap and can be reopened. */
public final class MemoryLedger implements BackfillableLedger {
  public final TreeMap<Long, Bytes> blocks = new TreeMap<>();
  public boolean isFull;
  public boolean failsToForce;
  public boolean replaces = true;
  public LongPredicate failsToRead = number -> false;
  public int forces;
  public int closes;
  public Runnable duringForce = () -> {};

  private long first;
  private long firstVerified;
  private @Nullable Bytes configuration;

  /** Appends blocks without any checks, so every configuration among them takes effect. */
  public void store(Chain chain, long... numbers) {
    for (long number : numbers) {
      append(
          number, chain.block(number), Chain.FORMAT.configuration(chain.block(number)).isPresent());
    }
  }

  @Override
  public void append(long number, Bytes block, boolean configures) {
    failIf(isFull);
    assertThat(number).isGreaterThanOrEqualTo(height());
    if (number != height()) {
      first = number;
      firstVerified = number;
    }
    blocks.put(number, block);
    configuration = configures ? block : configuration;
  }

  @Override
  public boolean prepend(long number, Bytes block) {
    if (number != first - 1) {
      return false;
    }
    blocks.put(--first, block);
    return true;
  }

  @Override
  public boolean replace(long number, Bytes block) {
    return replaces && blocks.replace(number, block) != null;
  }

  @Override
  public void force() {
    failIf(isFull || failsToForce);
    forces++;
    duringForce.run();
  }

  private static void failIf(boolean fails) {
    if (fails) {
      throw new UncheckedIOException("no space", new IOException());
    }
  }

  @Override
  public long first() {
    return first;
  }

  @Override
  public long height() {
    return blocks.isEmpty() ? 0 : blocks.lastKey() + 1;
  }

  @Override
  public long firstVerified() {
    return firstVerified;
  }

  @Override
  public void markVerified(long number) {
    firstVerified = number;
  }

  @Override
  public Optional<Bytes> configuration() {
    return Optional.ofNullable(configuration);
  }

  @Override
  public Optional<Bytes> read(long number) {
    failIf(failsToRead.test(number));
    return Optional.ofNullable(blocks.get(number));
  }

  @Override
  public void close() {
    closes++;
  }

  @Override
  public OptionalLong firstAppended() {
    return OptionalLong.empty();
  }
}
