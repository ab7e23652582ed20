// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Cli;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.net.http.AdminProof;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who learns something from a node whose admin interface other machines can reach. */
@Timeout(300)
@Tag("slow")
class AdminAccessTest {
  @TempDir private Path temporary;
  private final int port = TestPorts.next();
  private NodeFolder folder;
  private Path tls;

  @BeforeEach
  void configure() {
    folder = new NodeFolder(temporary);
    folder.with("hearsay.adminAddress", "0.0.0.0:" + port);
    folder.with("peer.fileSystemPath", temporary.resolve("data").toString());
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
    return askAt("localhost", args);
  }

  private String askAt(String host, String... args) {
    List<String> all = new ArrayList<>(List.of(args));
    all.add("--admin=" + host + ":" + port);
    return Cli.run(all).text();
  }

  private String[] publish() {
    return new String[] {
      "publish", "--channel=mychannel", "--orderer=" + folder.ordererOrganization()
    };
  }

  @Test
  void commandsOnTheSameMachineNeedNoCredentials() {
    try (CommandInThread _ = node()) {
      assertThat(askAt("127.0.0.1", "channels")).contains("mychannel");
      assertThat(askAt("0.0.0.0", "channels")).contains("mychannel");
      assertThat(askAt("127.0.0.1", "channel", "join", blockOf("other"))).contains("other: joined");
      assertThat(askAt("127.0.0.1", "channel", "leave", "other")).contains("other: left");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onLoopbackOnlyTheNodesUserMakesChanges(boolean hasDataDirectory) throws Exception {
    folder.with("hearsay.adminAddress", "127.0.0.1:" + port);
    if (!hasDataDirectory) {
      Files.writeString(temporary.resolve("data"), "not a directory");
    }
    try (CommandInThread _ = node();
        HttpClient client = HttpClient.newHttpClient()) {
      assertThat(statusOf(client, "GET /members", "Bearer")).isEqualTo(200);
      assertThat(statusOf(client, "GET /logspec", "Bearer")).isEqualTo(200);
      for (String request :
          List.of("PUT /logspec", "PUT /channels/other", "DELETE /channels/mychannel")) {
        assertThat(statusOf(client, request, "Bearer")).as(request).isEqualTo(403);
      }

      assertThat(ask("channel", "join", blockOf("mychannel")))
          .doesNotContain("hearsay.adminTls", "admin token");
      assertThat(ask("log", "a=nonsense")).contains("valid level");
    }
  }

  private int statusOf(HttpClient client, String request, String proof) throws Exception {
    String[] words = request.split(" ", 2);
    HttpRequest sent =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + words[1]))
            .header(AdminProof.HEADER, proof)
            .method(words[0], BodyPublishers.noBody())
            .build();
    return client.send(sent, BodyHandlers.discarding()).statusCode();
  }

  private String blockOf(String channel) {
    return folder.channels(channel).getFirst().file().toString();
  }

  private Path token() throws IOException {
    try (Stream<Path> files = Files.walk(temporary)) {
      return files.filter(file -> file.endsWith("admin.token")).findAny().orElseThrow();
    }
  }

  @Test
  void deletedTokenIsWrittenAgain() throws IOException {
    try (CommandInThread _ = node()) {
      Files.delete(token());

      assertThat(ask("log", "a=nonsense")).contains("valid level");
    }
  }

  /** Behind a sidecar proxy, every client has a loopback address. */
  @Test
  void loopbackAddressIsNotEnough() throws Exception {
    try (CommandInThread _ = node();
        HttpClient client = HttpClient.newHttpClient()) {
      String forAnotherAddress =
          AdminProof.fromFile(
                  token().toString(),
                  new InetSocketAddress(InetAddress.getLoopbackAddress(), port + 1))
              .orElseThrow();
      for (String proof : List.of("Bearer", forAnotherAddress)) {
        for (String request :
            List.of(
                "GET /members",
                "PUT /logspec",
                "PUT /channels/other",
                "DELETE /channels/mychannel")) {
          assertThat(statusOf(client, request, proof)).as(request).isEqualTo(403);
        }
      }
    }
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs POSIX permissions")
  void tokenIsPrivateAndLastsAsLongAsTheNode() throws IOException {
    Path token;
    try (CommandInThread _ = node()) {
      token = token();
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(token)))
          .isEqualTo("rw-------");
    }
    assertThat(token).doesNotExist();
  }

  @Test
  @Tag("smoke")
  void withoutTlsOrTheTokenOnlyPublishingIsPossible() throws IOException {
    try (CommandInThread _ = node()) {
      // The node would write a deleted token again.
      Path token = token();
      Files.delete(token);
      Files.createDirectories(token.resolve("unreadable"));
      assertThat(ask("channel", "leave", "mychannel")).contains("requires hearsay.adminTls");
      assertThat(ask("channel", "join", blockOf("other"))).contains("requires hearsay.adminTls");
      assertThat(ask("status")).contains("requires hearsay.adminTls");
      assertThat(ask(publish())).contains("1 block published");
    }
  }

  @Test
  void publicInterfaceShowsTheStateWithoutTls() {
    folder.with("hearsay.adminPublic", "true");
    try (CommandInThread _ = node()) {
      assertThat(ask("status")).startsWith("peer0.org1 (");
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
      assertThat(ask("status")).startsWith("hearsay: ");
      assertThat(askWithCertificate("status")).startsWith("peer0.org1 (");
      assertThat(ask("channel", "leave", "mychannel")).startsWith("hearsay: ");
      assertThat(askWithCertificate("channel", "join", blockOf("other"))).contains("other: joined");
      assertThat(askWithCertificate(publish())).contains("1 block published");
    }
  }

  private String askWithCertificate(String... command) {
    List<String> args = new ArrayList<>(List.of(command));
    args.addAll(List.of("--tls-cert", tls.resolve("server.crt").toString()));
    args.addAll(List.of("--tls-key", tls.resolve("server.key").toString()));
    args.addAll(List.of("--tls-root", tls.resolve("ca.crt").toString()));
    return ask(args.toArray(String[]::new));
  }
}
