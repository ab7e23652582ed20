// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.it.SigningPeer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.DataDigest;
import dev.hearsay.domain.message.Content.DataRequest;
import dev.hearsay.domain.message.Content.DataUpdate;
import dev.hearsay.domain.message.Content.GossipHello;
import dev.hearsay.domain.message.Content.MembershipResponse;
import dev.hearsay.domain.message.Content.PeerIdentityMessage;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.SignedMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * How a Fabric peer treats membership messages. The order of each test is its number in pitfalls
 * B.5.
 */
@TestMethodOrder(OrderAnnotation.class)
class MembershipConformanceTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @FabricTest
  @Order(6)
  void membershipResponseHasSecretsOnlyWithinTheOrganization(FabricNetwork network) {
    assertThat(aliveMessageSentTo(1, network).secret()).isPresent();
    assertThat(aliveMessageSentTo(2, network).secret()).isEmpty();
  }

  /**
   * The alive message of a peer of Org1 in its response to a membership request from {@code org}.
   */
  private static Envelope aliveMessageSentTo(int org, FabricNetwork network) {
    SigningPeer requester = network.newPeer(org);
    PkiId peerId = network.pkiIdOf(1, 0);
    try (ManualStream stream = ManualStream.connect(requester, network.peer(1, 0))) {
      stream.send(new PeerMessages(requester).membershipRequest(4711));
      SignedMessage response =
          stream.awaitMessage(message -> message.content() instanceof MembershipResponse);
      assertThat(response.message().nonce()).isEqualTo(4711);
      return stream.await(MembershipResponse.class).alive().stream()
          .filter(envelope -> MessageAuthor.of(envelope).equals(peerId))
          .findFirst()
          .orElseThrow();
    }
  }

  /** So a peer whose clock was set back can find out why it is ignored. */
  @FabricTest
  @Order(6)
  void membershipResponseContainsTheNewestMessageOfTheRequester(FabricNetwork network) {
    SigningPeer requester = network.newPeer(1);
    long incarnation = PeerMessages.nanosNow();
    Envelope newest =
        new PeerMessages(requester, PeerMessages.UNUSED_ENDPOINT, incarnation).signedAlive();
    PeerMessages older = new PeerMessages(requester, PeerMessages.UNUSED_ENDPOINT, incarnation - 1);
    try (ManualStream stream = ManualStream.connect(requester, network.peer(1, 0))) {
      stream.send(newest);
      stream.send(older.membershipRequest(1));

      MembershipResponse response = stream.await(MembershipResponse.class);
      assertThat(Stream.concat(response.alive().stream(), response.dead().stream()))
          .filteredOn(each -> MessageAuthor.of(each).equals(requester.self().pkiId()))
          .extracting(Envelope::payload)
          .containsExactly(newest.payload());
    }
  }

  @FabricTest
  @Order(7)
  void membershipRequestOfAnotherPeerIsIgnored(FabricNetwork network) {
    SigningPeer requester = network.newPeer(1);
    try (ManualStream stream = ManualStream.connect(requester, network.peer(1, 0))) {
      stream.send(new PeerMessages(network.newPeer(1)).membershipRequest(1));
      stream.send(new PeerMessages(requester).membershipRequest(2));

      stream.await(MembershipResponse.class);
      network.peer(1, 0).log().awaitLine("selfInfo that doesn't match the handshake");
      assertThat(stream.received())
          .filteredOn(message -> message.content() instanceof MembershipResponse)
          .extracting(message -> message.message().nonce())
          .containsExactly(2L);
    }
  }

  @FabricTest
  @Order(8)
  void hiddenPeerOfAnotherOrganizationIsDisconnected(FabricNetwork network) {
    SigningPeer hidden = network.newPeer(2);
    try (ManualStream stream = ManualStream.connect(hidden, network.peer(1, 0))) {
      stream.send(new PeerMessages(hidden, Endpoint.NONE).membershipRequest(1));

      stream.awaitEnd();
      assertThat(stream.received(MembershipResponse.class)).isEmpty();
    }
  }

  /** Also covers number 10. */
  @FabricTest
  @Order(9)
  void silentMemberIsDeadAfterTheTimeoutAndProbed(FabricNetwork network) {
    FabricPeer peer = network.peer(1, 0);
    SigningPeer member = network.newPeer(1);
    String name = member.self().pkiId().value().toHex();
    try (PingServer server =
            new PingServer(member.member(), List.of(peer.tlsRoot(), network.peer(2, 0).tlsRoot()));
        ManualStream stream = ManualStream.connect(member, peer)) {
      FabricLog log = peer.log().fromNow();

      Instant last =
          stayAliveForTwoMinutes(peer, stream, new PeerMessages(member, server.endpoint()));
      assertThat(log.linesWith("expireDeadMembers", name)).isEmpty();

      log.awaitLine("expireDeadMembers", name);
      Instant death = FabricLog.timeOf(log.linesWith("expireDeadMembers", name).getFirst());
      assertThat(Duration.between(last, death))
          .isBetween(Duration.ofSeconds(25), Duration.ofSeconds(30));
      assertProbedEveryHalfMinute(server, peer, death);
    }
  }

  private static Instant stayAliveForTwoMinutes(
      FabricPeer peer, ManualStream stream, PeerMessages messages) {
    PeriodicSender sender = PeriodicSender.start(() -> stream.send(messages.signedAlive()));
    try (sender) {
      await("the state info is accepted")
          .atMost(TIMEOUT)
          .until(() -> {
            stream.send(messages.stateInfo(1));
            return peer.members().containsKey(messages.endpoint());
          });
      await("the member stays alive for two minutes")
          .pollInterval(Duration.ofSeconds(5))
          .during(Duration.ofMinutes(2))
          .atMost(Duration.ofMinutes(3))
          .until(() -> peer.members().containsKey(messages.endpoint()));
    }
    return sender.lastSent();
  }

  /** A probe that is answered leads to a dial with another ping; both count as one probe. */
  private static void assertProbedEveryHalfMinute(
      PingServer server, FabricPeer peer, Instant death) {
    String sender = peer.member().name();
    Instant first = firstPing(server, sender, death);
    Instant second = firstPing(server, sender, first.plusSeconds(5));
    assertThat(Duration.between(first, second))
        .isBetween(Duration.ofSeconds(24), Duration.ofSeconds(35));
  }

  private static Instant firstPing(PingServer server, String sender, Instant since) {
    await("a probe").atMost(TIMEOUT).until(() -> !server.pingsFrom(sender, since).isEmpty());
    return server.pingsFrom(sender, since).getFirst();
  }

  @FabricTest
  @Order(11)
  void identitiesCanBePulled(FabricNetwork network) {
    PkiId peerId = network.pkiIdOf(1, 0);
    try (ManualStream stream = ManualStream.connect(network.newPeer(1), network.peer(1, 0))) {
      stream.respond(
          DataDigest.class,
          digest ->
              Optional.of(
                  GossipMessage.of(
                      new DataRequest(digest.nonce(), List.of(peerId.value()), digest.type()))));
      stream.send(GossipMessage.of(new GossipHello(42, Bytes.EMPTY, PullType.IDENTITY)));

      DataUpdate update = stream.await(DataUpdate.class);
      assertThat(stream.await(DataDigest.class).digests()).contains(peerId.value());
      assertThat(update.nonce()).isEqualTo(42);
      assertThat(update.data()).extracting(MessageAuthor::of).containsExactly(peerId);
      assertThat(update.data().getFirst().signature().isEmpty()).isFalse();
    }
  }

  @FabricTest
  @Order(12)
  void offeredIdentityIsPulledAndUsed(FabricNetwork network) {
    SigningPeer speaker = network.newPeer(1);
    SigningPeer third = network.newPeer(1);
    PeerMessages speakerMessages = new PeerMessages(speaker);
    PeerMessages thirdMessages = new PeerMessages(third);
    try (ManualStream stream = ManualStream.connect(speaker, network.peer(1, 0));
        PeriodicSender sender =
            PeriodicSender.start(() -> stream.send(speakerMessages.signedAlive()))) {
      offerIdentity(stream, third);
      stream.await(DataRequest.class, request -> request.digests().contains(idOf(third)));

      FabricLog log = network.peer(1, 0).log().fromNow();
      await("the third is alive")
          .atMost(TIMEOUT)
          .until(() -> {
            stream.send(third.sign(thirdMessages.aliveWithoutIdentity()));
            return !log.linesWith("Learned about a new alive member", idOf(third).toHex())
                .isEmpty();
          });
      assertThat(sender.lastSent()).isAfter(Instant.MIN);
    }
  }

  private static Bytes idOf(SigningPeer peer) {
    return peer.self().pkiId().value();
  }

  private static void offerIdentity(ManualStream stream, SigningPeer owner) {
    Envelope identity =
        owner.sign(
            GossipMessage.of(
                new PeerIdentityMessage(
                    owner.self().pkiId(), owner.self().identity(), Bytes.EMPTY)));
    stream.respond(
        GossipHello.class,
        hello ->
            Optional.of(hello)
                .filter(asked -> asked.type() == PullType.IDENTITY)
                .map(asked -> new DataDigest(asked.nonce(), List.of(idOf(owner)), asked.type()))
                .map(GossipMessage::of));
    stream.respond(
        DataRequest.class,
        request ->
            Optional.of(
                GossipMessage.of(
                    new DataUpdate(request.nonce(), List.of(identity), request.type()))));
  }

  @FabricTest
  @Order(16)
  void unknownFieldsOfAliveMessagesAreRelayed(FabricNetwork network) {
    SigningPeer author = network.newPeer(1);
    SigningPeer observer = network.newPeer(1);
    PeerMessages authorMessages = new PeerMessages(author);
    PeerMessages observerMessages = new PeerMessages(observer);
    try (ManualStream sending = ManualStream.connect(author, network.peer(1, 0));
        ManualStream receiving = ManualStream.connect(observer, network.peer(1, 1))) {
      await("the observer receives the message")
          .pollInterval(Duration.ofSeconds(1))
          .atMost(TIMEOUT)
          .until(() -> {
            receiving.send(observerMessages.signedAlive());
            sending.send(authorMessages.signedAliveWithUnknownField());
            return receiving.received().stream().anyMatch(message -> isIntact(message, author));
          });
    }
  }

  private static boolean isIntact(SignedMessage message, SigningPeer author) {
    Envelope envelope = message.envelope();
    return envelope.payload().toHex().endsWith(PeerMessages.UNKNOWN_FIELD.toHex())
        && author.crypto().verify(author.self(), envelope.signature(), envelope.payload());
  }
}
