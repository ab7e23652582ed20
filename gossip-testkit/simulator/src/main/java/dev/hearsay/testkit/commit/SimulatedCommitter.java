// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.application.follower.Follower;
import dev.hearsay.application.follower.RefusedBlockException;
import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.application.node.Output;
import dev.hearsay.application.service.GapPolicy;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.BlockEvent;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.peer.delivery.DeliverySettings;
import dev.hearsay.domain.peer.delivery.DeliveryView;
import dev.hearsay.domain.peer.delivery.Stall;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.commit.CommitListener;
import dev.hearsay.peer.commit.CommitPorts;
import dev.hearsay.peer.commit.Committer;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.delivery.SharedOrdererClient;
import dev.hearsay.peer.startup.ReadinessMonitor;
import dev.hearsay.peer.startup.StallDetector;
import dev.hearsay.testkit.crypto.KeylessBlockFormat;
import dev.hearsay.testkit.crypto.KeylessCrypto;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the production {@link ChannelLifecycle} for one channel of one node in virtual time, reports
 * what it does to an observer, and lets faults crash the node at any {@link Step}.
 *
 * <p>An instance represents the machine rather than the process, so the instance's disk and join
 * block survive restarts. This class is not thread-safe.
 */
public final class SimulatedCommitter {

  private static final int MAX_STEP_MICROS = 2_000;
  private static final int MAX_HISTORY_STEP_MICROS = 100;
  private static final Duration READINESS_INTERVAL = Duration.ofSeconds(1);
  private static final Duration SLOW_CONSUMER = Duration.ofSeconds(1);

  /** A point during the commit of a block. */
  public enum Step {
    /** A configuration has been validated, but the node has not applied it yet. */
    BEFORE_RECONFIGURATION,
    /**
     * The node has applied a configuration, but the configuration block has not been appended yet.
     */
    AFTER_RECONFIGURATION,
    /** A block has been validated but not appended yet. */
    BEFORE_COMMIT,
    /** Blocks have been appended but are not durable yet. */
    BEFORE_FORCE,
    /** Blocks are durable, but the new height has not been reported to the node yet. */
    BEFORE_REPORT,
    /** A block has been backfilled. */
    AFTER_BACKFILL,
    /** The node has started to publish a block. */
    PUBLISHING
  }

  private record Breakpoint(Step step, Runnable action) {}

  /**
   * A fault that makes each call take {@code perCall} longer, but not beyond the time {@code end}.
   */
  private record Slowdown(Duration perCall, Duration end, Runnable onEffect) {
    void apply(SimulatedLoop loop) {
      Duration left = end.minus(loop.freeAt());
      if (left.isPositive()) {
        loop.block(left.compareTo(perCall) < 0 ? left : perCall);
        onEffect.run();
      }
    }
  }

  private final Simulation simulation;
  private final SimulatedHost host;
  private final SimulatedNode node;
  private final OrderedChain chain;
  private final CommitObserver observer;
  private final SimulatedDisk disk;
  private final SimulatedOrderers orderers;
  private final List<Breakpoint> breakpoints = new ArrayList<>();
  private final List<Slowdown> slowForces = new ArrayList<>();
  private final List<Slowdown> slowConsumers = new ArrayList<>();
  private final Map<CommitEvent, Long> counts = new EnumMap<>(CommitEvent.class);
  private DeliveryClientSettings delivery;
  private CommitListener consumer = new CommitListener.Ignoring();
  private long requiredFrom = BlockNumbers.HIGHEST;
  private boolean keepsLedger = true;
  private OrderedChain.Join joinBlock;
  private @Nullable Incarnation process;
  private int forwardingFaults;
  private int linkFaults;

  /**
   * Creates a committer for a node that has not started yet.
   *
   * @param leadership when the node fetches blocks from the orderers and gossips them
   */
  public SimulatedCommitter(
      Simulation simulation,
      SimulatedHost host,
      OrderedChain chain,
      Leadership leadership,
      CommitObserver observer) {
    this.simulation = simulation;
    this.host = host;
    this.node = host.node();
    this.chain = chain;
    this.delivery = DeliveryClientSettings.defaults(leadership);
    this.observer = observer;
    this.joinBlock = chain.joinBlock(0);
    this.disk = new SimulatedDisk(joinBlock.block());
    this.orderers = new SimulatedOrderers(simulation, chain, node.org());
    disk.watch(this::backfilled, this::forcing);
    host.add(this);
  }

