// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.contracts.CommStation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A transport limits what other nodes can do to it, and ends links that break the protocol. */
@Tag("slow")
class TlsProtocolViolationTest {

  private static final TlsLimits SMALL_LIMITS = new TlsLimits(10_000, 1_000, 10_000, 2, 2);

  private static TlsNodes nodes;

  private final List<CommStation> started = new ArrayList<>();

  @BeforeAll
  static void generateCertificates(@TempDir Path folder) {
    nodes = new TlsNodes(folder);
  }

  @AfterEach
  void closeAll() {
    started.forEach(station -> station.comm().close());
    started.forEach(station -> station.recorder().assertOrderly());
  }

  private CommStation start(TlsSettings settings) {
    CommStation station = TlsNodes.station(settings).start();
    started.add(station);
    return station;
  }

  private CommStation startServer() {
    return startServer(TlsNodes.LONG_TIMEOUTS);
  }

  private CommStation startServer(TlsTimeouts timeouts) {
    return start(nodes.settings(1, 0).withLimits(SMALL_LIMITS).withTimeouts(timeouts));
  }

  private CommStation startServerWithShortEstablishment() {
    return startServer(new TlsTimeouts(Duration.ofMillis(800), TlsNodes.LONG_TIMEOUTS.ending()));
  }

  private CommStation startServerWithShortEnding() {
    return startServer(
        new TlsTimeouts(TlsNodes.LONG_TIMEOUTS.establishment(), Duration.ofMillis(200)));
  }

  private RawTlsClient openLink(CommStation server) throws IOException {
    return RawTlsClient.withLink(nodes.settings(1, 1), server.endpoint());
  }

  private static LinkEnd awaitEndOfInboundLink(CommStation server) {
    return server.recorder().awaitDown(server.recorder().awaitInbound().link()).cause();
  }

  private static CommReport.Refused awaitRefused(CommStation server, Rejection reason) {
    return server.recorder().await(CommReport.Refused.class, report -> report.reason() == reason);
  }

  // ---- frames ----------------------------------------------------------------------------------

  @Test
  void aMessageThatWasNotRequestedEndsTheLink() throws IOException {
    CommStation server = startServer();
    try (RawTlsClient client = openLink(server)) {
      client.sendMessage(10);

      assertThat(awaitEndOfInboundLink(server)).isEqualTo(LinkEnd.GARBAGE);
      assertThat(server.recorder().reports(CommReport.Received.class)).isEmpty();
    }
  }

  @Test
  void oneMessageMoreThanRequestedEndsTheLink() throws IOException {
    CommStation server = startServer();
    try (RawTlsClient client = openLink(server)) {
      LinkId link = server.recorder().awaitInbound().link();
      server.comm().request(link, 2);
      assertThat(client.receive()).isEqualTo(new TlsFrame.Request(2));
      client.sendMessage(1);
      client.sendMessage(2);
      client.sendMessage(3);

      assertThat(awaitEndOfInboundLink(server)).isEqualTo(LinkEnd.GARBAGE);
      assertThat(server.recorder().envelopes(link)).hasSize(2);
    }
  }

  @Test
  void theFirstMessageOfALinkHasALowerLimit() throws IOException {
    CommStation server = startServer();
    try (RawTlsClient client = openLink(server)) {
      server.comm().request(server.recorder().awaitInbound().link(), 1);
      client.receive();
      client.sendMessage(1_000);

      assertThat(awaitEndOfInboundLink(server)).isEqualTo(LinkEnd.OVERSIZED);
    }
  }

  @Test
  void theAnnouncedLengthOfAMessageIsLimited() throws IOException {
    CommStation server = startServer();
    try (RawTlsClient client = openLink(server)) {
      server.comm().request(server.recorder().awaitInbound().link(), 2);
      client.receive();
      client.sendMessage(900);
      client.sendBytes(FrameStream.MESSAGE, 0, 0, 40, 0);

      assertThat(awaitEndOfInboundLink(server)).isEqualTo(LinkEnd.OVERSIZED);
      assertThat(server.recorder().reports(CommReport.Received.class)).hasSize(1);
    }
  }

  @Test
  void anInvalidFrameEndsTheLink() throws IOException {
    for (int[] frame :
        List.of(
            new int[] {99, 0, 0, 0, 0},
            new int[] {FrameStream.REQUEST, 0, 0, 0, 1, 1},
            new int[] {FrameStream.REQUEST, 0, 0, 0, 4, 0, 0, 0, 0},
            new int[] {FrameStream.FINISH, -1, -1, -1, -1},
            new int[] {FrameStream.OPEN, 0, 0, 0, 0},
            new int[] {FrameStream.PING, 0, 0, 0, 0})) {
      CommStation server = startServer();
      try (RawTlsClient client = openLink(server)) {
        client.sendBytes(frame);

        assertThat(awaitEndOfInboundLink(server)).isEqualTo(LinkEnd.GARBAGE);
      }
    }
  }

  @Test
  void aMessageThatIsNoEnvelopeEndsTheLink() throws IOException {
    CommStation server = startServer();
    try (RawTlsClient client = openLink(server)) {
      server.comm().request(server.recorder().awaitInbound().link(), 1);
      client.receive();
      client.sendBytes(FrameStream.MESSAGE, 0, 0, 0, 1, -1);

      assertThat(awaitEndOfInboundLink(server)).isEqualTo(LinkEnd.GARBAGE);
    }
  }

  @Test
  void requestsForTooManyMessagesEndTheLink() throws IOException {
    CommStation server = startServer();
    try (RawTlsClient client = openLink(server)) {
      client.send(new TlsFrame.Request(Integer.MAX_VALUE));
      client.send(new TlsFrame.Request(1));

      assertThat(awaitEndOfInboundLink(server)).isEqualTo(LinkEnd.GARBAGE);
    }
  }

