// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.peer.delivery.Stall;
import dev.hearsay.peer.commit.Committer;
import dev.hearsay.testkit.commit.CommitObserver;
import dev.hearsay.testkit.commit.OrderedChain;
import dev.hearsay.testkit.commit.SimulatedCommitter;
import dev.hearsay.testkit.crypto.KeylessBlock;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Compares each node's ledger and configuration with the orderers' chain after every step of the
 * commit path. Besides observing the committers, an instance must also be added to the simulation
 * as a listener.
 */
@InternalApi
public final class CommitInvariants implements CommitObserver, SimulationListener {

  /** Stored blocks match the orderers' blocks, and the committer continues after the last one. */
  public static final String GAPLESS_PREFIX = "every ledger is a gapless prefix of the chain";

  /** The committer, the node and the ledger have the configuration of the last valid update. */
  public static final String RIGHT_CONFIGURATION = "the configuration matches the height";

  /** A node applies only the chain's valid configurations, and stores no unauthorized update. */
  public static final String PROVEN_CONFIGURATION = "only proven configurations take effect";

  /**
   * A ledger skips only to the operator's join block, and only if a source lacks its next block.
   */
  public static final String NO_SKIP = "only a join block moves a ledger past a gap";

  /** A node may store an old block with a damaged signature for a while, but never serves it. */
  public static final String VALID_HISTORY = "every served block has a valid signature";

  /** A join block from another chain is refused, and the ledger stays as it was. */
  public static final String MATCHING_JOIN_BLOCK =
      "a join block that contradicts the ledger is refused";

  /** A node never advertises a block that would be lost in a crash. */
  public static final String DURABLE_HEIGHT = "reported heights are durable";

  /** Listeners are told of consecutive blocks, even if a failed write makes the ledger go back. */
  public static final String CONSUMED_IN_ORDER =
      "between crashes, a consumer sees each block once and in order";

  /**
   * The blocks that were handed to a node's channels and are not stored yet fit their heap shares.
   */
  public static final String WITHIN_BUDGET = "the bytes that a node holds stay within its budget";

  /**
   * A published block becomes durable. After a crash or a failed write, {@link #COMPLETE_LEDGER}
   * applies instead.
   */
  public static final String PUBLISHED_IS_STORED = "a node stores every block that it published";

  /** A ledger waits neither for other channels nor, once it has the next block, for any peer. */
  public static final String KEEPS_GROWING = "a channel with a reachable source keeps growing";

  /** The goal that every member must reach after the last fault. See {@link #gapOf}. */
  public static final String COMPLETE_LEDGER = "every ledger reaches the end of the chain";

  /** The goal that a member's ledger has every old block, undamaged, after the last fault. */
  public static final String COMPLETE_HISTORY = "every ledger is backfilled to block 0";

  /**
   * The goal that a member with a complete ledger reports that it is ready. It may still wait for a
   * block that a lying majority of its peers claims, or for those before an adversary's signed
   * block.
   */
  public static final String READY = "every node that has caught up becomes ready";

  /** The interval between calls to {@link #checkProgress}. */
  public static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  private static final Duration UNTIL_FETCHED_IS_STORED = Duration.ofSeconds(3);
  private static final Duration UNTIL_PUBLISHED_IS_STORED = Duration.ofSeconds(20);

  /**
   * A channel may exceed a share by this many blocks, because their sizes are not known in advance.
   */
  private static final int EXTRA_BLOCKS = 3;

  private final OrderedChain chain;
  private final NodeSettings settings;
  private final ViolationReporter reporter;
  private final Map<String, History> histories = new HashMap<>();

  /** Measures how long a ledger has been waiting at one height. */
  private static final class Wait {
    private long height;
    private long checks;

    /** Records a check, and returns true once, when the wait reaches the limit. */
    boolean reaches(Duration limit, boolean isWaiting, long currentHeight) {
      checks = isWaiting && currentHeight == height ? checks + 1 : 0;
      height = currentHeight;
      return checks == limit.toMillis() / CHECK_INTERVAL.toMillis();
    }
  }

  /** The recorded history of one node. */
  private static final class History {
    /** The numbers of the blocks that were backfilled with a damaged signature. */
    private final Set<Long> damaged = new TreeSet<>();

