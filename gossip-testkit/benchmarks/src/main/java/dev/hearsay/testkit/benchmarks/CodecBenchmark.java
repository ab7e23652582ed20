// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.benchmarks;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import org.openjdk.jmh.annotations.Benchmark;

/** Measures the cost of encoding and decoding a 1 KiB block and a heartbeat. */
public class CodecBenchmark extends Microbenchmark {

  private final GossipMessage block = BenchmarkData.block(7, 1_024);
  private final Envelope encodedBlock = BenchmarkData.unsigned(block).envelope();
  private final GossipMessage alive = BenchmarkData.alive(7, 1);
  private final Envelope encodedAlive = BenchmarkData.signed(alive).envelope();

  @Benchmark
  public Bytes encodeBlock() {
    return BenchmarkData.CODEC.encode(block);
  }

  @Benchmark
  public Decoded<SignedMessage> decodeBlock() {
    return BenchmarkData.CODEC.decode(encodedBlock);
  }

  @Benchmark
  public Bytes encodeAlive() {
    return BenchmarkData.CODEC.encode(alive);
  }

  @Benchmark
  public Decoded<SignedMessage> decodeAlive() {
    return BenchmarkData.CODEC.decode(encodedAlive);
  }
}
