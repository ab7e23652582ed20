// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import static dev.hearsay.domain.connection.ConnectionsFixture.ANN;
import static dev.hearsay.domain.connection.ConnectionsFixture.ZOE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.port.LinkEnd;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AcknowledgementsTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final ConnectionsFixture node =
      new ConnectionsFixture(ConnectionSettings.defaults().withMaxPendingAcks(2));

  private static GossipMessage privateData() {
    Content content =
        new Content.PrivateDataMessage(
            new Content.PrivatePayload("c", "ns", "tx", Bytes.EMPTY, 7, Bytes.EMPTY));
    return new GossipMessage(99, ChannelId.of("mychannel"), Tag.CHAN_ONLY, content);
  }

  private void ask(ValidatedIdentity peer, long token) {
    node.connections.sendAcked(
        ConnectionsFixture.addressOf(peer), token, privateData(), TIMEOUT, node.now());
  }

  private GossipMessage lastWritten(LinkId link) {
    return node.codec.messageOf(node.comm.written(link).getLast());
  }

  private void answer(LinkId link, long nonce, String error) {
    node.receive(link, nonce, new Content.Acknowledgement(error));
  }

  @Test
  void messageIsSentUnsignedWithANewNonce() {
    LinkId link = node.openInbound(ANN);

    ask(ANN, 1);
    GossipMessage first = lastWritten(link);
    ask(ANN, 2);

    assertThat(first.content()).isEqualTo(privateData().content());
    assertThat(first.channel()).isEqualTo(privateData().channel());
    assertThat(first.tag()).isEqualTo(Tag.CHAN_ONLY);
    assertThat(first.nonce()).isNotEqualTo(99).isNotEqualTo(lastWritten(link).nonce());
    assertThat(node.comm.written(link).getLast().signature().isEmpty()).isTrue();
  }

  @Test
  void acknowledgementIsReportedOnce() {
    LinkId link = node.openInbound(ANN);
    ask(ANN, 5);
    long nonce = lastWritten(link).nonce();

    answer(link, nonce, "");
    answer(link, nonce, "");
    node.advance(TIMEOUT);

    assertThat(node.listener.reports).containsExactly("proved ann@Org1", "acknowledged 5 ann ''");
    assertThat(node.listener.received).isEmpty();
    assertThat(node.rejections()).isEmpty();
  }

  @Test
  void errorOfThePeerIsReportedUnchanged() {
    LinkId link = node.openInbound(ANN);
    ask(ANN, 5);

    answer(link, lastWritten(link).nonce(), "not eligible");

    assertThat(node.listener.reports).contains("acknowledged 5 ann 'not eligible'");
  }

  @Test
  void acknowledgementOfAnotherPeerDoesNotCount() {
    LinkId link = node.openInbound(ANN);
    LinkId other = node.openInbound(ZOE);
    ask(ANN, 5);

    answer(other, lastWritten(link).nonce(), "");

    assertThat(node.listener.reports).doesNotContain("acknowledged 5 ann ''");
  }

  @Test
  void acknowledgementOnAnotherLinkOfThePeerCounts() {
    LinkId first = node.openInbound(ANN);
    ask(ANN, 5);

    answer(node.openInbound(ANN), lastWritten(first).nonce(), "");

    assertThat(node.listener.reports).contains("acknowledged 5 ann ''");
  }

  @Test
  void missingAcknowledgementTimesOutAndALateOneIsIgnored() {
    LinkId link = node.openInbound(ANN);
    ask(ANN, 5);

    node.advance(TIMEOUT);
    answer(link, lastWritten(link).nonce(), "");

    assertThat(node.listener.reports)
        .containsExactly("proved ann@Org1", "acknowledged 5 ann 'timed out'");
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 2_999, 3_000, 3_001, 6_000, 100_007})
  void timeoutOfAnyLengthIsPunctual(long millis) {
    node.openInbound(ANN);
    node.connections.sendAcked(
        ConnectionsFixture.addressOf(ANN), 5, privateData(), Duration.ofMillis(millis), node.now());

    node.advance(Duration.ofMillis(millis - 1));
    assertThat(node.listener.reports).containsExactly("proved ann@Org1");

    node.advance(Duration.ofMillis(1));
    assertThat(node.listener.reports).endsWith("acknowledged 5 ann 'timed out'");
  }

  @Test
  void pendingAcknowledgementsAreLimited() {
    node.openInbound(ANN);
    ask(ANN, 1);
    ask(ANN, 2);

    ask(ANN, 3);

    assertThat(node.listener.reports)
        .containsExactly(
            "proved ann@Org1", "acknowledged 3 ann 'too many pending acknowledgments'");
    assertThat(node.rejections()).containsExactly(Rejection.TOO_MANY_PENDING_ACKS);
  }

  @Test
  void unreachablePeerFailsTheMessageAtOnce() {
    ask(ANN, 5);
    node.linkDown(node.lastDial(), LinkEnd.DIAL_FAILED);
    node.advance(Duration.ofMillis(250));
    node.linkDown(node.lastDial(), LinkEnd.DIAL_FAILED);
    ask(ANN, 6);

    assertThat(node.listener.reports)
        .containsExactly(
            "acknowledged 5 ann 'unreachable: dial failed: test'",
            "dead ann",
            "acknowledged 6 ann 'not sent: UNREACHABLE'");
  }

  @Test
  void stopFailsAllPendingAcknowledgements() {
    node.openInbound(ANN);
    ask(ANN, 1);
    ask(ZOE, 2);

    node.connections.stop(node.now());

    assertThat(node.listener.reports)
        .contains(
            "acknowledged 1 ann 'this node is stopping'",
            "acknowledged 2 zoe 'this node is stopping'");
  }

  @Test
  void acknowledgementIsSentOnTheSameLinkWithTheNonceAndTheUndefinedTag() {
    LinkId link = node.openInbound(ANN);
    node.openInbound(ANN);
    SignedMessage asked = node.signed(ANN, privateData());

    node.connections.acknowledge(
        new ReceivedMessage(asked, node.infoOf(link, ANN)), "no", node.now());

    assertThat(lastWritten(link))
        .isEqualTo(
            new GossipMessage(
                99, ChannelId.NONE, Tag.UNDEFINED, new Content.Acknowledgement("no")));
  }

  @Test
  void closedLinkFailsTheMessageImmediately() {
    LinkId link = node.openInbound(ANN);
    ask(ANN, 5);

    node.linkDown(link, LinkEnd.COMPLETED);

    assertThat(node.listener.reports).contains("acknowledged 5 ann 'the link has closed'");
  }
}
