// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.interop.HearsayPeer.Role;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.domain.id.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;

/** A configuration update adds an organization while Hearsay nodes are in the channel. */
class ReconfigurationInteropTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir private Path temporary;

  @FabricTest
  void addedOrganizationSeesPeersOfBothKinds(FabricNetwork network) throws IOException {
    Organization third = network.organization(3);
    Path joinBlock = temporary.resolve("config.block");
    List<Endpoint> bootstrap = List.of(network.peer(1, 0).endpoint());

    try (HearsayPeer existing = HearsayPeer.in(network, Role.FOLLOWER, bootstrap);
        HearsayPeer added =
            HearsayPeer.in(third, joinBlock, third.nodes().getFirst(), Role.FOLLOWER, List.of())) {
      existing.start();
      var change = network.adding(third, temporary.resolve("draft.block"), added.endpoint());
      Files.copy(
          network.reconfigure(change, network.organization(1), network.organization(2)), joinBlock);
      await().atMost(TIMEOUT).until(() -> existing.config().applicationOrgs().size() == 3);

      added.start();

      await("the existing node sees the added one")
          .atMost(TIMEOUT)
          .until(() -> existing.peers().contains(added.pkiId()));
      await("Fabric's peers see the added node")
          .atMost(TIMEOUT)
          .until(() ->
              network.peers().stream()
                  .allMatch(peer -> peer.members().containsKey(added.endpoint())));
    }
  }
}
