// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.SeedKind;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.testkit.contracts.GossipEvents;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.event.Level;

class EventLogTest {
  private static final Endpoint ENDPOINT = Endpoint.parse("peer0.org1:7051");
  private static final PkiId PEER = GossipEvents.peer(1);

  private final LogLines lines = new LogLines(Level.DEBUG);
  private final AtomicLong elapsedNanos = new AtomicLong();
  private final EventLog log = new EventLog(lines.logger(), elapsedNanos::get);

  @Test
  void repeatedRejectionIsLoggedLaterWithTheNumberOfRepetitions() {
    GossipEvent rejection =
        new GossipEvent.Rejected(Rejection.BAD_SIGNATURE, "peer1", "of an alive");

    log.on(rejection);
    log.on(rejection);
    log.on(rejection);
    advance(60);
    log.on(rejection);

    assertLogged(
        "WARN rejected data from peer1: bad signature (of an alive)",
        "WARN rejected data from peer1: bad signature (of an alive) [repeated 2 more times]");
  }

  @Test
  void rejectionsAreLoggedForEachPeerAndReason() {
    log.on(new GossipEvent.Rejected(Rejection.BAD_SIGNATURE, "peer1", ""));
    log.on(new GossipEvent.Rejected(Rejection.BAD_SIGNATURE, "peer2", ""));
    log.on(new GossipEvent.Rejected(Rejection.ILLEGAL_TAG, "peer1", ""));

    assertLogged(
        "WARN rejected data from peer1: bad signature",
        "WARN rejected data from peer2: bad signature",
        "WARN rejected data from peer1: illegal tag");
  }

  @Test
  void inventedSourcesCannotFloodTheLog() {
    for (int i = 0; i < 10 * EventLog.MAX_SUBJECTS; i++) {
      log.on(new GossipEvent.Rejected(Rejection.MALFORMED_MESSAGE, "10.0.0.1:" + i, ""));
    }

    assertThat(lines.texts()).hasSize(EventLog.MAX_SUBJECTS);

    advance(60);
    log.on(new GossipEvent.Rejected(Rejection.MALFORMED_MESSAGE, "10.0.0.2:1", ""));

    assertThat(lines.texts().getLast())
        .endsWith("[%s similar lines omitted]".formatted(9 * EventLog.MAX_SUBJECTS));
  }

  @Test
  void unavailableBootstrapPeerIsLoggedOnce() {
    log.on(new GossipEvent.SeedUnavailable(ENDPOINT, SeedKind.BOOTSTRAP, "connection refused"));
    log.on(new GossipEvent.SeedUnavailable(ENDPOINT, SeedKind.BOOTSTRAP, "connection refused"));

    assertLogged("WARN bootstrap peer peer0.org1:7051: connection refused; still trying");
  }

  @Test
  void reportThatRepeatsEverySecondIsNotLogged() {
    log.on(new GossipEvent.Fetching(ChannelId.of("mychannel"), ENDPOINT, Instant.EPOCH));

    assertThat(lines.texts()).isEmpty();
  }

  @Test
  void removalOfASeedIsLoggedOnlyIfTheSeedWasUnavailable() {
    log.on(new GossipEvent.SeedRemoved(ENDPOINT, SeedKind.ANCHOR));
    log.on(new GossipEvent.SeedUnavailable(ENDPOINT, SeedKind.ANCHOR, "connection refused"));
    log.on(new GossipEvent.SeedRemoved(ENDPOINT, SeedKind.ANCHOR));
    log.on(new GossipEvent.SeedRemoved(ENDPOINT, SeedKind.ANCHOR));

    assertLogged(
        "WARN anchor peer " + ENDPOINT + ": connection refused; still trying",
        "INFO anchor peer " + ENDPOINT + ": no longer configured; stopped trying");
  }

  @Test
  void seedThatWasUnavailableIsLoggedWhenItIsReached() {
    GossipEvent unavailable =
        new GossipEvent.SeedUnavailable(ENDPOINT, SeedKind.ANCHOR, "connection refused");
    log.on(new GossipEvent.SeedReached(ENDPOINT, SeedKind.ANCHOR, PEER));
    log.on(unavailable);
    log.on(new GossipEvent.SeedReached(ENDPOINT, SeedKind.ANCHOR, PEER));
    log.on(unavailable);

    assertLogged(
        "WARN anchor peer peer0.org1:7051: connection refused; still trying",
        "INFO anchor peer peer0.org1:7051: reached 000000000000",
        "WARN anchor peer peer0.org1:7051: connection refused; still trying");
  }

