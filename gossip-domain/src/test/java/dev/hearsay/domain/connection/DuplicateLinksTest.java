// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import static dev.hearsay.domain.connection.ConnectionsFixture.ANN;
import static dev.hearsay.domain.connection.ConnectionsFixture.ZOE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.time.Progress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The PKI-ID of this node is greater than that of ann, and smaller than that of zoe. */
class DuplicateLinksTest {

  private static final Duration GRACE = Duration.ofSeconds(2);

  private final ConnectionsFixture node = new ConnectionsFixture();

  @Test
  void messagesAreSentOnTheNewestLink() {
    LinkId own = node.openOutbound(ANN);
    LinkId theirs = node.openInbound(ANN);

    node.send(ANN, Lane.MEMBERSHIP, "on the newest");

    assertThat(node.sentOn(own)).containsExactly("hello");
    assertThat(node.sentOn(theirs)).containsExactly("on the newest");
  }

  @Test
  void messagesAreReceivedOnAllLinks() {
    LinkId own = node.openOutbound(ANN);
    LinkId theirs = node.openInbound(ANN);

    node.receive(own, 1, new Content.StateInfoPullRequest(Bytes.EMPTY));
    node.receive(theirs, 2, new Content.StateInfoPullRequest(Bytes.EMPTY));

    assertThat(node.listener.received).hasSize(2);
  }

  @Test
  void queuedMessagesAreSentOnTheRemainingLink() {
    LinkId own = node.openOutbound(ANN);
    LinkId theirs = node.openInbound(ANN);
    node.comm.busy.add(theirs);
    node.send(ANN, Lane.MEMBERSHIP, "taken");
    node.send(ANN, Lane.MEMBERSHIP, "waits");

    node.linkDown(theirs, LinkEnd.FAILED);
    node.advance(Duration.ofMinutes(1));

    assertThat(node.sentOn(own)).containsExactly("hello", "waits");
    assertThat(node.comm.dials).hasSize(1);
  }

  @Test
  void bothLinksStayOpenDuringTheGracePeriod() {
    node.openOutbound(ANN);
    node.openInbound(ANN);

    node.advance(GRACE.minusMillis(1));

    assertThat(node.comm.finished).isEmpty();
    assertThat(node.comm.aborted).isEmpty();
    assertThat(node.connections.links()).isEqualTo(2);
  }

  @Test
  void linkOnWhichALargeMessageIsArrivingStaysOpen() {
    LinkId own = node.openOutbound(ANN);
    node.openInbound(ANN);
    node.connections.receiving(own, Progress.STEP_BYTES, node.now());

    node.advance(GRACE);

    assertThat(node.comm.finished).isEmpty();
  }

  @Test
  void linkOnWhichALargeMessageIsBeingSentStaysOpen() {
    node.comm.busy.add(node.openOutbound(ANN));
    node.send(ANN, Lane.MEMBERSHIP, "x".repeat(2 * Progress.STEP_BYTES));
    node.openInbound(ANN);

    node.advance(GRACE);

    assertThat(node.comm.finished).isEmpty();
  }

  @Test
  void sideWithTheGreaterPkiIdClosesItsOwnLinkAndLosesNoMessage() {
    LinkId theirs = node.openInbound(ANN);
    node.send(ANN, Lane.MEMBERSHIP, "hello");
    LinkId own = openOwnLinkLast(theirs);
    node.comm.busy.add(own);
    node.send(ANN, Lane.MEMBERSHIP, "taken");
    node.send(ANN, Lane.MEMBERSHIP, "waits");

    node.advance(GRACE);

    assertThat(node.comm.finished).containsExactly(own);
    assertThat(node.comm.aborted).isEmpty();
    LinkId heir = LinkId.inbound(2);
    assertThat(node.sentOn(heir)).containsExactly("waits");
    node.linkDown(own, LinkEnd.COMPLETED);
    node.advance(Duration.ofMinutes(1));
    assertThat(node.connections.links()).isOne();
    assertThat(node.rejections()).isEmpty();
  }

  /**
   * Replaces the inbound link: this node and the peer dial each other, and the link that this node
   * dialled opens last.
   */
  private LinkId openOwnLinkLast(LinkId theirs) {
    node.linkDown(theirs, LinkEnd.FAILED);
    node.advance(Duration.ofMillis(20));
    LinkId own = node.lastDial();
    node.establish(own, ANN);
    node.openInbound(ANN);
    node.receive(own, node.handshakeOf(ANN, false));
    return own;
  }

  @Test
  void sideWithTheSmallerPkiIdKeepsItsOwnLink() {
    node.openOutbound(ZOE);
    node.openInbound(ZOE);

    node.advance(Duration.ofMinutes(1));

    assertThat(node.comm.finished).isEmpty();
    assertThat(node.connections.links()).isEqualTo(2);
  }

