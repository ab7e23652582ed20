// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.accept;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.block.BlockEvent;
import dev.hearsay.domain.block.BlockPeers;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.BlockReports;
import dev.hearsay.domain.block.state.BlockContext;
import dev.hearsay.domain.block.state.BlockStore;
import dev.hearsay.domain.block.state.DeliveredBlocks;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Keeps the three records of a channel's accepted blocks consistent: their numbers ({@link
 * DeliveredBlocks}), their hashes ({@link HashChain}), and the recent blocks themselves ({@link
 * BlockStore}). It tells the listener when blocks are skipped or withdrawn.
 *
 * <p>Owned by {@link ChannelBlocks}. Block numbers and heights are unsigned.
 */
final class AcceptedBlocks {

  private static final String FORKED = "do not extend the preceding block, which arrived later";

  private final DeliveredBlocks delivered;
  private final DeliveredBlocks received;
  private final HashChain chain;
  private final BlockStore store;
  private final BlockPeers peers;
  private final Duration lifetime;
  private final BlockReports reports;
  private final BiConsumer<BlockEvent, Now> listener;

  /** The time when the highest delivered block arrived. */
  private long highestNanos;

  /** The number after the highest block that this node has published. */
  private long publishedHeight;

  AcceptedBlocks(BlockContext context, BiConsumer<BlockEvent, Now> listener) {
    this.delivered = context.delivered();
    this.received = context.gate().received();
    this.chain = new HashChain(delivered);
    this.store = context.store();
    this.peers = context.peers();
    this.lifetime = context.settings().store().ttl();
    this.reports = context.reports();
    this.listener = listener;
  }

  /** Returns why a block does not belong to the chain, if it does not. */
  Optional<String> problemWith(long number, BlockLink link) {
    return chain.problemWith(number, link);
  }

  /**
   * Marks a new or skipped block as delivered, and offers it to other peers. It must be trusted.
   */
  void add(long number, Envelope envelope, BlockLink link, Now now) {
    if (!delivered.isPast(number)) {
      if (chain.displacesNext(number, link)) {
        withdrawFrom(number + 1, FORKED, now);
      }
      highestNanos = isBelow(number, delivered.proven()) ? highestNanos : now.elapsedNanos();
      long from = delivered.height();
      reportSkipped(from, delivered.add(number), now);
      chain.add(number, link);
    }
    offer(number, envelope, link, now);
  }

  /** Offers a block to other peers that was delivered or skipped, or is in the ledger. */
  void offer(long number, Envelope envelope, BlockLink link, Now now) {
    chain.remember(number, link);
    if (!received.isPast(number)) {
      var _ = received.add(number);
    }
    store.add(number, envelope, now);
  }

  /** Records that the application has published a block, which therefore never expires. */
  void published(long number) {
    publishedHeight = higher(publishedHeight, number + 1);
  }

  /** Treats all blocks below the ledger's height as delivered. */
  void ledgerHeight(long height, Bytes lastHash, Now now) {
    if (chain.contradictsLedger(height, lastHash)) {
      withdrawFrom(height, FORKED, now);
    }
    delivered.ledgerHolds(height);
    received.ledgerHolds(height);
    chain.ledgerEndsWith(height, lastHash);
    if (delivered.required().hasLedger()) {
      store.ledgerHolds(height);
    }
  }

  /** Stops waiting for the missing blocks below a number. */
  void skipBelow(long bound, Now now) {
    long from = delivered.height();
    reportSkipped(from, delivered.skipBelow(bound), now);
  }

  private void reportSkipped(long from, long count, Now now) {
    if (count != 0) {
      long below = delivered.floor();
      reports.skipped(below, count);
      listener.accept(new BlockEvent.Skipped(new BlockRange(from, below)), now);
    }
  }

  /**
   * Removes expired blocks from the store. Also withdraws the highest blocks if they have expired
   * and no ledger has reached them. An orderer can sign a block with any number, and such a block
   * would otherwise leave a gap forever. A node without a ledger withdraws nothing, because it may
   * hold the only copy.
   */
  void expire(Now now) {
    store.expire(now);
    boolean hasLedger = delivered.required().hasLedger();
    if (hasLedger && delivered.hasGap() && now.hasPassed(lifetime, highestNanos)) {
      long first = higher(delivered.firstAboveLastGap(), publishedHeight);
      if (isBelow(first, delivered.proven())
          && peers.ofOwnOrgAbove(first).isEmpty()
          && peers.ofOtherOrgsAbove(first).isEmpty()) {
        withdrawFrom(first, "follow a gap, and no peer has committed them", now);
      }
    }
  }

  /**
   * Withdraws a delivered block that turned out not to belong to the chain, along with all
   * consecutive blocks after it, so that the correct blocks can be accepted. The block must be
   * above the lowest gap.
   */
  void withdrawFrom(long number, String reason, Now now) {
    BlockRange fork = new BlockRange(number, delivered.firstMissingFrom(number));
    delivered.remove(fork);
    received.remove(fork);
    store.remove(fork);
    chain.remove(fork);
    reports.withdrawn(fork, reason);
    listener.accept(new BlockEvent.Withdrawn(fork), now);
  }
}
