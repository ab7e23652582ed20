// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.peer.delivery.DeliverySettings;
import dev.hearsay.domain.testing.VirtualTime;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A standby whose node, peers and orderers do what a test says. Times are in milliseconds. */
final class StandbyFixture implements StandbyOwner {

  final VirtualTime time = new VirtualTime();
  final Standby standby;

  long height = 1;
  long advertised;
  int ahead;
  boolean hasGap;
  boolean isArriving;
  boolean isPublishing;

  boolean isWatching;
  boolean isFetching;
  boolean isStandingIn;
  boolean isHolding;
  boolean wasToldThatBlockExists;
  long watchedNumber;

  private long appendedNanos = time.now().elapsedNanos();
  private long appendedBytes;
  private long pushed;

  StandbyFixture(boolean expectsPushes) {
    standby =
        new Standby(DeliverySettings.defaults(), expectsPushes, this, time.scheduler(this::expire));
    standby.start(time.now());
  }

  private void expire(StandbyTimer timer, Now now) {
    standby.timer(timer, now);
  }

  void pass(long millis) {
    time.advance(Duration.ofMillis(millis));
  }

  /** Lets time pass until a condition holds, for at most two minutes, and returns that time. */
  long until(BooleanSupplier condition) {
    long millis = 0;
    for (pass(0); !condition.getAsBoolean(); millis += 10) {
      assertThat(millis).as("time without the expected change").isLessThan(120_000);
      pass(10);
    }
    return millis;
  }

  long untilWatching() {
    return until(() -> isWatching);
  }

  long untilFetching() {
    return until(() -> isFetching);
  }

  void pull(int bytes) {
    height++;
    appendedNanos = time.now().elapsedNanos();
    appendedBytes = bytes;
  }

  void push(int bytes) {
    pushed++;
    pull(bytes);
  }

  /** An orderer answers the watch after the given time. */
  void answerAfter(long millis, boolean followsOutage) {
    untilWatching();
    pass(millis);
    standby.exists(Duration.ofMillis(millis), followsOutage, time.now());
  }

  void fetchLateBlock() {
    answerAfter(0, /* followsOutage= */ false);
    untilFetching();
  }

  /** An orderer sends a block. Returns how long it was held before it was stored or discarded. */
  long receive() {
    isHolding = true;
    standby.received(time.now());
    long held = until(() -> !isHolding);
    if (isFetching) {
      standby.added(time.now());
      pull(100);
    }
    return held;
  }

  void standIn() {
    fetchLateBlock();
    receive();
    assertThat(isStandingIn).isTrue();
  }

  // ---- What the standby calls

  @Override
  public Supply supply() {
    return new Supply(height, appendedNanos, appendedBytes, hasGap, pushed, advertised);
  }

  @Override
  public Set<PkiId> ahead() {
    return IntStream.range(0, ahead)
        .mapToObj(i -> new PkiId(Bytes.utf8("peer" + i)))
        .collect(Collectors.toSet());
  }

  @Override
  public void inspect(long epoch, boolean exists) {
    wasToldThatBlockExists = exists;
    time.after(Duration.ZERO, now -> standby.inspected(epoch, isArriving, now));
  }

  @Override
  public void startWatching(long number) {
    isWatching = true;
    watchedNumber = number;
  }

  @Override
  public void stopWatching() {
    assertThat(isWatching).isTrue();
    isWatching = false;
  }

  @Override
  public void startFetching() {
    assertThat(isFetching).isFalse();
    isFetching = true;
  }

  @Override
  public void releaseBlocks() {
    isHolding = false;
  }

  @Override
  public boolean isPublishing() {
    return isPublishing;
  }

  @Override
  public void stopFetching() {
    assertThat(isFetching).isTrue();
    isFetching = false;
    isHolding = false;
  }

  @Override
  public void standingIn(boolean value) {
    assertThat(value).isNotEqualTo(isStandingIn);
    isStandingIn = value;
  }
}
