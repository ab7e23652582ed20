// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.fetch.BatchMemory;
import dev.hearsay.application.judge.ConfigurationPool;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Output;
import dev.hearsay.application.service.BlockConsumer;
import dev.hearsay.application.service.FollowedChannel;
import dev.hearsay.application.service.GapPolicy;
import dev.hearsay.application.service.InMemoryChannelStore;
import dev.hearsay.application.service.UnreliableStore;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A node that follows a channel with the production classes, and a store that outlives it. */
final class FollowedMember implements SimulationListener {
  static final String STORE_FAILURE = "No space left";
  static final String CONSUMER_FAILURE = "the database is down";

  final SimulatedNode node;

  /** What is durable. */
  final ChannelStore store = new InMemoryChannelStore();

  /** The numbers of the blocks that the consumer has had, in all runs. */
  final List<Long> consumed = new ArrayList<>();

  boolean isStoreFailing;
  boolean isConsumerFailing;

  /** Gets each block that the consumer takes. */
  BlockConsumer observer = (_, _) -> {};

  /** Wraps the crypto service that the channel calls. */
  UnaryOperator<MessageCryptoService> cryptoWrapper = UnaryOperator.identity();

  private final Simulation simulation;
  private @Nullable Run run;

  /** The state machines of one process. */
  record Run(
      SimulatedGossip gossip,
      FollowedChannel channel,
      SimulatedLoop loop,
      SimulatedLoop consumers,
      ChannelStore cache,
      CompletableFuture<Void> started) {}

  FollowedMember(Simulation simulation, SimulatedNode node) {
    this.simulation = simulation;
    this.node = node;
    simulation.listen(this);
  }

  /** Follows a channel in the node's current process. */
  void follow(ChannelConfig config, GapPolicy gaps) {
    SimulatedLoop loop = new SimulatedLoop(simulation, node, "commits", 100);
    SimulatedLoop consumers = new SimulatedLoop(simulation, node, "consumers", 100);
    var gossip = new SimulatedGossip(simulation, node, config.channel(), loop);
    var shared =
        new FollowedChannel.Shared(
            new KeylessBlockCodec(simulation.codec()),
            new FlaggedBlockFormat(),
            cryptoWrapper.apply(node.crypto()),
            simulation.settings().node().channels().blocks(),
            consumers::execute,
            new ConfigurationPool(),
            new BatchMemory(Long.MAX_VALUE));
    ChannelStore cache = new FailingStore();
    var request = new FollowedChannel.Request(config, cache, this::consume, gaps);
    var channel = new FollowedChannel(gossip, loop, shared, request);
    run = new Run(gossip, channel, loop, consumers, cache, channel.start().toCompletableFuture());
  }

  private void consume(long number, Bytes block) throws Exception {
    if (isConsumerFailing) {
      throw new IllegalStateException(CONSUMER_FAILURE);
    }
    consumed.add(number);
    observer.accept(number, block);
  }

  Run run() {
    return Objects.requireNonNull(run);
  }

  /** Stores and pushes a block, as {@code ChannelLog.publish} does. */
  CompletionStage<Void> publish(long number, Bytes block) {
    Run current = run();
    current.channel().publisher().verify(number, block);
    CompletableFuture<BlockLink> durable = new CompletableFuture<>();
    var _ = durable.thenCompose(_ -> current.gossip().publish(number, block));
    return current.channel().publisher().store(number, block, durable, /* waits= */ true);
  }

  /** Puts a configuration into effect, as {@code joinChan} does. */
  void accept(ChannelConfig config) {
    Run current = run();
    var _ =
        current
            .gossip()
            .request(new Command.JoinChannel(config, /* mayBeRemoved= */ true))
            .thenRun(() -> current.channel().configured(config));
  }

  /** Returns why the channel is waiting, or an empty string. */
  String waiting() {
    return run().channel().waiting().orElse("");
  }

  /** Kills the process, but keeps its position. Killing the node loses what is not durable. */
  void kill() {
    if (run != null) {
      store.savePosition(run.cache().position());
    }
    node.kill();
  }

  /** Returns the configuration that the node has in effect. */
  ChannelConfig config() {
    return node.view().channel(run().gossip().channel()).orElseThrow().config();
  }

  /** Checks that the store has only the chain's blocks, and none that a full node would refuse. */
  void assertHasOnlyBlocksOf(OrderedChain chain) {
    assertThat(store.height()).isLessThanOrEqualTo(chain.completeHeight());
    for (long number = 1; number < store.height(); number++) {
      assertThat(store.read(number)).isIn(Optional.empty(), chain.block(number));
    }
  }

  @Override
  public void told(SimulatedNode by, Output output) {
    if (by.equals(node) && run != null) {
      run.gossip().told(output);
    }
  }

  @Override
  public void stopped(SimulatedNode by) {
    if (by.equals(node)) {
      run = null;
    }
  }

  /**
   * The store of one process. While {@link #isStoreFailing} is set, some appends and all forces
   * fail.
   */
  private final class FailingStore implements ChannelStore {
    private final UnreliableStore cached = new UnreliableStore(store);

    @Override
    public void append(long number, Bytes block) {
      if (isStoreFailing && number % 2 == 0) {
        throw new IllegalStateException(STORE_FAILURE);
      }
      cached.append(number, block);
    }

    @Override
    public long height() {
      return cached.height();
    }

    @Override
    public Optional<Bytes> read(long number) {
      return cached.read(number);
    }

    @Override
    public long position() {
      return cached.position();
    }

    @Override
    public void savePosition(long number) {
      cached.savePosition(number);
    }

    @Override
    public void force() {
      cached.setFailing(isStoreFailing && run != null);
      cached.force();
    }
  }
}
