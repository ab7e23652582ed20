// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Starts the network of {@code compose.yaml}. */
@WithEngine
@Timeout(900)
@Tag("nightly")
final class ComposeIT {
  private static final int FIRST_PORT = 9501;
  private static final int NODES = 6;
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  @Test
  void startsANetworkWithMetricsWhoseBlocksOutliveItsContainers() {
    start();
    compose(
        "exec",
        "-T",
        "peer0.org1",
        "hearsay",
        "publish",
        "--channel=mychannel",
        "--orderer=/var/hearsay/crypto/ordererOrganizations/orderer",
        "--blocks=5");
    compose("down");

    start();

    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() ->
            assertThat(metrics(FIRST_PORT))
                .contains("gossip_state_height{channel=\"mychannel\"} 6"));
  }

  private static void start() {
    compose("up", "--detach");

    for (int i = 0; i < NODES; i++) {
      int port = FIRST_PORT + i;
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofSeconds(1))
          .ignoreExceptions()
          .untilAsserted(() ->
              assertThat(metrics(port))
                  .contains(
                      "gossip_membership_total_peers_known{channel=\"mychannel\"} " + (NODES - 1)));
    }
  }

  @AfterEach
  void removeAll() {
    compose("down", "--volumes");
  }

  private static void compose(String... arguments) {
    String project = "hearsay-test-" + ProcessHandle.current().pid();
    ImageUnderTest.command("docker-compose", "--project-name", project)
        .arguments(arguments)
        .environment(Map.of("HEARSAY_IMAGE", ImageUnderTest.name()))
        .run()
        .expectSuccess();
  }

  private static String metrics(int port) throws IOException {
    URL address = URI.create("http://127.0.0.1:" + port + "/metrics").toURL();
    try (InputStream response = address.openStream()) {
      return new String(response.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
