// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.Cli;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.testkit.containers.HearsayContainer;
import dev.hearsay.testkit.containers.HearsayImage;
import dev.hearsay.testkit.containers.HearsayNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.utility.DockerImageName;

/** What a test can see of a single node, and do to it. */
@WithEngine
@Timeout(900)
@Testcontainers
@Tag("slow")
final class NodeContainerIT {
  private static final List<String> LOG = new CopyOnWriteArrayList<>();

  @Container
  static HearsayNetwork network =
      new HearsayNetwork()
          .withOrganization("Org1MSP", 2)
          .withLogConsumer(line -> LOG.add(line.getUtf8String()));

  @AfterEach
  void recover() {
    network.recover();
  }

  @Test
  void commandsAskTheNode() {
    network.awaitMembership();
    HearsayContainer node = network.node("peer0.org1");

    assertThat(node.ask("members")).contains("peer1.org1", "alive");
    assertThatThrownBy(() -> node.ask("memberz")).hasMessageContaining("did you mean members");
    assertThat(node.doctor()).contains("peer1.org1.inside:7052");
  }

  @Test
  void logGoesOnAfterARestartAndNoLineComesTwice() {
    HearsayContainer node = network.node("peer0.org1");
    await().atMost(Duration.ofMinutes(2)).until(() -> loggedStarts() > 0);
    long before = loggedStarts();

    node.kill();
    node.restart();

    await().atMost(Duration.ofMinutes(2)).until(() -> loggedStarts() > before);
    assertThat(LOG)
        .filteredOn(line -> line.contains(" hearsay.node - channel"))
        .doesNotHaveDuplicates();
    // the ports of the restarted container are known
    assertThat(Cli.run("status", "--admin", node.getHost() + ":" + node.getMappedPort(9444)).text())
        .startsWith("peer0.org1 (");
  }

  private static long loggedStarts() {
    return LOG.stream()
        .filter(line -> line.startsWith("peer0.org1 | ") && line.contains("serving at"))
        .count();
  }

  @Test
  void stoppedNodeIsNotAwaitedAndSaysThatItHasNoContainer() {
    HearsayContainer node = network.node("peer1.org1");
    node.stop();

    network.awaitMembership();

    assertThatThrownBy(node::restart).hasMessage("peer1.org1 has no container: call start()");
  }

  @Test
  void nextLeaderGetsTheBlocksThatADeadOneHasKeptToItself() {
    network.isolate("peer0.org1");
    network.publish(1, List.of(network.node("peer0.org1")));
    network.node("peer0.org1").pause();

    network.publish(1);

    network.awaitBlocks();
    assertThat(network.node("peer1.org1").blocks()).startsWith(1L, 2L);
  }

