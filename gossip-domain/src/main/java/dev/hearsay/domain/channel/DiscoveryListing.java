// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.message.StateInfoFlag;
import java.util.List;

/**
 * Decides whether Fabric's service discovery lists this node in one channel.
 *
 * <p>Fabric's SDKs expect commit events from every listed peer. A node cannot send those events,
 * because it does not validate transactions, so it hides (ADR 60). Fabric peers do not use a hidden
 * node for state transfer, and Hearsay versions that predate hiding do not use it at all. The node
 * is therefore listed in two situations:
 *
 * <ul>
 *   <li>All Fabric peers in the local organization are stuck at a height below this node's. The
 *       node stays listed until one of them has caught up. Other organizations cannot cause this.
 *   <li>The channel has a Hearsay node that does not hide, and no Fabric peer has ever been seen.
 * </ul>
 *
 * <p>Owned by the channel, which calls {@link #review} once per publish interval.
 */
final class DiscoveryListing {

  /** The node's visibility, with the flags that announce it in the node's StateInfo. */
  enum Visibility {
    LISTED(0),
    HIDDEN(StateInfoFlag.HIDDEN.bit()),
    TEMPORARILY_LISTED(StateInfoFlag.TEMPORARILY_LISTED.bit());

    final long flags;

    Visibility(long flags) {
      this.flags = flags;
    }
  }

  /**
   * The number of publish intervals without progress after which Fabric peers are considered stuck.
   * A peer that is making progress publishes a new height in every interval.
   */
  static final int INTERVALS_UNTIL_STUCK = 4;

  private final ChannelNode node;
  private boolean hasSeenFabric;
  private boolean hasListedNode;
  private long previousOwnHeight;
  private long previousFabricHeight;
  private int intervalsWithoutProgress;
  private boolean isNeededByFabric;

  DiscoveryListing(ChannelNode node) {
    this.node = node;
  }

  /** Returns the visibility that a node that wants to hide should have now. */
  Visibility visibility() {
    // Service discovery never lists a peer that has no external endpoint.
    if (node.self().externalEndpoint().isNone() || (hasListedNode && !hasSeenFabric)) {
      return Visibility.LISTED;
    }
    return isNeededByFabric ? Visibility.TEMPORARILY_LISTED : Visibility.HIDDEN;
  }

  /**
   * Updates the visibility at the end of a publish interval.
   *
   * @param peers the StateInfos of the channel's live peers
   */
  void review(List<StateInfoEntry> peers, long ownHeight) {
    hasSeenFabric |= peers.stream().anyMatch(StateInfoEntry::mayBeFromFabric);
    hasListedNode = peers.stream().anyMatch(StateInfoEntry::isFromListedNode);

    long fabricHeight = greatestLocalFabricHeight(peers);
    // The heights of other peers are up to one interval old.
    boolean isBehind = fabricHeight != 0 && BlockNumbers.isBelow(fabricHeight, previousOwnHeight);
    boolean isStalled = isBehind && fabricHeight == previousFabricHeight;
    intervalsWithoutProgress = isStalled ? intervalsWithoutProgress + 1 : 0;
    isNeededByFabric =
        isBehind && (isNeededByFabric || intervalsWithoutProgress >= INTERVALS_UNTIL_STUCK);
    previousFabricHeight = fabricHeight;
    previousOwnHeight = ownHeight;
  }

  /** Returns 0 if the local organization has no live Fabric peer. */
  private long greatestLocalFabricHeight(List<StateInfoEntry> peers) {
    return peers.stream()
        .filter(peer -> peer.mayBeFromFabric() && node.isOwn(peer.org()))
        .mapToLong(peer -> peer.properties().ledgerHeight())
        .reduce(0, BlockNumbers::higher);
  }
}
