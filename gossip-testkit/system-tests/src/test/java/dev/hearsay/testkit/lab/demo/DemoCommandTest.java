// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.bootstrap.Main;
import dev.hearsay.bootstrap.TestPorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
class DemoCommandTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"memory, bc", "grpc, bc", "tls-socket, jdk-ed25519"})
  void formsANetworkAndWritesTheResult(String transport, String crypto) throws IOException {
    Path json = folder.resolve("result.json");

    int exitCode = demo("--transport", transport, "--crypto", crypto, "--json", json.toString());

    assertThat(exitCode).as(out + "\n" + err).isZero();
    assertThat(out.toString()).contains("all nodes know each other; formed in");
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
        new ServerSocket(TestPorts.next(), 1, InetAddress.ofLiteral("127.0.0.1"))) {
      int port = taken.getLocalPort();

      assertThat(demo("--transport=tcp", "--orgs=1", "--peers=1", "--base-port=" + port))
          .isEqualTo(2);

      assertThat(err.toString()).contains("cannot listen on 127.0.0.1:" + port).hasLineCount(1);
    }
  }

  @Test
  void jsonIsAllOfStandardOutput() throws IOException {
    assertThat(demo("--transport", "memory", "--blocks", "0", "--json", "-")).isZero();

    assertThat(JSON.std.mapFrom(out.toString())).containsEntry("converged", true);
    assertThat(err.toString()).contains("all nodes know each other");
  }

  @Test
  void measuresTheIdleNetwork() throws IOException {
    assertThat(
            demo("--transport", "memory", "--blocks=0", "--measure-idle", "300ms", "--json", "-"))
        .isZero();

    assertThat(JSON.std.mapFrom(out.toString())).containsKey("idleCpuSecondsPerMinute");
  }

  @Test
  void exitsWithOneIfTheNetworkDoesNotFormInTime() throws IOException {
    assertThat(demo("--transport", "memory", "--duration", "1ms", "--json", "-")).isEqualTo(1);

    assertThat(JSON.std.mapFrom(out.toString()))
        .containsEntry("converged", false)
        .containsEntry("membershipMillis", null);
  }

  @Test
  void missingFolderForTheResultIsReportedBeforeTheStart() {
    assertThat(demo("--json", folder.resolve("absent/result.json").toString())).isEqualTo(2);

    assertThat(err.toString().lines().toList()).singleElement().asString().contains("--json");
    assertThat(out.toString()).isEmpty();
  }

  private int demo(String... more) {
    List<String> args = new ArrayList<>(List.of("demo", "--no-ui", "--fast", "--rate", "100"));
    args.addAll(List.of(more));
    return Main.run(
        args.toArray(String[]::new), new PrintWriter(out, true), new PrintWriter(err, true));
  }
}
