// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Contract tests for {@link Comm}: links open, close and fail as the port specifies. The tests
 * inherited from {@link CommFlowContract} cover the envelopes sent over an open link.
 *
 * <p>The tests do not cover behavior that {@link Comm} does not promise, such as timing or ordering
 * across links.
 */
public abstract class CommContract extends CommFlowContract {

  @Test
  void bothSidesOfANewLinkReportMatchingTlsHashes() {
    LinkId out = alice().connect(1, bob());
    LinkInfo dialer = alice().recorder().awaitUp(out).info();
    LinkInfo acceptor = bob().recorder().awaitInbound().info();

    assertThat(dialer.secured()).isEqualTo(secured());
    assertThat(acceptor.secured()).isEqualTo(secured());
    assertThat(dialer.remoteTlsHash()).isEqualTo(acceptor.ownTlsHash());
    assertThat(acceptor.remoteTlsHash()).isEqualTo(dialer.ownTlsHash());
    assertThat(dialer.ownTlsHash().length()).isEqualTo(secured() ? 32 : 0);
    assertThat(acceptor.ownTlsHash().length()).isEqualTo(secured() ? 32 : 0);
    assertThat(dialer.remoteAddress()).isNotEmpty();
    assertThat(acceptor.remoteAddress()).isNotEmpty();
  }

  @Test
  void finishedLinkDeliversAllMessagesBeforeItCompletes() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();

    alice().writeAll(out, envelopes("last", 20));
    alice().comm().finish(out);
    bob().comm().request(in, PLENTY);

