// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.benchmarks;

import static dev.hearsay.testkit.benchmarks.BenchmarkData.CHANNEL;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Rejection;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/** Measures the cost of receiving a duplicate of a 1 KiB block. */
public class DuplicateBlockBenchmark extends DuplicateBenchmark {

  @Param({"100", "10000"})
  private int blocks;

  /** Whether the last block has been delivered, or is still being verified. */
  @Param({"true", "false"})
  private boolean delivered;

  /** Creates the benchmark. */
  public DuplicateBlockBenchmark() {
    super(Content.DataMessage.class, Rejection.KNOWN_BLOCK);
  }

  @Setup
  public void pushBlocks() {
    formChannel(1);
    for (int number = 1; number <= blocks; number++) {
      Bytes block =
          simulation.authority().newBlock(CHANNEL, number, BenchmarkData.bytes(number, 1_024));
      sendFromPeer(simulation.gossip(CHANNEL, number, block));
      if (number < blocks || delivered) {
        finishVerification();
      }
    }
  }
}
