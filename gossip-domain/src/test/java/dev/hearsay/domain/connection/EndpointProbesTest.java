// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import static dev.hearsay.domain.connection.ConnectionsFixture.ANN;
import static dev.hearsay.domain.connection.ConnectionsFixture.SELF;
import static dev.hearsay.domain.connection.ConnectionsFixture.ZOE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent.DialFailed;
import dev.hearsay.domain.event.GossipEvent.DuplicateIdentity;
import dev.hearsay.domain.handshake.HandshakeMessages;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.LinkEnd;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointProbesTest {

  private static final Endpoint THERE = ConnectionsFixture.endpointOf(ANN);

  private final ConnectionsFixture node = new ConnectionsFixture();

  private LinkId identify() {
    node.connections.identify(THERE, node.now());
    return node.lastDial();
  }

  @Test
  void identifyReportsTheIdentityAndClosesTheLink() {
    LinkId link = identify();
    node.answerDial(link, ANN, false);

    assertThat(node.codec.messageOf(node.comm.written(link).getFirst()))
        .isEqualTo(HandshakeMessages.own(SELF, ConnectionsFixture.OWN_HASH, true));
    assertThat(node.listener.reports)
        .containsExactly("proved ann@Org1", "identified " + THERE + " ann@Org1");
    assertThat(node.comm.finished).containsExactly(link);
    assertThat(node.connections.isConnected(ANN.pkiId())).isFalse();
  }

  @Test
  void peerThatClosesTheLinkDuringVerificationIsIdentified() {
    LinkId link = identify();
    node.establish(link, ANN);
    node.offloadIsPaused = true;
    node.receive(link, node.handshakeOf(ANN, false));
    node.linkDown(link, LinkEnd.COMPLETED);

    node.resumeOffload();

    assertThat(node.listener.reports).contains("identified " + THERE + " ann@Org1");
    assertThat(node.comm.finished).isEmpty();
    assertThat(node.events(DialFailed.class)).isEmpty();
  }

  @Test
  void invalidHandshakeOfAPeerThatClosedTheLinkIsRejected() {
    LinkId link = identify();
    node.establish(link, ZOE);
    node.offloadIsPaused = true;
    node.receive(link, node.handshakeOf(ANN, false));
    node.linkDown(link, LinkEnd.COMPLETED);

    node.resumeOffload();

    assertThat(node.listener.reports)
        .containsExactly("not identified " + THERE + " TLS_BINDING_MISMATCH");
    assertThat(node.comm.aborted).isEmpty();
  }

  @Test
  void callsWhileTheAttemptRunsShareTheResult() {
    LinkId link = identify();
    identify();
    node.answerDial(link, ANN, false);

    assertThat(node.comm.dials).hasSize(1);
    assertThat(node.listener.reports).containsOnlyOnce("identified " + THERE + " ann@Org1");
    identify();
    assertThat(node.comm.dials).hasSize(2);
  }

  @Test
  void identifyFailsIfTheDialFails() {
    node.linkDown(identify(), LinkEnd.DIAL_FAILED);

    assertThat(node.listener.reports).containsExactly("not identified " + THERE + " UNREACHABLE");
    assertThat(node.events(DialFailed.class)).hasSize(1);
  }

  @Test
  void identifyTimesOutIfThePeerSendsNothing() {
    node.establish(identify(), ANN);

    node.advance(Duration.ofSeconds(2));

    assertThat(node.listener.reports)
        .containsExactly("not identified " + THERE + " HANDSHAKE_TIMEOUT");
  }

  @Test
  void identifyingThisNodeFailsWithAReasonOfItsOwn() {
    LinkId link = identify();
    node.answerDial(link, SELF, false);

    assertThat(node.listener.reports)
        .containsExactly("not identified " + THERE + " SELF_CONNECTION");
  }

  @ParameterizedTest
  @CsvSource({"0, '[first, second]'", "1, [unknown]", "2, []"})
  void eachAcceptedLinkExplainsOneDialThatFindsThisNodesIdentity(int accepted, String reported) {
    node.acceptHandshake(SELF, true); // Too early to explain any of the dials.
    node.connections.identify(Endpoint.of("first", 1), node.now());
    LinkId first = node.lastDial();
    node.connections.identify(Endpoint.of("second", 1), node.now());
    LinkId second = node.lastDial();
    IntStream.range(0, accepted).forEach(_ -> node.acceptHandshake(SELF, true));

    node.answerDial(first, SELF, false);
    node.answerDial(second, SELF, false);

    assertThat(node.events(DuplicateIdentity.class))
        .extracting(event -> event.endpoint().isNone() ? "unknown" : event.endpoint().host())
        .hasToString(reported);
  }

  @Test
  void probeByThisNodeIsAnswered() {
    LinkId link = node.acceptHandshake(SELF, true);

    assertThat(node.comm.finished).containsExactly(link);
    assertThat(node.listener.reports).isEmpty();
  }

  @Test
  void inboundProbeIsAnsweredAndItsLinkFinished() {
    LinkId link = node.acceptHandshake(ANN, true);

    assertThat(node.comm.calls)
        .containsSubsequence(
            "write " + link + " " + node.comm.written(link).getFirst().payload(), "finish " + link);
    assertThat(node.connections.links()).isZero();
    assertThat(node.connections.isConnected(ANN.pkiId())).isFalse();
    assertThat(node.listener.reports).containsExactly("proved ann@Org1");
    assertThat(node.rejections()).isEmpty();
  }

  @Test
  void inboundProbeIsNotFinishedBeforeTheOwnHandshakeIsSent() {
    node.offloadIsPaused = true;
    LinkId link = node.acceptHandshake(ANN, true);
    node.verifyHandshakes();
    assertThat(node.comm.finished).isEmpty();

    node.resumeOffload();

    assertThat(node.comm.calls.getLast()).isEqualTo("finish " + link);
    assertThat(node.comm.written(link)).hasSize(1);
  }

  @Test
  void linkOfAProbeIsAbortedIfThePeerDoesNotCloseIt() {
    LinkId link = node.acceptHandshake(ANN, true);

    node.advance(Duration.ofSeconds(2));

    assertThat(node.comm.aborted).containsKey(link);
    assertThat(node.rejections()).isEmpty();
  }

  @Test
  void probeInResponseToAProbeIsRejected() {
    LinkId link = identify();
    node.answerDial(link, ANN, true);

    assertThat(node.listener.reports)
        .containsExactly("not identified " + THERE + " HANDSHAKE_EXPECTED");
  }

  @Test
  void garbageInResponseToAProbeIsReported() {
    LinkId link = identify();
    node.establish(link, ANN);

    node.linkDown(link, LinkEnd.GARBAGE);

    assertThat(node.listener.reports)
        .containsExactly("not identified " + THERE + " MALFORMED_MESSAGE");
    assertThat(node.rejections()).containsExactly(Rejection.MALFORMED_MESSAGE);
  }

  @Test
  void malformedEndpointIsNotProbed() {
    Endpoint odd = new Endpoint("nowhere");
    node.connections.identify(odd, node.now());
    node.connections.probe(odd, node.now());

    assertThat(node.comm.calls).isEmpty();
    assertThat(node.listener.reports)
        .containsExactly("not identified nowhere MALFORMED_ENDPOINT", "probed nowhere false");
  }

  @Test
  void identifyCountsAgainstTheLimitOfDials() {
    ConnectionSettings defaults = ConnectionSettings.defaults();
    ConnectionsFixture small =
        new ConnectionsFixture(
            defaults.withDialing(
                defaults
                    .dialing()
                    .with(dialing -> {
                      dialing.concurrent = 1;
                      dialing.waiting = 1;
                    })));
    small.send(ANN, Lane.MEMBERSHIP, "hello");
    small.connections.identify(ConnectionsFixture.endpointOf(ZOE), small.now());
    small.connections.identify(THERE, small.now());
    assertThat(small.comm.dials).hasSize(1);
    assertThat(small.listener.reports).containsExactly("not identified " + THERE + " OVERLOADED");

    small.linkDown(small.lastDial(), LinkEnd.DIAL_FAILED);

    assertThat(small.comm.dials.values()).contains(ConnectionsFixture.endpointOf(ZOE));
  }

  @Test
  void pingNeedsNoLink() {
    node.connections.probe(THERE, node.now());
    long token = node.comm.pings.getFirst().token();

    node.connections.pinged(token, true, "", node.now());
    node.connections.pinged(token, true, "", node.now());

    assertThat(node.listener.reports).containsExactly("probed " + THERE + " true");
    assertThat(node.comm.dials).isEmpty();
  }

  @Test
  void runningPingOfAnEndpointIsShared() {
    node.connections.probe(THERE, node.now());
    node.connections.probe(THERE, node.now());

    assertThat(node.comm.pings).hasSize(1);
    node.connections.pinged(node.comm.pings.getFirst().token(), false, "no", node.now());
    node.connections.probe(THERE, node.now());
    assertThat(node.comm.pings).hasSize(2);
  }

  @Test
  void pingsBeyondTheLimitWait() {
    for (int port = 1; port <= 17; port++) {
      node.connections.probe(Endpoint.of("peer", port), node.now());
    }
    assertThat(node.comm.pings).hasSize(16);

    node.connections.pinged(node.comm.pings.getFirst().token(), false, "no", node.now());

    assertThat(node.comm.pings).hasSize(17);
  }
}
