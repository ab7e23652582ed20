// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.delivery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses which orderer to ask next, preferring those with the fewest failures since they last
 * served this node. After a failure, an orderer is not retried for a period that depends on the
 * cause. As a result, the node switches immediately when another orderer is working, but does not
 * flood the orderers with retries when all of them are failing. The orderer that served last is
 * chosen again until it fails.
 *
 * <p>A node that is reading old blocks passes through old configurations, whose orderers may no
 * longer exist. While all listed orderers are failing, the selector therefore also offers the
 * orderer that served last. That former orderer is forgotten as soon as a listed one is reached.
 */
@InternalApi
public final class OrdererSelector {

  /** The initial retry delay after a response that is unlikely to change soon. */
  private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofSeconds(30);

  /** The initial retry delay for an orderer that is lagging behind. */
  private static final Duration PAUSE_IF_BEHIND = Duration.ofSeconds(1);

  private static final int MAX_DOUBLINGS = 20;

  private final DeliverySettings settings;
  private final Randomness randomness;
  private Map<Orderer, Failures> known = new LinkedHashMap<>();

  private @Nullable Orderer lastServed;

  /** The failures of {@link #lastServed} while it is not listed. */
  private Failures formerFailures = new Failures();

  /** An orderer's failures since it last served this node. */
  private static final class Failures {
    private int count;
    private @Nullable DeliveryEnd last;
    private Duration pause = Duration.ZERO;
    private long sinceNanos;

    Duration pauseLeft(Now now) {
      return now.hasPassed(pause, sinceNanos) ? Duration.ZERO : pause.minus(now.since(sinceNanos));
    }
  }

  /** Creates a selector with no orderers. */
  public OrdererSelector(DeliverySettings settings, Randomness randomness) {
    this.settings = settings;
    this.randomness = randomness;
  }

  OrdererSelector withoutHistory() {
    return new OrdererSelector(settings, randomness);
  }

  /** Replaces the list of orderers, keeping the failure history of those that remain. */
  public void replace(List<Orderer> orderers) {
    Map<Orderer, Failures> next = new LinkedHashMap<>();
    orderers.forEach(orderer -> next.put(orderer, known.getOrDefault(orderer, new Failures())));
    known = next;
  }

  /**
   * Returns the orderer to ask now, or empty if there are no orderers or all of them are paused.
   */
  public Optional<Orderer> next(Now now) {
    return next(now, List.of());
  }

  /** Like {@link #next(Now)}, but chooses none of the given orderers. */
  public Optional<Orderer> next(Now now, List<Orderer> excluded) {
    Orderer last = lastServed;
    if (last != null && !excluded.contains(last) && isStillUsable(last, now)) {
      return Optional.of(last);
    }
    List<Orderer> ready =
        except(excluded).filter(orderer -> failuresOf(orderer).pauseLeft(now).isZero()).toList();
    int fewest = ready.stream().mapToInt(orderer -> failuresOf(orderer).count).min().orElse(0);
    return randomness.choose(ready, 1, orderer -> failuresOf(orderer).count == fewest).stream()
        .findFirst();
  }

  private boolean isStillUsable(Orderer last, Now now) {
    if (known.containsKey(last)) {
      return failuresOf(last).count == 0;
    }
    return haveAllFailed() && formerFailures.pauseLeft(now).isZero();
  }

  /** Returns whether every orderer has failed since it last served this node. */
  private boolean haveAllFailed() {
    return !known.isEmpty() && known.values().stream().allMatch(failures -> failures.count > 0);
  }

  /** Returns the time until an orderer can be asked, or empty if there are no other orderers. */
  Optional<Duration> shortestPause(Now now, List<Orderer> excluded) {
    return except(excluded)
        .map(orderer -> failuresOf(orderer).pauseLeft(now))
        .min(Duration::compareTo);
  }

  private Stream<Orderer> except(List<Orderer> excluded) {
    return known.keySet().stream().filter(orderer -> !excluded.contains(orderer));
  }

  /**
   * Clears an orderer's failure history. Called when the orderer has sent a valid block or has no
   * more blocks to send.
   */
  public void served(Orderer orderer) {
    lastServed = orderer;
    formerFailures = new Failures();
    Failures failures = known.get(orderer);
    if (failures != null && failures.count > 0) {
      known.put(orderer, new Failures());
    }
  }

  /** Returns the connect timeout, plus a second in which the transport can report a failure. */
  Duration timeToConnect() {
    return settings.connectTimeout().plusSeconds(1);
  }

  /** Records that an orderer has accepted a connection, even though it may have nothing to send. */
  void reached(Orderer orderer) {
    if (known.containsKey(orderer)) {
      lastServed = orderer;
    }
  }

  /**
   * Records an orderer failure.
   *
   * @return whether the cause differs from the cause of the orderer's previous failure
   */
  public boolean failed(Orderer orderer, DeliveryEnd cause, Now now) {
    Failures failures = known.getOrDefault(orderer, formerFailures);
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

  /**
   * Returns a random delay between 50% and 100% of the backoff time, so that nodes do not all retry
   * at the same time.
   */
  private Duration pause(Duration first, int doublings) {
    long longest = settings.longestPause().toMillis();
    long whole = Math.min(first.toMillis() << Math.min(doublings, MAX_DOUBLINGS), longest);
    return Duration.ofMillis(whole - randomness.nextInt((int) whole / 2 + 1));
  }
}
