// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.awaitility.Awaitility.await;

import dev.hearsay.fixtures.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A client application of the first organization that runs {@code application.js} on Node.js. */
final class NodeSdkApplication implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String RESULT = "result: ";

  private final ChildProcess process;
  private int rounds;

  NodeSdkApplication(FabricNetwork network) throws IOException {
    Path script = network.genesis().resolveSibling("application.js");
    Files.writeString(script, ConfigurationTemplate.read("application.js"));
    FabricPeer peer = network.peer(1, 0);
    process =
        ChildProcess.of(
                "node",
                script.toString(),
                network.organization(1).plan().mspId().toString(),
                network.organization(1).admin().mspFolder().toString(),
                Integer.toString(peer.port()),
                peer.tlsRoot().toString(),
                FabricNetwork.CHANNEL.toString(),
                SecretsChaincode.NAME)
            .logTo(script.resolveSibling("application.log"))
            .onStart(LeftoverProcesses::record)
            .start();
  }

  /**
   * Submits transactions with every commit strategy, listens for events, and sends queries.
   *
   * @return {@code ok}, or the SDK's error message
   */
  String exercise() throws IOException {
    process.pressEnter();
    rounds++;
    List<String> results =
        await("the application reports a result in " + process.log())
            .atMost(TIMEOUT)
            .failFast(() -> !process.isAlive())
            .until(this::results, reported -> reported.size() == rounds);
    return results.getLast().substring(RESULT.length());
  }

  private List<String> results() {
    return process.output().lines().filter(line -> line.startsWith(RESULT)).toList();
  }

  @Override
  public void close() {
    process.close();
  }

  /** Skips a test with a warning if Node.js or the SDK is not installed. */
  static final class Needed implements ExecutionCondition {
    private static final Logger LOG = LoggerFactory.getLogger(NodeSdkApplication.class);
    private static final String REASON =
        "Node.js is not installed, or NODE_PATH does not contain the package fabric-network";

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      if (ChildProcess.of("node", "-e", "require.resolve('fabric-network')").succeeds()) {
        return ConditionEvaluationResult.enabled("fabric-network is installed");
      }
      LOG.warn("skipped {}: {}", context.getDisplayName(), REASON);
      return ConditionEvaluationResult.disabled(REASON);
    }
  }
}
