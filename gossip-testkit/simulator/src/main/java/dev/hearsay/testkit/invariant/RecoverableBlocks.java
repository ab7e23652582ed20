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
 * Which missing blocks a member must be able to get from others.
 *
 * <p>Nodes keep a limited number of bytes of blocks in memory, for a limited time. So a block
 * counts as recoverable if another running member of the organization has received or published it
 * since its start, and will keep it until the recovery is over. What only ledgers still have is not
 * recoverable by gossip.
 *
 * <p>A block that the member has skipped is recoverable only if another one had it for the whole
 * recovery time before that: after a pause of minutes, a node may have a block that all others gave
 * up long ago.
 *
 * <p>A block that no member of the organization has yet is recoverable too: its publisher can get
 * it from the orderers.
 */
@InternalApi
public final class RecoverableBlocks implements SimulationListener {

  private static final Duration FOREVER = Duration.ofDays(36_500);

  /** An upper limit on what a stored block needs besides its own bytes. */
  private static final int ENVELOPE_BYTES = 512;

  private final Simulation simulation;
  private final ExpectedState expected;
  private final Duration kept;
  private final long keptBytes;
  private final Duration recovery;
  private final Map<String, History> histories = new HashMap<>();

  private record Block(ChannelId channel, long number) {}

  /** A node has skipped all missing blocks below a number. */
  private record Skip(ChannelId channel, long below, Duration at) {
    boolean concerns(Block block) {
      return channel.equals(block.channel()) && block.number() < below;
    }
  }

  /** What a node has received, and when, and what it has skipped since its start. */
  private record History(Map<Block, Duration> received, List<Skip> skips) {
    History() {
      this(new HashMap<>(), new ArrayList<>());
    }
  }

  /**
   * Starts to record.
   *
   * @param kept how long a node keeps a block for others
   * @param keptBytes how many bytes of the newest blocks a node keeps
   * @param recovery how long others may take to get it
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

  /** Requires every block, for runs in which nothing excuses a block that expires or is skipped. */
  public static RecoverableBlocks all(Simulation simulation, ExpectedState expected) {
    return new RecoverableBlocks(simulation, expected, FOREVER, Long.MAX_VALUE, Duration.ZERO);
  }

  @Override
  public void started(SimulatedNode node) {
    histories.put(node.name(), new History());
  }

  private History history(SimulatedNode node) {
    return histories.computeIfAbsent(node.name(), ignored -> new History());
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    switch (event) {
      case BlockDelivered delivered ->
          history(node)
              .received()
              .put(new Block(delivered.channel(), delivered.number()), simulation.elapsed());
      case BlocksSkipped(ChannelId channel, long below, long ignored) ->
          history(node).skips().add(new Skip(channel, below, simulation.elapsed()));
      case ChannelLeft(ChannelId channel) -> {
        history(node).received().keySet().removeIf(block -> block.channel().equals(channel));
        history(node).skips().removeIf(skip -> skip.channel().equals(channel));
      }
      default -> {}
    }
  }

  /** The numbers of the recoverable blocks that a member lacks. */
  List<Long> missing(ChannelId channel, SimulatedNode member) {
    if (expected.height(channel, member) > expected.newest(channel)) {
      return List.of();
    }
    long oldestKept = oldestKept(channel);
    return LongStream.rangeClosed(expected.height(channel, member), expected.newest(channel))
        .filter(number -> !expected.has(channel, member, number))
        .filter(number ->
            isUnpublished(channel, number, member)
                || (number >= oldestKept && isRecoverable(new Block(channel, number), member)))
        .boxed()
        .toList();
  }

  private long oldestKept(ChannelId channel) {
    long bytes = 0;
    for (long number = expected.newest(channel); number > 0; number--) {
      bytes += expected.published(channel, number).map(Bytes::length).orElse(0) + ENVELOPE_BYTES;
      if (bytes > keptBytes) {
        return number + 1;
      }
    }
    return 1;
  }

  private boolean isUnpublished(ChannelId channel, long number, SimulatedNode member) {
    return simulation.nodes().stream()
        .filter(node -> node.org().equals(member.org()) && expected.isMember(channel, node.name()))
        .noneMatch(node -> expected.has(channel, node, number));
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
