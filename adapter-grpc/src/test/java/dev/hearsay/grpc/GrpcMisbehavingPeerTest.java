// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.fixtures.network.CapturedLog;
import dev.hearsay.testkit.contracts.CommRecorder;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.contracts.CommStation;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A remote node that violates the protocol loses its link, and affects no other link. */
@Tag("slow")
@Isolated("checks the log of the whole JVM")
class GrpcMisbehavingPeerTest {

  private static final byte[] GARBAGE = {(byte) 0xff, 1, 2, 3};
  private static final LinkId LINK = LinkId.outbound(1);
  private static final GrpcLimits.Sizes SIZES =
      new GrpcLimits.Sizes(65_536, 65_536, 65_536, 65_536);
  private static final GrpcLimits SMALL = new GrpcLimits(SIZES, GrpcLimits.Counts.DEFAULTS);

  private final TestNodes nodes = new TestNodes();
  private final RawGrpcPeer rawPeer = new RawGrpcPeer();
  private final CapturedLog log = new CapturedLog(RawGrpcPeer::owns);

  @AfterEach
  void closeAllAndCheckTheLog() {
    rawPeer.close();
    nodes.close();
    log.close();
    assertThat(log.entries()).isEmpty();
  }

  @Test
  void malformedMessageClosesOnlyItsOwnLink() {
    CommStation node = nodes.startedPlaintext();
    CommStation peer = nodes.startedPlaintext();
    peer.connect(1, node);
    node.recorder().awaitInbound();

    ClientCall<byte[], byte[]> attacker = rawPeer.stream(node.endpoint());
    LinkId link = secondInbound(node);
    node.comm().request(link, 10);
    attacker.sendMessage(GARBAGE);
    attacker.sendMessage(GARBAGE);

    assertThat(node.recorder().awaitDown(link).cause()).isEqualTo(LinkEnd.GARBAGE);
    assertServes(node);
    assertThat(node.recorder().reports(CommReport.Down.class)).hasSize(1);
    assertThat(peer.recorder().reports(CommReport.Down.class)).isEmpty();
  }

  @Test
  void malformedMessageFromADialedServerClosesTheLink() {
    CommStation node = nodes.startedPlaintext();

    node.comm().dial(LINK, rawPeer.serve(RawGrpcPeer.sending(GARBAGE)));
    node.recorder().awaitUp(LINK);
    node.comm().request(LINK, 1);

    assertThat(node.recorder().awaitDown(LINK).cause()).isEqualTo(LinkEnd.GARBAGE);
  }

  @Test
  void oversizedMessageClosesTheLink() {
    CommStation node = nodes.startedPlaintext(settings -> settings.withLimits(SMALL));

    ClientCall<byte[], byte[]> attacker = rawPeer.stream(node.endpoint());
    LinkId link = node.recorder().awaitInbound().link();
    node.comm().request(link, 1);
    attacker.sendMessage(new byte[SIZES.receive() + 1]);

    CommReport.Down down = node.recorder().awaitDown(link);
    assertThat(down.cause()).isEqualTo(LinkEnd.OVERSIZED);
    assertThat(down.detail()).contains("65536");
    assertServes(node);
  }

  @Test
  void oversizedMessageFromADialedServerClosesTheLink() {
    CommStation node = nodes.startedPlaintext(settings -> settings.withLimits(SMALL));

    node.comm().dial(LINK, rawPeer.serve(RawGrpcPeer.sending(new byte[SIZES.receive() + 1])));
    node.recorder().awaitUp(LINK);
    node.comm().request(LINK, 1);

    assertThat(node.recorder().awaitDown(LINK).cause()).isEqualTo(LinkEnd.OVERSIZED);
  }

  @Test
  void statusOfARejectingServerIsReported() {
    CommStation node = nodes.startedPlaintext();
    Status rejection = Status.UNKNOWN.withDescription("wrong\ntype");

    node.comm()
        .dial(
            LINK,
            rawPeer.serve((call, headers) -> {
              call.sendHeaders(new Metadata());
              call.request(1);
              return new ServerCall.Listener<>() {
                @Override
                public void onMessage(byte[] message) {
                  call.close(rejection, new Metadata());
                }
              };
            }));
    node.recorder().awaitUp(LINK);
    node.comm().write(LINK, TestEnvelopes.ofBytes(10));

    CommReport.Down down = node.recorder().awaitDown(LINK);
    assertThat(down.cause()).isEqualTo(LinkEnd.FAILED);
    assertThat(down.detail()).isEqualTo("UNKNOWN: wrong type");
  }

