// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static dev.hearsay.domain.testing.TestIdentities.ORG2;
import static dev.hearsay.domain.testing.TestIdentities.ORG3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.event.GossipEvent.SeedKind;
import dev.hearsay.domain.event.GossipEvent.SeedUnavailable;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Content.MembershipRequest;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a node connects to bootstrap and anchor peers. */
class SeedConnectorTest {

  private static final Endpoint SEED = new Endpoint("seed:7051");

  private final DiscoveryFixture node = DiscoveryFixture.running();
  private final SimplePeer seed = SimplePeer.in(ORG1, "seed");
  private final SimplePeer foreignPeer = SimplePeer.in(ORG2, "foreignPeer");

  private void connect(Seed to) {
    node.discovery.connect(to, node.now());
    node.settle();
  }

  private void identified(SimplePeer peer) {
    node.discovery.identified(SEED, peer.identity(), node.now());
    node.settle();
  }

  private void identifyFailed(Rejection reason, String detail) {
    node.discovery.identifyFailed(SEED, reason, detail, node.now());
  }

  private MembershipRequest request(DiscoveryFixture.Sent sent) {
    return (MembershipRequest) sent.message().content();
  }

  @Test
  void bootstrapPeerIsIdentifiedAndGetsANewAliveMessageWithSecret() {
    connect(new Seed.Bootstrap(SEED));
    assertThat(node.identifications).containsExactly(SEED);

    identified(seed);

    DiscoveryFixture.Sent sent = node.requestsTo(seed).getFirst();
    assertThat(sent.target()).isEqualTo(new PeerAddress(seed.pkiId(), SEED));
    assertThat(sent.message().nonce()).isNotZero();
    assertThat(request(sent).known()).isEmpty();
    Envelope self = request(sent).selfInformation();
    assertThat(self.secret()).isPresent();
    assertThat(node.read(self).identity()).isEqualTo(node.self.identity().identity());
  }

  @Test
  void validResponseEndsTheAttempts() {
    connect(new Seed.Bootstrap(SEED));
    identified(seed);

    node.respondAlive(seed, 1, 1);
    node.advanceSeconds(20);

    assertThat(node.alive()).containsExactly("seed");
    assertThat(node.identifications).hasSize(1);
    assertThat(node.events(SeedUnavailable.class)).isEmpty();
    assertThat(node.reachedSeeds).containsExactly(Map.entry(SEED, seed.pkiId()));
  }

  @Test
  void seedIsContactedOnceEvenIfItIsAddedTwice() {
    connect(new Seed.Bootstrap(SEED));
    connect(new Seed.Bootstrap(SEED));
    connect(new Seed.Anchor(SEED, ORG1));

    assertThat(node.identifications).hasSize(1);
  }

  @Test
  void deadSeedIsContactedAgainAndAnAliveOneIsNot() {
    connect(new Seed.Bootstrap(SEED));
    identified(seed);
    node.respondAlive(seed, 1, 1);

    connect(new Seed.Anchor(SEED, ORG1));
    assertThat(node.identifications).hasSize(1);

    node.advanceSeconds(6);
    node.discovery.presumedDead(seed.pkiId(), node.now());
    connect(new Seed.Anchor(SEED, ORG1));
    assertThat(node.identifications).hasSize(2);
  }

  @Test
  void seedThatRespondsWithoutAValidAliveMessageIsContactedAgain() {
    connect(new Seed.Bootstrap(SEED));
    identified(seed);
    node.respond(seed, node.nonceOfLastRequestTo(seed), List.of(), List.of());

    assertThat(node.identificationsAfter(6)).isEqualTo(2);
    assertThat(node.events(SeedUnavailable.class))
        .containsExactly(
            new SeedUnavailable(
                SEED, SeedKind.BOOTSTRAP, "responded without a valid alive message of its own"));
    assertThat(node.reachedSeeds).isEmpty();
  }

