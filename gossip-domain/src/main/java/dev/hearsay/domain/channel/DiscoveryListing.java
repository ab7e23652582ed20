// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import java.util.List;

/**
 * Decides whether Fabric's service discovery lists this node in one channel.
 *
 * <p>Fabric's SDKs expect commit events from every listed peer. A node cannot send those events,
 * because it does not validate transactions, so it hides (ADR 60). Fabric peers do not use a hidden
 * node for state transfer, and Hearsay versions that predate hiding do not see it in the channel.
 * The node is therefore listed in two situations:
 *
 * <ul>
 *   <li>Fabric peers are stuck and need this node's blocks (see {@link FabricCatchUp}).
 *   <li>The channel has a node that may predate hiding, and no Fabric peer has ever been seen.
 * </ul>
 *
 * <p>Owned by the channel, which calls {@link #review} once per publish interval.
 */
final class DiscoveryListing {

  private final ChannelNode node;
  private final FabricCatchUp catchUp;
  private boolean hasSeenFabric;
  private boolean hasListedNode;

  DiscoveryListing(ChannelNode node) {
    this.node = node;
    this.catchUp = new FabricCatchUp(node);
  }

  /** Returns the visibility that a node that wants to hide should have now. */
  Visibility visibility() {
    if (node.self().externalEndpoint().isNone()) {
      // Service discovery lists the node in neither case. Earlier versions would leave a node with
      // an unknown flag out of the prefix tree.
      return hasListedNode ? Visibility.LISTED : Visibility.INTERNAL;
    }
    if (!hasSeenFabric) {
      return hasListedNode ? Visibility.LISTED_FOR_EARLIER_VERSIONS : Visibility.HIDDEN;
    }
    if (catchUp.isInProgress()) {
      return Visibility.LISTED_FOR_CATCH_UP;
    }
    return catchUp.hasFailed()
        ? Visibility.HIDDEN_AFTER_FAILED_CATCH_UP
        : Visibility.HIDDEN_FROM_FABRIC;
  }

  /**
   * Updates the visibility at the end of a publish interval.
   *
   * @param peers the StateInfos of the channel's live peers
   */
  void review(List<StateInfoEntry> peers, long ownHeight) {
    List<StateInfoEntry> fabric = peers.stream().filter(StateInfoEntry::mayBeFromFabric).toList();
    hasSeenFabric |= !fabric.isEmpty();
    hasListedNode = peers.stream().anyMatch(StateInfoEntry::isFromListedNode);
    catchUp.review(fabric, ownHeight);
  }
}
