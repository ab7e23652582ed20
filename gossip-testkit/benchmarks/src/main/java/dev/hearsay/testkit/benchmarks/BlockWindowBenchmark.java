// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.benchmarks;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.msgstore.AddResult;
import dev.hearsay.domain.msgstore.BlockWindow;
import dev.hearsay.domain.msgstore.MessageStoreSettings;
import dev.hearsay.domain.time.Now;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/**
 * Measures the cost of adding a block to the store that holds a channel's latest blocks. The added
 * block is either the next block or a duplicate.
 */
public class BlockWindowBenchmark extends Microbenchmark {

  private static final Now NOW = BenchmarkData.now(1);
  private static final int BLOCK_BYTES = 1_100;

  @Param({"100", "1000", "10000"})
  private int entries;

  private BlockWindow<Bytes> window;
  private long highest;

  @Setup
  public void fill() {
    window = new BlockWindow<>(MessageStoreSettings.withoutExpiry(entries, 1L << 40));
    highest = 0;
    while (highest < entries) {
      addNext();
    }
  }

  /** Adds the next block, which also evicts the oldest block. */
  @Benchmark
  public AddResult addNext() {
    return window.add(++highest, Bytes.EMPTY, BLOCK_BYTES, NOW);
  }

  @Benchmark
  public AddResult addDuplicate() {
    return window.add(highest - entries / 2, Bytes.EMPTY, BLOCK_BYTES, NOW);
  }
}
