// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import static dev.hearsay.domain.connection.ConnectionsFixture.ANN;
import static dev.hearsay.domain.connection.ConnectionsFixture.FRED;
import static dev.hearsay.domain.connection.ConnectionsFixture.SELF;
import static dev.hearsay.domain.connection.ConnectionsFixture.ZOE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.hearsay.domain.event.GossipEvent.DialFailed;
import dev.hearsay.domain.event.GossipEvent.DialStarted;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.LinkEnd;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DialerTest {

  private final ConnectionsFixture node = new ConnectionsFixture();

  @Test
  void messagesWaitForOneDialAndAreSentInOrder() {
    node.send(ANN, Lane.MEMBERSHIP, "first");
    node.send(ANN, Lane.MEMBERSHIP, "second");
    LinkId link = node.lastDial();
    node.answerDial(link, ANN, false);
    node.send(ANN, Lane.MEMBERSHIP, "third");

    assertThat(node.comm.dials).hasSize(1);
    assertThat(node.sentOn(link)).containsExactly("first", "second", "third");
    assertThat(node.events(DialStarted.class))
        .containsExactly(new DialStarted(ConnectionsFixture.endpointOf(ANN)));
  }

  @Test
  void openLinkIsUsedWhicheverSideDialled() {
    LinkId link = node.openInbound(ANN);

    node.send(ANN, Lane.MEMBERSHIP, "hello");

    assertThat(node.comm.dials).isEmpty();
    assertThat(node.sentOn(link)).containsExactly("hello");
  }

  @Test
  void dialsBeyondTheLimitWait() {
    ConnectionsFixture small = new ConnectionsFixture(withDials(1, 10));
    small.send(ANN, Lane.MEMBERSHIP, "hello");
    small.send(ZOE, Lane.MEMBERSHIP, "hello");
    small.send(FRED, Lane.MEMBERSHIP, "hello");
    assertThat(small.comm.dials.values()).containsExactly(ConnectionsFixture.endpointOf(ANN));

    small.linkDown(small.lastDial(), LinkEnd.DIAL_FAILED);
    small.establish(small.lastDial(), ZOE);
    assertThat(small.comm.dials).hasSize(2);
    small.receive(small.lastDial(), small.handshakeOf(ZOE, false));

    assertThat(small.comm.dials.values())
        .containsExactly(
            ConnectionsFixture.endpointOf(ANN),
            ConnectionsFixture.endpointOf(ZOE),
            ConnectionsFixture.endpointOf(FRED));
  }

  private static ConnectionSettings withDials(int concurrent, int waiting) {
    ConnectionSettings defaults = ConnectionSettings.defaults();
    return defaults.withDialing(
        defaults
            .dialing()
            .with(dialing -> {
              dialing.concurrent = concurrent;
              dialing.waiting = waiting;
            }));
  }

  @Test
  void messageIsDroppedIfTooManyDialsWait() {
    ConnectionsFixture small = new ConnectionsFixture(withDials(1, 1));
    small.send(ANN, Lane.MEMBERSHIP, "hello");
    small.send(ZOE, Lane.MEMBERSHIP, "hello");

    small.send(FRED, Lane.MEMBERSHIP, "hello");

    assertThat(small.rejections()).containsExactly(Rejection.UNREACHABLE);
  }

  @Test
  void waitingDialIsWithdrawnWhenThePeerConnects() {
    ConnectionsFixture small = new ConnectionsFixture(withDials(1, 10));
    small.send(ANN, Lane.MEMBERSHIP, "hello");
    small.send(ZOE, Lane.MEMBERSHIP, "hello");

    LinkId link = small.openInbound(ZOE);
    small.linkDown(small.lastDial(), LinkEnd.DIAL_FAILED);

    assertThat(small.sentOn(link)).containsExactly("hello");
    assertThat(small.comm.dials.values()).containsExactly(ConnectionsFixture.endpointOf(ANN));
  }

  @Test
  void firstFailureKeepsQueuedMessagesAndDialsAgainAfterTheBackOff() {
    node.send(ANN, Lane.MEMBERSHIP, "hello");
    node.failDial();
    assertThat(node.events(DialFailed.class)).hasSize(1);
    node.advance(Duration.ofMillis(124));
    assertThat(node.comm.dials).hasSize(1);

    node.advance(Duration.ofMillis(126));
    LinkId second = node.lastDial();
    node.establish(second, ANN);
    node.receive(second, node.handshakeOf(ANN, false));

    assertThat(node.comm.dials).hasSize(2);
    assertThat(node.sentOn(second)).containsExactly("hello");
    assertThat(node.listener.reports).containsExactly("proved ann@Org1");
  }

  @Test
  void messagesDuringTheBackOffWaitAndStartNoDial() {
    node.send(ANN, Lane.MEMBERSHIP, "first");
    node.failDial();

    node.send(ANN, Lane.MEMBERSHIP, "second");

    assertThat(node.comm.dials).hasSize(1);
    assertThat(node.rejections()).isEmpty();
  }

  @Test
  void secondFailureInARowPresumesThePeerDeadOnceAndDropsItsMessages() {
    node.failUntilPresumedDead(ANN);

    assertThat(node.listener.reports).containsExactly("dead ann");
    assertThat(node.rejections()).containsExactly(Rejection.UNREACHABLE);
    node.advance(Duration.ofMinutes(1));
    assertThat(node.comm.dials).hasSize(2);
    node.send(ANN, Lane.MEMBERSHIP, "hello");
    node.failDial();
    assertThat(node.listener.reports).containsExactly("dead ann");
  }

  /** It has too many links, for example. */
  @Test
  void peerThatClosesTheLinkDuringTheHandshakeIsNotDead() {
    node.send(ANN, Lane.MEMBERSHIP, "hello");
    for (int i = 0; i < 2; i++) {
      node.establish(node.lastDial(), ANN);
      node.linkDown(node.lastDial(), LinkEnd.COMPLETED);
      node.advance(ConnectionsFixture.MAX_FIRST_BACK_OFF);
    }

    assertThat(node.listener.reports).isEmpty();
    assertThat(node.rejections()).containsExactly(Rejection.UNREACHABLE);

    for (int i = 0; i < 2; i++) {
      node.advance(Duration.ofMinutes(1));
      node.send(ANN, Lane.MEMBERSHIP, "hello");
      node.failDial();
    }
    assertThat(node.listener.reports).containsExactly("dead ann");
  }

  @Test
  void messagesToAnUnreachablePeerAreDroppedDuringTheBackOff() {
    node.failUntilPresumedDead(ANN);

    node.send(ANN, Lane.MEMBERSHIP, "again");
    node.send(ANN, Lane.BLOCKS, "and again");

    assertThat(node.comm.dials).hasSize(2);
    assertThat(node.rejections())
        .containsExactly(Rejection.UNREACHABLE, Rejection.UNREACHABLE, Rejection.UNREACHABLE);
  }

  @Test
  void firstMessageAfterTheBackOffStartsADialAndBackOffsGrowToTheLongest() {
    node.failUntilPresumedDead(ANN);
    List<Long> rests = IntStream.range(0, 10).mapToObj(i -> millisUntilDial()).toList();

    assertThat(rests.getFirst()).isBetween(250L, 500L);
    assertThat(rests.get(1)).isBetween(500L, 1_000L);
    assertThat(rests.getLast()).isBetween(12_500L, 25_000L);
  }

  /**
   * Sends a message every ten milliseconds until a dial starts, and lets that fail.
   *
   * @return the milliseconds until the dial
   */
  private long millisUntilDial() {
    int before = node.comm.dials.size();
    long millis = 0;
    while (node.comm.dials.size() == before) {
      node.advance(Duration.ofMillis(10));
      node.send(ANN, Lane.MEMBERSHIP, "still there?");
      millis += 10;
    }
    node.failDial();
    return millis;
  }

  @Test
  void inboundLinkResetsFailedDials() {
    node.failUntilPresumedDead(ANN);
    LinkId link = node.openInbound(ANN);

    node.send(ANN, Lane.MEMBERSHIP, "after the return");
    node.linkDown(link, LinkEnd.COMPLETED);
    node.advance(Duration.ofMillis(20));
    node.send(ANN, Lane.MEMBERSHIP, "hello");

    assertThat(node.sentOn(link)).containsExactly("after the return");
    assertThat(node.comm.dials).hasSize(3);
  }

  /** The peer would see a failed TLS handshake. */
  @Test
  void runningDialIsNotAbortedWhenThePeerConnects() {
    node.send(ANN, Lane.MEMBERSHIP, "hello");

    LinkId link = node.openInbound(ANN);

    assertThat(node.comm.aborted).isEmpty();
    assertThat(node.sentOn(link)).containsExactly("hello");
  }

  @Test
  void failedDialDoesNotCountWhileThePeerIsConnected() {
    node.send(ANN, Lane.MEMBERSHIP, "hello");
    node.establish(node.lastDial(), ANN);
    node.openInbound(ANN);

    node.failDial();
    node.advance(Duration.ofMinutes(1));

    assertThat(node.comm.dials).hasSize(1);
    assertThat(node.listener.reports).containsExactly("proved ann@Org1");
  }

  @Test
  void dialThatTheTransportDoesNotEndIsAborted() {
    node.send(ANN, Lane.MEMBERSHIP, "hello");
    LinkId link = node.lastDial();

    node.advance(Duration.ofSeconds(10));

    assertThat(node.comm.aborted).containsKey(link);
    assertThat(node.events(DialFailed.class)).hasSize(1);
  }

  @Test
  void rejectedHandshakeCountsAsAFailedDial() {
    node.send(ANN, Lane.MEMBERSHIP, "hello");
    for (int i = 0; i < 2; i++) {
      node.establish(node.lastDial(), ANN);
      node.receive(node.lastDial(), node.signed(ANN, node.handshakeOf(ZOE, false).message()));
      node.advance(ConnectionsFixture.MAX_FIRST_BACK_OFF);
    }

    assertThat(node.listener.reports).containsExactly("dead ann");
    assertThat(node.rejections())
        .containsExactly(
            Rejection.TLS_BINDING_MISMATCH, Rejection.TLS_BINDING_MISMATCH, Rejection.UNREACHABLE);
  }

  @Test
  void peerWithoutEndpointIsOnlyReachedOverAnOpenLink() {
    PeerAddress nowhere = new PeerAddress(ANN.pkiId(), Endpoint.NONE);
    node.connections.send(
        nowhere, ConnectionsFixture.envelope("lost"), Lane.MEMBERSHIP, node.now());
    LinkId link = node.openInbound(ANN);
    node.connections.send(
        nowhere, ConnectionsFixture.envelope("arrives"), Lane.MEMBERSHIP, node.now());

    assertThat(node.comm.dials).isEmpty();
    assertThat(node.rejections()).containsExactly(Rejection.UNREACHABLE);
    assertThat(node.sentOn(link)).containsExactly("arrives");
  }

  @Test
  void malformedEndpointIsNotDialled() {
    PeerAddress odd = new PeerAddress(ANN.pkiId(), new Endpoint("ann:port"));

    node.connections.send(odd, ConnectionsFixture.envelope("lost"), Lane.MEMBERSHIP, node.now());

    assertThat(node.comm.dials).isEmpty();
    assertThat(node.rejections()).containsExactly(Rejection.UNREACHABLE);
  }

  @Test
  void messageToThisNodeIsRejected() {
    node.send(SELF, Lane.MEMBERSHIP, "hello me");

    assertThat(node.comm.dials).isEmpty();
    assertThat(node.rejections()).containsExactly(Rejection.SELF_CONNECTION);
  }

  @Test
  void targetWithoutPkiIdIsAnIllegalArgument() {
    PeerAddress unknown = new PeerAddress(PkiId.NONE, Endpoint.of("ann", 7051));

    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            node.connections.send(
                unknown, ConnectionsFixture.envelope("x"), Lane.MEMBERSHIP, node.now()))
        .withMessageContaining("ann:7051");
  }
}
