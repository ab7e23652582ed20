// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static dev.hearsay.bootstrap.interop.ConfigUpdateRequest.anchorPeers;
import static dev.hearsay.bootstrap.interop.ConfigUpdateRequest.in;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.wire.common.ConfigGroup;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/** Configuration updates remove an anchor peer or an organization while a node is running. */
class RemovalInteropTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String APPLICATION = "Application";
  private static final String SECOND = "Org2MSP";

  /**
   * Removes an unavailable anchor peer, removes its organization, and adds the organization again.
   */
  @FabricTest
  void whatAConfigurationRemovesIsGone(FabricNetwork network) throws IOException {
    try (HearsayPeer node = HearsayPeer.of(network, 1)) {
      Set<PkiId> second = Set.of(network.pkiIdOf(2, 0), network.pkiIdOf(2, 1));
      await("the node sees both organizations")
          .atMost(TIMEOUT)
          .until(() -> node.peers().containsAll(second));

      removedAnchorPeerIsNoLongerDialed(network, node);
      assertThat(node.peers()).containsAll(second);

      ConfigGroup removed = removedOrganizationIsForgotten(network, node, second);

      update(
          network,
          node,
          in(APPLICATION, group -> group.putGroups(SECOND, removed)),
          network.organization(1));
      await("the node and the added organization's Fabric peers see each other")
          .atMost(TIMEOUT)
          .until(() ->
              node.peers().containsAll(second)
                  && network.peer(2, 1).members().containsKey(node.endpoint()));
    }
  }

  /** Replaces one unavailable anchor peer with another, whose failures then serve as a clock. */
  private static void removedAnchorPeerIsNoLongerDialed(FabricNetwork network, HearsayPeer node)
      throws IOException {
    Endpoint running = network.peer(2, 0).endpoint();
    Endpoint removed = Endpoint.of("127.0.0.1", TestPorts.next());
    Endpoint added = Endpoint.of("127.0.0.1", TestPorts.next());
    update(network, node, anchorPeers(SECOND, running, removed), network.organization(2));
    await().atMost(TIMEOUT).until(() -> failuresOf(removed, node) > 0);

    update(network, node, anchorPeers(SECOND, running, added), network.organization(2));
    long failures = failuresOf(removed, node);
    await().atMost(TIMEOUT).until(() -> failuresOf(added, node) >= 5);

    assertThat(failuresOf(removed, node)).isEqualTo(failures);
    assertThat(
            node.events(GossipEvent.DialStarted.class).stream()
                .map(GossipEvent.DialStarted::endpoint)
                .dropWhile(endpoint -> !endpoint.equals(added)))
        .doesNotContain(removed);
  }

  private static long failuresOf(Endpoint anchor, HearsayPeer node) {
    return node.events(GossipEvent.SeedUnavailable.class).stream()
        .filter(failure -> failure.endpoint().equals(anchor))
        .count();
  }

  /** Returns the group that defined the organization. */
  private static ConfigGroup removedOrganizationIsForgotten(
      FabricNetwork network, HearsayPeer node, Set<PkiId> second) throws IOException {
    AtomicReference<ConfigGroup> removed = new AtomicReference<>();
    update(
        network,
        node,
        in(
            APPLICATION,
            application -> {
              removed.set(application.getGroupsOrThrow(SECOND));
              return application.removeGroups(SECOND);
            }),
        network.organization(1),
        network.organization(2));
    int failures = node.events(GossipEvent.SeedUnavailable.class).size();

    await("the node forgets the organization")
        .atMost(TIMEOUT)
        .untilAsserted(() -> {
          NodeView view = node.service().view();
          assertThat(view.identities())
              .map(ValidatedIdentity::pkiId)
              .doesNotContainAnyElementsOf(second);
          assertThat(view.alive()).hasSize(2);
          assertThat(view.dead()).isEmpty();
        });
    await("a Fabric peer forgets the organization too")
        .atMost(TIMEOUT)
        .until(() -> !network.peer(1, 0).members().containsKey(network.peer(2, 0).endpoint()));
    await("the organization's Fabric peers lose the node")
        .atMost(TIMEOUT)
        .until(() -> !network.peer(2, 1).members().containsKey(node.endpoint()));

    assertThat(node.peers()).containsOnly(network.pkiIdOf(1, 0), network.pkiIdOf(1, 1));
    assertThat(node.events(GossipEvent.SeedUnavailable.class)).hasSize(failures);
    return removed.get();
  }

  /** Changes the configuration, and waits until the node has applied the change. */
  private static void update(
      FabricNetwork network,
      HearsayPeer node,
      UnaryOperator<ConfigGroup.Builder> change,
      Organization... signers)
      throws IOException {
    long sequence = node.config().sequence() + 1;
    network.reconfigure(change, signers);
    await("the node applies configuration " + sequence)
        .atMost(TIMEOUT)
        .until(() -> node.config().sequence() == sequence);
  }
}
