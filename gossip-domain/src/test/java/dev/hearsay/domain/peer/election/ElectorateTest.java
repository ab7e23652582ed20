// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import dev.hearsay.domain.testing.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Several candidates that hear each other after random delays, with the times of Fabric. */
@ParameterizedClass
@ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
final class ElectorateTest {

  private static final int CANDIDATES = 7;
  private static final int MAX_DELAY_MILLIS = 1_000;
  private static final Duration LONGEST_DELAY = Duration.ofMillis(MAX_DELAY_MILLIS);

  /** Twice the threshold, since a declaration can come right after a follower began to wait. */
  private static final Duration FABRICS_TIME_TO_REPLACE =
      Duration.ofSeconds(2 * 10 + 5).plus(LONGEST_DELAY);

  @Parameter private long seed;

  private final VirtualTime time = new VirtualTime();
  private final List<Candidate> candidates = new ArrayList<>();
  private SplittableRandom random = new SplittableRandom();

  private final class Candidate implements ElectionPeers {
    private final PkiId id;
    private final LeaderElection election;
    private int partition;
    private boolean dead;

    Candidate(int number) {
      id = new PkiId(Bytes.utf8("candidate " + number));
      election =
          new LeaderElection(
              id,
              ElectionSettings.defaults(),
              this,
              leader -> {},
              time.scheduler((timer, now) -> {
                if (!dead) {
                  this.election().timer(timer, now);
                }
              }));
    }

    LeaderElection election() {
      return election;
    }

    boolean hears(Candidate other) {
      return other != this && !dead && !other.dead && partition == other.partition;
    }

    @Override
    public Set<PkiId> alive() {
      return candidates.stream()
          .filter(this::hears)
          .map(candidate -> candidate.id)
          .collect(Collectors.toCollection(HashSet::new));
    }

    @Override
    public Set<PkiId> standbys() {
      return alive();
    }

    @Override
    public void gossip(LeadershipMessage message) {
      for (Candidate other : candidates) {
        time.after(
            delay(MAX_DELAY_MILLIS),
            now -> {
              if (other.hears(this)) {
                other.election.receive(message);
              }
            });
      }
    }
  }

  private Duration delay(int maxMillis) {
    return Duration.ofMillis(random.nextInt(maxMillis));
  }

  @BeforeEach
  void startAllWithinSomeSeconds() {
    random = new SplittableRandom(seed);
    for (int number = 0; number < CANDIDATES; number++) {
      Candidate candidate = new Candidate(number);
      candidates.add(candidate);
      time.after(delay(10_000), candidate.election::start);
    }
  }

  private List<Candidate> leaders() {
    return candidates.stream()
        .filter(candidate -> !candidate.dead && candidate.election.isLeader())
        .toList();
  }

  private Candidate onlyLeader() {
    assertThat(leaders()).hasSize(1);
    return leaders().getFirst();
  }

  private void settle() {
    time.advance(Duration.ofMinutes(1));
  }

  @Test
  void oneLeaderRemainsAndStays() {
    settle();
    Candidate leader = onlyLeader();

    for (int i = 0; i < 600; i++) {
      time.advance(Duration.ofSeconds(1));
      assertThat(leaders()).containsExactly(leader);
    }
  }

  @Test
  void deadLeaderIsReplacedByOneOtherInTime() {
    settle();
    for (int alive = CANDIDATES - 1; alive > 0; alive--) {
      time.advance(delay(20_000));
      onlyLeader().dead = true;
      time.advance(FABRICS_TIME_TO_REPLACE);

      onlyLeader();
    }
  }

  @Test
  void leaderThatYieldsIsReplacedByAnother() {
    settle();
    Candidate first = onlyLeader();
    first.election.yieldLeadership();
    time.advance(FABRICS_TIME_TO_REPLACE);

    assertThat(onlyLeader()).isNotSameAs(first);
  }

  @Test
  void eachPartitionHasALeaderUntilTheyMeetAgain() {
    settle();
    candidates.forEach(candidate -> candidate.partition = random.nextInt(3));
    settle();
    assertThat(leaders())
        .extracting(leader -> leader.partition)
        .doesNotHaveDuplicates()
        .containsAll(candidates.stream().map(candidate -> candidate.partition).toList());

    Optional<Candidate> smallest = leaders().stream().min((a, b) -> a.id.compareTo(b.id));
    candidates.forEach(candidate -> candidate.partition = 0);
    time.advance(Duration.ofSeconds(5).plus(LONGEST_DELAY));

    assertThat(smallest).contains(onlyLeader());
  }
}