  @Test
  void dialToAnInvalidHostNameFails() {
    CommStation node = nodes.startedPlaintext();
    List<String> texts =
        List.of(
            "nobody.invalid:7051", "under_score:1", "a/b:7051", "%41:7051", "@:7051", "[::x]:1");

    texts.forEach(text -> nodes.failedDial(node, new Endpoint(text)));
  }

  @Test
  void dialFailsWithoutResponseToThePing() {
    GrpcTimeouts quick =
        new GrpcTimeouts(
            Duration.ofSeconds(15),
            Duration.ofMillis(100),
            Duration.ofSeconds(15),
            Duration.ofSeconds(15),
            Duration.ofSeconds(15));
    CommStation node = nodes.startedPlaintext(settings -> settings.withTimeouts(quick));

    assertThat(nodes.failedDial(node, rawPeer.serve(RawGrpcPeer::silent, RawGrpcPeer::silent)))
        .contains("DEADLINE_EXCEEDED");
  }

  @Test
  void dialToASilentServerTimesOut() throws IOException {
    GrpcTimeouts quick =
        new GrpcTimeouts(
            Duration.ofMillis(100),
            Duration.ofSeconds(15),
            Duration.ofSeconds(15),
            Duration.ofSeconds(15),
            Duration.ofSeconds(15));
    CommStation node = nodes.startedPlaintext(settings -> settings.withTimeouts(quick));

    try (ServerSocket silent = new ServerSocket(0)) {
      assertThat(nodes.failedDial(node, Endpoint.of(TestNodes.HOST, silent.getLocalPort())))
          .contains("no connection within 100 ms");
    }
  }

  @Test
  void finishedLinkGoesDownEvenIfTheServerDoesNotCloseTheStream() {
    CommStation node =
        nodes.startedPlaintext(settings -> settings.withTimeouts(TestNodes.SHORT_FINISH));

    node.comm().dial(LINK, rawPeer.serve(RawGrpcPeer::silent));
    node.recorder().awaitUp(LINK);
    node.comm().finish(LINK);

    assertThat(node.recorder().awaitDown(LINK).cause()).isEqualTo(LinkEnd.CLOSED_HERE);
  }

  @Test
  void finishedLinkWaitsForTheClientToDisconnect() throws IOException {
    CommStation node =
        nodes.startedPlaintext(settings -> settings.withTimeouts(TestNodes.SHORT_FINISH));

    try (RawHttp2 client = new RawHttp2(node.endpoint())) {
      client.openStream();
      LinkId link = node.recorder().awaitInbound().link();
      node.comm().finish(link);

      assertThat(node.recorder().awaitDown(link).detail()).contains("kept its connection");
    }
  }

