// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.service.GapPolicy;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.testkit.crypto.KeylessBlock;
import dev.hearsay.testkit.invariant.CommitInvariants;
import dev.hearsay.testkit.invariant.ViolationReporter;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holds one followed channel to the rules that {@link CommitInvariants} has for a ledger, after
 * every step of its node. Both compare their nodes with the chain, and thus with each other.
 */
public final class FollowedInvariants implements SimulationListener {

  /** Blocks reach the consumer from the store, so that a crash loses no consumed block. */
  public static final String STORED_FIRST = "a consumer gets only durable blocks";

  /** No signature covers the validity flags. */
  public static final String NO_FLAGS = "a consumer gets the chain's blocks, without their flags";

  private final OrderedChain chain;
  private final FollowedMember member;
  private final ViolationReporter reporter;
  private GapPolicy gaps = GapPolicy.waitForEveryBlock();
  private long joinBlock;

  /** The block that the consumer must get next, or 0 until the channel is followed. */
  private long next;

  /** The height up to which the store has been checked. */
  private long checked = 1;

  private @Nullable ChannelConfig applied;

  FollowedInvariants(OrderedChain chain, FollowedMember member, ViolationReporter reporter) {
    this.chain = chain;
    this.member = member;
    this.reporter = reporter;
    member.observer = this::consumed;
  }

  /** Returns the policy that skips, and whose reports count as consumed. */
  GapPolicy skipping() {
    return GapPolicy.skip(this::skipped);
  }

  /** Follows the channel in a new process, whose consumer continues at the durable position. */
  void follow(long join, GapPolicy policy) {
    long position = member.store.position();
    if (next != 0 && position > next) {
      report(
          CommitInvariants.CONSUMED_IN_ORDER,
          "has saved position %s before block %s",
          position,
          next);
    }
    joinBlock = join;
    gaps = policy;
    next = Math.max(position, policy.first());
    applied = null;
    OrderedChain.Join block = chain.joinBlock(join);
    member.follow(block.config().withBlock(block.block()), policy);
  }

  private void consumed(long number, Bytes block) {
    advance(number, number + 1);
    if (member.store.read(number).isEmpty()) {
      report(STORED_FIRST, "consumes block %s, which a crash would lose", number);
    }
    checkBlocks();
    if (!chain
        .block(number)
        .map(it -> KeylessBlock.withMetadata(it, ""))
        .equals(Optional.of(block))) {
      report(NO_FLAGS, "consumes another form of block %s", number);
    }
  }

  private void skipped(BlockRange range) {
    advance(range.from(), range.to());
  }

  private void advance(long from, long to) {
    if (from != next) {
      report(CommitInvariants.CONSUMED_IN_ORDER, "consumes block %s instead of %s", from, next);
    }
    next = to;
  }

  @Override
  public void stepped(SimulatedNode node, Input input) {
    if (!node.equals(member.node) || next == 0) {
      return;
    }
    checkBlocks();
    long height = member.store.height();
    if (input instanceof Input.ConfigAccepted(long _, ChannelConfig config)
        && config.channel().equals(chain.channel())) {
      applied = config;
      if (!chain.configurations().containsValue(config)) {
        report(CommitInvariants.PROVEN_CONFIGURATION, "applied an invalid configuration");
      }
    } else if (input instanceof Input.Commanded(long _, Command.UpdateLedgerHeight update)
        && update.height() > height) {
      report(CommitInvariants.DURABLE_HEIGHT, "reports height %s at %s", update.height(), height);
    }
    long needed = chain.joinBlock(Math.min(chain.newest(), height - 1)).config().sequence();
    if (applied != null && applied.sequence() < needed) {
      report(
          CommitInvariants.RIGHT_CONFIGURATION,
          "has configuration %s at height %s",
          applied.sequence(),
          height);
    }
  }

  private void checkBlocks() {
    for (; checked < member.store.height(); checked++) {
      Optional<Bytes> stored = member.store.read(checked);
      if (stored.isPresent() && !stored.equals(chain.block(checked))) {
        report(CommitInvariants.GAPLESS_PREFIX, "stored the wrong block %s", checked);
      } else if (stored.isPresent() && checked >= chain.completeHeight()) {
        report(CommitInvariants.PROVEN_CONFIGURATION, "stored the unauthorized block %s", checked);
      } else if (stored.isEmpty() && checked >= joinBlock && !mayLack(checked)) {
        report(CommitInvariants.NO_SKIP, "skipped block %s", checked);
      }
    }
  }

  /** The join block's configuration is in effect even if the store lacks that block. */
  private boolean mayLack(long number) {
    return number == joinBlock
        || (Long.compareUnsigned(number, gaps.requiredFrom()) < 0
            && !chain.configurations().containsKey(number));
  }

  /** Returns the block that the consumer must get next. */
  long next() {
    return next;
  }

  /** Returns whether the store and the consumer have reached the end of the chain. */
  boolean isComplete() {
    return member.store.height() == chain.completeHeight() && next >= chain.completeHeight();
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
  private void report(String rule, String detail, Object... values) {
    String name = member.node.name();
    reporter.report(rule, name + " " + detail.formatted(values), name);
  }
}
