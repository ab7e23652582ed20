// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.socket.Frame.Signal;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.contracts.CommStation;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node limits what a remote side that stalls, floods or breaks the protocol can do to it. */
@Timeout(300)
class StreamCommTest {

  private static final Duration SHORT = Duration.ofMillis(200);
  private static final LinkId FIRST_INBOUND = LinkId.inbound(1);

  @AutoClose private final TestNodes nodes = new TestNodes();
  private final CommStation server = nodes.start(values -> {});

  // ---- frames

  @ParameterizedTest
  @ValueSource(
      strings = {
        "6300000000", // an unknown type
        "5200000000", // a request for no message
        "52ffffffff", // a negative request
        "4dffffffff", // a negative length
        "4d00000001ff", // a message that is not an envelope
        "4100100000", // an abort reason of 1 MiB
        "4600000001", // a finish frame with content
        "4f00000000", // a second open frame
        "5000000000" // a ping
      })
  void invalidFrameEndsTheLink(String frame) throws IOException {
    Socket client = nodes.openLink(server);
    server.comm().request(FIRST_INBOUND, 1);

    client.getOutputStream().write(Bytes.hex(frame).toArray());

    assertThat(endOf(server).cause()).isEqualTo(LinkEnd.GARBAGE);
  }

  @Test
  void floodOfUnrequestedMessagesEndsTheLinkAndTheSenderIsToldWhy() throws IOException {
    FrameStream client = new FrameStream(nodes.openLink(server));

    for (long sent = 0; sent <= Inbox.READ_AHEAD_BYTES; sent += Inbox.cost(0)) {
      client.write(new Frame.Message(Bytes.EMPTY));
    }
    client.flush();

    assertThat(endOf(server).cause()).isEqualTo(LinkEnd.GARBAGE);
    assertThat(server.recorder().envelopes(FIRST_INBOUND)).isEmpty();
    assertThat(client.read(_ -> {}, _ -> {}))
        .isEqualTo(new Frame.Abort("the other side sent too many unrequested messages"));
  }

  @Test
  void smallMessagesAreSentBeforeTheyAreRequested() throws IOException {
    FrameStream client = new FrameStream(nodes.openLink(server));

    server.writeAll(FIRST_INBOUND, List.of(envelope(10)));

    assertThat(client.read(_ -> {}, _ -> {})).isInstanceOf(Frame.Message.class);
  }

  @Test
  void firstMessageHasALowerSizeLimitAndIsRejectedByItsAnnouncedLength() throws IOException {
    CommStation limited = nodes.start(values -> values.firstMessageBytes = 255);
    Socket client = nodes.openLink(limited);

    client.getOutputStream().write(Bytes.hex("4d00000100").toArray());

    assertThat(endOf(limited).cause()).isEqualTo(LinkEnd.OVERSIZED);
  }

  @Test
  void connectionThatEndsWithinAMessageFailsTheLink() throws IOException {
    Socket client = nodes.openLink(server);

    client.getOutputStream().write(Bytes.hex("4d0000001000").toArray());
    client.close();

    assertThat(endOf(server).cause()).isEqualTo(LinkEnd.FAILED);
  }

  @Test
  void abortReasonFromTheRemoteSideIsReducedToOneLine() throws IOException {
    nodes.openLink(server).getOutputStream().write(Bytes.hex("4100000003610a62").toArray());

    assertThat(endOf(server).detail()).isEqualTo("a b");
  }

  // ---- timeouts

  @Test
  void clientThatSendsNothingIsDisconnected() throws IOException {
    CommStation limited = nodes.start(values -> values.openTimeout = SHORT);

    assertThat(nodes.connect(limited).getInputStream().read()).isNegative();
    assertThat(TestNodes.awaitRefused(limited))
        .isEqualTo(
            new CommReport.Refused(
                Rejection.HANDSHAKE_EXPECTED, TestNodes.HOST, "timeout after 200 ms"));
  }

  @Test
  void clientOfAnotherProtocolIsRefusedButAHealthCheckIsNotReported() throws IOException {
    Socket check = nodes.connect(server);
    check.shutdownOutput();
    assertThat(check.getInputStream().read()).isNegative();

    nodes.connect(server).getOutputStream().write(Bytes.utf8("GET / HTTP/1.1\r\n").toArray());

    assertThat(TestNodes.awaitRefused(server).detail()).contains("a different transport");
  }

  @Test
  void dialThatBlocksIsInterrupted() {
    StreamTransport blocking =
        TestNodes.dialing(_ -> {
          try {
            new CountDownLatch(1).await();
          } catch (InterruptedException expected) {
            throw new InterruptedIOException();
          }
          throw new AssertionError("nothing releases the latch");
        });
    CommStation client = nodes.start(blocking, null, values -> values.openTimeout = SHORT);

    client.comm().dial(LinkId.outbound(1), Endpoint.of(TestNodes.HOST, 1));

    assertThat(client.recorder().awaitDown(LinkId.outbound(1)))
        .isEqualTo(
            new CommReport.Down(LinkId.outbound(1), LinkEnd.DIAL_FAILED, "timeout after 200 ms"));
  }

  @Test
  void idleLinkSendsKeepalivesAndFailsIfTheRemoteSideIsSilent() throws IOException {
    CommStation limited = nodes.start(values -> values.silenceTimeout = Duration.ofSeconds(2));
    FrameStream client = new FrameStream(nodes.openLink(limited));

    assertThat(client.read(_ -> {}, _ -> {})).isEqualTo(Signal.KEEPALIVE);
    assertThat(endOf(limited))
        .isEqualTo(new CommReport.Down(FIRST_INBOUND, LinkEnd.FAILED, "timeout after 2000 ms"));
  }