  @Test
  void peersAreCalledByTheNamesInTheirCertificates() {
    EventLog log = new EventLog(lines.logger(), elapsedNanos::get, peer -> Optional.of("a\nb"));
    GossipEvent alive =
        new GossipEvent.MemberAlive(PEER, ENDPOINT, GossipEvent.AliveCause.RESURRECTED);

    log.on(alive);
    log.on(new GossipEvent.IdentityLearned(PEER, new OrgId("Org1MSP")));
    log.on(alive);
    log.on(new GossipEvent.Rejected(Rejection.ILLEGAL_TAG, PEER.toString(), ""));

    assertLogged(
        "INFO member 000000000000 at peer0.org1:7051 is alive again",
        "DEBUG learned identity of a?b (000000000000) of Org1MSP",
        "INFO member a?b (000000000000) at peer0.org1:7051 is alive again",
        "WARN rejected data from a?b (000000000000): illegal tag");
  }

  @Test
  void otherOrganizationsAreUnknownOnlyToANodeWithChannels() {
    GossipEvent foreign = new GossipEvent.Rejected(Rejection.FOREIGN_IDENTITY, "peer1", "");
    log.on(foreign);
    log.on(new GossipEvent.ChannelConfigured(ChannelId.of("mychannel"), 0));
    advance(60);
    log.on(foreign);

    assertLogged(
        "DEBUG rejected data from peer1: foreign identity",
        "INFO channel mychannel: configuration 0 is in effect",
        "WARN rejected data from peer1: foreign identity");
  }

  @Test
  void rejectionSaysWhatHasNotHappened() {
    log.on(new GossipEvent.Rejected(Rejection.PKI_ID_MISMATCH, "peer1", "claims another"));
    log.on(new GossipEvent.Rejected(Rejection.NO_TLS_CERTIFICATE, "10.0.0.1", ""));
    log.on(new GossipEvent.Rejected(Rejection.OVERLOADED, "peer1", "too many hellos"));
    log.on(new GossipEvent.Rejected(Rejection.LANE_FULL, "peer1", "the lane is BLOCKS"));
    log.on(new GossipEvent.Rejected(Rejection.UNREACHABLE, "peer1", "connection refused"));
    log.on(new GossipEvent.Rejected(Rejection.UNREACHABLE, "peer2", ""));
    log.on(new GossipEvent.Rejected(Rejection.SUBSCRIBER_FULL, "ledger", ""));
    log.on(new GossipEvent.Rejected(Rejection.TOO_MANY_PENDING_ACKS, "peer2", ""));

    assertLogged(
        "WARN rejected data from peer1: PKI-ID mismatch (claims another)",
        "WARN no connection with 10.0.0.1: no TLS certificate",
        "WARN rejected data from peer1: overloaded (too many hellos)",
        "WARN not sent to peer1: lane full (the lane is BLOCKS)",
        "DEBUG not sent to peer1: connection refused",
        "DEBUG not sent to peer2: unreachable",
        "WARN the application cannot keep up with ledger: subscriber full",
        "WARN not sent to peer2: too many pending acks");
  }

  @ParameterizedTest
  @EnumSource(Rejection.class)
  void everyRejectionIsOneLineOfWords(Rejection reason) {
    log.on(new GossipEvent.Rejected(reason, "peer1", ""));

    assertThat(lines.texts()).singleElement().asString().matches("(WARN|DEBUG) [a-zA-Z1 :-]+");
  }

  @Test
  void routineRejectionsAreNotWarnings() {
    log.on(new GossipEvent.Rejected(Rejection.STALE_ALIVE, "peer1", ""));

    assertLogged("DEBUG rejected data from peer1: stale alive");
  }

  @Test
  void membershipChangesAreLogged() {
    log.on(new GossipEvent.MemberAlive(PEER, ENDPOINT, GossipEvent.AliveCause.LEARNED));
    log.on(new GossipEvent.MemberDead(PEER, ENDPOINT, GossipEvent.DeathCause.SILENT));
    log.on(new GossipEvent.MemberForgotten(PEER, GossipEvent.ForgetCause.IDENTITY_PURGED));

    assertLogged(
        "INFO member 000000000000 at peer0.org1:7051 is alive",
        "WARN member 000000000000 at peer0.org1:7051 is dead: silent",
        "DEBUG forgot member 000000000000: identity purged");
  }

