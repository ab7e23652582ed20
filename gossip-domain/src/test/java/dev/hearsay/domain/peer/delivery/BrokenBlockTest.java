// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.delivery;

import static dev.hearsay.domain.event.DeliveryEnd.CONNECTION_LOST;
import static dev.hearsay.domain.event.DeliveryEnd.UNREACHABLE;
import static dev.hearsay.domain.peer.delivery.DeliveryFixture.GOOD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.time.Progress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What a leader reports when its connection is lost in the middle of a block. */
class BrokenBlockTest {

  /** The connect timeout, plus the time in which the transport can report a failure. */
  private static final int SECONDS_TO_REACH = 5;

  /** The number of orderers, and the seconds after which two downloads break off. */
  static List<Arguments> breaks() {
    List<Arguments> all = new ArrayList<>();
    for (int orderers = 1; orderers <= 3; orderers++) {
      for (int first : new int[] {1, 3, 10, 90}) {
        for (int second : new int[] {1, 3, 10, 90}) {
          all.add(Arguments.of(orderers, first, second));
        }
      }
    }
    return all;
  }

  private static DeliveryFixture leader(int orderers) {
    return DeliveryFixture.staticLeader(
        IntStream.range(0, orderers).mapToObj(i -> "orderer" + i).toArray(String[]::new));
  }

  /** Receives one step per second, and returns the seconds in which no problem was reported. */
  private static int download(DeliveryFixture leader, int seconds) {
    awaitDelivery(leader);
    int healthy = 0;
    for (int i = 0; i < seconds; i++) {
      leader.stream.receiving(leader.last().delivery(), Progress.STEP_BYTES, leader.time.now());
      leader.pass(1);
      healthy += leader.stream.view().isConnected() ? 1 : 0;
    }
    return healthy;
  }

  private static void awaitDelivery(DeliveryFixture leader) {
    while (leader.stream.view().orderer().isNone()) {
      leader.time.advance(Duration.ofMillis(10));
    }
  }

  private static int breakAfter(DeliveryFixture leader, int seconds) {
    int healthy = download(leader, seconds);
    leader.end(CONNECTION_LOST);
    return healthy;
  }

  /** The current orderer drops the connection, and refuses the next one if it is asked again. */
  private static void restartAfter(DeliveryFixture leader, int seconds) {
    download(leader, seconds);
    String restarting = leader.last().orderer();
    leader.end(CONNECTION_LOST);
    awaitDelivery(leader);
    if (leader.last().orderer().equals(restarting)) {
      leader.end(UNREACHABLE);
    }
  }

  @Test
  void firstBreakOfEachBlockIsNoFailure() {
    DeliveryFixture leader = leader(1);
    for (int block = 0; block < 3; block++) {
      breakAfter(leader, 10);
      assertThat(leader.stream.view().isConnected()).isTrue();
      leader.receive(GOOD);
    }

    assertThat(leader.stream.view().ends()).isEmpty();
  }

  @Test
  void idleConnectionsAreNoBreaks() {
    DeliveryFixture leader = leader(1);
    for (int i = 0; i < 3; i++) {
      leader.pass(60);
      leader.end(CONNECTION_LOST);
    }
    breakAfter(leader, 10);

    assertThat(leader.stream.view().ends()).isEmpty();
  }

  @Test
  void secondBreakIsAFailureThatNamesTheBlockAndTheLikelyCause() {
    DeliveryFixture leader = leader(1);
    breakAfter(leader, 10);
    breakAfter(leader, 10);

    assertThat(leader.stream.view().ends()).isEqualTo(Map.of(CONNECTION_LOST, 1L));
    assertThat(leader.newCauses).isEqualTo(1);
    assertThat(leader.stream.view().problem())
        .contains("orderer0:7050", "block 1 keeps breaking off", "819 KB", "proxy", "said so");
  }

  @ParameterizedTest
  @MethodSource("breaks")
  void blockThatNeverArrivesIsALastingFailure(int orderers, int first, int second) {
    DeliveryFixture leader = leader(orderers);
    for (int i = 0; i < 12; i++) {
      breakAfter(leader, Math.max(first, second));
    }

    for (int i = 0; i < 6; i++) {
      assertThat(breakAfter(leader, i % 2 == 0 ? first : second)).isZero();
      assertThat(leader.stream.isCutOff(leader.time.now())).isTrue();
    }
  }

  @Test
  void ordererThatIsDownDoesNotExplainTheBreaksOfAnother() {
    DeliveryFixture leader = leader(2);
    int healthy = 0;
    for (int i = 0; i < 20; i++) {
      awaitDelivery(leader);
      if (leader.last().orderer().equals("orderer0")) {
        leader.end(UNREACHABLE);
      } else {
        int seconds = breakAfter(leader, 10);
        healthy += i < 8 ? 0 : seconds;
      }
    }

    assertThat(healthy).isZero();
  }

  @Test
  void retriesBackOff() {
    DeliveryFixture leader = leader(1);
    for (int i = 0; i < 15; i++) {
      breakAfter(leader, 10);
    }
    int requests = leader.requests.size();

    leader.pass(14);
    assertThat(leader.requests).hasSize(requests);
    leader.pass(17);
    assertThat(leader.requests).hasSize(requests + 1);
  }

  @Test
  void failureEndsWhenADownloadPassesTheFarthestBreak() {
    DeliveryFixture leader = leader(1);
    breakAfter(leader, 20);
    breakAfter(leader, 10);
    breakAfter(leader, 10);

    assertThat(download(leader, 20)).isZero();
    assertThat(download(leader, 5)).isEqualTo(5);
  }

  @Test
  void failureEndsWhenAPeerSuppliesTheBlock() {
    DeliveryFixture leader = leader(1);
    breakAfter(leader, 20);
    breakAfter(leader, 20);
    breakAfter(leader, 20);
    assertThat(download(leader, 10)).isZero();

    leader.height++;

    assertThat(download(leader, 1)).isEqualTo(1);
  }

  @ParameterizedTest
  @MethodSource("breaks")
  void twoRestartsDuringASlowDownloadAreNoLastingFailure(int orderers, int first, int second) {
    DeliveryFixture leader = leader(orderers);
    restartAfter(leader, first);
    restartAfter(leader, second);

    assertThat(download(leader, 100)).isGreaterThanOrEqualTo(100 - SECONDS_TO_REACH);
  }

  @ParameterizedTest
  @MethodSource("breaks")
  void twoRestartsBehindALoadBalancerAreNoLastingFailure(int orderers, int first, int second) {
    DeliveryFixture leader = leader(orderers);
    breakAfter(leader, first);
    breakAfter(leader, second);

    assertThat(download(leader, 100)).isGreaterThanOrEqualTo(100 - SECONDS_TO_REACH);
  }

  /** A proxy may accept connections while its orderer is down, and then close them. */
  @ParameterizedTest
  @EnumSource(names = {"UNREACHABLE", "SERVICE_UNAVAILABLE", "CONNECTION_LOST"})
  void breakAfterAnOutageInheritsNoBackoffAndBlamesNoProxy(DeliveryEnd outage) {
    DeliveryFixture leader = leader(1);
    breakAfter(leader, 30);
    leader.failFor(Duration.ofSeconds(10), outage);
    download(leader, 30);
    int requests = leader.requests.size();

    leader.end(CONNECTION_LOST);

    assertThat(leader.requests).hasSize(requests + 1);
    assertThat(leader.stream.view().problem()).isEmpty();
  }
}
