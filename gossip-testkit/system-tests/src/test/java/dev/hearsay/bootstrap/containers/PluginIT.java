// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.socket.TcpTransport;
import dev.hearsay.testkit.containers.HearsayNetwork;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

/** Plugins next to a default node and a database, as the manual shows them. */
@WithEngine
@Timeout(900)
@Tag("slow")
@Testcontainers
final class PluginIT {
  private static final Duration AMPLE = Duration.ofMinutes(2);

  @Container
  static HearsayNetwork network =
      new HearsayNetwork()
          .withOrganization("Org1MSP", 2)
          .withPlugin(MyCrypto.class, "peer1.org1", "peer2.org1")
          .withPlugin(TcpTransport.class);

  @Container
  static GenericContainer<?> database = Database.server().withNetwork(network.getNetwork());

  @AfterEach
  void recover() {
    network.recover();
  }

  @Test
  void pluginWorksNextToADefaultNode() {
    network.awaitMembership();
    network.publish("hello");
    network.awaitBlocks();

    assertThat(network.node("peer1.org1").getLogs()).contains(MyCrypto.IN_USE);
    assertThat(network.node("peer0.org1").getLogs()).doesNotContain(MyCrypto.IN_USE);
  }

  @Test
  void membersWithoutNamesAreAwaitedUntilTheyAreDead() {
    network.awaitMembership();

    network.node("peer0.org1").pause();
    network.awaitMembership();

    assertThat(network.node("peer1.org1").ask("members").lines())
        .filteredOn(line -> line.contains("peer0.org1.inside"))
        .singleElement(STRING)
        .contains("dead");
  }

  @Test
  void embeddedMemberUsesThePluginsAndIsSubjectToFaults() {
    List<Bytes> payloads = new CopyOnWriteArrayList<>();
    try (EmbeddedNode app =
        network
            .newMember("Org1MSP")
            .channel(network.getGenesisBlock(), block -> payloads.addAll(block.payloads()))
            .start()) {
      network.publish("over tcp");
      await().atMost(AMPLE).until(() -> payloads.contains(Bytes.utf8("over tcp")));
      assertThat(MyCrypto.OPENED).anyMatch(folder -> folder.endsWith("peer2.org1/msp"));

      network.isolate(app.endpoint());

      await().atMost(AMPLE).until(() -> app.service().view().alive().isEmpty());
    }
  }
}
