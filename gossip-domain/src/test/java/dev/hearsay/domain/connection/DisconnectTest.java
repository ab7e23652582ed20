// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import static dev.hearsay.domain.connection.ConnectionsFixture.ANN;
import static dev.hearsay.domain.connection.ConnectionsFixture.FRED;
import static dev.hearsay.domain.connection.ConnectionsFixture.ZOE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent.LinkClosed;
import dev.hearsay.domain.event.GossipEvent.Rejected;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.LinkEnd;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DisconnectTest {

  private final ConnectionsFixture node = new ConnectionsFixture();

  @Test
  void disconnectFinishesAllLinksAndDoesNotDialAgain() {
    LinkId own = node.openOutbound(ANN);
    LinkId theirs = node.openInbound(ANN);

    node.connections.disconnect(ANN.pkiId(), "not disclosable", node.now());
    node.linkDown(own, LinkEnd.COMPLETED);
    node.linkDown(theirs, LinkEnd.COMPLETED);
    node.advance(Duration.ofMinutes(1));

    assertThat(node.comm.finished).containsExactly(own, theirs);
    assertThat(node.comm.dials).hasSize(1);
    assertThat(node.connections.links()).isZero();
    assertThat(node.events(LinkClosed.class)).hasSize(2);
  }

  @Test
  void messagesOfADisconnectedPeerAreRejectedAndItsLinkIsAbortedInTheEnd() {
    LinkId link = node.openInbound(ANN);
    node.connections.disconnect(ANN.pkiId(), "expired", node.now());

    node.receive(link, 1, new Content.StateInfoPullRequest(Bytes.EMPTY));
    node.advance(Duration.ofSeconds(2));

    assertThat(node.listener.received).isEmpty();
    assertThat(node.rejections()).containsExactly(Rejection.LINK_ENDED);
    assertThat(node.comm.aborted).containsKey(link);
    assertThat(node.events(LinkClosed.class)).hasSize(1);
  }

  @Test
  void messageOnAnUnknownLinkIsRejected() {
    LinkId link = node.openInbound(ANN);
    node.linkDown(link, LinkEnd.FAILED);

    node.receive(link, 1, new Content.StateInfoPullRequest(Bytes.EMPTY));

    assertThat(node.listener.received).isEmpty();
    assertThat(node.events(Rejected.class))
        .containsExactly(new Rejected(Rejection.LINK_ENDED, link.toString(), ""));
  }

  @Test
  void disconnectAbortsADialAndDropsQueuedMessages() {
    node.send(ANN, Lane.MEMBERSHIP, "hello");
    LinkId link = node.lastDial();
    assertThat(node.connections.isWithinReach(ANN.pkiId())).isTrue();

    node.connections.disconnect(ANN.pkiId(), "expired", node.now());
    node.linkDown(link, LinkEnd.CLOSED_HERE);

    assertThat(node.comm.aborted).containsKey(link);
    assertThat(node.rejections()).containsExactly(Rejection.UNREACHABLE);
    assertThat(node.listener.reports).isEmpty();
    assertThat(node.connections.isWithinReach(ANN.pkiId())).isFalse();
  }

  @Test
  void listenerMayDisconnectAPeerThatIsPresumedDead() {
    node.listener.onPresumedDead = peer -> node.connections.disconnect(peer, "dead", node.now());

    node.failUntilPresumedDead(ANN);
    node.send(ANN, Lane.MEMBERSHIP, "still in back-off");

    assertThat(node.comm.dials).hasSize(2);
    assertThat(node.listener.reports).containsExactly("dead ann");
  }

  @Test
  void nextDialWaitsUntilTheClosingLinkIsGone() {
    LinkId link = node.openOutbound(ANN);
    node.connections.disconnect(ANN.pkiId(), "for a moment", node.now());
    node.send(ANN, Lane.MEMBERSHIP, "back again");
    assertThat(node.comm.dials).hasSize(1);

    node.linkDown(link, LinkEnd.COMPLETED);

    assertThat(node.comm.dials).hasSize(2);
  }

  @Test
  void nothingStartsAfterAStop() {
    LinkId open = node.openInbound(ANN);
    LinkId unknownPeer = node.acceptLink(ZOE);
    node.send(FRED, Lane.MEMBERSHIP, "hello");
    LinkId dial = node.lastDial();
    int newsBefore = node.listener.reports.size();

    node.connections.stop(node.now());
    node.connections.stop(node.now());
    assertThat(node.comm.aborted).containsOnlyKeys(unknownPeer, dial);
    LinkId late = node.acceptLink(ZOE);
    node.send(ZOE, Lane.MEMBERSHIP, "too late");
    node.connections.identify(ConnectionsFixture.endpointOf(ZOE), node.now());
    node.connections.probe(ConnectionsFixture.endpointOf(ZOE), node.now());
    node.linkDown(open, LinkEnd.COMPLETED);
    node.advance(Duration.ofMinutes(1));

    assertThat(node.comm.finished).containsExactly(open);
    assertThat(node.comm.aborted).containsOnlyKeys(unknownPeer, dial, late);
    assertThat(node.comm.dials).hasSize(1);
    assertThat(node.connections.links()).isZero();
    assertThat(node.listener.reports).hasSize(newsBefore);
  }
}
