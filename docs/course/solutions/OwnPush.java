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
import java.util.ArrayList;
import java.util.List;

/**
 * Arranges the nodes in a ring by PKI-ID and pushes blocks to the nodes 1, 2, 4, 8, and so on
 * positions ahead. A node that is 8 positions ahead of the sender does the same for the 7 nodes
 * between itself and the next recipient.
 */
public record OwnPush(PkiId self, EmitterSettings batching) implements DisseminationStrategy {

  @Override
  public List<PeerMessage> selectTargets(
      List<OutgoingMessage> blocks, List<NetworkMember> eligible, Randomness randomness) {
    List<NetworkMember> ahead =
        eligible.stream()
            .sorted(comparing(this::isBehind).thenComparing(NetworkMember::pkiId))
            .toList();
    return blocks.stream()
        .flatMap(block -> block.copiesFor(targets(block, ahead)).stream())
        .toList();
  }

  private boolean isBehind(NetworkMember member) {
    return member.pkiId().compareTo(self) < 0;
  }

  private static List<NetworkMember> targets(OutgoingMessage block, List<NetworkMember> ahead) {
    int sender = ahead.stream().map(NetworkMember::pkiId).toList().indexOf(block.from());
    int jumpOfSender = ahead.size() - sender; // the whole ring for the publisher
    List<NetworkMember> targets = new ArrayList<>();
    for (int jump = 1; jump < jumpOfSender; jump *= 2) {
      targets.addFirst(ahead.get(jump - 1));
    }
    return targets;
  }

  /** Creates a strategy instance for each node. */
  public static final class Provider implements StrategyProvider {
    @Override
    public String name() {
      return "own";
    }

    @Override
    public DisseminationStrategy create(PushingNode node) {
      return new OwnPush(node.self(), node.settings().emitter().unbatched());
    }
  }
}
