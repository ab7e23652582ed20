// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.domain.compression.BlockCompression;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.commit.OrderedChain;
import dev.hearsay.testkit.commit.SimulatedCommitter;
import dev.hearsay.testkit.commit.SimulatedCommitter.Step;
import dev.hearsay.testkit.commit.SimulatedDisk.Failure;
import dev.hearsay.testkit.commit.SimulatedHost;
import dev.hearsay.testkit.crypto.KeylessBlock;
import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.Passage;
import dev.hearsay.testkit.memory.ZeroRunCompressor;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Faults in the commit path. */
final class CommitFaults {

  private static final int MAX_ROOM = 4;
  private static final int MAX_GAP = 10;
  private static final int FAR_GAP = 1_000_000;
  private static final int PADDING_BYTES = 1_024;

  private final List<SimulatedHost> hosts;

  CommitFaults(List<SimulatedHost> hosts) {
    this.hosts = hosts;
  }

  private List<SimulatedCommitter> committers(Predicate<SimulatedCommitter> filter) {
    return hosts.stream().flatMap(host -> host.channels().stream()).filter(filter).toList();
  }

  private List<SimulatedCommitter> channelsOf(SimulatedNode node) {
    return committers(each -> each.node().equals(node));
  }

  /** Chooses one of the channels of a fault's node. */
  private SimulatedCommitter oneChannel(FaultContext context, Fault fault) {
    List<SimulatedCommitter> channels = channelsOf(context.target(fault));
    return channels.get(context.randomness(fault).fork("channel").nextInt(channels.size()));
  }

  Runnable hungDisk(FaultContext context, Fault fault) {
    oneChannel(context, fault).hangDisk(fault.length(), () -> context.count(fault.kind()));
    return () -> {};
  }

  Runnable slowConsumer(FaultContext context, Fault fault) {
    oneChannel(context, fault).slowDownConsumer(fault.length(), () -> context.count(fault.kind()));
    return () -> {};
  }

  Runnable ordererOutage(FaultContext context, Fault fault) {
    context.count(fault.kind());
    List<Runnable> restarts =
        committers(each -> true).stream().map(SimulatedCommitter::stopOrderers).toList();
    return () -> restarts.forEach(Runnable::run);
  }

  Runnable restartInOutage(FaultContext context, Fault fault) {
    context.plan(fault.length().dividedBy(2), newerJoinBlock(context, fault));
    return ordererOutage(context, fault);
  }

  /** The fault is counted only if another node takes over. A static leader just stays frozen. */
  Runnable deposedLeader(FaultContext context, Fault fault) {
    SimulatedCommitter target = oneChannel(context, fault);
    List<SimulatedCommitter> org =
        committers(each ->
            each.chain().equals(target.chain()) && each.node().org().equals(target.node().org()));
    List<Runnable> resumes =
        org.stream()
            .filter(SimulatedCommitter::isLeader)
            .map(leader -> leader.node().pause())
            .toList();
    List<Runnable> undo = new ArrayList<>();
    Runnable depose =
        () -> {
          undo.add(ordererOutage(context, fault));
          context.plan(Duration.ZERO, () -> resumes.forEach(Runnable::run));
        };
    org.stream()
        .filter(each -> !each.isLeader())
        .forEach(standIn -> undo.add(standIn.breakAt(Step.PUBLISHING, depose)));
    return () -> {
      undo.forEach(Runnable::run);
      resumes.forEach(Runnable::run);
    };
  }

  Runnable crashInCommit(FaultContext context, Fault fault) {
    SimulatedNode target = context.target(fault);
    List<Runnable> crashes = new ArrayList<>();
    Runnable cancel =
        oneChannel(context, fault)
            .breakAt(
                oneOf(Step.values(), context.randomness(fault)),
                () -> {
                  context.count(fault.kind());
                  crashes.add(context.downtime().crash(target));
                });
    return () -> {
      cancel.run();
      crashes.forEach(Runnable::run);
    };
  }

  /**
   * Restarts the node with a newer join block. The fault is counted only if the ledger has not yet
   * reached that block.
   */
  Runnable newerJoinBlock(FaultContext context, Fault fault) {
    SimulatedNode target = context.target(fault);
    Runnable restart = context.downtime().crash(target);
    return () -> {
      channelsOf(target)
          .forEach(each -> context.count(fault.kind(), each.fetchJoinBlock() ? 1 : 0));
      restart.run();
    };
  }

