// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import static dev.hearsay.domain.connection.ConnectionsFixture.ANN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.LinkClosed;
import dev.hearsay.domain.event.GossipEvent.MessageReceived;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.DecodeFailure;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ReceivedMessagesTest {

  private static final int WINDOW = 16;
  private static final int SMALL = 100;
  private static final int LARGE = 2 << 20;

  private final ConnectionsFixture node = new ConnectionsFixture();
  private final LinkId link = node.openInbound(ANN);

  private void receiveUndecodable(DecodeFailure reason) {
    node.connections.received(link, new Decoded.Failed<>(reason, "odd"), 10, node.now());
  }

  private void deliver(int bytes) {
    node.receive(link, node.signed(ANN, node.handshakeOf(ANN, false).message()), bytes);
  }

  @Test
  void messageIsReportedAndCounted() {
    node.receive(link, 7, new Content.StateInfoPullRequest(Bytes.utf8("mac")));

    assertThat(node.listener.received).hasSize(1);
    assertThat(node.events(MessageReceived.class))
        .singleElement()
        .satisfies(event -> {
          assertThat(event.peer()).isEqualTo(ANN.pkiId());
          assertThat(event.lane()).isEqualTo(Lane.STATE_INFO);
        });
  }

  @Test
  void emptyMessageIsNotReported() {
    node.receive(link, 0, new Content.Empty());

    assertThat(node.listener.received).isEmpty();
    assertThat(node.rejections()).isEmpty();
  }

  /** Messages that are requested and not delivered yet, without the handshake. */
  private int ahead(int delivered) {
    return node.comm.requested(link) - 1 - delivered;
  }

  @Test
  void newLinkMayDeliverOneMessage() {
    assertThat(ahead(0)).isOne();
  }

  @Test
  void windowGrowsWithSmallMessages() {
    deliver(SMALL);
    assertThat(ahead(1)).isEqualTo(2);
    deliver(SMALL);
    assertThat(ahead(2)).isEqualTo(4);
    deliver(SMALL);
    deliver(SMALL);
    assertThat(ahead(4)).isEqualTo(WINDOW);

    for (int i = 1; i < WINDOW / 2; i++) {
      deliver(SMALL);
      assertThat(ahead(4 + i)).as("before half of the window has arrived").isEqualTo(WINDOW - i);
    }
    deliver(SMALL);
    assertThat(ahead(4 + WINDOW / 2)).isEqualTo(WINDOW);
  }

  @Test
  void largeMessagesReduceTheWindowToOne() {
    for (int i = 0; i < 4; i++) {
      deliver(SMALL);
    }
    for (int i = 1; i < WINDOW; i++) {
      deliver(LARGE);
      assertThat(ahead(4 + i)).isEqualTo(WINDOW - i);
    }

    deliver(LARGE);
    assertThat(ahead(4 + WINDOW)).isOne();
    deliver(LARGE);
    assertThat(ahead(5 + WINDOW)).isOne();

    deliver(SMALL);
    assertThat(ahead(6 + WINDOW)).isEqualTo(2);
  }

  @Test
  void undecodableMessageClosesTheLink() {
    receiveUndecodable(DecodeFailure.MALFORMED);

    assertThat(node.comm.aborted).containsEntry(link, "MALFORMED_MESSAGE");
    assertThat(node.rejectionEvents().map(r -> r.reason() + " " + r.source()))
        .containsExactly("MALFORMED_MESSAGE " + ANN.pkiId());
    assertThat(node.events(LinkClosed.class)).hasSize(1);
    assertThat(node.connections.links()).isZero();
  }

  @Test
  void undecodableMessageCausesNoDial() {
    node.send(ANN, Lane.MEMBERSHIP, "hello");

    receiveUndecodable(DecodeFailure.MALFORMED);
    node.advance(Duration.ofMinutes(1));

    assertThat(node.comm.dials).isEmpty();
  }

  @Test
  void incompleteMessageIsRejectedAndTheLinkStaysOpen() {
    receiveUndecodable(DecodeFailure.MISSING_TIMESTAMP);
    receiveUndecodable(DecodeFailure.UNKNOWN_CONTENT);

    assertThat(node.rejections())
        .containsExactly(Rejection.MISSING_PART, Rejection.UNKNOWN_CONTENT);
    assertThat(node.rejectionEvents().map(GossipEvent.Rejected::detail))
        .containsExactly("MISSING_TIMESTAMP: odd", "UNKNOWN_CONTENT: odd");
    assertThat(node.connections.links()).isOne();
    assertThat(ahead(2)).isPositive();
  }

  @Test
  void messageOnAClosedLinkIsNotReported() {
    receiveUndecodable(DecodeFailure.MALFORMED);

    node.receive(link, 7, new Content.StateInfoPullRequest(Bytes.EMPTY));

    assertThat(node.listener.received).isEmpty();
  }

  @Test
  void progressCountsOnlyWhileTheLinkIsAuthenticatedAndOpen() {
    node.connections.receiving(node.acceptLink(ConnectionsFixture.ZOE), LARGE, node.now());
    node.connections.receiving(link, LARGE, node.now());
    assertThat(node.connections.transfers()).map(Transfer::peer).containsExactly(ANN.pkiId());

    node.connections.disconnect(ANN.pkiId(), "dead", node.now());
    node.connections.receiving(link, LARGE, node.now());
    assertThat(node.connections.transfers()).isEmpty();
  }
}
