// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ring;

import static java.util.Comparator.comparing;

import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.emitter.EmitterSettings;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.routing.DisseminationStrategy;
import dev.hearsay.domain.routing.OutgoingMessage;
import dev.hearsay.domain.routing.PeerMessage;
import java.util.List;

/**
 * A strategy in which each node sends each new block to the member with the next higher PKI-ID,
 * wrapping around from the highest to the lowest. Every node receives exactly one copy, but the
 * number of hops needed to reach the last node equals the number of nodes. In addition, a dead
 * member breaks the ring, and the nodes after it do not get the block until they pull it.
 *
 * @param self the PKI-ID of the local node
 * @param batching how blocks are batched
 */
public record Ring(PkiId self, EmitterSettings batching) implements DisseminationStrategy {

  @Override
  public List<PeerMessage> selectTargets(
      List<OutgoingMessage> blocks, List<NetworkMember> eligible, Randomness randomness) {
    List<NetworkMember> next =
        eligible.stream()
            .sorted(comparing(this::isBehind).thenComparing(NetworkMember::pkiId))
            .limit(1)
            .toList();
    return blocks.stream().flatMap(block -> block.copiesFor(next).stream()).toList();
  }

  private boolean isBehind(NetworkMember member) {
    return member.pkiId().compareTo(self) < 0;
  }
}
