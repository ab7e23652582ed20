// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.emitter.EmitterSettings;
import dev.hearsay.domain.port.Randomness;
import java.util.List;

/**
 * Decides when blocks are pushed and to which peers.
 *
 * <p>It is called once for each new block, whether it was published here or pushed by a peer.
 * Pulled blocks are not pushed, unless a peer of the {@link PrefixTree} pushes them as well. A
 * strategy need not reach all peers: those that it misses pull.
 *
 * <p>To write one, implement this interface and a {@link StrategyProvider}, and try it: {@code
 * hearsay simulate --strategy} shows how many copies it needs and how long they take. {@link Flood}
 * is the simplest example.
 *
 * <p>Owned by one node and called on its loop, so it may keep state, and must not wait for
 * anything. Simulations and recordings repeat a run only if all chance comes from the {@link
 * Randomness} that it is given.
 */
public interface DisseminationStrategy {

  /** How blocks are collected before {@link #selectTargets} is called. */
  EmitterSettings batching();

  /**
   * Whether this node takes part in the {@link PrefixTree}. It then says so in its StateInfos, and
   * tells others which blocks it has.
   */
  default boolean isPrefixTree() {
    return false;
  }

  /**
   * Whether this node sends and accepts large blocks in parts, which requires {@link
   * #isPrefixTree}. {@link #selectTargets} still sees these blocks, and should then select only
   * members that are not among {@link PushingNode#recipientsOfParts}.
   */
  default boolean splitsLargeBlocks() {
    return false;
  }

  /**
   * Selects who gets a copy.
   *
   * @param blocks new blocks of one channel, oldest first; never empty
   * @param eligible the members of the own organization that are alive and take part in the
   *     channel, in an order that is the same in every run; a peer that sent a block may be among
   *     them
   * @return the copies in the order in which they are to be sent; nobody gets back what it sent
   */
  List<PeerMessage> selectTargets(
      List<OutgoingMessage> blocks, List<NetworkMember> eligible, Randomness randomness);
}
