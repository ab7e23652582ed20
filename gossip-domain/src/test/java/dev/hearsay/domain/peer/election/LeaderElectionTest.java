// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import dev.hearsay.domain.testing.VirtualTime;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** One candidate with the times of Fabric; the test plays its peers. */
final class LeaderElectionTest {

  private static final PkiId SMALLER = id("a");
  private static final PkiId SELF = id("b");
  private static final PkiId GREATER = id("c");
  private static final Duration SAMPLE = Duration.ofSeconds(1);
  private static final Duration ELECTION = Duration.ofSeconds(5);
  private static final Duration ALIVE = Duration.ofSeconds(10);
  private static final Duration MOMENT = Duration.ofMillis(1);

  private final VirtualTime time = new VirtualTime();
  private final Set<PkiId> peers = new HashSet<>(Set.of(SMALLER, GREATER));
  private final Set<PkiId> standbys = new HashSet<>(peers);
  private final List<LeadershipMessage> sent = new ArrayList<>();
  private final List<Boolean> changes = new ArrayList<>();

  private final LeaderElection election =
      new LeaderElection(
          SELF,
          ElectionSettings.defaults(),
          new Peers(),
          changes::add,
          time.scheduler(this::expire));

  private final class Peers implements ElectionPeers {
    @Override
    public Set<PkiId> alive() {
      return peers;
    }

    @Override
    public Set<PkiId> standbys() {
      return standbys;
    }

    @Override
    public void gossip(LeadershipMessage message) {
      sent.add(message);
    }
  }

  private void expire(ElectionTimer timer, Now now) {
    election.timer(timer, now);
  }

  private static PkiId id(String text) {
    return new PkiId(Bytes.utf8(text));
  }

  private void propose(PkiId author) {
    election.receive(new LeadershipMessage(author, new PeerTime(1, 1), false));
  }

  private void declare(PkiId author) {
    election.receive(new LeadershipMessage(author, new PeerTime(1, 1), true));
  }

  private void startAndPropose() {
    election.start(time.now());
    time.advance(SAMPLE);
  }

  private void becomeLeader() {
    startAndPropose();
    time.advance(ELECTION);
    assertThat(changes).containsExactly(true);
    sent.clear();
    changes.clear();
  }

  private List<Boolean> declarations() {
    return sent.stream().map(LeadershipMessage::declaration).toList();
  }

  // ---- outcome

  @Test
  void outbidCandidateIsDefeatedUntilTheNextElection() {
    startAndPropose();
    propose(SMALLER);
    assertThat(election.isDefeated()).isFalse();

    time.advance(ELECTION);
    assertThat(election.isDefeated()).isTrue();

    time.advance(ALIVE);
    assertThat(election.isDefeated()).isFalse();
  }

  @Test
  void leaderIsDefeatedOnlyByALeaderThatPrecedesIt() {
    becomeLeader();
    declare(GREATER);
    assertThat(election.isDefeated()).isFalse();

    declare(SMALLER);
    assertThat(election.isDefeated()).isTrue();
  }

  @Test
  void leaderThatYieldsIsDefeatedOnlyWhenAPeerTakesOver() {
    becomeLeader();
    election.yieldLeadership();
    time.advance(ALIVE);
    assertThat(election.isDefeated()).isFalse();

    declare(GREATER);
    assertThat(election.isDefeated()).isTrue();
  }

  @Test
  void stoppedCandidateForgetsItsDefeat() {
    startAndPropose();
    declare(GREATER);

    election.stop();

    assertThat(election.isDefeated()).isFalse();
  }

  // ---- start

  @Test
  void proposesItselfOnceTheMembershipIsStable() {
    startAndPropose();

    assertThat(declarations()).containsExactly(false);
  }

  @Test
  void waitsWhileTheMembershipGrows() {
    election.start(time.now());
    for (int i = 0; i < 5; i++) {
      peers.add(id("peer" + i));
      time.advance(SAMPLE);
    }
    assertThat(sent).isEmpty();

    time.advance(SAMPLE);
    assertThat(declarations()).containsExactly(false);
  }

  @Test
  void proposesItselfAfterTheGracePeriodAlthoughTheMembershipGrows() {
    election.start(time.now());
    for (int i = 0; i < 15; i++) {
      peers.add(id("peer" + i));
      time.advance(SAMPLE);
    }

    assertThat(declarations()).containsExactly(false);
  }

  @Test
  void followsALeaderThatDeclaresItselfDuringTheStart() {
    election.start(time.now());
    declare(GREATER);
    time.advance(SAMPLE.plus(ALIVE).minus(MOMENT));

    assertThat(sent).isEmpty();
  }

  // ---- election

