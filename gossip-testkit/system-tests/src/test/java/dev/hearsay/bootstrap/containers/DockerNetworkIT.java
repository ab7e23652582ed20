// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.testkit.containers.HearsayNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.Network;

/** A network that shares its Docker network with the test's other containers. */
@WithEngine
@Timeout(900)
@Tag("slow")
final class DockerNetworkIT {

  @Test
  void applicationReachesItsDatabaseOnTheDockerNetworkOfTheTest() {
    try (Network backend = Network.newNetwork();
        var database = Database.server().withNetwork(backend);
        var application = Database.client().dependsOn(database);
        var network = new HearsayNetwork().withNetwork(backend).withPeer("Org1MSP", application)) {
      String id = backend.getId();
      network.start();

      assertThat(application.isRunning()).isTrue();
      assertThatThrownBy(
              new HearsayNetwork().withNetwork(backend).withOrganization("Org1MSP", 0)::start)
          .hasMessageStartingWith("another HearsayNetwork is running");
      assertThatThrownBy(() -> network.newMember("Org1MSP", database))
          .hasMessageContaining("has already been started");
      assertThatThrownBy(network.newNode("Org1MSP").withNetworkMode("none")::start)
          .hasMessageContaining("is set up for the Docker network 'none'");

      network.stop();
      assertThat(database.isRunning()).isTrue();
      database.stop();
      assertThat(exists(id)).isTrue();
    }
  }

  @Test
  void databaseOnTheNetworksOwnDockerNetworkStartsFirstAndSurvivesARestart() {
    String id;
    try (var network = new HearsayNetwork().withPeer("Org1MSP", Database.client());
        var database = Database.server().withNetwork(network.getNetwork())) {
      database.start();
      id = network.getNetwork().getId();
      network.start();
      network.stop();

      network.start();

      assertThat(network.getNetwork().getId()).isEqualTo(id);
    }
    assertThat(exists(id)).isFalse();
  }

  private static boolean exists(String id) {
    return !DockerClientFactory.lazyClient().listNetworksCmd().withIdFilter(id).exec().isEmpty();
  }
}
