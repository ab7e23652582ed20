// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static dev.hearsay.domain.testing.TestIdentities.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent.SeedKind;
import dev.hearsay.domain.event.GossipEvent.SeedUnavailable;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Rejection;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a node stops calling an endpoint. */
class SeedRemovalTest {

  private static final ChannelId CHANNEL = ChannelId.of("one");
  private static final ChannelId OTHER_CHANNEL = ChannelId.of("other");

  /** Longer than a dead member is kept. */
  private static final int RETENTION_SECONDS = 520;

  private final DiscoveryFixture node = DiscoveryFixture.running();
  private final SimplePeer peer = SimplePeer.in(ORG2, "peer");
  private final Endpoint endpoint = peer.external();
  private final Seed.Anchor anchor = new Seed.Anchor(endpoint, ORG2);

  @Test
  void unavailableAnchorPeerIsNoLongerCalled() {
    list(CHANNEL, anchor);
    fail();

    list(CHANNEL);
    assertThat(node.identificationsAfter(30)).isEqualTo(1);
    assertThat(node.removedSeeds).containsExactly(endpoint);
  }

  @Test
  void attemptInProgressIsNeitherReportedNorRepeated() {
    list(CHANNEL, anchor);

    list(CHANNEL);
    fail();
    assertThat(node.identificationsAfter(30)).isEqualTo(1);
    assertThat(node.events(SeedUnavailable.class)).isEmpty();
  }

  @Test
  void missingResponseOfARemovedAnchorPeerIsNotReported() {
    list(CHANNEL, anchor);
    node.discovery.identified(endpoint, peer.identity(), node.now());

    list(CHANNEL);
    node.advanceSeconds(30);

    assertThat(node.events(SeedUnavailable.class)).isEmpty();
  }

  @Test
  void connectedAnchorPeerBecomesAnOrdinaryMember() {
    list(CHANNEL, anchor);
    answer(endpoint);

    list(CHANNEL);
    assertThat(node.alive()).containsExactly("peer");
    assertThat(node.disconnected).isEmpty();

    node.discovery.purge(peer.pkiId(), node.now());
    assertThat(node.identifications).hasSize(1);
  }

  @Test
  void deadAnchorPeerIsForgottenOnlyAfterItsRemoval() {
    list(CHANNEL, anchor);
    answer(endpoint);
    node.advanceSeconds(RETENTION_SECONDS);
    assertThat(node.dead()).containsExactly("peer");

    list(CHANNEL);
    node.advanceSeconds(6);
    node.probes.clear();
    node.advanceSeconds(60);

    assertThat(node.dead()).isEmpty();
    assertThat(node.probes).isEmpty();
  }

  @Test
  void earlyProbesOfADeadAnchorPeerEndWithItsRemoval() {
    list(CHANNEL, anchor);
    answer(endpoint);
    node.discovery.presumedDead(peer.pkiId(), node.now());

    list(CHANNEL);
    node.advanceSeconds(10);

    assertThat(node.probes).isEmpty();
  }

  @Test
  void anchorPeerIsCalledUntilTheLastChannelRemovesIt() {
    list(CHANNEL, anchor);
    list(OTHER_CHANNEL, anchor);

    list(CHANNEL);
    fail();
    assertThat(node.identificationsAfter(1)).isEqualTo(2);
    assertThat(node.removedSeeds).isEmpty();

    list(OTHER_CHANNEL);
    fail();
    assertThat(node.identificationsAfter(30)).isEqualTo(2);
  }

  @Test
  void anchorPeerThatIsAlsoABootstrapPeerIsStillCalled() {
    list(CHANNEL, new Seed.Anchor(endpoint, ORG1));
    node.discovery.connect(new Seed.Bootstrap(endpoint), node.now());

    list(CHANNEL);
    fail();

    assertThat(node.events(SeedUnavailable.class))
        .extracting(SeedUnavailable::kind)
        .containsExactly(SeedKind.BOOTSTRAP);
    assertThat(node.removedSeeds).isEmpty();
  }

  @Test
  void movedAnchorPeerIsCalledOnlyAtItsNewEndpoint() {
    Endpoint moved = new Endpoint("moved:7051");
    list(CHANNEL, anchor);
    fail();

    list(CHANNEL, new Seed.Anchor(moved, ORG2));
    node.advanceSeconds(30);

    assertThat(node.identifications).containsExactly(endpoint, moved);
  }

  @Test
  void anchorPeerThatTheWrongOrganizationListedIsAcceptedAfterTheCorrection() {
    list(CHANNEL, new Seed.Anchor(endpoint, ORG1));
    node.discovery.identified(endpoint, peer.identity(), node.now());

    list(CHANNEL, anchor);
    answer(endpoint);

    assertThat(node.reachedSeeds).containsEntry(endpoint, peer.pkiId());
  }

  @Test
  void anchorPeerThatIsListedAgainIsCalledImmediately() {
    list(CHANNEL, anchor);
    fail();
    list(CHANNEL);

    list(CHANNEL, anchor);

    assertThat(node.identifications).hasSize(2);
  }

  @Test
  void seedThatAdvertisesADifferentEndpointIsCalledAgainAfterItHasExpired() {
    Endpoint alias = new Endpoint("alias:7051");
    list(CHANNEL, new Seed.Anchor(alias, ORG2));
    answer(alias);

    node.advanceSeconds(RETENTION_SECONDS);

    assertThat(node.identifications).containsExactly(alias, alias);
  }

  // ---- contacts

  @Test
  void contactThatWasReachedIsAnOrdinaryMember() {
    node.discovery.contact(anchor, node.now());
    answer(endpoint);
    assertThat(node.alive()).containsExactly("peer");

    node.advanceSeconds(RETENTION_SECONDS);

    assertThat(node.dead()).isEmpty();
    assertThat(node.identifications).hasSize(1);
  }

  @Test
  void unavailableContactIsCalledSilentlyAndOnlyWhileTheNodeIsAlone() {
    node.discovery.contact(anchor, node.now());
    for (int attempt = 1; attempt < 70; attempt++) {
      fail();
      node.advanceSeconds(25);
    }
    assertThat(node.identifications).hasSize(70);

    node.push(node.alive(SimplePeer.in(ORG1, "friend"), 1, 1));
    fail();
    assertThat(node.identificationsAfter(60)).isEqualTo(70);
    assertThat(node.events(SeedUnavailable.class)).isEmpty();
  }

  private void list(ChannelId channel, Seed.Anchor... anchors) {
    node.discovery.replaceAnchors(channel, List.of(anchors), node.now());
  }

  private void fail() {
    node.discovery.identifyFailed(endpoint, Rejection.UNREACHABLE, "", node.now());
  }

  /** Completes the current attempt successfully. */
  private void answer(Endpoint at) {
    node.discovery.identified(at, peer.identity(), node.now());
    node.settle();
    node.respondAlive(peer, 1, 1);
    node.advanceSeconds(6);
  }
}
