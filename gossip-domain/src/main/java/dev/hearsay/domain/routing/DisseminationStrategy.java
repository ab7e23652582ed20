// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.emitter.EmitterSettings;
import dev.hearsay.domain.port.Randomness;
import java.util.List;

/**
 * Decides when blocks are pushed and to which peers.
 *
 * <p>The strategy is called once for each new block, whether this node published it or a peer
 * pushed it. This node does not push a block that it has pulled, unless a peer in the {@link
 * PrefixTree} also pushes that block to this node. A strategy does not have to reach every peer,
 * because any peer that is left out will pull the block.
 *
 * <p>To write your own strategy, implement this interface and a {@link StrategyProvider}. Then run
 * {@code hearsay simulate --strategy} to see how many copies the strategy sends and how long they
 * take to arrive. {@link Flood} is the simplest example.
 *
 * <p>A strategy belongs to one node and is called on the node loop, so it may keep state but must
 * never block. Simulations and recordings are reproducible only if the strategy takes all random
 * values from the {@link Randomness} passed to it.
 */
public interface DisseminationStrategy {

  /**
   * Returns the settings that control how blocks are batched before they are passed to {@link
   * #selectTargets}.
   */
  EmitterSettings batching();

  /**
   * Returns whether this node participates in the {@link PrefixTree}. If so, the node announces its
   * participation in its StateInfos and advertises its blocks to other peers.
   */
  default boolean isPrefixTree() {
    return false;
  }

  /**
   * Returns whether this node sends and accepts large blocks in parts. Doing so requires {@link
   * #isPrefixTree} to return true. Large blocks are still passed to {@link #selectTargets}, which
   * should then select only members that are not among the {@link PushingNode#recipientsOfParts}.
   */
  default boolean splitsLargeBlocks() {
    return false;
  }

  /**
   * Selects the peers that receive a copy of each block.
   *
   * @param blocks the new blocks of one channel, oldest first; never empty
   * @param eligible the live members of the local organization that participate in the channel, in
   *     a deterministic order; may include the peer that sent a block
   * @return the copies in the order in which to send them, with no block going back to its sender
   */
  List<PeerMessage> selectTargets(
      List<OutgoingMessage> blocks, List<NetworkMember> eligible, Randomness randomness);
}
