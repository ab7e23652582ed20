// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.hearsay.bootstrap.Main;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.plugin.PluginJar;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.fixtures.LogCapture;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** {@code hearsay node} as an operator sees it. */
class NodeCommandTest extends NodeFixture {

  /** A Java process takes long to start on a busy machine. */
  private static final Duration START_TIMEOUT = Duration.ofSeconds(90);

  @Test
  void printsAddressAndIdentityAndExitsWithZeroWhenStopped() {
    CommandInThread node = node("core.yaml");

    node.awaitOutput("serving at " + folder.value("peer.listenAddress") + " as ");
    node.awaitOutput(" of Org1MSP");
    assertThat(node.interrupt()).isZero();
  }

  @Test
  void nodeWithoutChannelsSaysWhatItMisses() {
    try (LogCapture log = new LogCapture("hearsay.node");
        CommandInThread node = node("core.yaml")) {
      node.awaitOutput("serving");

      awaitLog(log, "INFO no channel joined: specify one with --channel", 1);
    }
  }

  @Test
  void servesMetricsAndHealthAtTheConfiguredAddress() throws IOException, InterruptedException {
    int port = TestPorts.next();
    folder.with("metrics.provider", "prometheus");
    folder.with("operations.listenAddress", "127.0.0.1:" + port);
    try (CommandInThread node = node("core.yaml");
        HttpClient client = HttpClient.newHttpClient()) {
      node.awaitOutput("serving");

      assertThat(get(client, port, "/metrics")).contains("gossip_comm_messages_sent");
      assertThat(get(client, port, "/healthz")).startsWith("{\"status\":\"OK\"");
    }
  }

  @Test
  void nodeBecomesReadyWhenItMeetsAPeerInItsChannel() throws IOException, InterruptedException {
    int port = TestPorts.next();
    String channel = folder.channel("mychannel");
    folder.with("operations.listenAddress", "127.0.0.1:" + port);
    try (CommandInThread one = node("one.yaml", channel);
        HttpClient client = HttpClient.newHttpClient()) {
      one.awaitOutput("serving");
      await().atMost(TIMEOUT).until(() -> get(client, port, "/readyz").contains("has no peers"));
      assertThat(get(client, port, "/healthz")).startsWith("{\"status\":\"OK\"");

      configureFollower().without("operations.listenAddress");
      try (CommandInThread _ = node("other.yaml", channel)) {
        await().atMost(TIMEOUT).until(() -> get(client, port, "/readyz").contains("\"OK\""));
      }
    }
  }

