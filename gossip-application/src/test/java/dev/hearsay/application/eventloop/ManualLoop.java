// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.eventloop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.loop.SeededRandomness;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.TreeMap;

/** An event loop in virtual time, which runs its actions only when a test advances the time. */
public final class ManualLoop implements EventLoop {
  private final TreeMap<Long, Queue<Runnable>> due = new TreeMap<>();
  private final Randomness randomness = new SeededRandomness(1);
  private long nanos;
  private long beganNanos;
  private Instant wallOrigin = Instant.EPOCH;

  /** Runs the actions that become due within the given time. Fails if the loop never goes idle. */
  public void advance(long seconds) {
    long until = nanos + Duration.ofSeconds(seconds).toNanos();
    for (int steps = 0; !due.isEmpty() && due.firstKey() <= until; steps++) {
      assertThat(steps).as("actions in a busy loop").isLessThan(100_000);
      nanos = Math.max(nanos, due.firstKey());
      Runnable action = due.firstEntry().getValue().remove();
      due.values().removeIf(Queue::isEmpty);
      beganNanos = nanos;
      action.run();
    }
    nanos = Math.max(nanos, until);
  }

  /** Lets time pass within the running action, as a blocking call does. */
  public void block(Duration duration) {
    nanos += duration.toNanos();
  }

  /** Moves the wall clock alone. */
  public void jumpWall(Duration duration) {
    wallOrigin = wallOrigin.plus(duration);
  }

  @Override
  public Duration blockedFor() {
    return Duration.ofNanos(nanos - beganNanos);
  }

  @Override
  public Now now() {
    return new Now(nanos, wallOrigin.plusNanos(nanos));
  }

  @Override
  public Randomness randomness() {
    return randomness;
  }

  @Override
  public void after(Duration delay, Runnable action) {
    due.computeIfAbsent(nanos + Math.max(0, delay.toNanos()), at -> new ArrayDeque<>()).add(action);
  }

  @Override
  public void call(Runnable action) {
    action.run();
  }
}