  @Test
  void finishedLinkGoesDownEvenIfTheClientDoesNotRead() {
    CommStation node =
        nodes.startedPlaintext(settings -> settings.withTimeouts(TestNodes.SHORT_FINISH));

    rawPeer.stream(node.endpoint());
    LinkId link = node.recorder().awaitInbound().link();
    node.comm().write(link, TestEnvelopes.ofBytes(8 * 1024 * 1024));
    node.comm().finish(link);

    assertThat(node.recorder().awaitDown(link).cause()).isEqualTo(LinkEnd.CLOSED_HERE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Timeout(300)
  void clientThatDoesNotReadIsDisconnectedSoThatAnotherOneCanTakeItsPlace(boolean politely)
      throws IOException {
    GrpcLimits one =
        new GrpcLimits(GrpcLimits.Sizes.DEFAULTS, new GrpcLimits.Counts(10, 10, 1, 16));
    CommStation node =
        nodes.startedPlaintext(
            settings -> settings.withTimeouts(TestNodes.SHORT_FINISH).withLimits(one));
    CommStation peer = nodes.startedPlaintext();

    try (RawHttp2 client = new RawHttp2(node.endpoint())) {
      client.openStream();
      LinkId link = node.recorder().awaitInbound().link();
      node.comm().write(link, TestEnvelopes.ofBytes(8 * 1024 * 1024));
      if (politely) {
        node.comm().finish(link);
      } else {
        node.comm().abort(link, "not needed any more");
      }

      dialUntilAccepted(peer, node);
    }
  }

  private static void dialUntilAccepted(CommStation peer, CommStation node) {
    CommRecorder events = node.recorder();
    for (int i = 1; events.reports(CommReport.Up.class).size() < 2; i++) {
      int dials = i;
      peer.comm().dial(LinkId.outbound(i), node.endpoint());
      events.awaitThat(
          "a second link, or its rejection",
          () ->
              events.reports(CommReport.Up.class).size() == 2
                  || events.reports(CommReport.Refused.class).size() == dials);
    }
  }

  @Test
  void silentClientIsDisconnected() throws IOException {
    CommStation node =
        nodes.startedPlaintext(settings -> settings.withTimeouts(TestNodes.SHORT_ESTABLISHMENT));

    try (Socket silent = connect(node)) {
      assertThat(readToTheEnd(silent)).isTrue();
    }
    assertServes(node);
  }

  @Test
  void clientThatSpeaksHttp1IsDisconnected() throws IOException {
    CommStation node = nodes.startedPlaintext();

    try (Socket browser = connect(node)) {
      browser.getOutputStream().write("GET / HTTP/1.1\r\nHost: node\r\n\r\n".getBytes(US_ASCII));
      assertThat(readToTheEnd(browser)).isTrue();
    }
    assertServes(node);
    assertThat(node.recorder().reports(CommReport.Up.class)).isEmpty();
  }

  @Test
  void connectionAboveTheLimitIsClosedAndOthersStayOpen() throws IOException {
    GrpcLimits one = new GrpcLimits(SIZES, new GrpcLimits.Counts(1, 10, 10, 16));
    CommStation node = nodes.startedPlaintext(settings -> settings.withLimits(one));
    CommStation peer = nodes.startedPlaintext();
    LinkId out = peer.connect(1, node);
    LinkId in = node.recorder().awaitInbound().link();

    try (Socket second = connect(node)) {
      assertThat(readToTheEnd(second)).isTrue();
    }
    assertThat(node.recorder().reports(CommReport.Refused.class))
        .containsExactly(
            new CommReport.Refused(
                Rejection.TOO_MANY_LINKS, TestNodes.HOST, "more than 1 connections"));
    node.comm().request(in, 1);
    peer.comm().write(out, TestEnvelopes.ofBytes(5));
    node.recorder().awaitEnvelopes(in, 1);
  }

  @Test
  void streamAboveTheLimitIsRejectedUntilAnotherOneCloses() {
    GrpcLimits one = new GrpcLimits(SIZES, new GrpcLimits.Counts(10, 10, 1, 16));
    CommStation node = nodes.startedPlaintext(settings -> settings.withLimits(one));
    CommStation peer = nodes.startedPlaintext();
    LinkId first = peer.connect(1, node);

    peer.comm().dial(LinkId.outbound(2), node.endpoint());
    assertThat(peer.recorder().awaitDown(LinkId.outbound(2)).detail()).contains("too many streams");
    assertThat(node.recorder().reports(CommReport.Refused.class))
        .containsExactly(
            new CommReport.Refused(
                Rejection.TOO_MANY_LINKS, TestNodes.HOST, "more than 1 streams"));

    peer.comm().finish(first);
    peer.recorder().awaitDown(first);
    peer.connect(3, node);
    node.recorder()
        .awaitThat("a second link", () -> node.recorder().reports(CommReport.Up.class).size() == 2);
  }

  @Test
  void ownMessageAboveTheSendLimitClosesTheLinkInsteadOfBeingSent() {
    CommStation node = nodes.startedPlaintext(settings -> settings.withLimits(SMALL));
    CommStation peer = nodes.startedPlaintext();
    LinkId out = node.connect(1, peer);

    assertThat(node.comm().write(out, TestEnvelopes.ofBytes(SIZES.send()))).isFalse();

    CommReport.Down down = node.recorder().awaitDown(out);
    assertThat(down.cause()).isEqualTo(LinkEnd.FAILED);
    assertThat(down.detail()).contains("send limit");
  }

  private static LinkId secondInbound(CommStation node) {
    node.recorder()
        .awaitThat("a second link", () -> node.recorder().reports(CommReport.Up.class).size() == 2);
    return node.recorder().reports(CommReport.Up.class).getLast().link();
  }

  private void assertServes(CommStation node) {
    assertThat(nodes.isAnswered(node.endpoint())).isTrue();
  }

  private static Socket connect(CommStation node) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.endpoint().port());
    socket.setSoTimeout(60_000);
    return socket;
  }

  /** Reads until the remote side closes the connection; fails with a timeout if it does not. */
  private static boolean readToTheEnd(Socket socket) throws IOException {
    try {
      socket.getInputStream().transferTo(OutputStream.nullOutputStream());
      return true;
    } catch (SocketException e) {
      return true;
    }
  }
}
