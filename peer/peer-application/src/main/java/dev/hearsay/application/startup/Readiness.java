// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.startup;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.history.OrdererHeight;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides whether a node has caught up with its channels, so that a rolling restart can move on to
 * the next node. The caller reports the heights once per {@link #INTERVAL}. Not thread-safe.
 *
 * <p>A starting node becomes ready when each of its ledgers is close to two heights:
 *
 * <ul>
 *   <li>The <em>proven</em> height, which follows from the highest block that the node has
 *       verified. Only orderers can sign blocks, so a peer cannot inflate this height.
 *   <li>The height that peers <em>claim</em>. An idle channel offers no other evidence, but a claim
 *       may be false. A single peer is therefore believed only for {@link #TIMEOUT}. A majority of
 *       the peers is believed for as long as the ledger keeps growing, up to {@link
 *       #MAJORITY_TIMEOUT}.
 * </ul>
 *
 * <p>A node that finds no peers in a channel stops waiting for their heights after {@link
 * #TIMEOUT}. It must still {@linkplain StallDetector#awaitedSources hear from its source} and, if
 * it may contact orderers, reach the {@link OrdererHeight}.
 *
 * <p>Once the node has been ready, claims and the absence of peers no longer matter. The heights
 * make the node unready only while a ledger has been far below the proven height for {@link
 * #TIMEOUT} or longer. The {@link StallDetector} finds the other reasons, including {@linkplain
 * StallDetector#lags a late answer from an orderer}.
 *
 * <p>Only the end of a ledger counts. A node that lacks old blocks at the start of its ledger can
 * be ready.
 */
@InternalApi
public final class Readiness {

  /** How often the caller should {@linkplain #observe report} the heights. */
  public static final Duration INTERVAL = Duration.ofMillis(500);

  static final Duration TIMEOUT = Duration.ofSeconds(30);
  static final Duration MAJORITY_TIMEOUT = Duration.ofMinutes(5);

  /** How long to wait for more claims after the first one, which may come from a lagging peer. */
  static final Duration SETTLING_TIME = Duration.ofSeconds(2);

  static final int TOLERANCE = OrdererHeight.TOLERANCE;

  private Map<ChannelId, Progress> channels = new LinkedHashMap<>();
  private boolean hasBeenReady;

  /**
   * The unsigned heights of one channel.
   *
   * @param ledger the height of the node's ledger
   * @param proven the height below which all blocks are known to exist
   * @param claims the ledger height that each of the channel's peers has published
   */
  public record Heights(ChannelId channel, long ledger, long proven, List<Long> claims) {

    /** Returns the heights of each channel that the node has joined and not left. */
    public static List<Heights> of(NodeView node) {
      return node.channels().stream().filter(view -> !view.left()).map(Heights::of).toList();
    }

    static Heights of(ChannelView view) {
      return new Heights(
          view.channel(),
          view.ledgerHeight(),
          view.provenHeight(),
          view.peers().stream().map(peer -> peer.properties().ledgerHeight()).toList());
    }

    long highestClaim() {
      return claims.stream().reduce(0L, BlockNumbers::higher);
    }

    /** Returns the greatest height that more than half of the peers claim to have reached, or 0. */
    long majorityClaim() {
      int lowerHalf = Math.max(0, claims.size() - 1) / 2;
      return claims.stream().sorted(BlockNumbers.ORDER).skip(lowerHalf).findFirst().orElse(0L);
    }
  }

  /**
   * Records the current heights.
   *
   * @param current the heights of all channels of the node
   * @param obstacles other reasons that keep a starting node from becoming ready
   * @return one reason for each channel that keeps the node from being ready, or an empty list if
   *     the node is ready
   */
  public List<String> observe(List<Heights> current, List<String> obstacles, Now now) {
    Map<ChannelId, Progress> joined = new LinkedHashMap<>();
    List<String> problems = new ArrayList<>(hasBeenReady ? List.of() : obstacles);
    for (Heights heights : current) {
      Progress progress =
          channels.computeIfAbsent(heights.channel(), ignored -> new Progress(heights, now));
      joined.put(heights.channel(), progress);
      progress.update(heights, now);
      (hasBeenReady ? progress.lastingLag(now) : progress.startupProblem(now))
          .ifPresent(problem -> problems.add("channel '" + heights.channel() + "' " + problem));
    }
    channels = joined;
    hasBeenReady |= problems.isEmpty();
    return List.copyOf(problems);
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

    Optional<String> lastingLag(Now now) {
      return now.hasPassed(TIMEOUT, closeToProvenNanos) ? behindProven() : Optional.empty();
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
