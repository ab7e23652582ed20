// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import static dev.hearsay.domain.connection.ConnectionsFixture.ANN;
import static dev.hearsay.domain.connection.ConnectionsFixture.ZOE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.hearsay.domain.event.GossipEvent.LinkClosed;
import dev.hearsay.domain.event.GossipEvent.Rejected;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.LinkEnd;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class LostLinksTest {

  private final ConnectionsFixture node = new ConnectionsFixture();

  @Test
  void lostLinkIsReplacedAtOnceAndThePeerIsNotPresumedDead() {
    LinkId link = node.openOutbound(ANN);
    node.advance(Duration.ofMinutes(1));

    node.linkDown(link, LinkEnd.FAILED);
    node.advance(Duration.ofMillis(20));

    assertThat(node.comm.dials).hasSize(2);
    assertThat(node.events(LinkClosed.class)).hasSize(1);
    assertThat(node.listener.reports).containsExactly("proved ann@Org1");
  }

  @Test
  void peerIsPresumedDeadAfterFailedRedials() {
    node.linkDown(node.openOutbound(ANN), LinkEnd.FAILED);
    node.advance(Duration.ofMillis(20));
    node.failDial();
    assertThat(node.listener.reports).doesNotContain("dead ann");

    node.advance(ConnectionsFixture.MAX_FIRST_BACK_OFF);
    node.failDial();

    assertThat(node.listener.reports).contains("dead ann");
  }

  @Test
  void queuedMessagesAreSentOnTheNextLink() {
    LinkId link = node.openOutbound(ANN);
    node.comm.busy.add(link);
    node.send(ANN, Lane.MEMBERSHIP, "taken");
    node.send(ANN, Lane.MEMBERSHIP, "waits");

    node.linkDown(link, LinkEnd.FAILED);
    node.advance(Duration.ofMillis(20));
    LinkId next = node.lastDial();
    node.establish(next, ANN);
    node.receive(next, node.handshakeOf(ANN, false));

    assertThat(node.sentOn(link)).containsExactly("hello", "taken");
    assertThat(node.sentOn(next)).containsExactly("waits");
  }

  @Test
  void lostInboundLinkOfAPeerWithoutEndpointIsNotDialled() {
    LinkId link = node.openInbound(ANN);

    node.linkDown(link, LinkEnd.FAILED);
    node.advance(Duration.ofMinutes(1));

    assertThat(node.comm.dials).isEmpty();
    assertThat(node.rejections()).isEmpty();
  }

  @Test
  void lostInboundLinkOfAPeerWithKnownEndpointIsReplaced() {
    LinkId link = node.openInbound(ANN);
    node.send(ANN, Lane.MEMBERSHIP, "hello");

    node.linkDown(link, LinkEnd.FAILED);
    node.advance(Duration.ofMillis(20));

    assertThat(node.comm.dials.values()).containsExactly(ConnectionsFixture.endpointOf(ANN));
  }

  @Test
  void peerThatClosedItsLinkIsDialedAfterHalfASecondAndPresumedDeadIfItIsGone() {
    node.linkDown(node.openOutbound(ANN), LinkEnd.COMPLETED);
    node.advance(Duration.ofMillis(499));
    assertThat(node.comm.dials).hasSize(1);
    assertThat(node.connections.isConnected(ANN.pkiId())).isFalse();

    node.advance(Duration.ofMillis(1));
    node.failDial();
    assertThat(node.listener.reports).doesNotContain("dead ann");
    node.advance(ConnectionsFixture.MAX_FIRST_BACK_OFF);
    node.failDial();

    assertThat(node.listener.reports).contains("dead ann");
  }

  @Test
  void messageDoesNotWaitForTheExitCheck() {
    node.linkDown(node.openOutbound(ANN), LinkEnd.COMPLETED);

    node.send(ANN, Lane.BLOCKS, "urgent");
    node.advance(Duration.ofMillis(20));

    assertThat(node.comm.dials).hasSize(2);
  }

  @Test
  void peerThatReconnectsOrIsDisconnectedIsNotChecked() {
    node.linkDown(node.openOutbound(ANN), LinkEnd.COMPLETED);
    node.linkDown(node.openOutbound(ZOE), LinkEnd.COMPLETED);

    node.openInbound(ANN);
    node.connections.disconnect(ZOE.pkiId(), "revoked", node.now());
    node.advance(Duration.ofMinutes(1));

    assertThat(node.comm.dials).hasSize(2);
  }

  @Test
  void peerThatClosesEveryLinkIsCheckedOnlyTwiceAndStaysAlive() {
    node.linkDown(node.openOutbound(ANN), LinkEnd.COMPLETED);
    for (int check = 0; check < 2; check++) {
      node.advance(Duration.ofMillis(500));
      node.establish(node.lastDial(), ANN);
      node.receive(node.lastDial(), node.handshakeOf(ANN, false));
      node.linkDown(node.lastDial(), LinkEnd.COMPLETED);
    }
    node.advance(Duration.ofMinutes(10));

    assertThat(node.comm.dials).hasSize(3);
    assertThat(node.listener.reports).doesNotContain("dead ann");
  }

  private void loseLinkEachTime(int times) {
    node.openOutbound(ANN);
    for (int i = 0; i < times; i++) {
      node.linkDown(node.lastDial(), LinkEnd.FAILED);
      node.send(ANN, Lane.MEMBERSHIP, "once more");
      advanceUntilDial();
      node.establish(node.lastDial(), ANN);
      node.receive(node.lastDial(), node.handshakeOf(ANN, false));
    }
    node.linkDown(node.lastDial(), LinkEnd.FAILED);
  }

  private void advanceUntilDial() {
    int before = node.comm.dials.size();
    while (node.comm.dials.size() == before) {
      node.advance(Duration.ofMillis(10));
    }
  }

  @Test
  void repeatedlyLostLinksAreReplacedWithAGrowingDelay() {
    loseLinkEachTime(8);
    int before = node.comm.dials.size();

    node.send(ANN, Lane.MEMBERSHIP, "waits");
    node.advance(Duration.ofSeconds(10));
    assertThat(node.comm.dials).hasSize(before);

    node.advance(Duration.ofSeconds(15));
    assertThat(node.comm.dials).hasSizeGreaterThan(before);
  }

  @Test
  void repeatedlyLostLinksAreInTheEndReplacedOnDemandOnly() {
    loseLinkEachTime(2);
    int before = node.comm.dials.size();

    node.advance(Duration.ofMinutes(10));

    assertThat(node.comm.dials).hasSize(before);
    assertThat(node.listener.reports).doesNotContain("dead ann");
  }

  @Test
  void garbageOnAnOpenLinkIsCountedAndCausesNoDial() {
    LinkId link = node.openOutbound(ANN);

    node.linkDown(link, LinkEnd.GARBAGE);
    node.advance(Duration.ofMinutes(1));

    assertThat(node.events(Rejected.class))
        .containsExactly(new Rejected(Rejection.MALFORMED_MESSAGE, ANN.pkiId().toString(), "test"));
    assertThat(node.comm.dials).hasSize(1);
  }

  @Test
  void oversizedMessageOnAnOpenLinkIsCounted() {
    node.linkDown(node.openInbound(ANN), LinkEnd.OVERSIZED);

    assertThat(node.rejections()).containsExactly(Rejection.OVERSIZED_MESSAGE);
  }

  static Stream<Arguments> requests() {
    List<Bytes> two = List.of(Bytes.utf8("1"), Bytes.utf8("2"));
    return Stream.of(
        arguments(new Content.RemoteStateRequest(1, 2), 0),
        arguments(new Content.RemoteStateRequest(1, 1), 1),
        arguments(new Content.DataRequest(1, two, PullType.BLOCK), 0),
        arguments(new Content.DataRequest(1, two.subList(0, 1), PullType.BLOCK), 1),
        arguments(new Content.DataRequest(1, two, PullType.IDENTITY), 1));
  }

  @ParameterizedTest
  @MethodSource("requests")
  void oversizedResponseIsNotCountedIfSeveralBlocksWereRequested(Content request, int counted) {
    LinkId link = node.openInbound(ANN);
    node.connections.send(ConnectionsFixture.addressOf(ANN), GossipMessage.of(request), node.now());

    node.linkDown(link, LinkEnd.OVERSIZED);

    assertThat(node.rejections()).hasSize(counted);
    assertThat(node.listener.oversized).hasSize(counted);
  }

  @Test
  void peerIsReportedAsDisconnectedOnlyWhenItsLastLinkCloses() {
    LinkId first = node.openOutbound(ANN);
    LinkId second = node.openInbound(ANN);

    node.linkDown(first, LinkEnd.COMPLETED);
    node.advance(Duration.ZERO);
    assertThat(node.listener.disconnected).isEmpty();

    node.linkDown(second, LinkEnd.COMPLETED);
    node.advance(Duration.ZERO);
    assertThat(node.listener.disconnected).containsExactly(ANN.pkiId());
  }

  @Test
  void peerIsReportedAsDisconnectedWheneverMessagesAreDroppedAfterFailedDials() {
    node.send(ANN, Lane.BLOCKS, "queued");
    node.failDial();
    node.advance(ConnectionsFixture.MAX_FIRST_BACK_OFF);
    assertThat(node.listener.disconnected).isEmpty();
    node.failDial();
    node.advance(Duration.ZERO);

    node.send(ANN, Lane.BLOCKS, "dropped");
    assertThat(node.listener.disconnected).hasSize(1);
    node.advance(Duration.ZERO);
    assertThat(node.listener.disconnected).hasSize(2);
  }

  private LinkId receiveResponse(ValidatedIdentity peer, int blocks, int mebibytes) {
    LinkId link = node.openInbound(peer);
    GossipMessage request = GossipMessage.of(new Content.RemoteStateRequest(1, blocks));
    node.connections.send(ConnectionsFixture.addressOf(peer), request, node.now());
    node.connections.receiving(link, mebibytes << 20, node.now());
    return link;
  }

  @Test
  void largestResponseIsAbortedWhenIncompleteResponsesExceedTheirLimit() {
    LinkId largest = receiveResponse(ANN, 11, 200);
    LinkId other = receiveResponse(ZOE, 11, 56);
    assertThat(node.comm.aborted).isEmpty();

    node.connections.receiving(other, 1, node.now());

    assertThat(node.comm.aborted).containsOnlyKeys(largest);
    assertThat(node.rejections()).containsExactly(Rejection.OVERLOADED);
  }

  @Test
  void singleBlockAndOnlyResponseAreNotAborted() {
    receiveResponse(ANN, 1, 300);
    receiveResponse(ZOE, 11, 300);

    assertThat(node.comm.aborted).isEmpty();
  }

  @Test
  void completeResponseDoesNotCountTowardTheLimit() {
    node.receive(receiveResponse(ANN, 11, 200), 0, new Content.RemoteStateResponse(List.of()));
    receiveResponse(ZOE, 11, 200);

    assertThat(node.comm.aborted).isEmpty();
  }
}
