// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.benchmarks;

import dev.hearsay.application.node.Input;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Rejection;
import java.util.List;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/**
 * Measures the cost of receiving a duplicate of a StateInfo message that the channel has already
 * stored.
 */
public class DuplicateStateInfoBenchmark extends DuplicateBenchmark {

  @Param({"10", "100"})
  private int peers;

  /** Creates the benchmark. */
  public DuplicateStateInfoBenchmark() {
    super(Content.StateInfo.class, Rejection.STALE_STATE_INFO);
  }

  @Setup
  public void pushStateInfo() {
    formChannel(peers);
    sendFromPeer(
        new Input.Command.UpdateChaincodes(
            BenchmarkData.CHANNEL, List.of(new Content.Chaincode("asset", "1", Bytes.EMPTY))));
    finishVerification();
  }
}
