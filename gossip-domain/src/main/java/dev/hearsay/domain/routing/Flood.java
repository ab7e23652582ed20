// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.emitter.EmitterSettings;
import dev.hearsay.domain.port.Randomness;
import java.util.List;

/**
 * Each peer sends each new block to all others at once. Nothing is faster and nothing costs more:
 * with n peers each block is sent about n² times. Other strategies are measured against it.
 */
@InternalApi
public final class Flood implements DisseminationStrategy {

  /** The name of this strategy. */
  public static final String NAME = "flood";

  private final EmitterSettings batching;

  /**
   * The strategy.
   *
   * @param usual gives the bounds; pushing is off if it is off there
   */
  public Flood(EmitterSettings usual) {
    this.batching = usual.unbatched();
  }

  @Override
  public EmitterSettings batching() {
    return batching;
  }

  @Override
  public List<PeerMessage> selectTargets(
      List<OutgoingMessage> blocks, List<NetworkMember> eligible, Randomness randomness) {
    return blocks.stream().flatMap(block -> block.copiesFor(eligible).stream()).toList();
  }
}
