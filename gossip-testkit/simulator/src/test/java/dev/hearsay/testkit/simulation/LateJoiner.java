// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.SimulatedChannel.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Load;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.node.Output;
import dev.hearsay.domain.block.BlockEvent;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content.DataMessage;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.message.Envelope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;

/** A node that joins a channel late, its application, and the peers that store the old blocks. */
final class LateJoiner implements SimulationListener {

  /** A range request of the late joiner that a peer has received. */
  record Request(Duration at, SimulatedNode peer, RemoteStateRequest range) {}

  final Simulation simulation;
  final SimulatedChannel channel;
  final SimulatedNode node;
  final List<SimulatedNode> peers;
  final List<Long> delivered = new ArrayList<>();
  final List<BlockRange> skipped = new ArrayList<>();
  final List<Request> requests = new ArrayList<>();

  /** The lowest block that the application lacks. */
  long height = 1;

  /** The greatest size of the blocks that waited for an earlier block. */
  long mostWaitingBytes;

  private final Map<Long, Integer> waiting = new HashMap<>();
  private final Map<Long, Bytes> blocks = new HashMap<>();
  private long waitingBytes;
  private boolean isSubscriber;

  /** Forms a channel in which messages take 25 ms, and no node has a block. */
  LateJoiner(long seed, int peerCount, boolean arePeersForeign, NodeSettings settings) {
    Duration latency = Duration.ofMillis(25);
    simulation =
        Networks.empty(
            new SimulationSettings(seed, latency, latency, Duration.ofMillis(1), settings));
    // The default window would limit a link to about 25 blocks of 50 KB per second.
    simulation.network().setWindow(8 << 20);
    List<SimulatedNode> all =
        new ArrayList<>(
            Networks.organization(simulation, Networks.ORG1, arePeersForeign ? 1 : peerCount + 1));
    if (arePeersForeign) {
      all.addAll(Networks.organization(simulation, Networks.ORG2, peerCount));
    }
    node = all.getFirst();
    peers = all.subList(1, all.size());
    channel = SimulatedChannel.form(simulation, all, Duration.ofMinutes(1));
    simulation.listen(this);
  }

  LateJoiner(long seed, int peerCount, boolean arePeersForeign) {
    this(seed, peerCount, arePeersForeign, NodeSettings.defaults());
  }

  /**
   * Makes the application read blocks immediately, and report its height through the public API. By
   * default, it acts as a followed channel's log: a block stays unread until it is next in order.
   */
  void actAsSubscriber() {
    isSubscriber = true;
    node.command(new Command.UpdateLedgerHeight(CHANNEL, height));
  }

  /** Makes a peer claim the blocks up to {@code last}, and serve those that it can read. */
  void serve(SimulatedNode peer, long last, int blockBytes, LongPredicate canRead) {
    peer.serveBlocks(
        CHANNEL,
        number ->
            Optional.of(number).filter(canRead::test).map(readable -> block(readable, blockBytes)));
    peer.command(new Command.UpdateLedgerHeight(CHANNEL, last + 1));
  }

  Bytes block(long number, int size) {
    return blocks.computeIfAbsent(
        number, _ -> ((DataMessage) channel.block(number, size).content()).payload().block());
  }

  /** Runs until the condition holds, and returns how long that took. */
  Duration await(int seconds, BooleanSupplier condition) {
    Optional<Duration> time = simulation.runUntil(condition, Duration.ofSeconds(seconds));
    assertThat(time)
        .as("height %s, %s delivered, skipped %s", height, delivered.size(), skipped)
        .isPresent();
    return time.orElseThrow();
  }

  @Override
  public void received(SimulatedNode peer, Envelope envelope) {
    if (!peer.equals(node)
        && simulation.decode(envelope).content() instanceof RemoteStateRequest range) {
      requests.add(new Request(simulation.elapsed(), peer, range));
    }
  }

  @Override
  public void told(SimulatedNode by, Output output) {
    SimulationListener.super.told(by, output);
    if (by.equals(node) && output instanceof Output.OfBlocks(_, _, BlockEvent.Skipped(var range))) {
      skipped.add(range);
    }
  }

  @Override
  public void delivered(SimulatedNode at, long subscription, ChannelMessage message) {
    if (!at.equals(node)) {
      read(at, message.signed().weight());
      return;
    }
    long number = ((DataMessage) message.content()).payload().number();
    int bytes = message.signed().weight();
    delivered.add(number);
    waiting.put(number, bytes);
    waitingBytes += bytes;
    mostWaitingBytes = Math.max(mostWaitingBytes, waitingBytes);
    if (isSubscriber) {
      read(node, bytes);
    }
    if (number == height) {
      commit();
    }
  }

  /** Makes the application continue after skipped blocks. */
  void continueAt(long number) {
    height = number;
    commit();
  }

  private void commit() {
    while (waiting.containsKey(height)) {
      int bytes = Objects.requireNonNull(waiting.remove(height++));
      waitingBytes -= bytes;
      if (!isSubscriber) {
        read(node, bytes);
      }
    }
    send(
        node,
        isSubscriber
            ? new Command.UpdateLedgerHeight(CHANNEL, height)
            : new Command.UpdateLedgerHeight(CHANNEL, height, Bytes.EMPTY));
  }

  private void read(SimulatedNode at, int bytes) {
    Load block = new Load(1, bytes);
    send(at, new Command.SubscriberRead(SimulatedChannel.SUBSCRIPTION, block, Load.NONE));
  }

  /** The application takes a few milliseconds to store a block. */
  private void send(SimulatedNode to, Command command) {
    simulation.plan(Duration.ofMillis(5), () -> to.command(command));
  }
}