  @Test
  void leadsIfNoOtherPeerHasProposedItself() {
    startAndPropose();
    time.advance(ELECTION.minus(MOMENT));
    assertThat(election.isLeader()).isFalse();

    time.advance(MOMENT);
    assertThat(election.isLeader()).isTrue();
    assertThat(changes).containsExactly(true);
    assertThat(declarations()).containsExactly(false, true);
  }

  @Test
  void losesAgainstASmallerIdAndWinsAgainstAGreaterOne() {
    startAndPropose();
    propose(SMALLER);
    time.advance(ELECTION);
    assertThat(election.isLeader()).isFalse();

    time.advance(ALIVE);
    propose(GREATER);
    time.advance(ELECTION);
    assertThat(election.isLeader()).isTrue();
  }

  @Test
  void followsEvenAGreaterIdThatLeadsAlready() {
    startAndPropose();
    declare(GREATER);
    time.advance(ELECTION);

    assertThat(election.isLeader()).isFalse();
  }

  @Test
  void ignoresPeersThatAreNotAliveInTheChannel() {
    startAndPropose();
    peers.clear();
    propose(SMALLER);
    declare(SMALLER);
    time.advance(ELECTION);

    assertThat(election.isLeader()).isTrue();
  }

  @Test
  void messagesAreNumberedFromOneAfterTheTimeOfTheStart() {
    long started = time.now().wallNanos();
    startAndPropose();
    time.advance(ELECTION);

    assertThat(sent)
        .containsExactly(
            new LeadershipMessage(SELF, new PeerTime(started, 1), false),
            new LeadershipMessage(SELF, new PeerTime(started, 2), true));
  }

  @Test
  void proposalIsRepeatedForPeersThatAreDiscoveredLate() {
    peers.clear();
    startAndPropose();
    peers.add(GREATER);
    time.advance(ELECTION);

    assertThat(declarations()).containsExactly(false, false, true);
  }

  @Test
  void leaderThatIsDiscoveredAtTheLastMomentCanStillAnswer() {
    peers.clear();
    startAndPropose();
    time.advance(ELECTION.minus(MOMENT));
    peers.add(GREATER);
    time.advance(SAMPLE);
    declare(GREATER);
    time.advance(ELECTION);

    assertThat(changes).isEmpty();
  }

  @Test
  void growingMembershipExtendsAnElectionByAtMostTheGracePeriod() {
    startAndPropose();
    for (int i = 0; i < 5 + 15; i++) {
      assertThat(changes).isEmpty();
      peers.add(id("peer" + i));
      time.advance(SAMPLE);
    }

    assertThat(changes).containsExactly(true);
  }

  // ---- leader

  @Test
  void onlyALeaderAnswersAProposal() {
    startAndPropose();
    propose(GREATER);
    time.advance(ELECTION);
    assertThat(declarations()).containsExactly(false, true);

    propose(SMALLER);
    assertThat(declarations()).containsExactly(false, true, true);
  }

  @Test
  void leaderDeclaresItselfTwiceInTheAliveThreshold() {
    becomeLeader();
    time.advance(ALIVE.multipliedBy(3));

    assertThat(declarations()).hasSize(6).containsOnly(true);
  }

  @Test
  void leaderStepsDownForASmallerId() {
    becomeLeader();
    declare(SMALLER);

    assertThat(changes).containsExactly(false);
    assertThat(sent).isEmpty();
  }

  @Test
  void leaderAnswersAGreaterIdWithADeclarationAtOnce() {
    becomeLeader();
    declare(GREATER);

    assertThat(changes).isEmpty();
    assertThat(declarations()).containsExactly(true);
  }

  // ---- follower

  @Test
  void followerProposesItselfWhenTheLeaderIsSilentForAnAliveThreshold() {
    startAndPropose();
    declare(SMALLER);
    sent.clear();
    for (int i = 0; i < 10; i++) {
      time.advance(ALIVE.dividedBy(2));
      declare(SMALLER);
    }
    assertThat(sent).isEmpty();

    time.advance(ALIVE.multipliedBy(2));
    assertThat(declarations()).containsExactly(false);
  }

  // ---- failed leaders

  @Test
  void deadLeaderCountsAsHavingResigned() {
    startAndPropose();
    declare(SMALLER);

    peers.remove(SMALLER);
    election.replaceLeaderIfDead();
    time.advance(Duration.ofMillis(250));

    assertThat(changes).containsExactly(true);
  }

  @Test
  void deathOfAFormerLeaderCausesNoElection() {
    startAndPropose();
    declare(SMALLER);
    declare(GREATER);
    sent.clear();

    peers.remove(SMALLER);
    election.replaceLeaderIfDead();

    assertThat(sent).isEmpty();
  }

