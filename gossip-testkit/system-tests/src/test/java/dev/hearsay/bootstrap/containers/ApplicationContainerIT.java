// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.crypto.block.BlockHeadline;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.testkit.containers.ApplicationContainer;
import dev.hearsay.testkit.containers.HearsayContainer;
import dev.hearsay.testkit.containers.HearsayImage;
import dev.hearsay.testkit.containers.HearsayNetwork;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.sql.Types;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

/** An application from the test's class path as the channel's writer. */
@WithEngine
@Timeout(900)
@Tag("slow")
@Testcontainers
final class ApplicationContainerIT {
  private static final Duration AMPLE = Duration.ofMinutes(2);

  static ApplicationContainer app =
      new ApplicationContainer(Writer.class, Writer.PORT).asWriter().withCommand("mychannel");

  @Container
  static HearsayNetwork network =
      new HearsayNetwork()
          .withPeer("Org1MSP", app)
          .withOrganization("Org1MSP", 1)
          .withLaterOrganization("Org2MSP");

  private final HearsayContainer node = network.node("peer1.org1");
  private final String address = app.getAddress(Writer.PORT);

  @AfterEach
  void recover() {
    network.recover();
  }

  private Bytes post(String path, Bytes body) throws IOException {
    URLConnection request =
        URI.create("http://" + address + path).toURL().openConnection(Proxy.NO_PROXY);
    request.setRequestProperty("Connection", "close");
    request.setDoOutput(true);
    request.getOutputStream().write(body.toArray());
    try (InputStream response = request.getInputStream()) {
      return Bytes.wrap(response.readAllBytes());
    }
  }

  private long append() throws IOException {
    return BlockHeadline.of(post("/", Bytes.utf8("text"))).orElseThrow().number();
  }

  private static void awaitBlock(HearsayContainer reader, long number) {
    await().atMost(AMPLE).until(() -> reader.height("mychannel") > number);
  }

  private void awaitMembers(int count) {
    await().atMost(AMPLE).until(() -> node.members() == count);
  }

  @Test
  void restartKeepsTheFilesAndTheAddressAndWaitsForThePort() throws IOException {
    long before = append();

    app.kill();
    app.restart();
    assertThat(append()).isEqualTo(before + 1);
    app.shutDown();
    network.recover();

    assertThat(append()).isEqualTo(before + 2);
    awaitBlock(node, before + 2);
  }

  @Test
  void pausedApplicationIsDeclaredDeadAndReturns() {
    awaitMembers(1);

    app.pause();
    awaitMembers(0);

    app.resume();
    awaitMembers(1);
  }

  @Test
  void isolatedApplicationStillAnswersTheTest() throws IOException {
    awaitMembers(1);
    network.isolate(app.getNodeName());

    long number = append();

    awaitMembers(0);
    assertThat(node.blocks()).doesNotContain(number);
    network.heal();
    awaitBlock(node, number);
  }

  @Test
  void networkCreatesNoBlocks() {
    assertThatIllegalStateException()
        .isThrownBy(() -> network.publish("text"))
        .withMessageContaining("peer0.org1 is the channel's writer");
    assertThatIllegalStateException().isThrownBy(() -> network.publish(1, List.of(node)));
  }

  @Test
  void writerPublishesTheUpdates() throws IOException {
    Bytes joinBlock = post("/updates", network.addOrganization("Org2MSP"));
    try (HearsayContainer added = network.newNode("Org2MSP").withChannel("mychannel", joinBlock)) {
      added.start();
      long number = append();
      awaitBlock(node, number);
      network.awaitBlocks();
      assertThat(added.blocks()).contains(number);

      post("/updates", network.revoke(added.getNodeName()));

      awaitMembers(1);
      awaitBlock(node, number + 1);
    }
  }

  @Test
  void otherPortsAndTheHeightAreUnknown() {
    assertThatIllegalArgumentException().isThrownBy(() -> app.getAddress(8081));
    assertThatThrownBy(() -> app.height("mychannel"))
        .isInstanceOf(UnsupportedOperationException.class);
    ApplicationContainer alone = new ApplicationContainer(Writer.class, Writer.PORT);
    assertThatIllegalStateException().isThrownBy(() -> alone.getAddress(Writer.PORT));
    assertThatIllegalStateException().isThrownBy(alone::start);
  }

  /** Needs a JDK module that the default image lacks, and then serves nothing. */
  static final class NeedsSql {
    void main() throws InterruptedException {
      System.out.println("loaded " + Types.class.getName());
      Thread.currentThread().join();
    }
  }

  @Test
  void missingJdkModuleIsNamed() {
    try (var failing = network.newMember("Org1MSP", new ApplicationContainer(NeedsSql.class))) {
      assertThatThrownBy(failing::start)
          .isInstanceOf(ContainerLaunchException.class)
          .hasMessageContaining("HearsayImage.withModules(\"java.sql\")");
    }
  }

  @Test
  @Tag("nightly")
  void applicationHasTheModulesOfTheNetworksImageAndMustListen() {
    var idle = new ApplicationContainer(NeedsSql.class).withStartupTimeout(Duration.ofSeconds(15));
    try (var other =
        new HearsayNetwork(HearsayImage.withModules("java.sql")).withPeer("Org1MSP", idle)) {
      assertThatThrownBy(other::start)
          .hasMessageContainingAll("nothing listens on port 7051", "loaded java.sql.Types");
    }
  }
}