  private void forcing() {
    at(Step.BEFORE_FORCE);
    block(host.speed().force(), slowForces);
  }

  private void block(Duration usual, List<Slowdown> faults) {
    if (process != null) {
      SimulatedLoop loop = process.loop;
      loop.block(usual);
      faults.forEach(fault -> fault.apply(loop));
    }
  }

  private void backfilled(long number) {
    count(CommitEvent.BACKFILLED, 1);
    observer.backfilled(this, number);
    simulation.plan(Duration.ZERO, () -> at(Step.AFTER_BACKFILL));
  }

  // ---- the process

  /** Replaces the delivery settings, beginning with the node's next start. */
  void configure(DeliveryClientSettings settings) {
    delivery = settings;
  }

  /** Adds a consumer, beginning with the node's next start. */
  void consume(CommitListener listener, GapPolicy gaps) {
    consumer = listener;
    requiredFrom = gaps.requiredFrom();
  }

  /** Makes the node keep no blocks, beginning with its next start. */
  void removeLedger() {
    keepsLedger = false;
  }

  /** Opens the ledger for a node that has just started, and joins the channel. */
  public void start() {
    count(CommitEvent.JOINED_AHEAD, joinBlock.number() >= disk.height() ? 1 : 0);
    disk.setPower(true);
    host.prepareProcess();
    Incarnation started = new Incarnation(newLoop("commits", MAX_STEP_MICROS));
    process = started;
    observer.opened(this, joinBlock.number());
    started.attach();
  }

  private SimulatedLoop newLoop(String name, int maxStepMicros) {
    return new SimulatedLoop(simulation, node, name + " in " + chain.channel(), maxStepMicros);
  }

  /** Handles the exit of the node's process. */
  public void stopped() {
    if (process != null) {
      process.clients.close();
    }
    process = null;
    count(CommitEvent.LOST_IN_CRASH, disk.loseUnforced());
    count(CommitEvent.BACKFILL_LOST, disk.loseUnforcedBackfill());
    disk.setPower(false);
  }

  /** Handles an output from the node. */
  public void told(Output output) {
    if (process != null) {
      process.told(output);
    }
  }

  /** Signals that the orderers have new blocks. */
  public void ordered() {
    orderers.update();
  }

  // ---- faults

  /** Makes every force hang until the given time has passed. */
  public void hangDisk(Duration length, Runnable onEffect) {
    slowForces.add(new Slowdown(length, simulation.elapsed().plus(length), onEffect));
  }

  /** Makes the application take a second per block until the given time has passed. */
  public void slowDownConsumer(Duration length, Runnable onEffect) {
    slowConsumers.add(new Slowdown(SLOW_CONSUMER, simulation.elapsed().plus(length), onEffect));
  }

  /** Makes the channel's orderers unreachable from this node until the returned action runs. */
  public Runnable stopOrderers() {
    return orderers.stop();
  }

  /** Makes this leader's orderer hang for all nodes until the returned action runs. */
  Runnable hangOrderer() {
    return leadersOrderer().map(chain.hungOrderer()::hang).orElse(() -> {});
  }

  /** Keeps this leader's orderer from getting new blocks until the returned action runs. */
  Runnable lagOrderer() {
    return leadersOrderer().map(orderers::lag).orElse(() -> {});
  }

  /**
   * Silences the node's links to its peers until the returned action runs, and all connections to
   * orderers.
   */
  Runnable forgetConnections() {
    chain.resetFirewall();
    linkFaults++;
    List<Runnable> resets =
        simulation.nodes().stream()
            .map(peer -> simulation.network().silenceLinks(node.name(), peer.name()))
            .toList();
    return () -> {
      linkFaults--;
      resets.forEach(Runnable::run);
    };
  }

  /** Keeps the node from publishing the blocks that it fetches until the returned action runs. */
  Runnable stopForwarding() {
    forwardingFaults++;
    return () -> forwardingFaults--;
  }

  /**
   * Runs an action the next time a commit reaches the given step. The action may kill the node.
   *
   * @return a handle that cancels the action if it has not run yet
   */
  public Runnable breakAt(Step step, Runnable action) {
    Breakpoint breakpoint = new Breakpoint(step, action);
    breakpoints.add(breakpoint);
    return () -> breakpoints.remove(breakpoint);
  }

