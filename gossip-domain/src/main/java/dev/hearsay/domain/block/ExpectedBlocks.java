// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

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
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The blocks that others have and this node does not, and which peers it has asked for them.
 *
 * <pre>
 *   missing → expected → asked → in verification → held
 *                ↑ ↑_______|            |
 *                |  (no answer)         |
 *                |______________________|
 *                       (invalid)
 * </pre>
 *
 * <p>A block is expected when a peer says that it has it, or when a later one was verified. If no
 * push brings it within the {@link PushTimeout}, a peer is asked for it, and the next one after
 * twice that time. After {@value #MAX_ATTEMPTS} peers it is left to the pull. A block that is in
 * transit is not asked for.
 *
 * <p>Peers can name any number, so only {@value #MAX_AHEAD} above the own height count.
 */
final class ExpectedBlocks {

  private static final int MAX_AHEAD = 1_024;
  private static final int MAX_ATTEMPTS = 4;

  /** More at a time would delay the blocks that are pushed meanwhile. */
  private static final int MAX_IN_FLIGHT = 4;

  /** How often a block that is on its way is looked at again. */
  private static final Duration RECHECK = Duration.ofMillis(100);

  private static final class Expected {
    private final long sinceNanos;

    /** Peers that say that they have it, and were not asked. */
    private final Set<PkiId> owners = new LinkedHashSet<>();

    private final Set<PkiId> asked = new LinkedHashSet<>();

    /** Whether it exists for certain, so that any peer may have it. */
    private boolean proven;

    /** When it is to be asked for, or the last question counts as unanswered. */
    private long dueNanos;

    private @Nullable PkiId pusher;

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

  private final BlockFetcher.InTransit inTransit;

  private final TreeMap<Long, Expected> byNumber = new TreeMap<>(BlockNumbers.ORDER);

  ExpectedBlocks(
      DeliveredBlocks delivered,
      PendingBlocks pending,
      BlockGate gate,
      PushTimeout pushTimeout,
      BlockFetcher.InTransit inTransit) {
    this.delivered = delivered;
    this.pending = pending;
    this.gate = gate;
    this.pushTimeout = pushTimeout;
    this.inTransit = inTransit;
  }

  // ---- evidence

  /** A peer says that it has a block. */
  void offered(long number, PkiId owner, Now now) {
    expect(number, now)
        .filter(block -> block.owners.size() < MAX_ATTEMPTS && !block.asked.contains(owner))
        .ifPresent(block -> block.owners.add(owner));
  }

  /** A later block was verified, so this one exists. */
  void proven(long number, Now now) {
    expect(number, now).ifPresent(block -> block.proven = true);
  }

  /** A block exists, and no push will bring it any more. */
  void overdue(long number, Now now) {
    expect(number, now)
        .filter(block -> block.asked.isEmpty())
        .ifPresent(block -> {
          block.proven = true;
          wait(block, Duration.ZERO, now);
        });
  }

  private Optional<Expected> expect(long number, Now now) {
    if (!gate.wants(number)
        || pending.contains(number)
        || !BlockNumbers.isBelow(number - delivered.height(), MAX_AHEAD)) {
      return Optional.empty();
    }
    return Optional.of(
        byNumber.computeIfAbsent(
            number,
            ignored -> {
              Expected block = new Expected(now.elapsedNanos());
              wait(block, pushTimeout.get(), now);
              return block;
            }));
  }

  private static void wait(Expected block, Duration time, Now now) {
    block.dueNanos = now.elapsedNanos() + time.toNanos();
  }

  // ---- arrival

  /** A peer pushes a block, which may turn out to be invalid. */
  void pushed(long number, PkiId from, Now now) {
    Expected block = byNumber.get(number);
    boolean isUnheardOf = block == null && gate.wants(number) && !pending.contains(number);
    if (isUnheardOf) {
      pushTimeout.learn(Duration.ZERO);
    } else if (block != null && block.pusher == null) {
      block.pusher = from;
      pushTimeout.learn(now.since(block.sinceNanos));
    }
  }

  /** A block is held now; returns the first peer that pushed it while it was expected. */
  Optional<PkiId> held(long number) {
    return Optional.ofNullable(byNumber.remove(number)).map(block -> block.pusher);
  }

  /** What {@code from} sent is no valid block: the next peer is asked at once. */
  void rejected(long number, PkiId from, Now now) {
    Expected block = byNumber.get(number);
    if (block != null) {
      block.pusher = from.equals(block.pusher) ? null : block.pusher;
      block.owners.remove(from);
      wait(block, Duration.ZERO, now);
    }
  }

  // ---- questions

  /**
   * The questions that are due: the numbers for each peer, lowest first.
   *
   * @param anybody chooses a peer, but none of the given ones
   */
  Map<PkiId, List<Long>> ask(Function<Set<PkiId>, Optional<PkiId>> anybody, Now now) {
    Map<PkiId, List<Long>> due = new LinkedHashMap<>();
    byNumber.keySet().removeIf(number -> !gate.wants(number));
    long free = MAX_IN_FLIGHT - byNumber.values().stream().filter(b -> b.isInFlight(now)).count();
    for (Map.Entry<Long, Expected> entry : List.copyOf(byNumber.entrySet())) {
      long number = entry.getKey();
      Expected block = entry.getValue();
      if (!block.isDue(now) || free <= 0) {
        continue;
      }
      if (pending.contains(number)) {
        wait(block, pushTimeout.get(), now);
        continue;
      }
      if (inTransit.contains(number, now)) {
        wait(block, RECHECK, now);
        continue;
      }
      Optional<PkiId> owner = nextOwner(block, anybody);
      if (owner.isEmpty()) {
        byNumber.remove(number);
      } else {
        block.owners.remove(owner.get());
        block.asked.add(owner.get());
        wait(block, pushTimeout.get().multipliedBy(2), now);
        due.computeIfAbsent(owner.get(), ignored -> new ArrayList<>()).add(number);
        free--;
      }
    }
    return due;
  }

  private static Optional<PkiId> nextOwner(
      Expected block, Function<Set<PkiId>, Optional<PkiId>> anybody) {
    if (block.asked.size() == MAX_ATTEMPTS) {
      return Optional.empty();
    }
    Optional<PkiId> owner = block.owners.stream().findFirst();
    return owner.isPresent() || !block.proven ? owner : anybody.apply(block.asked);
  }

  /** The time until {@link #ask} may have something to do; empty if nothing is expected. */
  Optional<Duration> untilDue(Now now) {
    return byNumber.values().stream()
        .filter(block -> !block.isDue(now))
        .map(block -> Duration.ofNanos(block.dueNanos - now.elapsedNanos()))
        .min(Duration::compareTo);
  }
}