  // ---- connections -----------------------------------------------------------------------------

  @Test
  void aClientThatSendsNoFrameIsDisconnectedAfterATimeout() throws IOException {
    CommStation server = startServerWithShortEstablishment();
    try (RawTlsClient client = new RawTlsClient(nodes.settings(1, 1), server.endpoint())) {
      CommReport.Refused refused = awaitRefused(server, Rejection.HANDSHAKE_EXPECTED);

      assertThat(refused.detail()).isEqualTo("timeout after 800 ms");
      assertThat(refused.remoteHost()).isEqualTo(TlsNodes.HOST);
      assertThatThrownBy(client::receive).isInstanceOf(IOException.class);
    }
  }

  @Test
  void aClientThatDoesNotStartTlsIsDisconnectedAfterATimeout() throws IOException {
    CommStation server = startServerWithShortEstablishment();
    try (Socket client =
        new Socket(InetAddress.ofLiteral(TlsNodes.HOST), server.endpoint().port())) {
      assertThat(awaitRefused(server, Rejection.TLS_HANDSHAKE_FAILED).detail())
          .isEqualTo("timeout after 800 ms");
      assertThat(client.getInputStream().read()).isNegative();
    }
  }

  @Test
  void theFirstFrameMustBeOpenOrPing() throws IOException {
    CommStation server = startServer();
    try (RawTlsClient client = new RawTlsClient(nodes.settings(1, 1), server.endpoint())) {
      client.send(new TlsFrame.Finish());

      assertThat(awaitRefused(server, Rejection.HANDSHAKE_EXPECTED).detail()).contains("Finish");
    }
  }

  @Test
  void aClientWithAnUntrustedCertificateIsRefused() {
    CommStation server = startServer();
    CommStation client = start(nodes.settings(2, 0, 1));

    client.comm().dial(LinkId.outbound(1), server.endpoint());

    assertThat(client.recorder().awaitDown(LinkId.outbound(1)).cause())
        .isEqualTo(LinkEnd.DIAL_FAILED);
    assertThat(awaitRefused(server, Rejection.TLS_HANDSHAKE_FAILED).detail()).isNotBlank();
    assertThat(server.recorder().reports(CommReport.Up.class)).isEmpty();
  }

  @Test
  void aServerCertificateMustBeValidForTheDialledHost() {
    Path tls = nodes.org(1).admin().tlsFolder();
    TlsFiles withoutHost =
        new TlsFiles(tls.resolve("client.crt"), tls.resolve("client.key"), List.of(nodes.root(1)));
    CommStation server = start(TlsSettings.of(TlsNodes.HOST, 0, withoutHost));
    CommStation client = start(nodes.settings(1, 0));

    client.comm().dial(LinkId.outbound(1), server.endpoint());

    assertThat(client.recorder().awaitDown(LinkId.outbound(1)).cause())
        .isEqualTo(LinkEnd.DIAL_FAILED);
  }

  @Test
  void connectionsAboveTheLimitAreClosedUntilOneEnds() throws IOException {
    CommStation server = startServer();
    CommStation client = start(nodes.settings(1, 1));
    client.connect(1, server);
    RawTlsClient second = openLink(server);

    client.comm().dial(LinkId.outbound(2), server.endpoint());
    assertThat(client.recorder().awaitDown(LinkId.outbound(2)).cause())
        .isEqualTo(LinkEnd.DIAL_FAILED);
    assertThat(awaitRefused(server, Rejection.TOO_MANY_LINKS).detail()).contains("2 connections");

    second.close();
    dialUntilAccepted(client, server);
  }

  @Test
  void anAbortedLinkIsClosedAfterATimeoutIfTheOtherSideDoesNotRead() throws IOException {
    CommStation server = startServerWithShortEnding();
    try (RawTlsClient first = openLink(server);
        RawTlsClient second = openLink(server)) {
      LinkId link = server.recorder().awaitInbound().link();
      first.send(new TlsFrame.Request(1_000));
      second.send(new TlsFrame.Request(1_000));
      Envelope envelope = Envelope.unsigned(Bytes.wrap(new byte[1 << 20]));
      for (int i = 0; i < 20; i++) {
        server.comm().write(link, envelope);
      }

      server.comm().abort(link, "not needed");

      assertThat(server.recorder().awaitDown(link).cause()).isEqualTo(LinkEnd.CLOSED_HERE);
      dialUntilAccepted(start(nodes.settings(1, 2)), server);
    }
  }

  @Test
  void aFinishedLinkIsClosedAfterATimeoutIfTheOtherSideRequestsNothing() {
    CommStation server = startServerWithShortEnding();
    CommStation other = start(nodes.settings(1, 1));
    LinkId link = server.connect(1, other);
    server.comm().write(link, Envelope.unsigned(Bytes.utf8("not requested")));

    server.comm().finish(link);

    assertThat(server.recorder().awaitDown(link).cause()).isEqualTo(LinkEnd.CLOSED_HERE);
    LinkId inbound = other.recorder().awaitInbound().link();
    assertThat(other.recorder().awaitDown(inbound).cause()).isEqualTo(LinkEnd.FAILED);
  }

  /** The server may need a moment to see that another connection has ended. */
  private static void dialUntilAccepted(CommStation client, CommStation server) {
    for (long number = 100; number < 10_000; number++) {
      LinkId link = LinkId.outbound(number);
      client.comm().dial(link, server.endpoint());
      if (client.recorder().awaitDialled(link)) {
        return;
      }
    }
    throw new AssertionError("the server accepts no connection");
  }
}