  /**
   * Makes the node use the latest configuration block as its join block the next time it starts, as
   * if an operator had reconfigured the node. The join block is unchanged if the node's
   * organization was removed.
   *
   * @return true if the ledger has not reached the join block yet
   */
  public boolean fetchJoinBlock() {
    if (chain.hasMember(node.org())) {
      joinBlock = chain.joinBlock(chain.configurations().lastKey());
    }
    return joinBlock.number() >= disk.height();
  }

  /**
   * Replaces the disk of a stopped node. The node starts over with the latest configuration block.
   *
   * @return true if the new ledger has to be backfilled
   */
  public boolean replaceDisk() {
    fetchJoinBlock();
    disk.reset(joinBlock.number(), joinBlock.block());
    observer.replaced(this);
    return joinBlock.number() > 0;
  }

  /**
   * Opens the ledger of a stopped node with a join block from a re-created channel. The node's next
   * start uses the correct join block again.
   *
   * @param number the number of a stored block
   */
  public void tryWrongJoinBlock(long number) {
    KeylessCrypto crypto = new KeylessCrypto(simulation.authority(), node.identity(), List.of());
    CommitPorts ports = new CommitPorts(crypto, new KeylessBlockFormat(), start -> disk);
    List<Optional<Bytes>> before = storedBlocks();
    boolean isRefused = false;
    try {
      Committer.open(chain.foreignJoinBlock(number), ports, warning -> {}).close();
    } catch (SetupException expected) {
      isRefused = true;
    }
    observer.triedWrongJoinBlock(this, isRefused, before.equals(storedBlocks()));
  }

  private List<Optional<Bytes>> storedBlocks() {
    return LongStream.rangeClosed(0, chain.newest()).mapToObj(disk::read).toList();
  }

  // ---- observation

  /** Returns the node's machine. */
  public SimulatedHost host() {
    return host;
  }

  /** Returns whether the node is running and fetches this channel's blocks as a leader. */
  public boolean isLeader() {
    return node.isRunning()
        && channel().flatMap(joined -> joined.snapshot().delivery()).isPresent();
  }

  /** Returns whether the node is a leader whose orderer hangs. */
  public boolean leadsAtHungOrderer() {
    return leadersOrderer().filter(chain.hungOrderer()::isAt).isPresent();
  }

  private Optional<Endpoint> leadersOrderer() {
    return channel()
        .flatMap(joined -> joined.snapshot().delivery())
        .map(DeliveryView::orderer)
        .filter(orderer -> !orderer.isNone());
  }

  /** Returns whether the orderers would serve this node. */
  public boolean canReachOrderers() {
    return orderers.areServing();
  }

  /** Returns whether none of the node's links to its peers may be silent. */
  public boolean canReachPeers() {
    return linkFaults == 0;
  }

  /** Returns whether the node would publish the blocks that it fetches. */
  public boolean isForwarding() {
    return forwardingFaults == 0;
  }

  /**
   * Returns whether the node is in the channel, and no fault affects its process, disk or consumer.
   */
  public boolean isWorking() {
    return process != null
        && node.isResponsive()
        && !hasFailed()
        && process.lifecycle.snapshot().isAdmitted()
        && Stream.concat(slowForces.stream(), slowConsumers.stream())
            .allMatch(fault -> fault.end().compareTo(simulation.elapsed()) < 0);
  }

  SimulatedOrderers orderers() {
    return orderers;
  }

  /** Returns whether a failed write or a rejected block has interrupted the channel. */
  public boolean hasFailed() {
    return channel().flatMap(joined -> joined.snapshot().failure()).isPresent();
  }

  /** Returns whether the process, and this channel's disk and consumer, are ready for a block. */
  public boolean canStore() {
    return process != null && node.isResponsive() && !process.loop.isBlocked() && !hasFailed();
  }

  /** Returns whether an orderer has handed over the block that the ledger needs next. */
  public boolean hasFetchedNext() {
    return fetched().anyMatch(blocks -> blocks.contains(disk.height()));
  }

  /** Returns the size of the blocks from orderers that have not been appended yet. */
  public long fetchedBytes() {
    return fetched().mapToLong(blocks -> blocks.bytesFrom(disk.height())).sum();
  }

  private Stream<HandedBlocks> fetched() {
    return process == null ? Stream.empty() : process.client.handed();
  }

