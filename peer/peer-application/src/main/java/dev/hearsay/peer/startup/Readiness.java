// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.startup;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.time.Now;
import dev.hearsay.peer.channel.Heights;
import dev.hearsay.peer.history.OrdererHeight;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides whether a node is ready, so that a rolling restart can move on to the next node. This is
 * a pure state machine, to which the caller reports about once a second. Not thread-safe.
 *
 * <pre>
 * STARTING → READY    {@link Transition#CAUGHT_UP}
 * READY    → STALLED  {@link Transition#STALLED}
 * STALLED  → READY    {@link Transition#RECOVERED}
 * </pre>
 *
 * <p>A starting node has caught up when it has reached its sources of blocks, and each of its
 * ledgers is close to two heights:
 *
 * <ul>
 *   <li>The <em>proven</em> height, which follows from the highest block that the node has
 *       verified. Only orderers can sign blocks, so a peer cannot inflate this height.
 *   <li>The height that peers <em>claim</em>. An idle channel offers no other evidence, but a claim
 *       may be false. A single peer is therefore believed only for {@link #TIMEOUT}. A majority of
 *       the peers is believed for as long as the ledger keeps growing, up to {@link
 *       #MAJORITY_TIMEOUT}. A node that finds no peers stops waiting for them after {@link
 *       #TIMEOUT}.
 * </ul>
 *
 * <p>After that, being behind is not enough to make the node unready, because a burst of blocks or
 * a newly joined channel is healthy work. The node is stalled only if the {@link StallDetector}
 * says so, or if a ledger has been stuck below the proven height for {@link #TIMEOUT}.
 *
 * <p>Only the end of a ledger counts. A node that lacks old blocks at the start of its ledger can
 * be ready.
 */
@InternalApi
public final class Readiness {

  static final Duration TIMEOUT = Duration.ofSeconds(30);
  static final Duration MAJORITY_TIMEOUT = Duration.ofMinutes(5);

  /** How long to wait for more claims after the first one, which may come from a lagging peer. */
  static final Duration SETTLING_TIME = Duration.ofSeconds(2);

  static final int TOLERANCE = OrdererHeight.TOLERANCE;

  private Map<ChannelId, Progress> channels = new LinkedHashMap<>();
  private State state = State.STARTING;
  private List<String> problems = List.of("the node is starting");

  private enum State {
    STARTING,
    READY,
    STALLED
  }

  /** A change in readiness. */
  public enum Transition {
    /** A starting node has reached its sources of blocks and the best heights that it knows. */
    CAUGHT_UP,
    /** A channel of a ready node makes no progress. */
    STALLED,
    /** All channels of a stalled node make progress again. */
    RECOVERED
  }

  /**
   * Records the node's situation, and returns the transition that it causes, if any.
   *
   * @param current the heights of all channels of the node
   * @param awaited one line for each source of blocks that a starting node still has to wait for
   * @param stalls one line for each channel that makes no progress
   */
  public Optional<Transition> observe(
      List<Heights> current, List<String> awaited, List<String> stalls, Now now) {
    boolean isStarting = state == State.STARTING;
    Map<ChannelId, Progress> joined = new LinkedHashMap<>();
    List<String> found = new ArrayList<>(stalls);
    found.addAll(isStarting ? awaited : List.of());
    for (Heights heights : current) {
      Progress progress =
          channels.computeIfAbsent(heights.channel(), _ -> new Progress(heights, now));
      joined.put(heights.channel(), progress);
      progress.update(heights, now);
      (isStarting ? progress.startupProblem(now) : progress.standstill(now))
          .ifPresent(problem -> found.add("channel '" + heights.channel() + "' " + problem));
    }
    channels = joined;
    problems = List.copyOf(found);
    return switch (state) {
      case STARTING -> moveIf(problems.isEmpty(), State.READY, Transition.CAUGHT_UP);
      case READY -> moveIf(!problems.isEmpty(), State.STALLED, Transition.STALLED);
      case STALLED -> moveIf(problems.isEmpty(), State.READY, Transition.RECOVERED);
    };
  }

  private Optional<Transition> moveIf(boolean condition, State next, Transition transition) {
    state = condition ? next : state;
    return condition ? Optional.of(transition) : Optional.empty();
  }

  /** Returns the reasons why the node is not ready, or an empty list if it is. */
  public List<String> problems() {
    return problems;
  }

  /** The progress of one channel's ledger. */
  private static final class Progress {
    private final long joinedNanos;
    private Heights heights;

    /** The number of blocks that the ledger gained between the last two observations. */
    private long growth;

    private long grownNanos;
    private long closeToProvenNanos;
    private boolean hasMetPeer;
    private long metPeerNanos;

    Progress(Heights first, Now now) {
      heights = first;
      joinedNanos = now.elapsedNanos();
      grownNanos = joinedNanos;
      closeToProvenNanos = joinedNanos;
    }

    void update(Heights next, Now now) {
      growth = isBelow(heights.ledger(), next.ledger()) ? next.ledger() - heights.ledger() : 0;
      heights = next;
      if (growth != 0) {
        grownNanos = now.elapsedNanos();
      }
      if (isCloseTo(next.proven())) {
        closeToProvenNanos = now.elapsedNanos();
      }
      if (!hasMetPeer && !next.claims().isEmpty()) {
        hasMetPeer = true;
        metPeerNanos = now.elapsedNanos();
      }
    }

    Optional<String> startupProblem(Now now) {
      long claim = believedClaim(now);
      if (!isCloseTo(higher(claim, heights.proven()))) {
        // During a catch-up, the proven height is just ahead of the ledger, and is not the target.
        return isBelow(claim, heights.proven()) ? behindProven() : behind("peers report", claim);
      }
      if (heights.claims().isEmpty()) {
        return now.hasPassed(TIMEOUT, joinedNanos)
            ? Optional.empty()
            : Optional.of("has no peers yet");
      }
      return now.hasPassed(SETTLING_TIME, metPeerNanos)
          ? Optional.empty()
          : Optional.of("is collecting the heights of its peers");
    }

    private long believedClaim(Now now) {
      if (!now.hasPassed(TIMEOUT, metPeerNanos)) {
        return heights.highestClaim();
      }
      boolean isStalled = now.hasPassed(TIMEOUT, grownNanos);
      return isStalled || now.hasPassed(MAJORITY_TIMEOUT, metPeerNanos)
          ? 0
          : heights.majorityClaim();
    }

    Optional<String> standstill(Now now) {
      return now.hasPassed(TIMEOUT, closeToProvenNanos) && now.hasPassed(TIMEOUT, grownNanos)
          ? behindProven()
          : Optional.empty();
    }

    /**
     * Returns whether the ledger lacks only a few blocks. On a busy channel, it may lack as many
     * blocks as it commits between two observations.
     */
    private boolean isCloseTo(long height) {
      return !isBelow(heights.ledger(), height)
          || !isBelow(higher(TOLERANCE, growth), height - heights.ledger());
    }

    private Optional<String> behindProven() {
      return behind("verified blocks prove", heights.proven());
    }

    private Optional<String> behind(String evidence, long height) {
      return Optional.of(
          "is at height %s, but %s height %s"
              .formatted(
                  Long.toUnsignedString(heights.ledger()),
                  evidence,
                  Long.toUnsignedString(height)));
    }
  }
}
