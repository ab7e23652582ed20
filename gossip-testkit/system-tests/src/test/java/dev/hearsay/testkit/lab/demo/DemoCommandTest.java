// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.fixtures.process.CommandResult;
import dev.hearsay.testkit.lab.LabCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
@Tag("slow")
class DemoCommandTest {
  /** With {@code --fast}, the heartbeats alone can need more CPU time than a busy machine has. */
  private final LabCommand demo = new LabCommand("demo --no-ui --duration=4m --rate=100");

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"memory, bc", "grpc, bc", "tcp, jdk-ed25519"})
  void formsANetworkAndWritesTheResult(String transport, String crypto) throws IOException {
    Path json = folder.resolve("result.json");

    CommandResult run =
        demo.run("--transport", transport, "--crypto", crypto, "--json", json.toString());

    assertThat(run.expectSuccess()).contains("all nodes know each other; formed in");
    Map<String, Object> result = JSON.std.mapFrom(Files.readString(json));
    assertThat(result)
        .containsEntry("nodes", 6)
        .containsEntry("orgs", 2)
        .containsEntry("transport", transport)
        .containsEntry("converged", true)
        .containsEntry("blocksPublished", 20)
        .containsEntry("deliveries", 80)
        .containsEntry("expectedDeliveries", 80)
        .containsEntry("duplicateDeliveries", 0)
        .containsKeys("membershipMillis", "dials", "rejections", "latencyMillis");
  }

  @Test
  void basePortThatIsInUseIsReported() throws IOException {
    try (ServerSocket taken =
        new ServerSocket(TestPorts.next(), 1, InetAddress.getLoopbackAddress())) {
      int port = taken.getLocalPort();

      CommandResult run =
          demo.run("--transport=tcp", "--orgs=1", "--peers=1", "--base-port=" + port);

      assertThat(LabCommand.error(2, run)).contains("cannot listen on 127.0.0.1:" + port);
    }
  }

  @Test
  @Tag("smoke")
  void jsonIsAllOfStandardOutput() throws IOException {
    CommandResult run = demo.run("--transport", "memory", "--blocks", "0", "--json", "-");

    assertThat(JSON.std.mapFrom(run.expectSuccess())).containsEntry("converged", true);
    assertThat(run.err()).contains("all nodes know each other");
  }

  @Test
  void measuresTheIdleNetwork() throws IOException {
    assertThat(demo.result("--transport", "memory", "--blocks=0", "--measure-idle", "300ms"))
        .containsKey("idleCpuSecondsPerMinute");
  }

  @Test
  void exitsWithOneIfTheNetworkDoesNotFormInTime() throws IOException {
    CommandResult run = demo.run("--transport", "memory", "--duration", "1ms", "--json", "-");

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(JSON.std.mapFrom(run.out()))
        .containsEntry("converged", false)
        .containsEntry("membershipMillis", null);
  }

  @Test
  void missingFolderForTheResultIsReportedBeforeTheStart() {
    assertThat(demo.usageError("--json", folder.resolve("absent/result.json").toString()))
        .contains("--json");
  }
}
