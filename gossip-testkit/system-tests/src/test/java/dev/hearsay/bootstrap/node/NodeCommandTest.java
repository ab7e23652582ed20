// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.google.inject.Module;
import dev.hearsay.application.node.Input;
import dev.hearsay.application.service.LoopPorts;
import dev.hearsay.bootstrap.Cli;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.fixtures.process.ChildProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** {@code hearsay node} as an operator sees it. */
@Tag("slow")
class NodeCommandTest extends NodeFixture {

  @Test
  @Tag("smoke")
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
  @Tag("smoke")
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
    LoopPorts.SchedulerFactory throwingOnDial =
        inbox ->
            (delay, timer) -> {
              if (timer instanceof Input.ConnectionDue) {
                throw new IllegalStateException("planted\ntwice");
              }
              inbox.timers().schedule(delay, timer);
            };
    Module bug = binder -> binder.bind(LoopPorts.SchedulerFactory.class).toInstance(throwingOnDial);
    try (CommandInThread node = CommandInThread.nodeOverriding(bug, config())) {
      assertThat(node.awaitEnd()).isEqualTo(1);
      assertThat(node.err())
          .containsOnlyOnce("\n")
          .contains("the node has stopped: this is a bug", "IllegalStateException: planted twice");
    }
  }

  @Test
  void exitsWithZeroAfterASignal() {
    try (ChildProcess node = program().separateErrors().start()) {
      node.awaitOutput("serving at");
      node.terminate();

      assertExitsWithZero(node);
      assertThat(node.errors()).doesNotContain("Exception");
    }
  }

  /** The node waits for its configuration, which is a pipe, when the signal comes. */
  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs mkfifo")
  void endsWithoutAnErrorAfterASignalDuringTheStart() throws IOException {
    Path config = folder.write("core.yaml");
    byte[] content = Files.readAllBytes(config);
    Files.delete(config);
    ChildProcess.of("mkfifo", config.toString()).run().expectSuccess();
    try (ChildProcess node = Cli.process("node", "--config", config.toString()).start()) {
      try (OutputStream pipe = Files.newOutputStream(config, StandardOpenOption.WRITE)) {
        node.terminate();
        pipe.write(content);
      }

      assertExitsWithZero(node);
      assertThat(node.output()).doesNotContain("Exception");
    }
  }

  /** The pipe of standard error is full before the node logs its first line. */
  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
  void endsAfterASignalAlthoughNobodyReadsItsLog() {
    String fill = "dd if=/dev/zero of=/proc/self/fd/3 bs=4096 oflag=nonblock 3>&2 2>/dev/null";
    try (ChildProcess node =
        ChildProcess.of("sh", "-c", fill + "; exec \"$@\"", "sh")
            .arguments(program().command())
            .environment(Map.of("HEARSAY_LOG_LEVEL", "DEBUG"))
            .unreadErrors()
            .start()) {
      node.awaitOutput("serving at");
      node.terminate();

      assertExitsWithZero(node);
    }
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs SIGHUP")
  void hangUpSignalAsksForRenewedFilesInsteadOfEndingTheNode() throws IOException {
    assumeFalse(isHangUpIgnored(), "this process was started with nohup, and so are its children");
    try (ChildProcess node =
        program().environment(Map.of("HEARSAY_LOG_LEVEL", "INFO")).separateErrors().start()) {
      node.awaitOutput("serving at");
      node.signal("HUP");

      await().atMost(TIMEOUT).until(() -> node.errors().contains("keys and certificates have not"));
      assertThat(node.isAlive()).isTrue();
    }
  }

  private static boolean isHangUpIgnored() throws IOException {
    Path status = Path.of("/proc/self/status");
    return Files.exists(status)
        && Files.readString(status).lines().anyMatch(line -> line.matches("SigIgn:.*[13579bdf]"));
  }

  private ChildProcess program() {
    return Cli.process("node", "--config", config());
  }

  private static void assertExitsWithZero(ChildProcess node) {
    assertThat(node.timeout(TIMEOUT).awaitExit()).isZero();
  }

  private CommandInThread node(String file, String channel) {
    String config = folder.write(file).toString();
    return new CommandInThread("node", "--config", config, "--channel", channel);
  }

  private CommandInThread node(String file) {
    return new CommandInThread("node", "--config", folder.write(file).toString());
  }
}
