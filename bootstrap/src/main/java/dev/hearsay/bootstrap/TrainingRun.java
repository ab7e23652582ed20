// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.cli.support.TemporaryDirectory;
import dev.hearsay.platform.Threads;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A training run for the JVM's ahead-of-time cache. It runs a standalone node and a network that
 * publishes blocks, while the JVM records which classes and compiled code they need. Start it with
 * {@code java -XX:AOTCacheOutput=FILE -cp hearsay.jar dev.hearsay.bootstrap.TrainingRun}. Later
 * runs with {@code -XX:AOTCache=FILE} start from that cache.
 *
 * <p>The run needs a high block rate, so that the optimizing compiler, C2, compiles most of the
 * code.
 */
public final class TrainingRun {
  private static final int TIMEOUT_MINUTES = 5;

  /**
   * Small blocks travel whole and large blocks travel in parts, so they run different code. The
   * blocks of transactions are large enough to be split even at a seventh of their size.
   */
  private static final List<String> NETWORKS =
      List.of(
          "bench dissemination --nodes 4 --blocks 3000 --rate 400 --warmup 2s",
          "bench dissemination --nodes 4 --blocks 60 --rate 25 --warmup 0 --block-size 1MB",
          "bench dissemination --nodes 3 --blocks 100 --rate 25 --warmup 0 --block-size 700KB"
              + " --clients 4 --ledger");

  private static final String CONFIGURATION =
      """
      hearsay: {adminAddress: "127.0.0.1:0"}
      peer:
        localMspId: Org1MSP
        mspConfigPath: peerOrganizations/org1/peers/peer0.org1/msp
        fileSystemPath: data
        listenAddress: 127.0.0.1:0
        gossip: {endpoint: "localhost:7051", externalEndpoint: "localhost:7051"}
        tls:
          enabled: true
          cert: {file: peerOrganizations/org1/peers/peer0.org1/tls/server.crt}
          key: {file: peerOrganizations/org1/peers/peer0.org1/tls/server.key}
          rootcert: {file: peerOrganizations/org1/peers/peer0.org1/tls/ca.crt}
      """;

  private TrainingRun() {}

  /**
   * Runs the training workload. Throws an exception if any command other than {@code node} fails.
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    Main.disableGeneratedClasses();
    // This process may run unattended, so make sure that it exits even if something hangs.
    var _ =
        Threads.timer("watchdog")
            .schedule(
                () -> Runtime.getRuntime().halt(ExitCodes.FAILURE),
                TIMEOUT_MINUTES,
                TimeUnit.MINUTES);
    HeapGrowth.limit();
    try (TemporaryDirectory folder = TemporaryDirectory.create()) {
      train(folder.path());
    }
    System.exit(ExitCodes.SUCCESS);
  }

  private static void train(Path folder) throws IOException, InterruptedException {
    run("crypto", "generate", "--out", folder.toString(), "--org", "Org1MSP:1");
    Path file = Files.writeString(folder.resolve("core.yaml"), CONFIGURATION);
    Thread node = Threads.start("training", () -> run("node", "--config", file.toString()));
    try {
      NETWORKS.forEach(network -> run(network.split(" ")));
    } finally {
      node.interrupt();
      node.join();
    }
  }

  private static void run(String... command) {
    PrintWriter terminal = new PrintWriter(System.out, true, System.out.charset());
    int exitCode = Main.run(command, terminal, terminal);
    if (exitCode != ExitCodes.SUCCESS) {
      throw new IllegalStateException(List.of(command) + " exited with " + exitCode);
    }
  }
}