    /** The blocks that a peer has told the running process it lacks. The orderers lack none. */
    private final Set<Long> denied = new TreeSet<>();

    private final Wait forFetched = new Wait();
    private final Wait forPublished = new Wait();
    private final Wait forSource = new Wait();

    /** The highest block that the node has published since its last crash or failed write. */
    private long published;

    /** The block that the consumer must see next. */
    private long nextConsumed;

    /** The block that listeners must be told of next, once it is appended. */
    private long nextAnnounced;

    private boolean hasExceededBudget;

    /** The number of the running process's join block. */
    private long joinBlock;

    /** The block at which the ledger was created, or to which it last skipped. */
    private long start;

    /** The height up to which the ledger has been checked. */
    private long checked = 1;

    /**
     * The latest configuration block that the running process has committed or used as its join
     * block.
     */
    private long configuration;

    /**
     * The configuration that the running node applied last, or null if it is not in the channel.
     */
    private @Nullable ChannelConfig applied;
  }

  /** Creates the invariants for the ledgers of one chain. */
  public CommitInvariants(OrderedChain chain, NodeSettings settings, ViolationReporter reporter) {
    this.settings = settings;
    this.chain = chain;
    this.reporter = reporter;
  }

  private History of(SimulatedNode node) {
    return histories.computeIfAbsent(node.name(), _ -> new History());
  }

  @Override
  public void opened(SimulatedCommitter at, long joinBlock) {
    History history = of(at.node());
    history.applied = null;
    history.configuration = joinBlock;
    history.joinBlock = joinBlock;
    history.denied.clear();
    history.published = 0;
    history.nextConsumed = at.disk().height();
    history.nextAnnounced = at.disk().height();
    changed(at);
  }

  @Override
  public void triedWrongJoinBlock(
      SimulatedCommitter at, boolean isRefused, boolean isDiskUnchanged) {
    if (!isRefused || !isDiskUnchanged) {
      String action = isRefused ? "changed its ledger for" : "accepted";
      report(MATCHING_JOIN_BLOCK, at.node(), action + " the join block of a re-created channel");
    }
  }

  @Override
  public void replaced(SimulatedCommitter at) {
    History fresh = new History();
    fresh.start = at.disk().first();
    fresh.checked = at.disk().height();
    histories.put(at.node().name(), fresh);
  }

  @Override
  public void backfilled(SimulatedCommitter at, long number) {
    Optional<Bytes> stored = at.disk().read(number);
    if (!withoutMetadata(stored).equals(withoutMetadata(chain.block(number)))) {
      report(GAPLESS_PREFIX, at.node(), "backfilled the wrong block " + number);
    } else if (number != 0 && isWrong(number, stored)) { // Nobody signs a genesis block.
      of(at.node()).damaged.add(number);
    }
  }

  private static Optional<Bytes> withoutMetadata(Optional<Bytes> block) {
    return block.map(bytes -> KeylessBlock.withMetadata(bytes, ""));
  }

  private boolean isWrong(long number, Optional<Bytes> block) {
    return block.isPresent() && !block.equals(chain.block(number));
  }

  @Override
  public void stepped(SimulatedNode node, Input input) {
    History history = of(node);
    for (long number : List.copyOf(history.damaged)) {
      if (isWrong(number, node.ledgerOf(chain.channel()).read(number))) {
        history.damaged.remove(number); // Report each block only once.
        report(VALID_HISTORY, node, "serves block " + number + " with a damaged signature");
      }
    }
    if (input instanceof Input.ConfigAccepted(long _, ChannelConfig config)
        && config.channel().equals(chain.channel())) {
      history.applied = config;
      if (!chain.configurations().containsValue(config)) {
        report(PROVEN_CONFIGURATION, node, "applied an invalid configuration " + config.sequence());
      }
    }
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    if (event instanceof GossipEvent.ChannelLeft(ChannelId left) && left.equals(chain.channel())) {
      of(node).applied = null;
    }
  }

