// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A node asks its security advisor about each new identity, however that identity arrives. */
class SecurityAdvisorTest {

  private final Simulation simulation = Networks.empty(1);
  private final List<SimulatedNode> peers = Networks.organization(simulation, Networks.ORG1, 2);
  private final SimulatedNode node = simulation.add("node", Networks.ORG1);
  private final List<PeerIdentity> questions = new ArrayList<>();

  @Test
  void excludedPeerStaysUnknownAlthoughAnotherPeerRelaysItsIdentity() {
    start(peers.getLast().identity().identity());

    simulation.run(Duration.ofMinutes(2));

    assertThat(Networks.alive(node)).containsExactly(peers.getFirst().pkiId());
    assertThat(node.view().identities())
        .map(ValidatedIdentity::pkiId)
        .containsExactlyInAnyOrder(node.pkiId(), peers.getFirst().pkiId());
  }

  @Test
  void rejectionOfARelayedIdentityNamesTheExcludedPeer() {
    start(peers.getLast().identity().identity());

    simulation.run(Duration.ofMinutes(1));

    assertThat(Networks.events(node, GossipEvent.Rejected.class))
        .filteredOn(event -> event.source().equals(peers.getFirst().pkiId().toString()))
        .filteredOn(event -> event.reason() == Rejection.INVALID_IDENTITY)
        .isNotEmpty()
        .allMatch(event -> event.detail().contains(peers.getLast().pkiId().toString()));
  }

  @Test
  void knownPeersCauseNoQuestions() {
    start(PeerIdentity.NONE);
    List<SimulatedNode> all = simulation.nodes();
    SimulatedChannel channel = SimulatedChannel.form(simulation, all, Duration.ofMinutes(1));
    simulation.run(Duration.ofSeconds(30));
    assertThat(questions).isNotEmpty();
    questions.clear();

    channel.publish(peers.getFirst(), 1);
    simulation.run(Duration.ofMinutes(2));

    assertThat(Networks.blocksAt(node)).containsExactly(1L);
    assertThat(questions).isEmpty();
  }

  @Test
  void nodeKeepsItsValidatedOrganizationIfTheAdvisorNamesAnother() {
    node.wrapAdvisor(advisor -> identity -> Optional.of(Networks.ORG2));

    node.start();

    assertThat(node.view().org()).isEqualTo(Networks.ORG1);
  }

  @Test
  void nodeThatItsAdvisorDoesNotKnowRefusesToStart() {
    assertThatThrownBy(() -> start(node.identity().identity()))
        .hasMessageContaining("own organization is not trusted");
  }

  private void start(PeerIdentity excluded) {
    node.wrapAdvisor(advisor ->
        identity -> {
          questions.add(identity);
          return identity.equals(excluded) ? Optional.empty() : advisor.orgOf(identity);
        });
    node.start();
    simulation.bootstrap(node, peers.getFirst());
  }
}
