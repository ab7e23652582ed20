// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockDelivered;
import dev.hearsay.domain.event.GossipEvent.BlocksSkipped;
import dev.hearsay.domain.event.GossipEvent.ChannelLeft;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Determines which missing blocks a member must be able to get from other members.
 *
 * <p>Nodes keep blocks in memory only up to a size limit and for a limited time. A block is
 * therefore recoverable if another running member of the organization has received or published the
 * block since that member last started, and will keep the block until the recovery period is over.
 * A block that exists only in ledgers is not recoverable by gossip.
 *
 * <p>If a member has skipped a block, the block is recoverable only if another member had it for
 * the whole recovery period before it was skipped. This condition is needed because a node that was
 * paused for minutes may have a block that all other nodes skipped long ago.
 *
 * <p>A block that has not yet reached any member of the organization is also recoverable, because
 * the node that publishes blocks for the organization can fetch it from the orderers.
 */
@InternalApi
public final class RecoverableBlocks implements SimulationListener {

  private static final Duration FOREVER = Duration.ofDays(36_500);

  /** An upper bound on the storage overhead of a block. */
  private static final int ENVELOPE_BYTES = 512;

  private final Simulation simulation;
  private final ExpectedState expected;
  private final Duration kept;
  private final long keptBytes;
  private final Duration recovery;
  private final Map<String, History> histories = new HashMap<>();

  private record Block(ChannelId channel, long number) {}

  /** A record that a node skipped all missing blocks below a given number. */
  private record Skip(ChannelId channel, long below, Duration at) {
    boolean concerns(Block block) {
      return channel.equals(block.channel()) && block.number() < below;
    }
  }

  /**
   * The blocks that a node has received since it started, with their arrival times, and the blocks
   * it has skipped.
   */
  private record History(Map<Block, Duration> received, List<Skip> skips) {
    History() {
      this(new HashMap<>(), new ArrayList<>());
    }
  }

  /**
   * Creates an instance with an empty history.
   *
   * @param kept how long a node keeps a block available to other nodes
   * @param keptBytes how many bytes of recent blocks a node keeps
   * @param recovery how long other nodes may take to fetch a block
   */
  public RecoverableBlocks(
      Simulation simulation,
      ExpectedState expected,
      Duration kept,
      long keptBytes,
      Duration recovery) {
    this.simulation = simulation;
    this.expected = expected;
    this.kept = kept;
    this.keptBytes = keptBytes;
    this.recovery = recovery;
  }

  /**
   * Returns an instance that treats every block as recoverable. It is meant for runs in which no
   * block may expire or be skipped.
   */
  public static RecoverableBlocks all(Simulation simulation, ExpectedState expected) {
    return new RecoverableBlocks(simulation, expected, FOREVER, Long.MAX_VALUE, Duration.ZERO);
  }

  @Override
  public void started(SimulatedNode node) {
    histories.put(node.name(), new History());
  }

  private History history(SimulatedNode node) {
    return histories.computeIfAbsent(node.name(), _ -> new History());
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    switch (event) {
      case BlockDelivered delivered ->
          history(node)
              .received()
              .put(new Block(delivered.channel(), delivered.number()), simulation.elapsed());
      case BlocksSkipped(ChannelId channel, long below, long _) ->
          history(node).skips().add(new Skip(channel, below, simulation.elapsed()));
      case ChannelLeft(ChannelId channel) -> {
        history(node).received().keySet().removeIf(block -> block.channel().equals(channel));
        history(node).skips().removeIf(skip -> skip.channel().equals(channel));
      }
      default -> {}
    }
  }

  /** Returns the numbers of the recoverable blocks that a member is missing. */
  List<Long> missing(ChannelId channel, SimulatedNode member) {
    ExpectedChannel blocks = expected.of(channel);
    if (blocks.height(member) > blocks.newest()) {
      return List.of();
    }
    long oldestKept = oldestKept(blocks);
    return LongStream.rangeClosed(blocks.height(member), blocks.newest())
        .filter(number -> !blocks.has(member, number))
        .filter(number ->
            isUnpublished(channel, number, member)
                || (number >= oldestKept && isRecoverable(new Block(channel, number), member)))
        .boxed()
        .toList();
  }

  private long oldestKept(ExpectedChannel blocks) {
    long bytes = 0;
    for (long number = blocks.newest(); number > 0; number--) {
      bytes += blocks.block(number).map(Bytes::length).orElse(0) + ENVELOPE_BYTES;
      if (bytes > keptBytes) {
        return number + 1;
      }
    }
    return 1;
  }

  private boolean isUnpublished(ChannelId channel, long number, SimulatedNode member) {
    return simulation.nodes().stream()
        .filter(node -> node.org().equals(member.org()) && expected.isMember(channel, node.name()))
        .noneMatch(node -> expected.of(channel).has(node, number));
  }

  private boolean isRecoverable(Block block, SimulatedNode member) {
    Duration earliest = simulation.elapsed().minus(kept).plus(recovery);
    Duration latest =
        skipped(block, member).map(at -> at.minus(recovery)).orElse(simulation.elapsed());
    return simulation.nodes().stream()
        .filter(node -> node.isRunning() && node.org().equals(member.org()))
        .map(node -> history(node).received().get(block))
        .anyMatch(at -> at != null && at.compareTo(earliest) > 0 && at.compareTo(latest) <= 0);
  }

  private Optional<Duration> skipped(Block block, SimulatedNode member) {
    return history(member).skips().stream()
        .filter(skip -> skip.concerns(block))
        .map(Skip::at)
        .findFirst();
  }
}
