// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.wiring.ListenerModule;
import dev.hearsay.cli.node.NodeCommand;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.fixtures.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs a node in its own JVM, whose heap fills up and stays full. */
@Tag("slow")
class ExhaustedHeapTest {
  @TempDir private Path temporary;

  /** Fills the heap on the node's thread, and refills whatever is freed later. */
  static final class LeakingNode {
    private static final CountDownLatch FULL = new CountDownLatch(1);
    private static Object[] leaked = {};

    private LeakingNode() {}

    public static void main(String[] arguments) {
      CompletableFuture<NodeProcess> node = new CompletableFuture<>();
      // not a daemon, so only an explicit exit stops this JVM
      Thread.ofPlatform().start(() -> leakAfterInput(node.join()));
      ListenerModule leak = new ListenerModule(List.of(LeakingNode::leakOnDial));
      NodeCommand command =
          new NodeCommand(
              new CoreYamlLauncher((loaded, options) -> {
                node.complete(NodeProcess.start(loaded, options, List.of(leak)));
                return node.join();
              }));
      System.exit(new CommandLine(command).execute(arguments));
    }

    private static void leakAfterInput(NodeProcess node) {
      new Scanner(System.in, UTF_8).nextLine();
      var _ =
          node.service().connect(new Seed.Bootstrap(Endpoint.of("127.0.0.1", TestPorts.next())));
      keepFull();
    }

    private static void leakOnDial(GossipEvent event) {
      if (event instanceof GossipEvent.DialStarted) {
        try {
          fill();
        } finally {
          FULL.countDown();
        }
      }
    }

    private static void fill() {
      for (int size = 1 << 16; ; ) {
        try {
          Object[] next = new Object[size];
          next[0] = leaked;
          leaked = next;
        } catch (OutOfMemoryError full) {
          if (size == 1) {
            throw full;
          }
          size /= 16;
        }
      }
    }

    private static void keepFull() {
      while (true) {
        try {
          FULL.await();
          fill();
        } catch (OutOfMemoryError | InterruptedException full) {
          // continues with the memory that the node releases
        }
      }
    }
  }

  @Test
  void processExitsWithOne() throws IOException {
    String config = new NodeFolder(temporary).write("core.yaml").toString();
    try (ChildProcess node =
        ChildProcess.jvm(LeakingNode.class, "-Xmx48m")
            .arguments("--config", config)
            .separateErrors()
            .start()) {
      node.awaitOutput("serving at");
      node.pressEnter();

      assertThat(node.awaitExit()).isEqualTo(1);
      // the node shuts down in order if it gets the released memory first
      assertThat(node.errors()).containsAnyOf("halting after a failure", "OutOfMemoryError");
    }
  }
}
