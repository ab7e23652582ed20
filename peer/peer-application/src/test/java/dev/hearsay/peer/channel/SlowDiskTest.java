// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.peer.commit.CommitListener;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.testing.Chain;
import dev.hearsay.peer.testing.ChannelFixture;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the forces per 100 blocks, each of which takes 20 ms of virtual time to commit. */
class SlowDiskTest extends ChannelFixture {
  private static final Chain CHAIN = Chain.of("C" + ".".repeat(100));

  private Duration forceTime = Duration.ofMillis(400);

  @BeforeEach
  void slowDown() {
    ledger.duringForce = () -> loop.block(forceTime);
    listeners.add(
        new CommitListener.Ignoring() {
          @Override
          public void committing(ChannelId channel, long number, Bytes block) {
            loop.block(Duration.ofMillis(20));
          }
        });
  }

  private void leadThrough(long last) {
    leadership = Leadership.STATIC;
    join(CHAIN, 0);
    LongStream.rangeClosed(1, last).mapToObj(CHAIN::block).forEach(orderer::send);
  }

  private void assertAllDurableWithin(int maxForces) {
    loop.advance(60);
    assertThat(gossip.reportedHeight).isEqualTo(101);
    assertThat(ledger.forces).isBetween(1, maxForces);
  }

  @ParameterizedTest
  @CsvSource({"50, 6", "400, 2"})
  void leaderForcesLessOftenTheSlowerTheDiskIs(long forceMillis, int maxForces) {
    forceTime = Duration.ofMillis(forceMillis);
    leadThrough(100);

    assertAllDurableWithin(maxForces);
  }

  @Test
  void catchUpBatchesShareAForce() {
    gossip.peer("peer", 0, 101, CHAIN::block);
    join(CHAIN, 0);
    gossip.follower().giveUp(1, 101);

    assertAllDurableWithin(2);
  }

  @Test
  void backlogOfAFollowerSharesAForce() {
    join(CHAIN, 0);
    deliver(CHAIN, LongStream.rangeClosed(1, 100).map(number -> 101 - number).toArray());

    assertAllDurableWithin(2);
  }

  @Test
  void endOfABurstDoesNotWaitForTheFullInterval() {
    leadThrough(5);
    loop.advance(1);

    assertThat(gossip.reportedHeight).isEqualTo(6);
  }

  @Test
  void forceThatHungDoesNotPostponeTheNextForce() {
    forceTime = Duration.ofMinutes(5);
    leadThrough(1);
    loop.advance(1);

    orderer.send(CHAIN.block(2));
    loop.advance(1);

    assertThat(gossip.reportedHeight).isEqualTo(3);
  }
}