  @Override
  public void committing(SimulatedCommitter at, long number) {
    History history = of(at.node());
    checkOrder(at, "consumes", number, history.nextConsumed);
    history.nextConsumed = number + 1;
    long height = at.disk().height();
    if (number > height && !history.denied.contains(height)) {
      report(
          NO_SKIP,
          at.node(),
          "skips to block %s, although no source said that it lacks block %s"
              .formatted(number, height));
    }
    if (number == chain.completeHeight()) {
      report(PROVEN_CONFIGURATION, at.node(), "commits the unauthorized update in block " + number);
    }
    history.configuration = Math.max(history.configuration, configurationAt(number));
    ChannelConfig expected = config(history.configuration);
    boolean isMember =
        expected.applicationOrgs().stream().anyMatch(each -> each.org().equals(at.node().org()));
    if (!Objects.equals(history.applied, isMember ? expected : null)) {
      report(
          RIGHT_CONFIGURATION,
          at.node(),
          "commits block %s before the node has applied configuration %s"
              .formatted(number, expected.sequence()));
    }
  }

  @Override
  public void committed(SimulatedCommitter at, long number) {
    History history = of(at.node());
    checkOrder(at, "announces", number, history.nextAnnounced);
    history.nextAnnounced = number + 1;
  }

  private void checkOrder(SimulatedCommitter at, String verb, long number, long expected) {
    boolean skipsToJoinBlock = number > expected && number == of(at.node()).joinBlock;
    if (number != expected && !skipsToJoinBlock) {
      report(
          CONSUMED_IN_ORDER,
          at.node(),
          "%s block %s instead of %s".formatted(verb, number, expected));
    }
  }

  @Override
  public void denied(SimulatedCommitter at, long number) {
    of(at.node()).denied.add(number);
  }

  @Override
  public void published(SimulatedCommitter at, long number) {
    History history = of(at.node());
    history.published = Math.max(history.published, number);
  }

  @Override
  public void received(SimulatedCommitter at) {
    HeapLimits heap = at.host().heap();
    checkBudget(at, "orderers", SimulatedCommitter::fetchedBytes, heap.fetchedBlocks());
    // Blocks that are being verified when a subscription fills up are still delivered.
    long inVerification =
        at.host().channels().size() * settings.channels().blocks().checks().maxBytes();
    checkBudget(
        at, "peers", SimulatedCommitter::deliveredBytes, heap.unreadBlocks() + inVerification);
  }

  private void checkBudget(
      SimulatedCommitter at, String source, ToLongFunction<SimulatedCommitter> bytes, long share) {
    List<SimulatedCommitter> channels = at.host().channels();
    long held = channels.stream().mapToLong(bytes).sum();
    long budget =
        share
            + EXTRA_BLOCKS
                * channels.stream().mapToLong(each -> each.chain().largestBlockBytes()).sum();
    History history = of(at.node());
    if (held > budget && !history.hasExceededBudget) {
      history.hasExceededBudget = true;
      report(
          WITHIN_BUDGET,
          at.node(),
          "holds %s bytes from %s, but may hold %s".formatted(held, source, budget));
    }
  }

  /**
   * Checks that a ledger is not waiting without a reason.
   *
   * @param hasSource whether nothing obstructs the path from the orderers to this node
   * @param recovery how long the node may take to find that path
   */
  public void checkProgress(SimulatedCommitter at, boolean hasSource, Duration recovery) {
    History history = of(at.node());
    if (at.hasFailed()) {
      history.published = 0;
    }
    long durable = at.disk().durableHeight();
    if (history.forPublished.reaches(
        UNTIL_PUBLISHED_IS_STORED, at.canStore() && durable <= history.published, durable)) {
      report(
          PUBLISHED_IS_STORED,
          at.node(),
          "published block %s, but stays at height %s".formatted(history.published, durable));
    }
    long height = at.disk().height();
    boolean canGrow = at.canStore() && height < chain.completeHeight();
    if (history.forFetched.reaches(
        UNTIL_FETCHED_IS_STORED, canGrow && at.hasFetchedNext(), height)) {
      report(KEEPS_GROWING, at.node(), "has fetched block " + height + ", but does not store it");
    }
    if (history.forSource.reaches(recovery, canGrow && hasSource, height)) {
      report(KEEPS_GROWING, at.node(), "stays at height " + height);
    }
  }

