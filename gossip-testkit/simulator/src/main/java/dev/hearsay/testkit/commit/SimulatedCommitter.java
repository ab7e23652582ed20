// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import dev.hearsay.application.commit.CommitPorts;
import dev.hearsay.application.commit.Committer;
import dev.hearsay.application.commit.Committer.ChannelChange;
import dev.hearsay.application.commit.Committer.ValidatedBlock;
import dev.hearsay.application.commit.LedgerWriteException;
import dev.hearsay.application.ledger.CommitGroup;
import dev.hearsay.application.ledger.RefusedBlockException;
import dev.hearsay.application.ledger.ReorderBuffer;
import dev.hearsay.application.ledger.ReorderBuffer.Item;
import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Interest;
import dev.hearsay.application.node.Load;
import dev.hearsay.application.node.Output;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.block.BlockEvent;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.crypto.KeylessBlockFormat;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Drives the production {@link Committer} for one channel of one node in virtual time. Wherever
 * {@code LedgerFollower}, {@code CommitterSink} and {@code ChannelManager} would block a thread,
 * this class schedules the next step instead. The node can therefore run, or crash, between any two
 * steps.
 *
 * <p>An instance represents the machine rather than the process, so the instance's disk and join
 * block survive restarts. This class is not thread-safe.
 */
public final class SimulatedCommitter {

  private static final Duration RETRY = Duration.ofSeconds(2);
  private static final int MAX_STEP_MICROS = 2_000;
  private static final int MAX_FORCE_MICROS = 30_000;