  /** Each keepalive from the server marks a quarter of the timeout. */
  @Test
  void messageMayTakeLongerThanTheSilenceTimeoutWhileBytesKeepArriving() throws IOException {
    CommStation limited = nodes.start(values -> values.silenceTimeout = Duration.ofSeconds(2));
    Socket socket = nodes.openLink(limited);
    FrameStream client = new FrameStream(socket);

    socket.getOutputStream().write(Bytes.hex("4d00000008000000").toArray());
    for (int i = 0; i < 5; i++) {
      assertThat(client.read(_ -> {}, _ -> {})).isEqualTo(Signal.KEEPALIVE);
      socket.getOutputStream().write(0);
    }
    limited.comm().request(FIRST_INBOUND, 1);

    assertThat(limited.recorder().awaitEnvelopes(FIRST_INBOUND, 1)).containsExactly(envelope(0));
  }

  @Test
  void abortedLinkFreesItsSlotEvenIfTheRemoteSideDoesNotRead() throws IOException {
    CommStation limited =
        nodes.start(values -> {
          values.connections = 1;
          values.closeTimeout = SHORT;
        });
    FrameStream client = new FrameStream(nodes.openLink(limited));
    client.write(new Frame.Request(100));
    client.flush();
    limited.writeAll(FIRST_INBOUND, Collections.nCopies(20, envelope(1 << 20)));

    limited.comm().abort(FIRST_INBOUND, "not needed");

    assertThat(endOf(limited).cause()).isEqualTo(LinkEnd.CLOSED_HERE);
    dialUntilAccepted(limited);
  }

  @Test
  void finishedLinkIsClosedEvenIfTheRemoteSideRequestsNothing() {
    CommStation client = nodes.start(values -> values.closeTimeout = SHORT);
    LinkId link = client.connect(1, server);
    client.writeAll(link, List.of(envelope(1), envelope(1 << 20)));

    client.comm().finish(link);

    assertThat(client.recorder().awaitDown(link).cause()).isEqualTo(LinkEnd.CLOSED_HERE);
    assertThat(endOf(server).cause()).isEqualTo(LinkEnd.FAILED);
  }

  // ---- the end of a link

  @Test
  void abortIsSeenWithoutCreditBehindMoreDataThanAnyBufferHolds() {
    CommStation client = nodes.start(values -> {});
    LinkId link = client.connect(1, server);
    client.writeAll(link, Collections.nCopies(1_000, envelope(32 * 1024)));

    client.comm().abort(link, "not needed");

    assertThat(endOf(server).detail()).isEqualTo("not needed");
  }

  /** Two nodes that have dialed each other both finish the duplicate link. */
  @Test
  void linkThatBothSidesFinishDeliversEverythingInBothDirections() {
    CommStation client = nodes.start(values -> {});
    LinkId link = client.connect(1, server);
    server.recorder().awaitInbound();
    List<Envelope> envelopes = List.of(envelope(1), envelope(1 << 20), envelope(1 << 20));
    client.writeAll(link, envelopes);
    server.writeAll(FIRST_INBOUND, envelopes);

    client.comm().finish(link);
    server.comm().finish(FIRST_INBOUND);
    client.comm().request(link, 3);
    server.comm().request(FIRST_INBOUND, 3);

    assertThat(client.recorder().awaitDown(link).detail()).doesNotContain("timeout");
    assertThat(endOf(server).detail()).doesNotContain("timeout");
    assertThat(client.recorder().envelopes(link)).isEqualTo(envelopes);
    assertThat(server.recorder().envelopes(FIRST_INBOUND)).isEqualTo(envelopes);
  }

  // ---- connection limits

  @Test
  void connectionsFromOneAddressAreLimitedUntilOneEnds() throws IOException {
    CommStation limited = nodes.start(values -> values.connectionsPerAddress = 1);
    Socket first = nodes.openLink(limited);

    assertThat(nodes.connect(limited).getInputStream().read()).isNegative();
    assertThat(TestNodes.awaitRefused(limited))
        .isEqualTo(
            new CommReport.Refused(
                Rejection.TOO_MANY_LINKS,
                TestNodes.HOST,
                "more than 1 connections from one address"));
    first.close();
    dialUntilAccepted(limited);
  }

  @Test
  void connectionsThatStallInTheHandshakeCountTowardTheTotal() throws IOException {
    CommStation limited = nodes.start(values -> values.connections = 2);
    nodes.connect(limited);
    nodes.connect(limited);

    assertThat(nodes.connect(limited).getInputStream().read()).isNegative();
    assertThat(TestNodes.awaitRefused(limited).detail()).isEqualTo("more than 2 connections");
  }

  @Test
  void limitsMustBePositive() {
    assertThatThrownBy(() -> StreamSettings.defaults().with(values -> values.connections = 0))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("connections");
  }

  private static CommReport.Down endOf(CommStation server) {
    return server.recorder().awaitDown(FIRST_INBOUND);
  }

  private static Envelope envelope(int bytes) {
    return Envelope.unsigned(Bytes.wrap(new byte[bytes]));
  }

  /** The server needs a moment to notice that another connection has ended. */
  private void dialUntilAccepted(CommStation server) {
    CommStation client = nodes.start(values -> {});
    for (long number = 1; number < 10_000; number++) {
      client.comm().dial(LinkId.outbound(number), server.endpoint());
      if (client.recorder().awaitDialled(LinkId.outbound(number))) {
        return;
      }
    }
    throw new AssertionError("the server accepts no connection");
  }
}