  /** Returns the size of the blocks from the subscription that have not been appended yet. */
  public long deliveredBytes() {
    return process == null || hasFailed() ? 0 : process.delivered.bytesFrom(disk.height());
  }

  /** Returns why the running process is not ready, as {@code /readyz} would for this channel. */
  @InternalApi
  public List<String> readinessProblems() {
    return process == null ? List.of("the node has stopped") : process.readiness.problems();
  }

  /** Returns the stalls that are among the {@link #readinessProblems}. */
  @InternalApi
  public List<Stall> stalls() {
    return process == null ? List.of() : process.stalls.stalls();
  }

  /** Returns the chain that the node follows. */
  public OrderedChain chain() {
    return chain;
  }

  /** Returns the node whose blocks are being committed. */
  public SimulatedNode node() {
    return node;
  }

  /** Returns the node's ledger. */
  public SimulatedDisk disk() {
    return disk;
  }

  /** Returns the committer of the running process, or empty if no process is running. */
  public Optional<Committer> committer() {
    return channel().map(ChannelLifecycle::committer);
  }

  /** Returns the channel in the running process, or empty if no process is running. */
  public Optional<ChannelLifecycle> channel() {
    return Optional.ofNullable(process).map(current -> current.lifecycle);
  }

  /** Returns how many times each event has occurred, across all restarts. */
  public Map<CommitEvent, Long> counts() {
    return Collections.unmodifiableMap(counts);
  }

  private void count(CommitEvent event, long times) {
    if (times > 0) {
      counts.merge(event, times, Long::sum);
    }
  }

  /** Runs any breakpoints at this step, until one of them kills the node. */
  private void at(Step step) {
    Incarnation current = process;
    for (Breakpoint breakpoint : List.copyOf(breakpoints)) {
      if (breakpoint.step() == step && current != null && current.loop.isAlive()) {
        breakpoints.remove(breakpoint);
        breakpoint.action().run();
      }
    }
  }

  /** One process of the node. It watches the calls that the channel makes to its ports. */
  private final class Incarnation extends SimulatedGossip implements CommitListener, LedgerStore {
    private final SimulatedLoop loop;
    private final WatchedOrdererClient client;
    private final SharedOrdererClient clients;
    private final CommitPorts ports =
        new CommitPorts(
            node.crypto(), new KeylessBlockFormat(), keepsLedger ? this : LedgerStore.none());
    private final ChannelLifecycle lifecycle;
    private final StallDetector stalls = new StallDetector();
    private final ReadinessMonitor readiness =
        new ReadinessMonitor(DeliverySettings.defaults().connectTimeout(), true);
    private HandedBlocks delivered = new HandedBlocks();
    private boolean hasStarted;

    Incarnation(SimulatedLoop loop) {
      super(simulation, node, chain.channel(), loop);
      this.loop = loop;
      this.client = new WatchedOrdererClient(orderers, loop, this::received);
      this.clients = new SharedOrdererClient(client);
      this.lifecycle =
          new ChannelLifecycle(
              joinBlock,
              Committer.open(joinBlock, ports, warning -> count(CommitEvent.WARNED, 1)),
              loop,
              newLoop("history", MAX_HISTORY_STEP_MICROS),
              this::fail);
      lifecycle.committer().requireFrom(requiredFrom);
    }

    void attach() {
      ChannelLifecycle.Node self =
          new ChannelLifecycle.Node(
              name -> this,
              ports,
              List.of(this, consumer),
              delivery,
              clients::newView,
              host.backfillTurns(),
              host.batchMemory());
      loop.when(lifecycle.attach(self), joined -> checkReadiness());
    }

    /** Runs outside the channel's loop, as in a real node, so that it notices a hung disk. */
    private void checkReadiness() {
      NodeView view = node.view();
      stalls.observe(List.of(), List.of(lifecycle), view, loop.now());
      readiness.observe(List.of(lifecycle), stalls.stalls(), view, loop.now());
      // The process may end before the check is due, or while the check waits for a pause to end.
      Runnable next = () -> loop.call(this::checkReadiness);
      simulation.plan(READINESS_INTERVAL, () -> loop.call(() -> node.whenAwake(next)));
    }

    /** Ends the simulation, because such a failure would stop a real node. */
    private void fail(Throwable fatal) {
      loop.execute(() -> {
        throw new IllegalStateException(node.name() + " stops", fatal);
      });
    }

