// SPDX-License-Identifier: Apache-2.0
package course;

import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.emitter.EmitterSettings;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.routing.DisseminationStrategy;
import dev.hearsay.domain.routing.FabricPush;
import dev.hearsay.domain.routing.OutgoingMessage;
import dev.hearsay.domain.routing.PeerMessage;
import dev.hearsay.domain.routing.PushingNode;
import dev.hearsay.domain.routing.StrategyProvider;
import java.util.List;

/**
 * Pushes blocks to three random peers. If all peers appear to be dead, it falls back to the last
 * known peers, which may belong to another channel.
 */
public final class LeakingPush implements DisseminationStrategy {
  /** A seed that causes a block to leak out of its channel. */
  public static final long SEED = 5;

  private final FabricPush push;
  private List<NetworkMember> lastKnown = List.of();

  LeakingPush(PushingNode node) {
    push = new FabricPush(node.settings().propagatePeerNum(), node.settings().emitter());
  }

  @Override
  public EmitterSettings batching() {
    return push.batching();
  }

  @Override
  public List<PeerMessage> selectTargets(
      List<OutgoingMessage> blocks, List<NetworkMember> eligible, Randomness randomness) {
    if (!eligible.isEmpty()) {
      lastKnown = eligible;
    }
    return push.selectTargets(blocks, lastKnown, randomness);
  }

  /** Creates a strategy instance for each node. */
  public static final class Provider implements StrategyProvider {
    @Override
    public String name() {
      return "leaking";
    }

    @Override
    public DisseminationStrategy create(PushingNode node) {
      return new LeakingPush(node);
    }
  }
}