  @Test
  void seedWithPurgedIdentityIsIdentifiedAgain() {
    connect(new Seed.Bootstrap(SEED));
    identified(seed);
    node.respondAlive(seed, 1, 1);
    node.advanceSeconds(6);

    node.discovery.purge(seed.pkiId(), node.now());

    assertThat(node.identifications).hasSize(2);
    assertThat(node.discovery.lookup(seed.pkiId())).isEmpty();
  }

  @Test
  void unreachableSeedIsContactedEverySecondForOneReconnectInterval() {
    connect(new Seed.Bootstrap(SEED));
    identifyFailed(Rejection.UNREACHABLE, "connection rejected");
    assertThat(node.events(SeedUnavailable.class))
        .containsExactly(new SeedUnavailable(SEED, SeedKind.BOOTSTRAP, "connection rejected"));

    for (int attempt = 2; attempt <= 33; attempt++) {
      node.advanceSeconds(1);
      assertThat(node.identifications).hasSize(attempt);
      identifyFailed(Rejection.UNREACHABLE, "");
    }

    assertThat(node.identificationsAfter(1)).isEqualTo(33);
    assertThat(node.identificationsAfter(1)).isEqualTo(34);
  }

  @Test
  void delaysGrowToTheReconnectInterval() {
    connect(new Seed.Bootstrap(SEED));
    for (int attempt = 1; attempt <= 64; attempt++) {
      identifyFailed(Rejection.UNREACHABLE, "");
      node.advanceSeconds(13);
    }
    int before = node.identifications.size();
    identifyFailed(Rejection.UNREACHABLE, "");

    node.advanceSeconds(22);
    assertThat(node.identifications).hasSize(before);
    node.advanceSeconds(4);
    assertThat(node.identifications).hasSize(before + 1);
  }

  @Test
  void attemptsNeverEndAndAreCountedInReportsFromThe120thOn() {
    connect(new Seed.Bootstrap(SEED));
    for (int attempt = 1; attempt <= 130; attempt++) {
      identifyFailed(Rejection.UNREACHABLE, "");
      node.advanceSeconds(26);
    }

    assertThat(node.identifications).hasSize(131);
    assertThat(node.events(SeedUnavailable.class).subList(118, 120))
        .extracting(SeedUnavailable::cause)
        .containsExactly("unreachable", "unreachable; 120 attempts failed");
  }

  @Test
  void bootstrapPeerOfAnotherOrganizationIsReportedAndContactedAgain() {
    connect(new Seed.Bootstrap(SEED));

    identified(foreignPeer);

    assertThat(node.events(SeedUnavailable.class))
        .containsExactly(
            new SeedUnavailable(SEED, SeedKind.BOOTSTRAP, "belongs to Org2, expected Org1"));
    assertThat(node.rejections()).containsExactly(Rejection.WRONG_ORGANIZATION);
    assertThat(node.sent).isEmpty();
    assertThat(node.identificationsAfter(1)).isEqualTo(2);
  }

  @Test
  void anchorOfTheOwnOrganizationMustBelongToIt() {
    connect(new Seed.Anchor(SEED, ORG1));

    identified(foreignPeer);

    assertThat(node.rejections()).containsExactly(Rejection.WRONG_ORGANIZATION);
    assertThat(node.sent).isEmpty();
  }

  @Test
  void foreignAnchorIsAsked() {
    connect(new Seed.Anchor(SEED, ORG3));

    identified(foreignPeer);

    assertThat(node.requestsTo(foreignPeer)).hasSize(1);
    assertThat(node.rejections()).isEmpty();
  }

