// SPDX-License-Identifier: Apache-2.0
package example;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.testkit.containers.ApplicationContainer;
import dev.hearsay.testkit.containers.HearsayNetwork;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

@Testcontainers
class NotesTest {
  static ApplicationContainer app = new ApplicationContainer(Notes.class, 8080);

  @Container
  static HearsayNetwork network =
      new HearsayNetwork()
          .withAliveInterval(Duration.ofSeconds(5))
          .withOrganization("Org1MSP", 2)
          .withPeer("Org1MSP", app);

  @Test
  void killedApplicationCatchesUpAndRevokedNodeDoesNot() throws IOException {
    app.kill();
    network.revoke("peer1.org1"); // Block 1.
    network.publish("hello"); // Block 2.
    app.restart();

    await().atMost(Duration.ofMinutes(2)).ignoreExceptions().until(() -> note(2).equals("hello"));
    System.out.println("after the restart: " + note(2));
    assertFalse(network.node("peer1.org1").blocks().contains(2L));
  }

  static String note(int block) throws IOException {
    var url = URI.create("http://" + app.getAddress(8080) + "/" + block + ".txt").toURL();
    try (var text = url.openStream()) {
      return new String(text.readAllBytes(), StandardCharsets.UTF_8).strip();
    }
  }
}
