// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import static dev.hearsay.domain.connection.ConnectionsFixture.ANN;
import static dev.hearsay.domain.connection.ConnectionsFixture.FRED;
import static dev.hearsay.domain.connection.ConnectionsFixture.addressOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content.MembershipRequest;
import dev.hearsay.domain.message.Content.MembershipResponse;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.testing.TestIdentities;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Components that forget to remove secrets send them to a peer of the own organization and to one
 * of another: only the first gets them.
 */
class EnvelopeFilterTest {

  private static final Envelope ALIVE = TestIdentities.alive("me", "me:1", 1, 1).envelope();
  private static final GossipMessage REQUEST =
      GossipMessage.of(7, new MembershipRequest(ALIVE, List.of()));
  private static final GossipMessage RESPONSE =
      GossipMessage.of(7, new MembershipResponse(List.of(ALIVE, ALIVE), List.of(ALIVE)));

  private final ConnectionsFixture node = new ConnectionsFixture();

  EnvelopeFilterTest() {
    node.knownIdentities.put(ANN.pkiId(), ANN);
    node.knownIdentities.put(FRED.pkiId(), FRED);
  }

  /** A way to send secrets to a peer. */
  interface Leak {
    void send(ConnectionsFixture node, ValidatedIdentity peer, LinkId link);
  }

  private static Stream<Leak> leaks() {
    return Stream.of(
        (node, peer, _) ->
            node.connections.send(addressOf(peer), ALIVE, Lane.MEMBERSHIP, node.now()),
        (node, peer, link) ->
            node.connections.respond(node.infoOf(link, peer), ALIVE, Lane.MEMBERSHIP, node.now()),
        (node, peer, _) -> node.connections.send(addressOf(peer), REQUEST, node.now()),
        (node, peer, _) -> node.connections.send(addressOf(peer), RESPONSE, node.now()),
        (node, peer, link) ->
            node.connections.respond(node.infoOf(link, peer), RESPONSE, node.now()),
        (node, peer, _) ->
            node.connections.sendAcked(
                addressOf(peer), 1, REQUEST, Duration.ofSeconds(1), node.now()),
        // as embedders do
        (node, peer, _) ->
            node.connections.send(
                addressOf(peer), encoded(node, RESPONSE), Lane.MEMBERSHIP, node.now()),
        (node, peer, link) ->
            node.connections.respond(
                node.infoOf(link, peer), encoded(node, REQUEST), Lane.MEMBERSHIP, node.now()));
  }

  private static Envelope encoded(ConnectionsFixture node, GossipMessage message) {
    return Envelope.unsigned(node.codec.encode(message));
  }

  @ParameterizedTest
  @MethodSource("leaks")
  void onlyTheOwnOrganizationGetsSecrets(Leak leak) {
    LinkId own = node.openInbound(ANN);
    LinkId other = node.openInbound(FRED);

    leak.send(node, ANN, own);
    leak.send(node, FRED, other);

    assertThat(aliveMessagesOn(own)).isNotEmpty().containsOnly(ALIVE);
    assertThat(aliveMessagesOn(other))
        .hasSameSizeAs(aliveMessagesOn(own))
        .containsOnly(ALIVE.withoutSecret());
  }

  /** The alive messages that were sent on a link, alone or as parts of another message. */
  private List<Envelope> aliveMessagesOn(LinkId link) {
    return node.comm.written(link).stream().skip(1).flatMap(this::aliveMessagesIn).toList();
  }

  private Stream<Envelope> aliveMessagesIn(Envelope sent) {
    if (sent.isCopyOf(ALIVE)) {
      return Stream.of(sent);
    }
    return switch (node.codec.messageOf(sent).content()) {
      case MembershipRequest request -> Stream.of(request.selfInformation());
      case MembershipResponse response ->
          Stream.concat(response.alive().stream(), response.dead().stream());
      default -> throw new AssertionError("unexpected: " + sent);
    };
  }

  @Test
  void secretsAreRemovedBeforeThereIsALink() {
    node.connections.send(addressOf(FRED), ALIVE, Lane.MEMBERSHIP, node.now());
    node.connections.send(addressOf(FRED), REQUEST, node.now());
    LinkId link = node.lastDial();
    node.answerDial(link, FRED, false);

    assertThat(aliveMessagesOn(link)).hasSize(2).containsOnly(ALIVE.withoutSecret());
  }

  @Test
  void peerWhoseIdentityIsNotKnownGetsNoSecrets() {
    node.knownIdentities.clear();
    node.connections.send(addressOf(ANN), ALIVE, Lane.MEMBERSHIP, node.now());
    LinkId link = node.lastDial();
    node.answerDial(link, ANN, false);

    assertThat(aliveMessagesOn(link)).containsExactly(ALIVE.withoutSecret());
  }
}