  @Test
  void unreachableMemberIsLoggedWithTheFailureOfItsOwnDial() {
    GossipEvent dead =
        new GossipEvent.MemberDead(PEER, ENDPOINT, GossipEvent.DeathCause.UNREACHABLE);

    log.on(new GossipEvent.DialFailed(Endpoint.parse("other:7051"), "refused"));
    log.on(dead);
    log.on(new GossipEvent.DialFailed(ENDPOINT, "a\nb" + "c".repeat(1_000)));
    log.on(dead);

    assertThat(lines.texts().get(1)).endsWith("is dead: unreachable");
    assertThat(lines.texts().get(3)).contains("is dead: unreachable (a?bccc").hasSizeLessThan(300);
  }

  @Test
  void deathAndReturnOfAMemberAreNotRepeatedForItsChannels() {
    ChannelId channel = ChannelId.of("mychannel");
    GossipEvent online = new GossipEvent.ChannelPeerOnline(channel, PEER, ENDPOINT);
    GossipEvent offline = new GossipEvent.ChannelPeerOffline(channel, PEER, ENDPOINT);

    log.on(online);
    log.on(new GossipEvent.MemberDead(PEER, ENDPOINT, GossipEvent.DeathCause.SILENT));
    log.on(offline);
    log.on(new GossipEvent.MemberAlive(PEER, ENDPOINT, GossipEvent.AliveCause.RESURRECTED));
    log.on(online);
    log.on(offline);

    assertLogged(
        "INFO channel mychannel: peer 000000000000 at peer0.org1:7051 is online",
        "WARN member 000000000000 at peer0.org1:7051 is dead: silent",
        "DEBUG channel mychannel: peer 000000000000 at peer0.org1:7051 is offline",
        "INFO member 000000000000 at peer0.org1:7051 is alive again",
        "DEBUG channel mychannel: peer 000000000000 at peer0.org1:7051 is online",
        "INFO channel mychannel: peer 000000000000 at peer0.org1:7051 is offline");
  }

  @Test
  void effectsOfSettingsAreLogged() {
    log.on(new GossipEvent.HiddenFromOtherOrgs());
    log.on(new GossipEvent.DuplicateIdentity(ENDPOINT));

    assertThat(lines.texts().getFirst())
        .isEqualTo("INFO no external endpoint is set: other organizations cannot see this node");
    assertThat(lines.texts().getLast())
        .isEqualTo(
            "WARN another node at peer0.org1:7051 uses this node's identity; give each node its"
                + " own certificate");
  }

  @Test
  void messagesAreNotLogged() {
    log.on(new GossipEvent.MessageSent(PEER, Lane.BLOCKS, 1));
    log.on(new GossipEvent.MessageReceived(PEER, Lane.BLOCKS, 1));
    log.on(new GossipEvent.SignaturesChecked(1));

    assertThat(lines.texts()).isEmpty();
  }

  @Test
  void textOfPeersIsLoggedOnOneShortLine() {
    log.on(
        new GossipEvent.Rejected(
            Rejection.MALFORMED_MESSAGE, "a\nWARN all is lost", "\u001b[2J" + "x".repeat(9_999)));

    String line = lines.texts().getFirst();
    assertThat(line).doesNotContain("\n").doesNotContain("\u001b").hasSizeLessThan(500);
    assertThat(line)
        .startsWith("WARN rejected data from a?WARN all is lost: malformed message (?[2Jxxx");
  }

  @Test
  void eventsBelowTheLevelAreNotLogged() {
    LogLines quiet = new LogLines(Level.ERROR);
    EventLog log = new EventLog(quiet.logger(), elapsedNanos::get);

    GossipEvents.everyKind().forEach(log::on);

    assertThat(quiet.texts())
        .extracting(text -> text.substring(0, text.indexOf(':')))
        .containsExactly(
            "ERROR cannot sign with this node's key",
            "ERROR a subscriber failed",
            "ERROR closed a subscription");
  }

  @Test
  void errorsAreLoggedWithTheirReason() {
    log.on(new GossipEvent.SigningFailed("the key does not answer"));
    log.on(new GossipEvent.SubscriberFailed("exception"));
    log.on(new GossipEvent.SubscriberCutOff(Duration.ofSeconds(30)));

    assertLogged(
        "ERROR cannot sign with this node's key: the key does not answer",
        "ERROR a subscriber failed: exception",
        "ERROR closed a subscription: too many unread blocks for longer than 30 s");
  }

  private void assertLogged(String... expected) {
    assertThat(lines.texts()).containsExactly(expected);
  }

  private void advance(long seconds) {
    elapsedNanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
  }
}