  @Test
  void ownLinkStaysOpenIfTheOtherIsGoneInTime() {
    node.openOutbound(ANN);
    node.linkDown(node.openInbound(ANN), LinkEnd.FAILED);

    node.advance(GRACE);

    assertThat(node.comm.finished).isEmpty();
    assertThat(node.connections.isConnected(ANN.pkiId())).isTrue();
  }

  @Test
  void laterLinkGetsAGracePeriodOfItsOwn() {
    node.openOutbound(ANN);
    LinkId first = node.openInbound(ANN);
    node.advance(Duration.ofSeconds(1));
    node.linkDown(first, LinkEnd.FAILED);
    node.openInbound(ANN);

    node.advance(Duration.ofMillis(1_999));
    assertThat(node.comm.finished).isEmpty();

    node.advance(Duration.ofMillis(1));
    assertThat(node.comm.finished).hasSize(1);
  }

  @Test
  void messagesOnAClosingDuplicateLinkAreHandled() {
    LinkId own = node.openOutbound(ANN);
    node.openInbound(ANN);
    node.advance(GRACE);

    node.receive(own, 1, new Content.StateInfoPullRequest(Bytes.EMPTY));

    assertThat(node.listener.received).hasSize(1);
  }

  @Test
  void lostLinkIsReplacedWhenTheClosingOwnLinkIsGone() {
    LinkId own = node.openOutbound(ANN);
    LinkId theirs = node.openInbound(ANN);
    node.advance(GRACE);

    node.linkDown(theirs, LinkEnd.FAILED);
    node.advance(Duration.ofMillis(100));
    assertThat(node.comm.dials).hasSize(1);
    node.linkDown(own, LinkEnd.COMPLETED);

    assertThat(node.comm.dials).hasSize(2);
  }

  @Test
  void oldestLinkOfAPeerWithTooManyIsClosed() {
    LinkId oldest = node.openInbound(ANN);
    for (int i = 0; i < 3; i++) {
      node.openInbound(ANN);
    }
    assertThat(node.comm.aborted).isEmpty();

    LinkId fifth = node.openInbound(ANN);
    node.send(ANN, Lane.MEMBERSHIP, "hello");

    assertThat(node.comm.aborted).containsOnlyKeys(oldest);
    assertThat(node.rejections()).containsExactly(Rejection.TOO_MANY_LINKS);
    assertThat(node.connections.links()).isEqualTo(4);
    assertThat(node.sentOn(fifth)).containsExactly("hello");
  }

  @Test
  void secondOwnLinkToAPeerIsClosed() {
    node.openOutbound(ZOE);
    node.knownIdentities.put(ANN.pkiId(), ANN);
    node.send(ANN, Lane.MEMBERSHIP, "for ann");
    LinkId accident = node.lastDial();
    node.establish(accident, ZOE);

    node.receive(accident, node.handshakeOf(ZOE, false));

    assertThat(node.comm.finished).containsExactly(accident);
    assertThat(node.connections.links()).isOne();
    assertThat(node.listener.reports).contains("switched ann to zoe@Org1");
    assertThat(node.rejections()).containsExactly(Rejection.UNREACHABLE);
  }

  @Test
  void responseIsSentOnTheLinkOfTheRequest() {
    LinkId own = node.openOutbound(ANN);
    node.openInbound(ANN);

    node.connections.respond(
        node.infoOf(own, ANN), ConnectionsFixture.envelope("answer"), Lane.MEMBERSHIP, node.now());

    assertThat(node.sentOn(own)).containsExactly("hello", "answer");
  }

  @Test
  void responseIsSentOnTheNewestLinkIfThatOfTheRequestIsBusy() {
    LinkId own = node.openOutbound(ANN);
    LinkId theirs = node.openInbound(ANN);
    node.comm.busy.add(own);

    for (String text : List.of("fills the link", "response")) {
      node.connections.respond(
          node.infoOf(own, ANN), ConnectionsFixture.envelope(text), Lane.MEMBERSHIP, node.now());
    }

    assertThat(node.sentOn(own)).containsExactly("hello", "fills the link");
    assertThat(node.sentOn(theirs)).containsExactly("response");
  }

  @Test
  void responseIsSentOnAnotherLinkIfThatOfTheRequestIsGone() {
    LinkId own = node.openOutbound(ANN);
    LinkId theirs = node.openInbound(ANN);
    node.linkDown(own, LinkEnd.FAILED);

    node.connections.respond(
        node.infoOf(own, ANN), ConnectionsFixture.envelope("answer"), Lane.MEMBERSHIP, node.now());

    assertThat(node.sentOn(theirs)).containsExactly("answer");
  }

  @Test
  void responseStartsNoDial() {
    LinkId theirs = node.openInbound(ANN);
    node.linkDown(theirs, LinkEnd.COMPLETED);

    node.connections.respond(
        node.infoOf(theirs, ANN),
        ConnectionsFixture.envelope("answer"),
        Lane.MEMBERSHIP,
        node.now());

    assertThat(node.comm.dials).isEmpty();
    assertThat(node.rejections()).containsExactly(Rejection.UNREACHABLE);
  }
}
