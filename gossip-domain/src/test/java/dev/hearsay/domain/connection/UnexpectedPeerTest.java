// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import static dev.hearsay.domain.connection.ConnectionsFixture.ANN;
import static dev.hearsay.domain.connection.ConnectionsFixture.FRED;
import static dev.hearsay.domain.connection.ConnectionsFixture.SELF;
import static dev.hearsay.domain.connection.ConnectionsFixture.ZOE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent.DialFailed;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import org.junit.jupiter.api.Test;

class UnexpectedPeerTest {

  private final ConnectionsFixture node = new ConnectionsFixture();

  @Test
  void newIdentityOfTheSameOrganizationIsAccepted() {
    node.knownIdentities.put(ANN.pkiId(), ANN);
    node.send(ANN, Lane.MEMBERSHIP, "for ann only");
    LinkId link = node.lastDial();
    node.answerDial(link, ZOE, false);

    assertThat(node.listener.reports)
        .containsExactly("proved zoe@Org1", "switched ann to zoe@Org1");
    assertThat(node.connections.isConnected(ZOE.pkiId())).isTrue();
    assertThat(node.connections.isConnected(ANN.pkiId())).isFalse();
    assertThat(node.sentOn(link)).isEmpty();
    assertThat(node.rejections()).containsExactly(Rejection.UNREACHABLE);
  }

  @Test
  void identityOfAnotherOrganizationIsRejected() {
    node.knownIdentities.put(ANN.pkiId(), ANN);
    node.send(ANN, Lane.MEMBERSHIP, "for ann only");
    LinkId link = node.lastDial();
    node.answerDial(link, FRED, false);

    assertThat(node.comm.aborted).containsEntry(link, "UNEXPECTED_PEER");
    assertThat(node.listener.reports).isEmpty();
    assertThat(node.events(DialFailed.class)).hasSize(1);
  }

  @Test
  void otherIdentityIsRejectedIfTheExpectedOneIsUnknown() {
    node.send(ANN, Lane.MEMBERSHIP, "for ann only");
    node.establish(node.lastDial(), ZOE);

    node.receive(node.lastDial(), node.handshakeOf(ZOE, false));

    assertThat(node.rejections()).containsExactly(Rejection.UNEXPECTED_PEER);
  }

  @Test
  void dialingThisNodeInsteadOfThePeerFails() {
    node.send(ANN, Lane.MEMBERSHIP, "hello");
    node.establish(node.lastDial(), SELF);

    node.receive(node.lastDial(), node.handshakeOf(SELF, false));

    assertThat(node.rejections()).containsExactly(Rejection.SELF_CONNECTION);
    assertThat(node.events(DialFailed.class)).hasSize(1);
  }
}
