// SPDX-License-Identifier: Apache-2.0
package course;

import static java.util.Comparator.comparing;

import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.emitter.EmitterSettings;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.routing.DisseminationStrategy;
import dev.hearsay.domain.routing.OutgoingMessage;
import dev.hearsay.domain.routing.PeerMessage;
import dev.hearsay.domain.routing.PushingNode;
import dev.hearsay.domain.routing.StrategyProvider;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Pushes blocks so that each node receives them from two senders. Nodes are numbered in PKI-ID
 * order, and each node calculates its recipients from its own number.
 */
public record ReliablePush(PkiId self, EmitterSettings batching) implements DisseminationStrategy {
  private static final int COPIES = 2;
  private static final int COPIES_OF_PUBLISHER = 6;

  @Override
  public List<PeerMessage> selectTargets(
      List<OutgoingMessage> blocks, List<NetworkMember> eligible, Randomness randomness) {
    List<NetworkMember> others = eligible.stream().sorted(comparing(NetworkMember::pkiId)).toList();
    return blocks.stream()
        .flatMap(block -> block.copiesFor(targets(block, others)).stream())
        .toList();
  }

  private List<NetworkMember> targets(OutgoingMessage block, List<NetworkMember> others) {
    int nodes = others.size() + 1;
    int own = (int) others.stream().filter(other -> other.pkiId().compareTo(self) < 0).count();
    int copies = Math.min(block.isOwn() ? COPIES_OF_PUBLISHER : COPIES, nodes);
    return IntStream.rangeClosed(1, copies)
        .map(copy -> Math.floorMod(-2 * own - copy, nodes))
        .filter(number -> number != own)
        .mapToObj(number -> others.get(number < own ? number : number - 1))
        .toList();
  }

  /** Creates a strategy instance for each node. */
  public static final class Provider implements StrategyProvider {
    @Override
    public String name() {
      return "reliable";
    }

    @Override
    public DisseminationStrategy create(PushingNode node) {
      return new ReliablePush(node.self(), node.settings().emitter().unbatched());
    }
  }
}
