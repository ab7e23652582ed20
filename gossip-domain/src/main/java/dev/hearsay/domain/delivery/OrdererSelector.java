// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.delivery;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.port.DeliveryEnd;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the orderer to ask next: one that failed the fewest times since it last served. Each that
 * failed is left alone for a while, which depends on the cause: what another orderer can make good
 * does not delay the node, and what none can does not burden them.
 */
final class OrdererSelector {

  /** The first pause after an answer that will hardly change soon. */
  private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofSeconds(30);

  /** The first pause for an orderer that has fewer blocks than others. */
  private static final Duration PAUSE_IF_BEHIND = Duration.ofSeconds(1);

  private static final int MAX_DOUBLINGS = 20;

  private final DeliverySettings settings;
  private final Randomness randomness;
  private Map<Orderer, Failures> known = new LinkedHashMap<>();

  /** How an orderer failed since it last served. */
  private static final class Failures {
    private int count;
    private @Nullable DeliveryEnd last;
    private Duration pause = Duration.ZERO;
    private long sinceNanos;

    Duration pauseLeft(Now now) {
      return now.hasPassed(pause, sinceNanos) ? Duration.ZERO : pause.minus(now.since(sinceNanos));
    }
  }

  OrdererSelector(DeliverySettings settings, Randomness randomness) {
    this.settings = settings;
    this.randomness = randomness;
  }

  /** Replaces the orderers. What is known of those that stay is kept. */
  void replace(List<Orderer> orderers) {
    Map<Orderer, Failures> next = new LinkedHashMap<>();
    orderers.forEach(orderer -> next.put(orderer, known.getOrDefault(orderer, new Failures())));
    known = next;
  }

  /** The orderer to ask now; empty if all are to be left alone, or there is none. */
  Optional<Orderer> next(Now now) {
    List<Orderer> ready =
        known.keySet().stream()
            .filter(orderer -> failuresOf(orderer).pauseLeft(now).isZero())
            .toList();
    int fewest = ready.stream().mapToInt(orderer -> failuresOf(orderer).count).min().orElse(0);
    return randomness.choose(ready, 1, orderer -> failuresOf(orderer).count == fewest).stream()
        .findFirst();
  }

  /** How long no orderer can be asked; empty if there is none. */
  Optional<Duration> shortestPause(Now now) {
    return known.values().stream()
        .map(failures -> failures.pauseLeft(now))
        .min(Duration::compareTo);
  }

  /** An orderer has sent a valid block, or has no further one: its failures are forgotten. */
  void served(Orderer orderer) {
    Failures failures = known.get(orderer);
    if (failures != null && failures.count > 0) {
      known.put(orderer, new Failures());
    }
  }

  /**
   * An orderer has failed.
   *
   * @return whether the cause is another one than that of its last failure
   */
  boolean failed(Orderer orderer, DeliveryEnd cause, Now now) {
    Failures failures = known.get(orderer);
    if (failures == null) {
      return true; // it is no longer in the configuration
    }
    boolean isNew = failures.last != cause;
    failures.pause = pause(firstPause(cause), failures.count);
    failures.sinceNanos = now.elapsedNanos();
    failures.last = cause;
    failures.count++;
    return isNew;
  }

  private Failures failuresOf(Orderer orderer) {
    return Objects.requireNonNull(known.get(orderer));
  }

  private Duration firstPause(DeliveryEnd cause) {
    return switch (cause) {
      case UNREACHABLE, CONNECTION_LOST, SUCCESS, SERVICE_UNAVAILABLE, OTHER_STATUS ->
          settings.firstPause();
      case NOT_FOUND, LAGGING -> PAUSE_IF_BEHIND;
      case BAD_REQUEST, FORBIDDEN, BLOCK_TOO_LARGE, INVALID_BLOCK -> PAUSE_AFTER_REFUSAL;
    };
  }

  /** Between half and all of the pause, so that the nodes of a network do not come together. */
  private Duration pause(Duration first, int doublings) {
    long longest = settings.longestPause().toMillis();
    long whole = Math.min(first.toMillis() << Math.min(doublings, MAX_DOUBLINGS), longest);
    return Duration.ofMillis(whole - randomness.nextInt((int) whole / 2 + 1));
  }
}
