// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.id.BlockNumbers;
import java.util.List;

/**
 * Decides when a hidden node must be listed so that Fabric peers can fetch blocks from it.
 *
 * <p>A listing can break client applications, so it is a last resort. It starts only if all Fabric
 * peers in the local organization are stuck below this node's height, in which case they cannot
 * report commits anyway. If the organization has no live Fabric peer, all Fabric peers in the
 * channel must be stuck. A single peer of another organization therefore cannot cause a listing
 * while any other Fabric peer is working.
 *
 * <p>The listing ends when one of the peers has caught up, or when the peers turn out not to use
 * it. Fabric's sample configuration disables state transfer, so the latter is common.
 *
 * <p>All durations are numbers of publish intervals. A peer that is making progress publishes a new
 * height in every interval.
 */
final class FabricCatchUp {

  /** How long the peers must be stuck before the node is listed. */
  static final int INTERVALS_UNTIL_STUCK = 4;

  /**
   * How long they must be stuck if a Fabric peer of another organization is ahead of them. They
   * would normally fetch the blocks from that peer, so they are probably stuck for another reason.
   * For example, a Fabric peer waits up to a minute for missing private data.
   */
  static final int INTERVALS_UNTIL_STUCK_DESPITE_SOURCE = 30;

  /** How long a listing lasts without progress. Fabric looks for sources every ten seconds. */
  static final int INTERVALS_UNTIL_FAILED = 15;

  /** The pause after the first failed listing. It doubles with each additional failure. */
  static final int INTERVALS_UNTIL_RETRY = 150;

  /**
   * The state of the Fabric peers that may need this node. It changes if they make progress, or if
   * one of them restarts, possibly with new settings.
   *
   * @param height their greatest height, or 0 if there are no such peers
   * @param incarnation their greatest incarnation
   */
  private record Progress(long height, long incarnation) {
    static Progress of(List<StateInfoEntry> peers) {
      return new Progress(
          peers.stream()
              .mapToLong(peer -> peer.properties().ledgerHeight())
              .reduce(0, BlockNumbers::higher),
          peers.stream().mapToLong(peer -> peer.info().time().incarnation()).max().orElse(0));
    }

    boolean isBelow(long other) {
      return height != 0 && BlockNumbers.isBelow(height, other);
    }
  }

  private final ChannelNode node;
  private Progress previous = new Progress(0, 0);
  private long previousOwnHeight;
  private long stalledIntervals;
  private long pauseIntervals;
  private boolean inProgress;

  FabricCatchUp(ChannelNode node) {
    this.node = node;
  }

  /** Returns whether the node should be listed. */
  boolean isInProgress() {
    return inProgress;
  }

  /** Returns whether the peers are still stuck after a listing that they did not use. */
  boolean hasFailed() {
    return pauseIntervals > 0;
  }

  /**
   * Updates the decision at the end of a publish interval.
   *
   * @param fabric the StateInfos of the channel's live Fabric peers
   */
  void review(List<StateInfoEntry> fabric, long ownHeight) {
    List<StateInfoEntry> local = fabric.stream().filter(peer -> node.isOwn(peer.org())).toList();
    Progress current = Progress.of(local.isEmpty() ? fabric : local);
    // The heights of other peers are up to one interval old.
    boolean isBehind = current.isBelow(previousOwnHeight);
    if (isBehind && current.equals(previous)) {
      onStalled(current.isBelow(Progress.of(fabric).height()));
    } else {
      inProgress &= isBehind;
      stalledIntervals = 0;
      pauseIntervals = 0;
    }
    previous = current;
    previousOwnHeight = ownHeight;
  }

  private void onStalled(boolean hasOtherSource) {
    stalledIntervals++;
    int untilStuck = hasOtherSource ? INTERVALS_UNTIL_STUCK_DESPITE_SOURCE : INTERVALS_UNTIL_STUCK;
    if (inProgress && stalledIntervals >= INTERVALS_UNTIL_FAILED) {
      inProgress = false;
      stalledIntervals = 0;
      pauseIntervals = Math.max(INTERVALS_UNTIL_RETRY, 2 * pauseIntervals);
    } else if (!inProgress && stalledIntervals >= Math.max(untilStuck, pauseIntervals)) {
      inProgress = true;
      stalledIntervals = 0;
    }
  }
}
