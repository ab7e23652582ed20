// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.application.commit.Committer;
import dev.hearsay.application.node.Input;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.testkit.commit.CommitObserver;
import dev.hearsay.testkit.commit.OrderedChain;
import dev.hearsay.testkit.commit.SimulatedCommitter;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compares each node's ledger and configuration with the orderers' chain after every step of the
 * commit path. Besides observing the committers, an instance must also be added to the simulation
 * as a listener.
 */
@InternalApi
public final class CommitInvariants implements CommitObserver, SimulationListener {

  /**
   * Stored blocks match the orderers' blocks byte for byte, and every gap was reported as skipped.
   */
  public static final Invariant GAPLESS_PREFIX =
      () -> "every ledger is a gapless prefix of the chain";

  /** The committer, the node and the ledger have the configuration of the last valid update. */
  public static final Invariant RIGHT_CONFIGURATION = () -> "the configuration matches the height";

  /**
   * No node applies an invalid or unauthorized update, and no ledger stores an unauthorized update.
   */
  public static final Invariant NO_REFUSED_UPDATE = () -> "a refused update never takes effect";

  /** A node never advertises a block that would be lost in a crash. */
  public static final Invariant DURABLE_HEIGHT = () -> "reported heights are durable";

  /** The goal that every member must reach after the last fault. See {@link #gapOf}. */
  public static final String COMPLETE_LEDGER = "every ledger reaches the end of the chain";

  /** The goal that a member's ledger starts at block 0 after the last fault. */
  public static final String COMPLETE_HISTORY = "every ledger is backfilled to block 0";

  private final OrderedChain chain;
  private final ViolationReporter reporter;
  private final Map<String, History> histories = new HashMap<>();

  /** The recorded history of one node. */
  private static final class History {
    /** The blocks that the running process was told to skip. */
    private final BitSet skipped = new BitSet();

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

    /**
     * Whether the ledger is missing a configuration block that it needs to validate later blocks.
     */
    private boolean lacksConfiguration;
  }

  /** Creates the invariants for the ledgers of one chain. */
  public CommitInvariants(OrderedChain chain, ViolationReporter reporter) {
    this.chain = chain;
    this.reporter = reporter;
  }

  private History of(SimulatedNode node) {
    return histories.computeIfAbsent(node.name(), ignored -> new History());
  }

  @Override
  public void opened(SimulatedCommitter at, long joinBlock) {
    History history = of(at.node());
    history.applied = null;
    history.configuration = joinBlock;
    changed(at);
    history.skipped.clear();
  }

  @Override
  public void replaced(SimulatedCommitter at) {
    History fresh = new History();
    fresh.checked = at.disk().height();
    histories.put(at.node().name(), fresh);
  }

  @Override
  public void backfilled(SimulatedCommitter at, long number) {
    if (!at.disk().read(number).equals(chain.block(number))) {
      report(GAPLESS_PREFIX, at.node(), "backfilled the wrong block " + number);
    }
  }

  @Override
  public void skipReported(SimulatedCommitter at, long from, long to) {
    of(at.node()).skipped.set((int) from, (int) Math.min(to, chain.newest() + 1));
  }

  @Override
  public void stepped(SimulatedNode node, Input input) {
    if (input instanceof Input.ConfigAccepted(long ignored, ChannelConfig config)
        && config.channel().equals(chain.channel())) {
      of(node).applied = config;
      if (!of(node).lacksConfiguration && !chain.configurations().containsValue(config)) {
        report(NO_REFUSED_UPDATE, node, "applied an invalid configuration " + config.sequence());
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
    if (number >= at.disk().height()) {
      history.lacksConfiguration |=
          !chain.configurations().subMap(at.disk().height(), number).isEmpty();
    }
    if (history.lacksConfiguration) {
      return;
    }
    if (number == chain.completeHeight()) {
      report(NO_REFUSED_UPDATE, at.node(), "commits the unauthorized update in block " + number);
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
    if (history.lacksConfiguration) {
      return;
    }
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
    for (long number = history.checked; number < at.disk().height(); number++) {
      Optional<Bytes> stored = at.disk().read(number);
      if (stored.isEmpty() && !history.skipped.get((int) number)) {
        report(
            GAPLESS_PREFIX,
            at.node(),
            "is missing block " + number + " and did not report skipping it");
      } else if (stored.isPresent() && !stored.equals(chain.block(number))) {
        report(GAPLESS_PREFIX, at.node(), "stored the wrong block " + number);
      }
    }
    history.checked = at.disk().durableHeight();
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
   * does not have to be complete if the node's organization was removed. If the node skipped a
   * configuration block, the ledger does not have to reach the end of the chain, but the node must
   * apply that configuration once it has backfilled it.
   */
  public Optional<Liveness.Gap> gapOf(SimulatedCommitter at) {
    if (!chain.hasMember(at.node().org())) {
      return Optional.empty();
    }
    long height = at.disk().durableHeight();
    long end = chain.completeHeight();
    if (height < end && !of(at.node()).lacksConfiguration) {
      return gap(COMPLETE_LEDGER, at, "has height %s, not %s".formatted(height, end));
    }
    if (end <= chain.newest()) {
      return Optional.empty(); // A channel that has stopped at a rejected block is not backfilled.
    }
    if (at.disk().first() != 0) {
      return gap(COMPLETE_HISTORY, at, "starts at block " + at.disk().first());
    }
    ChannelConfig expected = config(height - 1);
    return at.committer()
        .filter(committer -> committer.config().sequence() < expected.sequence())
        .flatMap(committer ->
            gap(COMPLETE_HISTORY, at, "has not applied configuration " + expected.sequence()));
  }

  private static Optional<Liveness.Gap> gap(String goal, SimulatedCommitter at, String detail) {
    return Optional.of(new Liveness.Gap(goal, at.node().name(), detail));
  }

  /** Returns the number of the configuration block that is in effect after the given block. */
  private long configurationAt(long number) {
    return chain.configurations().floorEntry(number).getKey();
  }

  private ChannelConfig config(long number) {
    return chain.configurations().floorEntry(number).getValue();
  }

  private void report(Invariant invariant, SimulatedNode node, String detail) {
    reporter.report(invariant, node.name() + " " + detail, node.name());
  }
}