  @Test
  void nodeWithoutExternalEndpointDoesNotContactForeignAnchors() {
    DiscoveryFixture hidden = DiscoveryFixture.invisible();

    hidden.discovery.connect(new Seed.Anchor(SEED, ORG2), hidden.now());
    hidden.discovery.connect(new Seed.Anchor(new Endpoint("own:7051"), ORG1), hidden.now());

    assertThat(hidden.identifications).containsExactly(new Endpoint("own:7051"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "self:7051",
        "self.example.com:7051",
        "127.0.0.1:7051",
        "localhost:7051",
        "[::1]:7051"
      })
  void ownEndpointIsNotContacted(String own) {
    connect(new Seed.Bootstrap(new Endpoint(own)));

    assertThat(node.identifications).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ":7051", "host:0", "host"})
  void undialableAnchorIsSkipped(String text) {
    connect(new Seed.Anchor(new Endpoint(text), ORG1));

    assertThat(node.identifications).isEmpty();
  }

  @Test
  void undialableBootstrapEndpointIsAnIllegalArgument() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Seed.Bootstrap(new Endpoint("host")))
        .withMessageContaining("bootstrap endpoint is 'host'");
  }

  @Test
  void seedThatIsThisNodeIsSilentlyRetriedWhileTheNodeIsAlone() {
    connect(new Seed.Bootstrap(SEED));
    identified(node.self);

    assertThat(node.identificationsAfter(6)).isEqualTo(2);
    assertThat(node.sent).isEmpty();
    assertThat(node.events(SeedUnavailable.class)).isEmpty();

    identified(seed);
    assertThat(node.requestsTo(seed)).hasSize(1);
  }

  @Test
  void seedThatRejectsASelfConnectionIsNotRetriedUntilTheLastMemberIsDead() {
    connect(new Seed.Anchor(SEED, ORG1));
    identifyFailed(Rejection.SELF_CONNECTION, "");
    node.push(node.alive(SimplePeer.in(ORG1, "member"), 1, 1));

    assertThat(node.identificationsAfter(20)).isEqualTo(1);
    assertThat(node.identificationsAfter(20)).isEqualTo(2);
    assertThat(node.events(SeedUnavailable.class)).isEmpty();
  }

  @Test
  void seedWithoutResponseIsIdentifiedAndAskedAgain() {
    connect(new Seed.Bootstrap(SEED));
    identified(seed);

    node.advanceSeconds(6);
    assertThat(node.events(SeedUnavailable.class))
        .containsExactly(
            new SeedUnavailable(SEED, SeedKind.BOOTSTRAP, "no membership response within 5000 ms"));
    assertThat(node.identifications).hasSize(2);

    identified(seed);
    assertThat(node.requestsTo(seed)).hasSize(2);
    assertThat(node.requestsTo(seed).getFirst().message().nonce())
        .isNotEqualTo(node.requestsTo(seed).getLast().message().nonce());
  }

  @Test
  void responseOfAnotherPeerDoesNotEndTheAttempts() {
    connect(new Seed.Bootstrap(SEED));
    identified(seed);

    node.respond(foreignPeer, node.nonceOfLastRequestTo(seed), List.of(), List.of());
    assertThat(node.identificationsAfter(6)).isEqualTo(2);
  }

  @Test
  void failedSignatureDelaysTheRequest() {
    node.keyWorks = false;
    connect(new Seed.Bootstrap(SEED));
    identified(seed);
    assertThat(node.sent).isEmpty();

    node.keyWorks = true;
    node.advanceSeconds(6);
    identified(seed);

    assertThat(node.requestsTo(seed)).hasSize(1);
  }

  @Test
  void unexpectedIdentificationsAreIgnored() {
    identified(seed);
    identifyFailed(Rejection.UNREACHABLE, "");
    node.advanceSeconds(60);

    assertThat(node.identifications).isEmpty();
    assertThat(node.sent).isEmpty();
  }

  @Test
  void connectBeforeTheStartIsAnIllegalState() {
    DiscoveryFixture notStarted = DiscoveryFixture.notStarted();

    assertThatIllegalStateException()
        .isThrownBy(() -> notStarted.discovery.connect(new Seed.Bootstrap(SEED), notStarted.now()))
        .withMessageContaining("seed:7051");
  }
}