  /**
   * Restarts the node with an empty disk. Half of the time, the node crashes again while it is
   * backfilling. The fault is counted only if there is anything to backfill.
   */
  Runnable lostDisk(FaultContext context, Fault fault) {
    SimulatedNode target = context.target(fault);
    Runnable restart = context.downtime().crash(target);
    return () -> {
      for (SimulatedCommitter committer : channelsOf(target)) {
        boolean backfills = committer.replaceDisk();
        context.count(fault.kind(), backfills ? 1 : 0);
        if (backfills && context.randomness(fault).nextInt(2) == 0) {
          var ignored =
              committer.breakAt(Step.AFTER_BACKFILL, () -> context.downtime().crash(target).run());
        }
      }
      restart.run();
    };
  }

  /** Fills the node's disk and counts each failed write. */
  Runnable fullDisk(FaultContext context, Fault fault) {
    Randomness randomness = context.randomness(fault);
    return oneChannel(context, fault)
        .disk()
        .fill(
            oneOf(Failure.values(), randomness),
            randomness.nextInt(MAX_ROOM),
            () -> context.count(fault.kind()));
  }

  Runnable lyingOrderer(FaultContext context, Fault fault) {
    SimulatedNode target = context.target(fault);
    if (target.isRunning()) {
      OrderedChain chain = oneChannel(context, fault).chain();
      Randomness randomness = context.randomness(fault);
      boolean configures = randomness.nextInt(2) == 0;
      long gap = configures ? 1 + randomness.nextInt(MAX_GAP) : FAR_GAP;
      long number = chain.newest() + gap + 1;
      Bytes block = chain.forge(number, configures);
      target.command(context.simulation().gossip(chain.channel(), number, block));
      context.count(fault.kind());
    }
    return () -> {};
  }

  /** Alters responses on the node's links, so that the lie also covers the blocks in its memory. */
  static Runnable lyingHistory(FaultContext context, Fault fault) {
    ImposedConditions conditions = new ImposedConditions(context, fault);
    String metadata =
        conditions.randomness().nextInt(2) == 0 ? "damaged" : "x".repeat(PADDING_BYTES);
    return conditions.outbound(ignored -> new ReplacedMetadata(context.simulation(), metadata));
  }

  /** Replaces the metadata of each block in a state transfer response. */
  private record ReplacedMetadata(Simulation simulation, String metadata) implements LinkCondition {
    @Override
    public List<Passage> pass(Passage passage) {
      GossipMessage honest = simulation.decode(passage.envelope()).message();
      if (honest.content() instanceof Content.RemoteStateResponse(List<Payload> blocks)
          && !blocks.isEmpty()) {

        Content altered =
            new Content.RemoteStateResponse(
                blocks.stream().map(block -> alter(honest.channel(), block)).toList());
        GossipMessage lie =
            new GossipMessage(honest.nonce(), honest.channel(), honest.tag(), altered);
        return List.of(passage.replacedBy(simulation.unsigned(lie).envelope()));
      }
      return List.of(passage);
    }

    private Payload alter(ChannelId channel, Payload sent) {
      Payload payload =
          new BlockCompression(new ZeroRunCompressor(), simulation.codec())
              .decompress(channel, sent)
              .map(BlockMessages::payloadOf)
              .orElse(sent);
      Bytes block = KeylessBlock.withMetadata(payload.block(), metadata);
      return new Payload(payload.number(), block, payload.privateData());
    }
  }

  Runnable wrongJoinBlock(FaultContext context, Fault fault) {
    SimulatedNode target = context.target(fault);
    SimulatedCommitter committer = oneChannel(context, fault);
    Runnable restart = context.downtime().crash(target);
    return () -> {
      long first = committer.disk().first();
      int stored = Math.toIntExact(committer.disk().height() - first);
      committer.tryWrongJoinBlock(first + context.randomness(fault).nextInt(stored));
      context.count(fault.kind());
      restart.run();
    };
  }

  private static <T> T oneOf(T[] values, Randomness randomness) {
    return values[randomness.nextInt(values.length)];
  }
}
