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
 *
 * @param batching the regular emitter settings, which provide the limits; if these settings disable
 *     pushing, this strategy does not push either
 */
@InternalApi
public record Flood(EmitterSettings batching) implements DisseminationStrategy {

  /** The name of this strategy. */
  public static final String NAME = "flood";

  /** Turns batching off. */
  public Flood {
    batching = batching.unbatched();
  }

  @Override
  public List<PeerMessage> selectTargets(
      List<OutgoingMessage> blocks, List<NetworkMember> eligible, Randomness randomness) {
    return blocks.stream().flatMap(block -> block.copiesFor(eligible).stream()).toList();
  }
}