  @Test
  void blockDoesNotGoToAnIsolatedNode() throws IOException {
    long before = network.node("peer0.org1").height("mychannel");
    network.isolate("peer0.org1");

    network.publish("for the rest");

    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> network.node("peer1.org1").height("mychannel") == before + 1);
    assertThat(network.node("peer0.org1").height("mychannel")).isEqualTo(before);
  }

  @Test
  void isolatedOrganizationGetsItsBlocksWhenTheNetworkHeals() throws IOException {
    long before = network.node("peer0.org1").height("mychannel");
    network.isolate("peer0.org1", "peer1.org1");

    network.publish("held back");
    network.awaitMembership();
    assertThat(network.node("peer0.org1").height("mychannel")).isEqualTo(before);
    network.heal();

    network.awaitBlocks();
  }

  @Test
  void blockThatWasPublishedWhileNoNodeRanComesWithTheRecovery() throws IOException {
    long before = network.node("peer0.org1").height("mychannel");
    network.nodes().forEach(HearsayContainer::pause);
    network.publish("for nobody");

    network.recover();

    assertThat(network.node("peer1.org1").height("mychannel")).isEqualTo(before + 1);
  }

  @Test
  void interruptEndsTheStartupOfALateNodeAndAWait() {
    Thread test = Thread.currentThread();
    try (HearsayContainer late = network.newNode("Org1MSP")) {
      AtomicBoolean logged = new AtomicBoolean();
      late.withLogConsumer(line -> {
        if (!logged.getAndSet(true)) {
          test.interrupt();
        }
      });
      // The JVM logs JAVA_TOOL_OPTIONS and then waits, so the node never becomes ready.
      late.withEnv("JAVA_TOOL_OPTIONS", "-XX:+UnlockDiagnosticVMOptions -XX:+PauseAtStartup");

      assertThatThrownBy(late::start).hasMessageStartingWith("interrupted while starting peer");
      assertThatThrownBy(network::awaitMembership).hasMessageStartingWith("interrupted while");

      assertThat(Thread.interrupted()).isTrue();
      assertThat(late.getContainerId()).isNull();
    }
  }

  @Test
  void mistypedMetricOrChannelFails() throws IOException {
    HearsayContainer node = network.node("peer0.org1");

    assertThatThrownBy(() -> node.height("mychanel"))
        .hasMessage("peer0.org1 has no channel 'mychanel'; its channels are [mychannel]");
    assertThatThrownBy(() -> node.metric("gossip_state_heigth{channel=\"mychannel\"}"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("the closest are [gossip_state_height{channel=\"mychannel\"}]");
    assertThatThrownBy(() -> node.metric("gossip_orderer_connected{channel=\"mychanel\"}"))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(node.findMetric("gossip_state_heigth")).isEmpty();
  }

  @Test
  void validSeriesIsZeroBeforeItsFirstEvent() throws IOException {
    HearsayContainer node = network.node("peer0.org1");

    assertThat(node.metric("gossip_orderer_connected{channel=\"mychannel\"}")).isZero();
    assertThat(node.metric("gossip_channel_stalled{cause=\"CANNOT_STORE\",channel=\"mychannel\"}"))
        .isZero();
  }

  @Test
  void faultForAContainerOutsideTheNetworkIsRefused(@TempDir Path keys) {
    DockerImageName image = DockerImageName.parse(HearsayImage.local());
    HearsayContainer stranger = new HearsayContainer(image, "Org1MSP", keys, keys);

    assertThatThrownBy(() -> network.partition(List.of(stranger), network.nodes()))
        .hasMessageContaining("is not part of this network");
    assertThatThrownBy(() -> network.slow(Duration.ofSeconds(1), 0, stranger))
        .hasMessageContaining("is not part of this network");
  }

  @Test
  void callsInTheWrongOrderSayWhatToDo() {
    HearsayContainer node = network.node("peer0.org1");
    assertThatThrownBy(node::restart).hasMessageStartingWith("peer0.org1 is running: call kill()");
    assertThatThrownBy(() -> network.organization("org1")).hasMessageEndingWith("[Org1MSP]");

    node.pause();

    assertThatThrownBy(node::members).hasMessage("peer0.org1 is paused: call resume()");
    assertThatThrownBy(node::doctor).hasMessage("peer0.org1 is paused: call resume()");
  }

  @Test
  void nodeJoinsASecondChannel(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("other.block");
    Path keys = network.material().folder();
    Cli.run(
        "channel",
        "create",
        "--channel=other",
        "--out=" + file,
        "--org=" + keys.resolve("peerOrganizations/org1"),
        "--orderer-org=" + keys.resolve("ordererOrganizations/orderer"));
    network.publish(1);

    try (HearsayContainer node = network.newNode("Org1MSP")) {
      node.withChannel("other", Bytes.wrap(Files.readAllBytes(file))).start();
      network.awaitBlocks();

      assertThat(node.blocks()).startsWith(1L);
      assertThat(node.height("other")).isOne();
      assertThat(node.blocks("other")).isEmpty();
    }
  }
}
