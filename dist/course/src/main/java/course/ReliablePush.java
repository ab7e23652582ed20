// SPDX-License-Identifier: Apache-2.0
package course;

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

/** Pushes blocks to every peer. */
public record ReliablePush(PkiId self, EmitterSettings batching) implements DisseminationStrategy {

  @Override
  public List<PeerMessage> selectTargets(
      List<OutgoingMessage> blocks, List<NetworkMember> eligible, Randomness randomness) {
    // TODO exercise 5
    return blocks.stream().flatMap(block -> block.copiesFor(eligible).stream()).toList();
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
