// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Main;
import dev.hearsay.bootstrap.howto.HowToPage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks the {@code core.yaml} in {@code docs/howto/run-a-node.md}. */
@Timeout(300)
class DocumentedConfigurationTest {
  @Test
  void configurationForAFabricNetworkIsValid(@TempDir Path keys) throws IOException {
    hearsay("crypto", "generate", "--out", keys.toString(), "--org", "Org1MSP:1");
    Path config = keys.resolve("peerOrganizations/org1/peers/peer0.org1/core.yaml");
    String page = HowToPage.of("run-a-node.md").text();
    Files.writeString(config, page.split("```yaml\n", 2)[1].split("```", 2)[0]);

    assertThat(hearsay("check", "--config", config.toString()))
        .contains("bootstrap    peer0.org1.example.com:7051");
  }

  private static String hearsay(String... args) {
    StringWriter output = new StringWriter();
    PrintWriter terminal = new PrintWriter(output, true);
    assertThat(Main.run(args, terminal, terminal)).as(output.toString()).isZero();
    return output.toString();
  }
}
