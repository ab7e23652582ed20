// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import static dev.hearsay.domain.connection.ConnectionsFixture.ANN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.DecodeFailure;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.LinkEnd;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A rejected peer gets this node's own handshake before the link is aborted (wire §7). */
class RejectedHandshakesTest {

  private static final Duration TIMEOUT = ConnectionSettings.defaults().handshakeTimeout();

  private final ConnectionsFixture node = new ConnectionsFixture();

  @BeforeEach
  void pauseOffload() {
    node.offloadIsPaused = true;
  }

  private List<String> callsFor(LinkId link) {
    return node.comm.calls.stream()
        .filter(call -> call.contains(link + " "))
        .map(call -> call.substring(0, call.indexOf(' ')))
        .toList();
  }

  private void resumeOffload() {
    node.resumeOffload();
  }

  /** Rejects a handshake while this node's own one is being signed. */
  private LinkId rejectWhileSigning() {
    LinkId link = node.acceptLink(ANN);
    node.receive(link, 0, new Content.Empty());
    node.verifyHandshakes();
    return link;
  }

  @Test
  void rejectedPeerGetsTheOwnHandshakeFirst() {
    LinkId link = rejectWhileSigning();
    assertThat(node.comm.aborted).isEmpty();

    resumeOffload();

    assertThat(callsFor(link)).containsExactly("request", "write", "abort");
    assertThat(node.rejections()).containsExactly(Rejection.HANDSHAKE_EXPECTED);
  }

  @Test
  void peerWithUndecodableHandshakeGetsTheOwnHandshakeFirst() {
    LinkId link = node.acceptLink(ANN);
    node.connections.received(
        link, new Decoded.Failed<>(DecodeFailure.MALFORMED, "odd"), 10, node.now());
    assertThat(node.comm.aborted).isEmpty();

    resumeOffload();

    assertThat(callsFor(link)).containsExactly("request", "write", "abort");
    assertThat(node.rejections()).containsExactly(Rejection.MALFORMED_MESSAGE);
  }

  @Test
  void peerWithOversizedHandshakeGetsTheOwnHandshakeFirst() {
    LinkId link = node.acceptLink(ANN);
    node.receive(link, node.handshakeOf(ANN, false), PeerIdentity.MAX_MESSAGE_BYTES + 1);
    assertThat(node.comm.aborted).isEmpty();

    resumeOffload();

    assertThat(callsFor(link)).containsExactly("request", "write", "abort");
    assertThat(node.rejections()).containsExactly(Rejection.OVERSIZED_MESSAGE);
  }

  @Test
  void rejectionWaitsNoLongerThanTheHandshakeTimeout() {
    LinkId link = rejectWhileSigning();

    node.advance(TIMEOUT);

    assertThat(node.comm.aborted).containsEntry(link, "HANDSHAKE_EXPECTED");
    assertThat(node.rejections()).containsExactly(Rejection.HANDSHAKE_EXPECTED);
  }

  @Test
  void lateRejectionWaitsNoLongerThanTheHandshakeTimeout() {
    LinkId link = node.acceptLink(ANN);
    node.receive(link, 0, new Content.Empty());
    node.advance(TIMEOUT.multipliedBy(2));
    node.verifyHandshakes();
    assertThat(node.comm.aborted).isEmpty();

    node.advance(TIMEOUT);

    assertThat(node.comm.aborted).containsEntry(link, "HANDSHAKE_EXPECTED");
  }

  @Test
  void rejectionOfABrokenLinkIsCounted() {
    LinkId link = rejectWhileSigning();

    node.linkDown(link, LinkEnd.FAILED);
    resumeOffload();
    node.advance(TIMEOUT);

    assertThat(node.comm.aborted).isEmpty();
    assertThat(node.rejections()).containsExactly(Rejection.HANDSHAKE_EXPECTED);
  }

  @Test
  void identifyFailsIfTheRejectedPeerClosesTheLink() {
    node.connections.identify(ConnectionsFixture.endpointOf(ANN), node.now());
    LinkId link = node.lastDial();
    node.establish(link, ANN);
    node.receive(link, 0, new Content.Empty());
    node.verifyHandshakes();

    node.linkDown(link, LinkEnd.COMPLETED);

    assertThat(node.rejections()).containsExactly(Rejection.HANDSHAKE_EXPECTED);
    assertThat(node.listener.reports)
        .containsExactly(
            "not identified " + ConnectionsFixture.endpointOf(ANN) + " HANDSHAKE_EXPECTED");
  }
}
