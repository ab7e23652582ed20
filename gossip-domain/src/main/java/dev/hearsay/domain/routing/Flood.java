// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.emitter.EmitterSettings;
import dev.hearsay.domain.port.Randomness;
import java.util.List;

/**
 * A strategy in which each peer immediately sends each new block to all other peers. It is the
 * fastest strategy and also the most expensive: with n peers, each block is sent about n² times. It
 * serves as a baseline for other strategies.
 */
@InternalApi
public final class Flood implements DisseminationStrategy {

  /** The name of this strategy. */
  public static final String NAME = "flood";

  private final EmitterSettings batching;

  /**
   * Creates the strategy.
   *
   * @param usual the regular emitter settings, which provide the limits; if these settings disable
   *     pushing, this strategy does not push either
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
