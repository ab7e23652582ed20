// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.id.Bytes;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;

/**
 * A channel that a node {@linkplain GossipService#follow follows}. The log stores each block,
 * serves the stored blocks to peers, and reports its height to them. If the crypto adapter supplies
 * hashes, each block continues the store's chain. Block numbers are unsigned. Thread-safe.
 *
 * <p>The log validates and applies each configuration update before it stores the next block, as a
 * full node does, and stops at a refused update. After a restart, the latest accepted configuration
 * in the store is in effect. Updates up to the join block are history.
 *
 * <p>The log cannot validate an update if it lacks the previous configuration block, or if the
 * crypto adapter has no {@code LedgerCrypto}. The consumer then gets the update, and the log stores
 * and shares no later block until you pass the configuration to {@link GossipService#joinChan}, or
 * call {@link #ignoreUpdate}. After a restart, decide again, or pass the latest configuration to
 * {@code follow}.
 */
public interface ChannelLog extends AutoCloseable {

  /**
   * Verifies a block, waits until the network has room for it, stores it durably, and then pushes
   * it to the local organization. The consumer gets the block too. Peers may not have the block
   * when this method returns, so call {@link #awaitCopies} before you close the log. An interrupt
   * does not end the wait, which lasts a few seconds if peers are frozen, and longer for large
   * blocks.
   *
   * <p>If the node refuses to push a stored block, the next call throws the reason, and stores
   * nothing. If the reason is that another writer's block arrived first, every later call throws,
   * because the store has forked. Close the log, and repair the store.
   *
   * <p>If the store fails, its exception is thrown, and the log keeps trying to store the block. Do
   * not publish another block with that number. The same block may be published again.
   *
   * @param number the log's {@link #height}, the number of a stored block, or the first block that
   *     a {@link GapPolicy} names
   * @throws IllegalArgumentException if peers would reject the block, its number or the
   *     configuration update in it, or if it is larger than this node's limit for gossip
   * @throws ForkedBlockException if the block does not continue the store's chain, or the store has
   *     another block with this number
   * @throws IllegalStateException if an earlier block is missing, an update awaits a decision or
   *     has removed this node's organization, or the log has stopped or is closed
   */
  void publish(long number, Bytes block);

  /**
   * Works like {@link #publish}, but does not wait for the store, so that a burst of blocks shares
   * the cost of becoming durable. The block may wait 50 ms for later ones, or longer on a slow
   * disk, unless you call {@link #awaitCopies} or {@link #publish}. No peer gets a block before the
   * store has it. This method waits for a configuration update, and while 100 blocks or 8 MiB are
   * ahead of the store or the network. Most of the local peers must fall behind to slow the writer
   * down. A slower minority misses some pushes, and fetches those blocks later. Count the block
   * numbers yourself, because {@link #height} lags behind.
   *
   * <p>This method throws the exceptions of {@link #publish}, or fails the stage with them. A block
   * fails if its predecessor is missing. If the last stage has failed, {@link #awaitCopies} throws
   * that exception until you publish a block again.
   *
   * @return a stage that completes when the block is durable. Stages complete on several threads,
   *     and in any order
   */
  CompletionStage<Void> publishAsync(long number, Bytes block);

  /**
   * Continues without the configuration update in a block, which the log could not validate. Has no
   * effect unless the log is waiting for a decision about that block.
   *
   * @throws IllegalStateException if the log is closed
   */
  void ignoreUpdate(long number);

  /**
   * Waits until enough peers have durably stored this log's last block. That includes the blocks
   * that have been passed to {@link #publishAsync}. A peer counts only if, in its current run, its
   * store has this very block. If the crypto adapter supplies hashes, the peer's earlier blocks are
   * then the same too.
   *
   * <p>A confirmation takes one round trip. A Fabric peer or a node of an earlier release must
   * announce its height and return the block instead, which can take seconds. An older node without
   * a ledger cannot be told from one with a ledger, so it counts too.
   *
   * @throws TimeoutException if too few peers confirmed the block in time, or the node has not
   *     pushed the last published block yet
   * @throws ForkedBlockException if too few peers confirmed the block in time, and one of them has
   *     another valid block with this number. Also if the node has refused to push the last
   *     published block, because another writer's block arrived first
   * @throws IllegalStateException if the log is closed
   */
  void awaitCopies(int peers, Duration timeout) throws InterruptedException, TimeoutException;

  /**
   * Waits until the consumer has returned from a block, in this run or an earlier one. The caller
   * then sees the consumer's effects. A block also counts if the {@link GapPolicy} has skipped it.
   * The consumer itself cannot wait for its current block or a later one.
   *
   * @throws TimeoutException if the consumer has not had the block in time; the message says what
   *     the log is {@linkplain #waiting waiting} for
   * @throws IllegalStateException if the log or the node is closed first
   */
  void awaitConsumed(long number, Duration timeout) throws InterruptedException, TimeoutException;

  /** Returns the last durable block's number plus one. The first block is number 1. */
  long height();

  /**
   * Returns why blocks are held up, or empty if nothing is known to hold them up. For example, a
   * block is missing, the consumer or the store fails, or a configuration is not in effect. The
   * text is meant for people, and may change. Never blocks.
   */
  Optional<String> waiting();

  /**
   * Saves the consumer's position, and leaves the channel. Closing the node closes its logs too. No
   * further block is passed on, and the store stays open. Unless the consumer calls this method, it
   * waits up to 20 seconds for a running consumer, as closing the node does. A consumer that takes
   * longer gets its block again after a restart. If the store hangs, this method waits another 20
   * seconds.
   */
  @Override
  void close();
}
