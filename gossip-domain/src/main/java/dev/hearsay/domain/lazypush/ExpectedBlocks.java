// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.lazypush;

import dev.hearsay.domain.block.fetch.BlockFetcher;
import dev.hearsay.domain.block.state.BlockContext;
import dev.hearsay.domain.block.state.BlockGate;
import dev.hearsay.domain.block.state.DeliveredBlocks;
import dev.hearsay.domain.block.state.PendingBlocks;
import dev.hearsay.domain.block.state.UnverifiedSenders;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the blocks that other peers have but this node does not, and the peers that were asked for
 * each of them.
 *
 * <pre>
 *   missing → expected → asked → in verification → held
 *                ↑ ↑_______|            |
 *                |  (no answer)         |
 *                |______________________|
 *                       (invalid)
 * </pre>
 *
 * <p>A block becomes expected when a peer advertises it, or when a later block is verified. If the
 * block is not pushed within the {@link PushTimeout}, it is requested from a peer. If that peer
 * does not answer within twice the timeout, the next peer is asked. If only one peer can be asked,
 * it is asked once more. After {@value #MAX_ATTEMPTS} peers, the block is left to pull. Blocks that
 * are in transit are not requested. The {@link UnverifiedSenders} are left to pull.
 *
 * <p>Peers can advertise arbitrary numbers, so at most {@value #MAX_AHEAD} numbers above the local
 * height are tracked.
 */
final class ExpectedBlocks {

  private static final int MAX_AHEAD = 1_024;
  private static final int MAX_ATTEMPTS = 4;

  /**
   * The limit on concurrent requests. With more requests, the responses would delay blocks that are
   * being pushed at the same time. See {@code RecoveryScenario.DEEP_TREE}.
   */
  private static final int MAX_IN_FLIGHT = 4;

  /** The interval at which a block that is in transit is checked again. */
  private static final Duration RECHECK = Duration.ofMillis(100);

  private static final class Expected {
    private final long sinceNanos;

    /** The peers that advertised the block and have not been asked for it yet. */
    private final Set<PkiId> owners = new LinkedHashSet<>();

    private final SequencedSet<PkiId> asked = new LinkedHashSet<>();

    /** Whether the block is known to exist, in which case any peer may have it. */
    private boolean proven;

    /**
     * The time at which to request the block or, if the block was already requested, the time at
     * which the latest request times out.
     */
    private long dueNanos;

    private @Nullable PkiId pusher;

    /** Whether a peer that has not answered may be asked again, because there is no other. */
    private boolean mayRepeat = true;

    Expected(long sinceNanos) {
      this.sinceNanos = sinceNanos;
    }

    boolean isDue(Now now) {
      return now.elapsedNanos() >= dueNanos;
    }

    boolean isInFlight(Now now) {
      return !asked.isEmpty() && !isDue(now);
    }
  }

  private final DeliveredBlocks delivered;
  private final PendingBlocks pending;
  private final BlockGate gate;
  private final PushTimeout pushTimeout;
  private final BlockFetcher fetcher;

  private final TreeMap<Long, Expected> byNumber = new TreeMap<>(BlockNumbers.ORDER);

  ExpectedBlocks(BlockContext context, PushTimeout pushTimeout, BlockFetcher fetcher) {
    this.delivered = context.delivered();
    this.pending = context.pending();
    this.gate = context.gate();
    this.pushTimeout = pushTimeout;
    this.fetcher = fetcher;
  }

  // ---- evidence

  /** Records that a peer advertised a block. */
  void offered(long number, PkiId owner, Now now) {
    expect(number, now)
        .filter(block -> block.owners.size() < MAX_ATTEMPTS && !block.asked.contains(owner))
        .ifPresent(block -> block.owners.add(owner));
  }

  /**
   * Records that a block must exist, because a later block was verified. Peers advertise nothing in
   * the middle of a burst, so a lost block would otherwise wait for pull. See {@code
   * RecoveryScenario.LOSS_IN_STREAM}.
   */
  void proven(long number, Now now) {
    expect(number, now).ifPresent(block -> block.proven = true);
  }

  private Optional<Expected> expect(long number, Now now) {
    if (!gate.wants(number)
        || pending.contains(number)
        || !BlockNumbers.isBelow(
            number - delivered.height(), Math.min(MAX_AHEAD, gate.lookAhead().offers()))) {
      return Optional.empty();
    }
    return Optional.of(
        byNumber.computeIfAbsent(
            number,
            _ -> {
              Expected block = new Expected(now.elapsedNanos());
              wait(block, pushTimeout.get(), now);
              return block;
            }));
  }

  private static void wait(Expected block, Duration time, Now now) {
    block.dueNanos = now.elapsedNanos() + time.toNanos();
  }

  // ---- arrival

  /** Records that a peer pushed a block, which may still turn out to be invalid. */
  void pushed(long number, PkiId from, Now now) {
    Expected block = byNumber.get(number);
    boolean isUnknown = block == null && gate.wants(number) && !pending.contains(number);
    if (isUnknown) {
      pushTimeout.learn(Duration.ZERO);
    } else if (block != null && block.pusher == null) {
      block.pusher = from;
      pushTimeout.learn(now.since(block.sinceNanos));
    }
  }

  /**
   * Records that this node now has the block, and returns the first peer that pushed it while it
   * was expected.
   */
  Optional<PkiId> held(long number) {
    return Optional.ofNullable(byNumber.remove(number)).map(block -> block.pusher);
  }

  /**
   * Records that {@code from} sent an invalid copy. As a result, the next peer is asked
   * immediately.
   */
  void rejected(long number, PkiId from, Now now) {
    Expected block = byNumber.get(number);
    if (block != null) {
      block.pusher = from.equals(block.pusher) ? null : block.pusher;
      block.owners.remove(from);
      block.mayRepeat = false;
      wait(block, Duration.ZERO, now);
    }
  }

  /** Makes the blocks due that were last requested from a disconnected peer. */
  void disconnected(PkiId peer, Now now) {
    byNumber.values().stream()
        .filter(block -> !block.asked.isEmpty() && block.asked.getLast().equals(peer))
        .forEach(block -> wait(block, Duration.ZERO, now));
  }

  // ---- requests

  /**
   * Returns the requests that are due, as a map from each peer to the block numbers to request from
   * it, in ascending order.
   *
   * @param fallbackPeer a function that chooses a peer that satisfies the given predicate
   */
  Map<PkiId, List<Long>> ask(Function<Predicate<PkiId>, Optional<PkiId>> fallbackPeer, Now now) {
    Map<PkiId, List<Long>> due = new LinkedHashMap<>();
    byNumber.keySet().removeIf(number -> !gate.wants(number));
    long free = MAX_IN_FLIGHT - byNumber.values().stream().filter(b -> b.isInFlight(now)).count();
    for (Map.Entry<Long, Expected> entry : List.copyOf(byNumber.entrySet())) {
      long number = entry.getKey();
      Expected block = entry.getValue();
      if (!block.isDue(now) || free <= 0) {
        continue;
      }
      // A node that resumes after a pause would otherwise request blocks that it is already
      // verifying. See RecoveryScenario.FROZEN_FOLLOWER.
      if (pending.contains(number)) {
        wait(block, pushTimeout.get(), now);
        continue;
      }
      if (fetcher.isInTransit(number, now)) {
        wait(block, RECHECK, now);
        continue;
      }
      Optional<PkiId> owner = nextOwner(number, block, fallbackPeer);
      if (owner.isEmpty()) {
        byNumber.remove(number);
      } else {
        block.owners.remove(owner.get());
        block.asked.add(owner.get());
        wait(block, pushTimeout.get().multipliedBy(2), now);
        due.computeIfAbsent(owner.get(), _ -> new ArrayList<>()).add(number);
        free--;
      }
    }
    return due;
  }

  private Optional<PkiId> nextOwner(
      long number, Expected block, Function<Predicate<PkiId>, Optional<PkiId>> fallbackPeer) {
    if (block.asked.size() == MAX_ATTEMPTS) {
      return Optional.empty();
    }
    Predicate<PkiId> isSuitable =
        peer -> !gate.oversized().contains(peer, number) && !gate.unverified().contains(peer);
    Optional<PkiId> owner = block.owners.stream().filter(isSuitable).findFirst();
    if (owner.isPresent()) {
      return owner;
    }
    Optional<PkiId> other = fallbackPeer.apply(isSuitable.and(peer -> !block.asked.contains(peer)));
    if (other.isEmpty() && block.mayRepeat && block.asked.size() == 1) {
      block.mayRepeat = false;
      return block.asked.stream().filter(isSuitable).findFirst();
    }
    return block.proven ? other : Optional.empty();
  }

  boolean isEmpty() {
    return byNumber.isEmpty();
  }

  /** Returns the time until {@link #ask} may have work to do, or empty if no block is expected. */
  Optional<Duration> untilDue(Now now) {
    return byNumber.values().stream()
        .filter(block -> !block.isDue(now))
        .map(block -> Duration.ofNanos(block.dueNanos - now.elapsedNanos()))
        .min(Duration::compareTo);
  }
}
