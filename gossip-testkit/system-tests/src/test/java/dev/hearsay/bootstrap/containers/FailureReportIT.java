// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.DockerClient;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.testkit.containers.HearsayImage;
import dev.hearsay.testkit.containers.HearsayNetwork;
import dev.hearsay.testkit.containers.HearsayNetworkPlan;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.containers.wait.strategy.WaitStrategy;

/** What a test says, and leaves behind, if its network does not do what it should. */
@WithEngine
@Timeout(900)
@Tag("slow")
final class FailureReportIT {
  private static final String REGISTRY = "localhost:1/mirror/";
  private static final String SESSION = "session ";

  @Test
  void missingImageIsNamedInOneLine() {
    HearsayNetworkPlan plan = HearsayNetwork.of("hearsay:missing").organization("Org1MSP", 1);

    assertThatThrownBy(plan::start)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("has no image hearsay:missing")
        .message()
        .hasLineCount(1);
  }

  @Test
  void logOfANodeThatDoesNotStartIsInTheMessage() {
    HearsayNetworkPlan plan =
        HearsayNetwork.of(HearsayImage.local())
            .organization("Org1MSP", 1)
            .change("peer0.org1", node -> node.withOptions("--unknown"));

    assertThatThrownBy(plan::start)
        .isInstanceOf(ContainerLaunchException.class)
        .hasMessageContainingAll("peer0.org1 failed to start", "Unknown option: '--unknown'");
  }

  @Test
  void nodeThatTakesTooLongIsNamedWithTheTimeout() {
    HearsayNetwork network =
        new HearsayNetwork()
            .withOrganization("Org1MSP", 1)
            .withStartupTimeout(Duration.ofMillis(1));

    assertThatThrownBy(network::start)
        .isInstanceOf(ContainerLaunchException.class)
        .hasMessageStartingWith("peer0.org1 failed to start (not ready after 1 ms");
  }

  @Test
  @Timeout(120)
  void interruptedStartupRemovesItsContainers() {
    Thread test = Thread.currentThread();
    AtomicReference<String> id = new AtomicReference<>("");
    WaitStrategy neverReady =
        new AbstractWaitStrategy() {
          @Override
          protected void waitUntilReady() {
            id.set(waitStrategyTarget.getContainerId());
            test.interrupt();
            Wait.forLogMessage("never", 1)
                .withStartupTimeout(Duration.ofMinutes(3))
                .waitUntilReady(waitStrategyTarget);
          }
        };
    HearsayNetwork network =
        new HearsayNetwork()
            .withOrganization("Org1MSP", 1)
            .withEachNode(node -> node.waitingFor(neverReady));

    assertThatThrownBy(network::start).hasMessage("interrupted while starting the network");

    assertThat(Thread.interrupted()).isTrue();
    assertThat(engine().listContainersCmd().withShowAll(true).withIdFilter(Set.of(id.get())).exec())
        .isEmpty();
  }

  @Test
  void logOfANodeThatEndsIsInTheMessage() {
    try (HearsayNetwork network = oneNode()) {
      network.isolate("peer0.org1");
      network.publish("held back until the network heals");
      engine().killContainerCmd(network.nodes().getFirst().getContainerId()).exec();
      network.heal();

      assertThatThrownBy(network::awaitMembership)
          .hasMessageContainingAll("peer0.org1 has exited with code 137", "serving at");
    }
  }

  @Test
  @Tag("nightly")
  void containersOfAKilledTestAreRemoved() {
    // it also shows that the local image is found in spite of a prefix for a private registry
    try (ChildProcess test =
        ChildProcess.jvm(FailureReportIT.class)
            .environment(Map.of("TESTCONTAINERS_HUB_IMAGE_NAME_PREFIX", REGISTRY))
            .separateErrors()
            .timeout(Duration.ofMinutes(10))
            .start()) {
      test.awaitOutput(SESSION);
      String session =
          test.output().lines().filter(line -> line.startsWith(SESSION)).findFirst().orElseThrow();
      Map<String, String> label =
          Map.of(
              DockerClientFactory.TESTCONTAINERS_SESSION_ID_LABEL,
              session.substring(SESSION.length()));
      assertThat(engine().listContainersCmd().withLabelFilter(label).exec())
          .hasSize(2)
          .allMatch(container -> container.getImage().startsWith(REGISTRY));

      test.kill();

      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() ->
              assertThat(
                      engine().listContainersCmd().withShowAll(true).withLabelFilter(label).exec())
                  .isEmpty());
      engine().removeImageCmd(REGISTRY + HearsayImage.local()).exec();
    }
  }

  /** The test that is killed. */
  public static void main(String[] args) throws InterruptedException {
    HearsayNetwork network = oneNode();
    System.out.println(SESSION + DockerClientFactory.SESSION_ID);
    Thread.currentThread().join();
    network.close();
  }

  private static HearsayNetwork oneNode() {
    return HearsayNetwork.of(HearsayImage.local()).organization("Org1MSP", 1).start();
  }

  private static DockerClient engine() {
    return DockerClientFactory.lazyClient();
  }
}
