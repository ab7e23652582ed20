// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.port.Randomness;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs offloaded jobs in virtual time. Each job runs immediately, and its result arrives after a
 * random delay. Results within a lane stay in order, but results from different lanes may overtake
 * each other.
 *
 * @param <A> the type of the inputs that carry the results
 */
@InternalApi
public final class SimulatedOffload<A> implements Offload<A> {

  private static final int MAX_IDLE_LANES = 16;

  private final EventQueue events;
  private final Randomness randomness;
  private final Duration longest;
  private final Consumer<? super A> results;
  private final Map<Object, Long> busyUntilNanos = new HashMap<>();

  /** Creates an offload whose results take up to {@code longest} to arrive. */
  public SimulatedOffload(
      EventQueue events, Randomness randomness, Duration longest, Consumer<? super A> results) {
    this.events = events;
    this.randomness = randomness;
    this.longest = longest;
    this.results = results;
  }

  @Override
  public void submit(Object lane, Supplier<? extends A> job) {
    long now = events.elapsedNanos();
    if (busyUntilNanos.size() > MAX_IDLE_LANES) {
      busyUntilNanos.values().removeIf(until -> until <= now);
    }
    long start = Math.max(now, busyUntilNanos.getOrDefault(lane, now));
    long end = start + 1 + Math.floorMod(randomness.nextLong(), Math.max(1, longest.toNanos()));
    busyUntilNanos.put(lane, end);
    A result = job.get();
    events.planNanos(end - now, () -> results.accept(result));
  }
}