    private void received() {
      loop.call(() -> observer.received(SimulatedCommitter.this));
    }

    @Override
    public void told(Output output) {
      if (output instanceof Output.Delivered(long id, ChannelMessage message)
          && message.channel().equals(chain.channel())
          && message.content() instanceof Content.DataMessage(Content.Payload block)) {
        delivered.add(block.number(), block.block());
        received();
      } else if (output
              instanceof Output.OfBlocks(long id, ChannelId name, BlockEvent.Withdrawn fork)
          && name.equals(chain.channel())) {
        delivered.remove(fork.range());
      }
      super.told(output);
    }

    @Override
    public long maxFetchedBytes() {
      return host.heap().fetchedBlocks();
    }

    @Override
    public CompletionStage<Void> publish(long number, Bytes block) {
      if (!isForwarding()) {
        return CompletableFuture.completedStage(null);
      }
      CompletionStage<Void> published = super.publish(number, block);
      loop.emit(() -> at(Step.PUBLISHING));
      return published.thenRun(() -> observer.published(SimulatedCommitter.this, number));
    }

    @Override
    public CompletionStage<List<Content.Payload>> fetch(
        PeerAddress peer, Content.RemoteStateRequest range) {
      return super.fetch(peer, range)
          .thenApply(blocks -> {
            if (blocks.stream().noneMatch(block -> block.number() == range.first())) {
              observer.denied(SimulatedCommitter.this, range.first());
            }
            return blocks;
          });
    }

    @Override
    public Ledger open(JoinBlock start) {
      return disk;
    }

    @Override
    public boolean isOptional() {
      return true;
    }

    @Override
    public void subscribe(Follower follower) {
      delivered = new HandedBlocks();
      super.subscribe(follower);
      if (hasStarted) {
        count(CommitEvent.RECOVERED, 1);
        observer.changed(SimulatedCommitter.this);
      }
      hasStarted = true;
      follower
          .scope()
          .onClose(() -> loop.execute(() -> count(CommitEvent.REFUSED, isRefused() ? 1 : 0)));
    }

    private boolean isRefused() {
      return lifecycle.snapshot().failure().orElse(null) instanceof RefusedBlockException;
    }

    @Override
    public CompletionStage<Void> join(ChannelConfig config) {
      Committer committer = lifecycle.committer();
      CommitEvent event = committer.isMember() ? CommitEvent.RECONFIGURED : CommitEvent.ADMITTED;
      return config.equals(committer.config())
          ? super.join(config)
          : change(event, () -> super.join(config));
    }

    @Override
    public CompletionStage<Void> leave() {
      return lifecycle.snapshot().failure().isPresent()
          ? super.leave()
          : change(CommitEvent.LEFT, super::leave);
    }

    private CompletionStage<Void> change(
        CommitEvent event, Supplier<CompletionStage<Void>> command) {
      at(Step.BEFORE_RECONFIGURATION);
      return command
          .get()
          .thenRun(() -> {
            count(event, 1);
            at(Step.AFTER_RECONFIGURATION);
          });
    }

    @Override
    public void startsAt(ChannelId name, long height, BlockReader blocks) {}

    @Override
    public void skipped(ChannelId name, BlockRange blocks) {}

    @Override
    public void committing(ChannelId name, long number, Bytes block) {
      loop.call(() -> at(Step.BEFORE_COMMIT));
      loop.call(() -> {
        count(CommitEvent.SKIPPED, number == disk.height() ? 0 : 1);
        observer.committing(SimulatedCommitter.this, number);
        block(host.speed().commit(block), slowConsumers);
      });
    }

    @Override
    public void committed(BlockSummary block, Bytes hash, int bytes) {
      loop.call(() -> {
        count(CommitEvent.COMMITTED, 1);
        observer.committed(SimulatedCommitter.this, block.number());
        observer.changed(SimulatedCommitter.this);
      });
    }

    @Override
    public CompletionStage<Void> updateHeight(long height, Bytes lastHash) {
      reporting(height);
      return super.updateHeight(height, lastHash);
    }

    @Override
    public void ledgerGrew(long height, Bytes lastHash, long advertised) {
      reporting(height);
      super.ledgerGrew(height, lastHash, advertised);
    }

    private void reporting(long height) {
      loop.call(() -> at(Step.BEFORE_REPORT));
      loop.call(() -> observer.reported(SimulatedCommitter.this, height));
    }
  }
}
