// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.emitter.EmitterSettings;
import dev.hearsay.domain.port.Randomness;
import java.util.List;

/**
 * Fabric's push algorithm, in which each peer sends each new block once to a few other peers.
 *
 * <p>All blocks in a batch go to the same peers. If the peer that sent a block is among them, that
 * peer is skipped, so the block may go to fewer peers than configured.
 *
 * @param peers the number of peers to select ({@code propagatePeerNum})
 * @param batching the settings for batching blocks
 */
public record FabricPush(int peers, EmitterSettings batching) implements DisseminationStrategy {

  /** The name of this strategy. */
  public static final String NAME = "fabric-push";

  @Override
  public List<PeerMessage> selectTargets(
      List<OutgoingMessage> blocks, List<NetworkMember> eligible, Randomness randomness) {
    List<NetworkMember> selected =
        new PeerSelector(eligible, randomness).select(peers, member -> true);
    return blocks.stream().flatMap(block -> block.copiesFor(selected).stream()).toList();
  }
}
