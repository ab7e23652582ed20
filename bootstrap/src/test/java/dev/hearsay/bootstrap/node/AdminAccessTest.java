// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.CommandResult;
import dev.hearsay.bootstrap.TestPorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Who learns something from a node whose admin interface other machines can reach. */
@Timeout(300)
class AdminAccessTest {
  @TempDir private Path temporary;
  private final int port = TestPorts.next();
  private NodeFolder folder;
  private Path tls;

  @BeforeEach
  void configure() {
    folder = new NodeFolder(temporary);
    folder.with("hearsay.adminAddress", "0.0.0.0:" + port);
    tls = folder.peer(0).tlsFolder();
  }

  private CommandInThread node() {
    String config = folder.write("core.yaml").toString();
    CommandInThread node =
        new CommandInThread("node", "--config", config, "--channel", folder.channel("mychannel"));
    node.awaitOutput("serving at");
    return node;
  }

  private String ask(String... args) {
    return CommandResult.of(args).text();
  }

  @Test
  void withoutTlsOnlyPublishingIsPossible() {
    try (CommandInThread _ = node()) {
      assertThat(ask("status", "--admin", "localhost:" + port))
          .contains("requires hearsay.adminTls");
      assertThat(
              ask(
                  "publish",
                  "--channel",
                  "mychannel",
                  "--admin",
                  "localhost:" + port,
                  "--orderer",
                  folder.ordererOrganization().toString()))
          .contains("1 block published");
    }
  }

  @Test
  void publicInterfaceShowsTheStateWithoutTls() {
    folder.with("hearsay.adminPublic", "true");
    try (CommandInThread _ = node()) {
      assertThat(ask("status", "--admin", "localhost:" + port)).startsWith("peer0.org1 (");
    }
  }

  @Test
  void withTlsClientsNeedACertificate() {
    folder
        .with("hearsay.adminTls", "true")
        .with("operations.tls.cert.file", tls.resolve("server.crt").toString())
        .with("operations.tls.key.file", tls.resolve("server.key").toString())
        .with("operations.tls.clientRootCAs.files", "[" + tls.resolve("ca.crt") + "]");
    try (CommandInThread _ = node()) {
      assertThat(ask("status", "--admin", "localhost:" + port)).startsWith("hearsay: ");
      assertThat(askWithCertificate("status")).startsWith("peer0.org1 (");
      assertThat(
              askWithCertificate(
                  "publish",
                  "--channel",
                  "mychannel",
                  "--orderer",
                  folder.ordererOrganization().toString()))
          .contains("1 block published");
    }
  }

  private String askWithCertificate(String... command) {
    List<String> args = new ArrayList<>(List.of(command));
    args.addAll(List.of("--admin", "localhost:" + port));
    args.addAll(List.of("--tls-cert", tls.resolve("server.crt").toString()));
    args.addAll(List.of("--tls-key", tls.resolve("server.key").toString()));
    args.addAll(List.of("--tls-root", tls.resolve("ca.crt").toString()));
    return ask(args.toArray(String[]::new));
  }
}