  /**
   * The first subscription ID, chosen to avoid collisions with the subscription IDs of other
   * channels.
   */
  private static final long FIRST_SUBSCRIPTION = 1_000;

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
    AFTER_BACKFILL
  }

  private record Breakpoint(Step step, Runnable action) {}

  private final Simulation simulation;
  private final SimulatedNode node;
  private final OrderedChain chain;
  private final ChannelId channel;
  private final boolean isPublisher;
  private final CommitObserver observer;
  private final SimulatedDisk disk;
  private final SimulatedOrderers orderers;
  private final Randomness randomness;
  private final List<Breakpoint> breakpoints = new ArrayList<>();
  private final Map<CommitEvent, Long> counts = new EnumMap<>(CommitEvent.class);
  private OrderedChain.Join joinBlock;
  private long subscriptions = FIRST_SUBSCRIPTION;
  private @Nullable Committer committer;
  private @Nullable Follower follower;

  /**
   * Creates a committer for a node that has not started yet.
   *
   * @param isPublisher whether the node fetches blocks from the orderers and gossips them
   */
  public SimulatedCommitter(
      Simulation simulation,
      SimulatedNode node,
      OrderedChain chain,
      boolean isPublisher,
      CommitObserver observer) {
    this.simulation = simulation;
    this.node = node;
    this.chain = chain;
    this.channel = chain.channel();
    this.isPublisher = isPublisher;
    this.observer = observer;
    this.joinBlock = chain.joinBlock(0);
    this.disk = new SimulatedDisk(joinBlock.block());
    this.orderers = new SimulatedOrderers(simulation, chain, node.org());
    this.randomness = simulation.randomness("commits of " + node.name());
    disk.onPrepend(this::backfilled);
  }

  private void backfilled(long number) {
    count(CommitEvent.BACKFILLED, 1);
    observer.backfilled(this, number);
    Follower current = follower;
    if (current != null) {
      current.after(Duration.ZERO, () -> current.at(Step.AFTER_BACKFILL, () -> {}));
    }
  }

  // ---- the process, as in ChannelManager

  /** Opens the ledger for a node that has just started, and joins the channel. */
  public void start() {
    if (joinBlock.number() >= disk.height()) {
      count(CommitEvent.JOINED_AHEAD, 1);
    }
    CommitPorts ports = new CommitPorts(node.crypto(), new KeylessBlockFormat(), start -> disk);
    Committer opened = Committer.open(joinBlock, ports, warning -> count(CommitEvent.WARNED, 1));
    committer = opened;
    observer.opened(this, joinBlock.number());
    join(opened);
  }

  private void join(Committer open) {
    open.attach(node.crypto(), List.of());
    Follower next = new Follower(open);
    follower = next;
    next.join();
  }

  /** Makes the node leave the channel until the disk has free space again. */
  private void stall(Committer stalled) {
    node.command(new Command.LeaveChannel(channel));
    resumeLater(stalled);
  }

  private void resumeLater(Committer stalled) {
    simulation.plan(RETRY, () -> resume(stalled));
  }

  private void resume(Committer stalled) {
    if (!stalled.equals(committer) || !node.isRunning()) {
      return;
    }
    try {
      stalled.recover();
    } catch (LedgerWriteException notYet) {
      resumeLater(stalled);
      return;
    }
    count(CommitEvent.RECOVERED, 1);
    observer.changed(this);
    join(stalled);
  }

  /** Handles the exit of the node's process. */
  public void stopped() {
    if (follower != null) {
      follower.history.stop();
    }
    committer = null;
    follower = null;
    count(CommitEvent.LOST_IN_CRASH, disk.loseUnforced());
    count(CommitEvent.BACKFILL_LOST, disk.loseUnforcedBackfill());
  }

  /** Handles an output from the node. */
  public void told(Output output) {
    if (follower != null) {
      follower.accept(output);
    }
  }

  /** Signals that the orderers have new blocks. */
  public void ordered() {
    orderers.update();
    Follower current = follower;
    if (current != null) {
      current.after(Duration.ZERO, current::fetch);
    }
  }

  // ---- faults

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

  // ---- observation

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
    return Optional.ofNullable(committer);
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

  /** One subscription to the node's blocks, as in {@code LedgerFollower}. */
  private final class Follower implements SimulatedHistory.CommitPath {
    private final Committer target;
    private final long subscription = subscriptions++;
    private final ReorderBuffer buffer;
    private final CommitGroup group = new CommitGroup();

    /**
     * Pending changes to the buffer. Their number is bounded by the node's limit on unread blocks.
     */
    private final Queue<Runnable> inbox = new ArrayDeque<>();

    private final Map<Long, Consumer<Reply>> awaited = new HashMap<>();
    private final SimulatedHistory history;
    private boolean isBusy = true;
    private boolean mustAdopt;
    private boolean hasJoined;
    private boolean isFetching;
    private int deliveriesInGroup;

    Follower(Committer target) {
      this.target = target;
      this.buffer = new ReorderBuffer(height());
      this.history =
          new SimulatedHistory(node, target, isPublisher, this, orderers::newClient, randomness);
    }

    void join() {
      Interest blocks = new Interest(List.of(Content.DataMessage.class), channel);
      node.command(new Command.Subscribe(subscription, blocks));
      node.serveBlocks(channel, target::read);
      if (target.isMember()) {
        execute(
            new Command.JoinChannel(target.config()), () -> execute(heightReport(), this::joined));
      } else {
        after(Duration.ZERO, this::joined);
      }
    }

    private void joined() {
      hasJoined = true;
      isBusy = false;
      wake();
      fetch();
      history.start();
    }

    // ---- receiving

    /**
     * Handles an output from the node. This method is called while the node is handling an input,
     * so it defers all work.
     */
    void accept(Output output) {
      switch (output) {
        case Output.Replied(long ticket, Reply reply) ->
            after(Duration.ZERO, () -> replied(ticket, reply));
        case Output.Delivered(long id, ChannelMessage message) when id == subscription ->
            receive(message);
        case Output.OfBlocks(long id, var ignored, var event) when id == subscription ->
            receive(event);
        default -> {}
      }
    }

    private void receive(ChannelMessage message) {
      Content.Payload payload = ((Content.DataMessage) message.content()).payload();
      Command read =
          new Command.SubscriberRead(
              subscription, new Load(1, message.signed().weight()), Load.NONE);
      Item item = new Item(payload.number(), payload.block(), () -> node.command(read));
      receive(item.number(), () -> buffer.put(item));
    }

    private void receive(BlockEvent.OfRange event) {
      switch (event) {
        case BlockEvent.GivenUp(BlockRange(long from, long to)) -> {
          observer.skipReported(SimulatedCommitter.this, from, to);
          receive(from, () -> buffer.giveUp(from, to));
        }
        case BlockEvent.Withdrawn(BlockRange(long from, long to)) ->
            receive(from, () -> buffer.withdraw(from, to));
      }
    }

    private void receive(long number, Runnable change) {
      inbox.add(() -> {
        group.delivered(number, height());
        change.run();
      });
      wake();
    }

    private void wake() {
      if (!isBusy && !inbox.isEmpty()) {
        isBusy = true;
        deliveriesInGroup = 0;
        after(upTo(MAX_STEP_MICROS), this::next);
      }
    }

    // ---- committing

    private void next() {
      if (mustAdopt) {
        adopt();
        return;
      }
      Optional<Item> item = buffer.poll();
      while (item.isEmpty() && !inbox.isEmpty() && deliveriesInGroup < CommitGroup.MAX_DELIVERIES) {
        deliveriesInGroup++;
        inbox.remove().run();
        item = buffer.poll();
      }
      item.ifPresentOrElse(this::validate, () -> after(upTo(MAX_FORCE_MICROS), this::finish));
    }

    /** Validates a block and applies its channel change, as {@code CommitterSink} does. */
    private void validate(Item item) {
      ValidatedBlock block = target.validate(item.number(), item.block());
      Runnable commit = () -> at(Step.BEFORE_COMMIT, () -> commit(item, block));
      switch (block.change()) {
        case ChannelChange.None() -> commit.run();
        case ChannelChange.Reconfigure(ChannelConfig config) ->
            at(Step.BEFORE_RECONFIGURATION, () -> reconfigure(config, block, commit));
        case ChannelChange.Leave() ->
            request(
                new Command.LeaveChannel(channel),
                reply -> {
                  requireDone(reply);
                  count(CommitEvent.LEFT, 1);
                  at(Step.AFTER_RECONFIGURATION, commit);
                });
      }
    }

    private void reconfigure(ChannelConfig config, ValidatedBlock block, Runnable commit) {
      request(
          new Command.JoinChannel(config),
          reply -> {
            if (reply instanceof Reply.UnusableConfig unusable) {
              throw target.refusal(block, unusable.detail());
            }
            count(target.isMember() ? CommitEvent.RECONFIGURED : CommitEvent.ADMITTED, 1);
            at(Step.AFTER_RECONFIGURATION, commit);
          });
    }

    private void commit(Item item, ValidatedBlock block) {
      count(CommitEvent.SKIPPED, item.number() == height() ? 0 : 1);
      observer.committing(SimulatedCommitter.this, item.number());
      target.commit(block);
      group.appended(item.done());
      count(CommitEvent.COMMITTED, 1);
      observer.changed(SimulatedCommitter.this);
      fetch();
      after(upTo(MAX_STEP_MICROS), this::next);
    }

    private void finish() {
      if (disk.durableHeight() == disk.height()) {
        force(this::idle);
      } else {
        at(Step.BEFORE_FORCE, () -> force(this::idle));
      }
    }

    private void force(Runnable then) {
      if (group.finish(target::force)) {
        at(
            Step.BEFORE_REPORT,
            () -> {
              node.command(heightReport());
              then.run();
            });
      } else {
        then.run();
      }
    }

    private void idle() {
      isBusy = false;
      wake();
    }

    private Command heightReport() {
      observer.reported(SimulatedCommitter.this, height());
      return new Command.UpdateLedgerHeight(channel, height(), target.position().lastHash());
    }

    private long height() {
      return target.position().height();
    }

    private void end() {
      history.stop();
      follower = null;
      node.command(new Command.Unsubscribe(subscription));
    }

    // ---- blocks from outside gossip, as in HistoryThread

    @Override
    public void add(long number, Bytes block) {
      inbox.add(() -> buffer.put(new Item(number, block, () -> {})));
      wake();
    }

    @Override
    public void adoptMissedConfigurations() {
      mustAdopt = true;
      inbox.add(() -> {});
      wake();
    }

    private void adopt() {
      mustAdopt = false;
      switch (target.adoptMissedConfigurations()) {
        case ChannelChange.None() -> next();
        case ChannelChange.Reconfigure(ChannelConfig config) -> {
          count(CommitEvent.ADOPTED, 1);
          execute(new Command.JoinChannel(config), this::next);
        }
        case ChannelChange.Leave() -> execute(new Command.LeaveChannel(channel), this::next);
      }
    }

    // ---- fetching from the orderers, as in BlockHandler

    void fetch() {
      long number = height();
      if (isPublisher && hasJoined && !isFetching && target.isMember()) {
        chain.block(number).ifPresent(block -> publish(number, block));
      }
    }

    private void publish(long number, Bytes block) {
      isFetching = true;
      if (node.crypto().verifyBlock(channel, number, block) instanceof BlockVerdict.Refused) {
        fetchLater();
        return;
      }
      Content data = new Content.DataMessage(new Content.Payload(number, block, List.of()));
      GossipMessage message = new GossipMessage(0, channel, Tag.CHAN_AND_ORG, data);
      Envelope envelope = Envelope.unsigned(simulation.codec().encode(message));
      request(
          new Command.Gossip(new SignedMessage(envelope, message), node.crypto().linkOf(block)),
          reply -> {
            if (reply instanceof Reply.Done) {
              inbox.add(() -> enterPublished(number, block));
              wake();
            } else {
              fetchLater();
            }
          });
    }

    /**
     * Buffers a block that this node published. The buffer drops the block if it was skipped or has
     * already arrived from a peer.
     */
    private void enterPublished(long number, Bytes block) {
      isFetching = false;
      buffer.put(new Item(number, block, () -> after(RETRY, this::fetch)));
    }

    private void fetchLater() {
      after(
          RETRY,
          () -> {
            isFetching = false;
            fetch();
          });
    }

    // ---- waiting

    private void execute(Command command, Runnable then) {
      request(
          command,
          reply -> {
            requireDone(reply);
            then.run();
          });
    }

    /** Throws on any reply other than success, because such a reply would stop a real node. */
    private void requireDone(Reply reply) {
      if (!(reply instanceof Reply.Done)) {
        throw new IllegalStateException(node.name() + " stops because of " + reply);
      }
    }

    @Override
    public void request(Command command, Consumer<Reply> then) {
      awaited.put(node.command(command), then);
    }

    private void replied(long ticket, Reply reply) {
      Consumer<Reply> then = awaited.remove(ticket);
      if (then != null) {
        then.accept(reply);
      }
    }

    /**
     * Runs any breakpoints at this step, and then continues the commit unless one of them killed
     * the node.
     */
    private void at(Step step, Runnable then) {
      for (Breakpoint breakpoint : List.copyOf(breakpoints)) {
        if (breakpoint.step() == step && isCurrent()) {
          breakpoints.remove(breakpoint);
          breakpoint.action().run();
        }
      }
      if (isCurrent()) {
        then.run();
      }
    }

    @Override
    public void after(Duration delay, Runnable action) {
      simulation.plan(delay, () -> run(action));
    }

    private void run(Runnable action) {
      if (!isCurrent()) {
        return;
      }
      try {
        action.run();
      } catch (RefusedBlockException refused) {
        count(CommitEvent.REFUSED, 1);
        run(() -> force(this::end));
      } catch (LedgerWriteException full) {
        end();
        stall(target);
      }
    }

    private boolean isCurrent() {
      return equals(follower) && node.isRunning();
    }

    private Duration upTo(int micros) {
      return Duration.ofNanos(1_000L * randomness.nextInt(micros));
    }
  }
}