  @Test
  void successorStepsDownWhenAFrozenLeaderResumes() {
    startAndPropose();
    declare(SMALLER);
    time.advance(ALIVE.plus(ELECTION));

    declare(SMALLER);

    assertThat(changes).containsExactly(true, false);
  }

  @Test
  void successorStepsDownWhenTheLeaderThatResignedLeadsAgain() {
    startAndPropose();
    declare(SMALLER);
    resign(SMALLER);
    time.advance(ELECTION);

    declare(SMALLER);

    assertThat(changes).containsExactly(true, false);
  }

  // ---- resigning

  private void resign(PkiId author) {
    election.receive(new LeadershipMessage(author, new PeerTime(1, -1), true));
  }

  @Test
  void onlyALeaderAnnouncesItsResignation() {
    becomeLeader();
    election.resign();
    election.resign();

    assertThat(changes).containsExactly(false);
    assertThat(declarations()).containsExactly(true);
    assertThat(sent.getFirst().time().sequence()).isEqualTo(-1);
  }

  @Test
  void followerSucceedsALeaderThatResigns() {
    startAndPropose();
    declare(SMALLER);
    propose(SMALLER);
    resign(SMALLER);
    time.advance(Duration.ofMillis(250));

    assertThat(election.isLeader()).isTrue();
  }

  @Test
  void smallerIdWinsTheSuccession() {
    startAndPropose();
    declare(GREATER);
    resign(GREATER);
    propose(SMALLER);
    time.advance(ELECTION);

    assertThat(changes).isEmpty();
  }

  @Test
  void successionWaitsForTheDelayedProposalOfAnEarlierStandby() {
    startAndPropose();
    declare(GREATER);
    resign(GREATER);
    time.advance(ELECTION.dividedBy(2).minus(MOMENT));
    assertThat(changes).isEmpty();

    time.advance(MOMENT);
    assertThat(changes).containsExactly(true);
  }

  @Test
  void successionDoesNotWaitForPeersThatAreNoStandbys() {
    standbys.remove(SMALLER);
    startAndPropose();
    declare(GREATER);
    resign(GREATER);
    time.advance(Duration.ofMillis(250));

    assertThat(changes).containsExactly(true);
  }

  @Test
  void leaderIgnoresTheResignationOfASecondLeader() {
    becomeLeader();
    resign(SMALLER);

    assertThat(changes).isEmpty();
    assertThat(sent).isEmpty();
  }

  // ---- yielding

  @Test
  void leaderThatYieldsLeavesTheNextElectionToOthers() {
    becomeLeader();
    election.yieldLeadership();
    assertThat(changes).containsExactly(false);

    time.advance(ALIVE.multipliedBy(6).minus(MOMENT));
    assertThat(sent).isEmpty();
    time.advance(ALIVE);
    assertThat(declarations()).containsExactly(false);
  }

  @Test
  void peerThatHasYieldedTakesPartAgainOnceAnotherOneHasLed() {
    becomeLeader();
    election.yieldLeadership();
    declare(GREATER);
    time.advance(ALIVE);

    assertThat(declarations()).containsExactly(false);
  }

  @Test
  void endOfAnEarlierYieldDoesNotEndALaterOne() {
    becomeLeader();
    election.yieldLeadership();
    declare(GREATER);
    time.advance(ALIVE.plus(ELECTION));
    assertThat(election.isLeader()).isTrue();
    election.yieldLeadership();
    sent.clear();

    time.advance(ALIVE.multipliedBy(5));
    assertThat(sent).isEmpty();
  }

  @Test
  void followerHasNothingToYield() {
    startAndPropose();
    election.yieldLeadership();
    time.advance(ELECTION);

    assertThat(changes).containsExactly(true);
  }

  // ---- end

  @Test
  void stoppedLeaderSaysNothingMore() {
    becomeLeader();
    election.stop();
    declare(GREATER);
    time.advance(ALIVE.multipliedBy(10));

    assertThat(changes).containsExactly(false);
    assertThat(sent).isEmpty();
  }

  @Test
  void stoppedCandidateCanStartAgain() {
    becomeLeader();
    election.stop();
    time.advance(ALIVE);
    changes.clear();
    startAndPropose();
    time.advance(ELECTION);

    assertThat(changes).containsExactly(true);
    assertThat(sent).extracting(message -> message.time().sequence()).containsExactly(1L, 2L);
  }

  @Test
  void settingsWithoutDurationAreRejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new ElectionSettings(ALIVE, SAMPLE, Duration.ZERO, ELECTION))
        .withMessage("leaderAliveThreshold is PT0S; it must be longer than zero");
  }
}