  private static String get(HttpClient client, int port, String path)
      throws IOException, InterruptedException {
    URI address = URI.create("http://127.0.0.1:" + port + path);
    return client.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString()).body();
  }

  @Test
  void servesWhileABootstrapPeerIsUnavailable() {
    String unavailable = "localhost:" + TestPorts.next();
    folder.with("peer.gossip.bootstrap", unavailable);
    try (LogCapture log = new LogCapture("hearsay.node");
        CommandInThread node = node("core.yaml")) {
      node.awaitOutput("serving");

      awaitLog(log, "bootstrap peer " + unavailable, 1);
    }
  }

  @Test
  void servesAlthoughABootstrapPeerBelongsToAnotherOrganization() throws IOException {
    Path roots = temporary.resolve("roots.crt");
    Files.writeString(
        roots,
        Files.readString(folder.peer(0).tlsFolder().resolve("ca.crt"))
            + Files.readString(folder.secondOrgPeer().tlsFolder().resolve("ca.crt")));
    folder.with("peer.tls.rootcert.file", roots.toString());
    String first = folder.value("peer.gossip.endpoint");
    try (LogCapture log = new LogCapture("hearsay.node");
        CommandInThread one = node("one.yaml")) {
      one.awaitOutput("serving");
      folder.configureSecondOrgPeer().with("peer.gossip.bootstrap", first);
      try (CommandInThread other = node("other.yaml")) {
        other.awaitOutput(" of Org2MSP");

        awaitLog(log, "bootstrap peer " + first, 1);
      }
    }
  }

  @Test
  void exitsWithOneAfterABug() {
    folder.with("peer.gossip.bootstrap", "localhost:" + TestPorts.next());
    try (CommandInThread node = CommandInThread.nodeWith(NodeCommandTest::throwOnDial, config())) {
      assertThat(node.awaitEnd()).isEqualTo(1);
      assertThat(node.err())
          .containsOnlyOnce("\n")
          .contains("the node has stopped: this is a bug", "IllegalStateException: planted twice");
    }
  }

  private static void throwOnDial(GossipEvent event) {
    if (event instanceof GossipEvent.DialStarted) {
      throw new IllegalStateException("planted\ntwice");
    }
  }

  @Test
  void exitsWithZeroAfterASignal() throws IOException, InterruptedException {
    Path log = temporary.resolve("log");
    Process process = new ProcessBuilder(program()).redirectError(log.toFile()).start();
    try {
      awaitServing(process);
      process.destroy();

      assertEndsWithZero(process);
      assertThat(log).content().doesNotContain("Exception");
    } finally {
      process.destroyForcibly();
    }
  }

  /** The node waits for its configuration, which is a pipe, when the signal comes. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void endsWithoutAnErrorAfterASignalDuringTheStart() throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(program());
    Path config = Path.of(command.removeLast());
    byte[] content = Files.readAllBytes(config);
    Files.delete(config);
    assertThat(new ProcessBuilder("mkfifo", config.toString()).start().waitFor()).isZero();
    command.add(config.toString());
    Path log = temporary.resolve("log");
    Process process = new ProcessBuilder(command).redirectError(log.toFile()).start();
    try {
      try (OutputStream pipe = Files.newOutputStream(config, StandardOpenOption.WRITE)) {
        process.destroy();
        pipe.write(content);
      }

      assertEndsWithZero(process);
      assertThat(log).content().doesNotContain("Exception");
    } finally {
      process.destroyForcibly();
    }
  }

  /** The pipe of standard error is full before the node logs its first line. */
  @Test
  @EnabledOnOs(OS.LINUX)
  @Tag("slow")
  void endsAfterASignalAlthoughNobodyReadsItsLog() throws IOException, InterruptedException {
    String fill = "dd if=/dev/zero of=/proc/self/fd/3 bs=4096 oflag=nonblock 3>&2 2>/dev/null";
    List<String> command = new ArrayList<>(List.of("sh", "-c", fill + "; exec \"$@\"", "sh"));
    command.addAll(program());
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("HEARSAY_LOG_LEVEL", "DEBUG");
    Process process = builder.start();
    try {
      awaitServing(process);
      process.destroy();

      assertEndsWithZero(process);
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  @EnabledOnOs({OS.LINUX, OS.MAC})
  @Tag("slow")
  void hangUpSignalAsksForRenewedFilesInsteadOfEndingTheNode() throws IOException {
    assumeFalse(isHangUpIgnored(), "this process was started with nohup, and so are its children");
    Path log = temporary.resolve("log");
    ProcessBuilder builder = new ProcessBuilder(program()).redirectError(log.toFile());
    builder.environment().put("HEARSAY_LOG_LEVEL", "INFO");
    Process process = builder.start();
    try {
      awaitServing(process);
      new ProcessBuilder("kill", "-HUP", String.valueOf(process.pid())).inheritIO().start();

      await()
          .atMost(TIMEOUT)
          .until(() -> Files.readString(log).contains("keys and certificates have not"));
      assertThat(process.isAlive()).isTrue();
    } finally {
      process.destroyForcibly();
    }
  }

  private static boolean isHangUpIgnored() throws IOException {
    Path status = Path.of("/proc/self/status");
    return Files.exists(status)
        && Files.readString(status).lines().anyMatch(line -> line.matches("SigIgn:.*[13579bdf]"));
  }

  private List<String> program() {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1",
        "--enable-native-access=ALL-UNNAMED",
        "--sun-misc-unsafe-memory-access=allow",
        "-cp",
        PluginJar.programClassPath(),
        Main.class.getName(),
        "node",
        "--config",
        config());
  }

  private static void awaitServing(Process process) {
    await().atMost(START_TIMEOUT).until(() -> process.inputReader().ready() || !process.isAlive());
    assertThat(process.isAlive()).isTrue();
  }

  private static void assertEndsWithZero(Process process) throws InterruptedException {
    assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).isZero();
  }

  private CommandInThread node(String file, String channel) {
    String config = folder.write(file).toString();
    return new CommandInThread("node", "--config", config, "--channel", channel);
  }

  private CommandInThread node(String file) {
    return new CommandInThread("node", "--config", folder.write(file).toString());
  }
}