    assertThat(bob().recorder().awaitDown(in).cause()).isEqualTo(LinkEnd.COMPLETED);
    assertThat(bob().recorder().envelopes(in)).isEqualTo(envelopes("last", 20));
    assertThat(alice().recorder().awaitDown(out).cause()).isEqualTo(LinkEnd.CLOSED_HERE);
  }

  @Test
  void acceptorCanFinishALinkToo() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();

    alice().comm().request(out, PLENTY);
    bob().writeAll(in, envelopes("last", 20));
    bob().comm().finish(in);

    assertThat(alice().recorder().awaitDown(out).cause()).isEqualTo(LinkEnd.COMPLETED);
    assertThat(alice().recorder().envelopes(out)).isEqualTo(envelopes("last", 20));
    assertThat(bob().recorder().awaitDown(in).cause()).isEqualTo(LinkEnd.CLOSED_HERE);
  }

  @Test
  void acceptorIsNotifiedWhenTheDialerAborts() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();

    alice().comm().abort(out, "not needed");

    CommReport.Down down = bob().recorder().awaitDown(in);
    assertThat(down.cause()).isEqualTo(LinkEnd.FAILED);
    assertThat(down.detail().contains("not needed"))
        .as("whether the acceptor receives the abort reason")
        .isEqualTo(tellsTheDialledSideWhy());
    assertThat(alice().recorder().awaitDown(out).cause()).isEqualTo(LinkEnd.CLOSED_HERE);
  }

  @Test
  void dialerReceivesTheAbortReason() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();

    bob().comm().abort(in, "wrong type");

    CommReport.Down down = alice().recorder().awaitDown(out);
    assertThat(down.cause()).isEqualTo(LinkEnd.FAILED);
    assertThat(down.detail()).contains("wrong type");
    assertThat(bob().recorder().awaitDown(in).cause()).isEqualTo(LinkEnd.CLOSED_HERE);
  }

  @Test
  void dialToAnUnusedAddressFailsOnce() {
    LinkId link = LinkId.outbound(1);

    alice().comm().dial(link, nobody());

    CommReport.Down down = alice().recorder().awaitDown(link);
    assertThat(down.cause()).isEqualTo(LinkEnd.DIAL_FAILED);
    assertThat(down.detail()).isNotEmpty().doesNotContain("\n");
    assertThat(alice().recorder().reports(CommReport.Up.class)).isEmpty();
  }

  @Test
  void dialToAMalformedEndpointFailsOnce() {
    LinkId link = LinkId.outbound(1);

    alice().comm().dial(link, new Endpoint("no endpoint"));

    assertThat(alice().recorder().awaitDown(link).cause()).isEqualTo(LinkEnd.DIAL_FAILED);
  }

  @Test
  void dialToAStoppedNodeFails() {
    Endpoint formerly = bob().endpoint();
    bob().comm().close();

    alice().comm().dial(LinkId.outbound(1), formerly);

    assertThat(alice().recorder().awaitDown(LinkId.outbound(1)).cause())
        .isEqualTo(LinkEnd.DIAL_FAILED);
  }

  @Test
  void linkAbortedDuringTheDialGoesDownOnce() {
    LinkId link = LinkId.outbound(1);

    alice().comm().dial(link, bob().endpoint());
    alice().comm().abort(link, "not needed");

    assertThat(alice().recorder().awaitDown(link).cause()).isEqualTo(LinkEnd.CLOSED_HERE);
  }

  @Test
  void pingToARunningNodeSucceeds() {
    alice().comm().ping(7, bob().endpoint());

    CommReport.Pinged result = awaitPinged(alice(), 7);
    assertThat(result.answered()).as("whether the ping was answered").isTrue();
    assertThat(result.detail()).isEmpty();
    assertThat(bob().recorder().reports()).isEmpty();
  }

  @Test
  void pingToAnUnusedAddressFails() {
    alice().comm().ping(8, nobody());

    CommReport.Pinged result = awaitPinged(alice(), 8);
    assertThat(result.answered()).as("whether the ping was answered").isFalse();
    assertThat(result.detail()).isNotEmpty().doesNotContain("\n");
  }

  @Test
  @DisplayName("a ping to a malformed endpoint reports a failure instead of throwing")
  void pingToAMalformedEndpointFails() {
    assertThatCode(() -> alice().comm().ping(8, new Endpoint("no endpoint")))
        .doesNotThrowAnyException();

    assertThat(awaitPinged(alice(), 8).answered()).as("whether the ping was answered").isFalse();
  }

  @Test
  @DisplayName("each ping has its own result, even if another ping goes to the same endpoint")
  void eachPingIsReportedWithItsToken() {
    alice().comm().ping(1, bob().endpoint());
    alice().comm().ping(2, nobody());
    alice().comm().ping(3, bob().endpoint());

    assertThat(LongStream.of(1, 2, 3).mapToObj(token -> awaitPinged(alice(), token).answered()))
        .as("whether the pings were answered")
        .containsExactly(true, false, true);
  }

  /** A node that has two links to a peer closes one of them. */
  @Test
  @DisplayName("closing a link does not affect other links to the same node")
  void linksToOneNodeCloseSeparately() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();
    LinkId aborted = alice().connect(2, bob());
    bob().recorder().await(CommReport.Up.class, up -> !up.link().equals(in));

    alice().comm().abort(aborted, "duplicate");
    alice().recorder().awaitDown(aborted);
    awaitRoundTripOnAnotherLink();

    assertThat(alice().recorder().reports(CommReport.Down.class))
        .noneMatch(down -> down.link().equals(out));
    bob().comm().request(in, 1);
    alice().writeAll(out, envelopes("still open", 1));
    assertThat(bob().recorder().awaitEnvelopes(in, 1)).isEqualTo(envelopes("still open", 1));
  }

  @Test
  @DisplayName("closing a transport makes its inbound links fail at the dialing side")
  void closeEndsInboundLinksToo() {
    LinkId out = alice().connect(1, bob());
    bob().recorder().awaitInbound();

    bob().comm().close();

    assertThat(alice().recorder().awaitDown(out).cause()).isEqualTo(LinkEnd.FAILED);
  }

  @Test
  @DisplayName("calls for an unknown link are ignored")
  void callsForAnUnknownLinkAreIgnored() {
    LinkId unknown = LinkId.inbound(99);

    assertThatCode(
            () -> {
              assertThat(alice().comm().write(unknown, envelopes("lost", 1).getFirst()))
                  .as("the result of write")
                  .isFalse();
              alice().comm().request(unknown, 1);
              alice().comm().finish(unknown);
            })
        .doesNotThrowAnyException();

    awaitRoundTripOnAnotherLink();
    assertThat(alice().recorder().reports(CommReport.Down.class)).isEmpty();
  }

  @Test
  void nothingIsReportedAfterClose() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();
    alice().comm().request(out, PLENTY);
    bob().writeAll(in, envelopes("unread", 100));

    alice().comm().close();
    int reports = alice().recorder().reports().size();
    alice().comm().close();
    alice().comm().dial(LinkId.outbound(2), bob().endpoint());
    alice().comm().ping(9, bob().endpoint());

    assertThat(bob().recorder().awaitDown(in).cause()).isEqualTo(LinkEnd.FAILED);
    assertThat(alice().recorder().reports()).hasSize(reports);
  }

  @Test
  void callsForALinkThatIsDownAreIgnored() {
    LinkId out = alice().connect(1, bob());
    bob().recorder().awaitInbound();
    alice().comm().abort(out, "done");
    alice().recorder().awaitDown(out);

    assertThat(alice().comm().write(out, envelopes("late", 1).getFirst()))
        .as("the result of write")
        .isFalse();
    alice().comm().request(out, 1);
    alice().comm().finish(out);
    alice().comm().abort(out, "again");
    alice().comm().abort(LinkId.inbound(99), "unknown link");

    awaitRoundTripOnAnotherLink();
    assertThat(alice().recorder().reports(CommReport.Down.class)).hasSize(1);
  }

  @Test
  void simultaneousCloseIsReportedOnceOnEachSide() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();

    alice().comm().abort(out, "aborted");
    bob().comm().finish(in);
    alice().recorder().awaitDown(out);
    bob().recorder().awaitDown(in);

    awaitRoundTripOnAnotherLink();
    assertThat(alice().recorder().reports(CommReport.Down.class)).hasSize(1);
    assertThat(bob().recorder().reports(CommReport.Down.class)).hasSize(1);
  }

  @Test
  void simultaneousDialsOpenTwoLinks() {
    alice().comm().dial(LinkId.outbound(1), bob().endpoint());
    bob().comm().dial(LinkId.outbound(1), alice().endpoint());

    alice().recorder().awaitUp(LinkId.outbound(1));
    bob().recorder().awaitUp(LinkId.outbound(1));
    alice().recorder().awaitInbound();
    bob().recorder().awaitInbound();
  }

  @Test
  void dialRejectsAReusedOrInboundLinkId() {
    LinkId out = alice().connect(1, bob());

    assertThatThrownBy(() -> alice().comm().dial(out, bob().endpoint()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(out.toString());
    assertThatThrownBy(() -> alice().comm().dial(LinkId.inbound(5), bob().endpoint()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("in-5");
  }

  @Test
  void startReportsAnAddressInUse() {
    CommStation rival = added(rivalOf(bob()));

    assertThatThrownBy(rival::start)
        .isInstanceOf(CommException.class)
        .hasMessageContaining(bob().endpoint().text())
        .hasMessageNotContaining("\n");
  }

  private static CommReport.Pinged awaitPinged(CommStation station, long token) {
    return station.recorder().await(CommReport.Pinged.class, report -> report.token() == token);
  }
}