  @Override
  public void changed(SimulatedCommitter at) {
    Committer committer = at.committer().orElseThrow();
    checkBlocks(at);
    long height = at.disk().height();
    if (committer.position().height() != height) {
      report(
          GAPLESS_PREFIX,
          at.node(),
          "continues with block %s at height %s".formatted(committer.position().height(), height));
    }
    History history = of(at.node());
    long stored = configurationAt(height - 1);
    history.configuration = Math.max(history.configuration, stored);
    if (!at.disk().configuration().equals(chain.block(stored))) {
      report(
          RIGHT_CONFIGURATION,
          at.node(),
          "has not stored block " + stored + " as its configuration");
    }
    if (!committer.config().equals(config(history.configuration))) {
      report(
          RIGHT_CONFIGURATION,
          at.node(),
          "has configuration %s at height %s instead of the configuration in block %s"
              .formatted(committer.config().sequence(), height, history.configuration));
    }
  }

  /**
   * Checks the newly stored blocks. Blocks that were lost in a crash are checked again when they
   * are stored again.
   */
  private void checkBlocks(SimulatedCommitter at) {
    History history = of(at.node());
    long height = at.disk().height();
    long first = at.disk().first();
    long unchecked = Math.min(history.checked, height - 1);
    if (first > history.start && first != history.joinBlock) {
      report(NO_SKIP, at.node(), "skipped to block " + first);
    }
    history.start = Math.max(history.start, first);
    for (long number = Math.max(first, unchecked); number < height; number++) {
      if (isWrong(number, at.disk().read(number))) {
        report(GAPLESS_PREFIX, at.node(), "stored the wrong block " + number);
      }
    }
    history.checked = height;
  }

  @Override
  public void reported(SimulatedCommitter at, long height) {
    if (height > at.disk().durableHeight()) {
      report(
          DURABLE_HEIGHT,
          at.node(),
          "reports height %s, but a crash leaves %s".formatted(height, at.disk().durableHeight()));
    }
  }

  /**
   * Returns a description of what a ledger is missing, or empty if the ledger is complete. A ledger
   * does not have to be complete if the node's organization was removed.
   */
  public Optional<Liveness.Gap> gapOf(SimulatedCommitter at) {
    if (!chain.hasMember(at.node().org())) {
      return Optional.empty();
    }
    long height = at.disk().durableHeight();
    long end = chain.completeHeight();
    if (height < end) {
      return gap(COMPLETE_LEDGER, at, "has height %s, not %s".formatted(height, end));
    }
    if (end <= chain.newest()) {
      return Optional.empty(); // A channel that has stopped at a rejected block is not backfilled.
    }
    long first = at.committer().map(open -> open.verified().first()).orElse(at.disk().first());
    if (first != 0) {
      return gap(COMPLETE_HISTORY, at, "starts at block " + first);
    }
    return of(at.node()).damaged.stream()
        .filter(number -> isWrong(number, at.disk().read(number)))
        .findFirst()
        .flatMap(number -> gap(COMPLETE_HISTORY, at, "has not replaced damaged block " + number))
        .or(() -> readinessGap(at));
  }

  private Optional<Liveness.Gap> readinessGap(SimulatedCommitter at) {
    boolean lacksProvenBlock =
        at.node().isRunning()
            && at.node().view().channels().stream()
                .anyMatch(view -> BlockNumbers.isBelow(view.ledgerHeight(), view.provenHeight()));
    List<String> missingBlocks =
        at.stalls().stream()
            .filter(stall -> stall.cause() == Stall.Cause.BLOCK_MISSING)
            .map(Stall::describe)
            .toList();
    return at.readinessProblems().stream()
        .filter(problem -> !lacksProvenBlock && !missingBlocks.contains(problem))
        .findFirst()
        .flatMap(problem -> gap(READY, at, "is not ready: " + problem));
  }

  private Optional<Liveness.Gap> gap(String goal, SimulatedCommitter at, String detail) {
    return Optional.of(new Liveness.Gap(goal, at.node().name(), inChannel(detail)));
  }

  /** Returns the number of the configuration block that is in effect after the given block. */
  private long configurationAt(long number) {
    return chain.configurations().floorEntry(number).getKey();
  }

  private ChannelConfig config(long number) {
    return chain.configurations().floorEntry(number).getValue();
  }

  private void report(String rule, SimulatedNode node, String detail) {
    reporter.report(rule, node.name() + " " + inChannel(detail), node.name());
  }

  private String inChannel(String detail) {
    return "%s (channel '%s')".formatted(detail, chain.channel());
  }
}
