// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static dev.hearsay.domain.testing.TestIdentities.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.domain.message.SignedMessage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The internal endpoint of a member, and the secret that contains it. */
class InternalEndpointTest {

  private final DiscoveryFixture node = DiscoveryFixture.running();
  private final SimplePeer peer = SimplePeer.in(ORG1, "peer");
  private final SimplePeer foreignPeer = SimplePeer.in(ORG2, "foreignPeer");

  /** The message as a foreign organization relays it. */
  private static SignedMessage stripped(SignedMessage message) {
    return new SignedMessage(message.envelope().withoutSecret(), message.message());
  }

  @Test
  void messageWithoutSecretKeepsTheInternalEndpoint() {
    node.push(node.alive(peer, 1, 1));

    node.push(node.alive(peer, 1, 2).withoutSecret());

    assertThat(node.member(peer).internalEndpoint()).isEqualTo(peer.internal());
  }

  @Test
  void emptySecretKeepsTheInternalEndpoint() {
    node.push(node.alive(peer, 1, 1));

    node.push(node.alive(peer, 1, 2).secret(""));

    assertThat(node.member(peer).internalEndpoint()).isEqualTo(peer.internal());
  }

  @Test
  void undialableSecretKeepsTheInternalEndpoint() {
    node.push(node.alive(peer, 1, 1));

    node.push(node.alive(peer, 1, 2).secret("nowhere"));

    assertThat(node.member(peer).internalEndpoint()).isEqualTo(peer.internal());
  }

  @Test
  void deadMemberKeepsItsInternalEndpointWhenItReturnsWithoutSecret() {
    node.push(node.alive(peer, 1, 1));
    node.discovery.presumedDead(peer.pkiId(), node.now());

    node.push(node.alive(peer, 1, 2).withoutSecret());

    assertThat(node.member(peer).internalEndpoint()).isEqualTo(peer.internal());
  }

  @Test
  void laterCopyAddsTheSecretThatAForeignRelayRemoved() {
    SignedMessage complete = node.alive(peer, 1, 1).message();
    node.push(foreignPeer, stripped(complete));
    assertThat(node.member(peer).internalEndpoint()).isEqualTo(Endpoint.NONE);

    node.push(peer, complete);

    assertThat(node.member(peer).internalEndpoint()).isEqualTo(peer.internal());
    assertThat(node.member(peer).envelope()).isEqualTo(complete.envelope());
    assertThat(node.gossiped).hasSize(1);
    assertThat(node.rejections()).isEmpty();
  }

  @Test
  void secretOfALaterCopyIsVerified() {
    SignedMessage complete = node.alive(peer, 1, 1).message();
    SecretEnvelope forged =
        new SecretEnvelope(
            complete.envelope().secret().orElseThrow().payload(), Bytes.utf8("forged"));
    Envelope withForgery = complete.envelope().withSecret(forged);
    node.push(foreignPeer, stripped(complete));

    node.push(peer, new SignedMessage(withForgery, complete.message()));

    assertThat(node.rejections()).containsExactly(Rejection.BAD_SECRET_SIGNATURE);
    assertThat(node.member(peer).internalEndpoint()).isEqualTo(Endpoint.NONE);
    assertThat(node.member(peer).envelope().secret()).isEmpty();
  }

  @Test
  void responseAddsAMissingSecretAndLeavesADeadMemberDead() {
    SignedMessage complete = node.alive(peer, 1, 1).message();
    SimplePeer friend = SimplePeer.in(ORG1, "friend");
    long nonce = node.sendRequestTo(friend);
    node.push(foreignPeer, stripped(complete));
    node.discovery.presumedDead(peer.pkiId(), node.now());

    node.respond(friend, nonce, List.of(complete.envelope()), List.of());

    assertThat(node.member(peer).internalEndpoint()).isEqualTo(peer.internal());
    assertThat(node.dead()).containsExactly("peer");
  }

  @Test
  void copiesAreNotVerifiedWhenTheSecretIsKnown() {
    SignedMessage complete = node.alive(peer, 1, 1).message();
    node.push(peer, complete);
    int checks = node.checksAsked;

    node.push(foreignPeer, stripped(complete));
    node.push(peer, complete);

    assertThat(node.checksAsked).isEqualTo(checks);
  }

  @Test
  void knownIntroductionIsAnsweredWithoutVerification() {
    SimplePeer secretless = SimplePeer.in(ORG1, "secretless");
    for (AliveBuilder known :
        List.of(node.alive(peer, 1, 1), node.alive(secretless, 1, 1).withoutSecret())) {
      node.push(known);
      int checks = node.checksAsked;

      node.request(known.author(), 1, known.envelope());

      assertThat(node.checksAsked).isEqualTo(checks);
      assertThat(node.responsesTo(known.author())).hasSize(1);
    }
  }

  @Test
  void introductionAddsAMissingSecret() {
    SignedMessage complete = node.alive(peer, 1, 1).message();
    node.push(foreignPeer, stripped(complete));

    node.request(peer, 1, complete.envelope());

    assertThat(node.member(peer).internalEndpoint()).isEqualTo(peer.internal());
  }

  @Test
  void secretOfAForeignMemberIsNeitherStoredNorRelayed() {
    node.push(node.alive(foreignPeer, 1, 1));

    assertThat(node.member(foreignPeer).internalEndpoint()).isEqualTo(Endpoint.NONE);
    assertThat(node.member(foreignPeer).envelope().secret()).isEmpty();
    assertThat(node.gossiped.getFirst().message().envelope().secret()).isEmpty();
  }

  @Test
  void verifiedCopyIsRelayedInsteadOfALaterOne() {
    SignedMessage complete = node.alive(peer, 1, 1).message();
    SimplePeer friend = SimplePeer.in(ORG1, "friend");
    long nonce = node.sendRequestTo(friend);
    node.respond(friend, nonce, List.of(complete.envelope()), List.of());
    node.gossiped.clear();
    SecretEnvelope forged = new SecretEnvelope(Bytes.utf8("x"), Bytes.utf8("forged"));

    node.push(peer, new SignedMessage(complete.envelope().withSecret(forged), complete.message()));

    assertThat(node.gossiped).hasSize(1);
    assertThat(node.gossiped.getFirst().message().envelope()).isEqualTo(complete.envelope());
  }
}
