// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.delivery;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.ledger.LedgerFollower;
import dev.hearsay.application.service.ForkedBlockException;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.UnknownChannelException;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the blocks that a node fetches for one channel outside of gossip, usually from orderers.
 * It verifies each block, publishes it if block gossip is enabled, and appends it to the ledger.
 * Confined to one thread.
 */
@InternalApi
public final class BlockHandler implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(OrdererDelivery.class);

  private final GossipService service;
  private final MessageCryptoService crypto;
  private final LedgerFollower ledger;
  private final boolean gossipsBlocks;

  /** The number of the next block to add. {@code lastHash} is the hash of the block before it. */
  private long next;

  private Bytes lastHash = Bytes.EMPTY;

  private boolean hasUnforced;
  private final PublishThrottle pace;

  /**
   * Creates a handler for one ledger.
   *
   * @param gossipsBlocks whether the node also publishes the blocks to its organization
   */
  public BlockHandler(
      GossipService service,
      MessageCryptoService crypto,
      LedgerFollower ledger,
      boolean gossipsBlocks) {
    this.service = service;
    this.crypto = crypto;
    this.ledger = ledger;
    this.gossipsBlocks = gossipsBlocks;
    this.pace = new PublishThrottle(service, ledger.channel());
  }

  ChannelId channel() {
    return ledger.channel();
  }

  GossipMetrics metrics() {
    return service.metrics();
  }

  /**
   * Stops the ledger with a failure, so that the ledger's owner learns that blocks are no longer
   * being fetched.
   */
  void abort(Throwable cause) {
    ledger.abort(cause);
  }

  long height() {
    return ledger.height();
  }

  /**
   * Returns the greatest height advertised by a peer in the channel, or 0 if this node has left the
   * channel.
   */
  long advertisedHeight() {
    try {
      return advertisedHeight(service, channel());
    } catch (UnknownChannelException left) {
      return 0;
    }
  }

  /**
   * Returns the greatest height advertised by a peer in a channel.
   *
   * @throws UnknownChannelException if the node has left the channel
   */
  static long advertisedHeight(GossipService service, ChannelId channel) {
    long greatest = 0;
    for (ChannelPeer peer : service.peersOfChannel(channel)) {
      greatest = higher(greatest, peer.properties().ledgerHeight());
    }
    return greatest;
  }

  /**
   * Appends a block. Call {@link #force} to make it durable.
   *
   * @param isOld whether the orderer already had later blocks when it sent this one
   * @return the reason why the block was rejected, or empty if it was accepted
   */
  public Optional<String> add(long number, Bytes block, boolean isOld) {
    // A block may look invalid only because another thread has just added it to the ledger.
    return append(number, block, isOld).filter(reason -> !isBelow(number, ledger.height()));
  }

  private Optional<String> append(long number, Bytes block, boolean isOld) {
    // When a node publishes a block, its own subscribers do not receive that block. This block can
    // therefore be stored only if the ledger is still running.
    if (ledger.hasStopped()) {
      throw new IllegalStateException("the ledger has stopped");
    }
    BlockLink link = crypto.linkOf(block);
    if (!continuesLedger(number, link)) {
      return Optional.of(
          "block %s does not extend the ledger: its previous hash does not match"
              .formatted(Long.toUnsignedString(number)));
    }
    if (crypto.verifyBlock(channel(), number, block) instanceof BlockVerdict.Refused(var detail)) {
      return Optional.of("block %s: %s".formatted(Long.toUnsignedString(number), detail));
    }
    try {
      if (gossipsBlocks) {
        awaitPeers(number, isOld);
        gossip(number, block);
      }
    } catch (ForkedBlockException rejected) {
      return Optional.of(String.valueOf(rejected.getMessage()));
    } catch (UnknownChannelException outside) {
      // The organization is not a member at this height, but a later block may add it.
      pace.caughtUp();
    }
    hasUnforced = true;
    ledger.addLater(number, block);
    next = number + 1;
    lastHash = link.hash();
    return Optional.empty();
  }

  /** Returns whether the header is signed by the orderers and extends the ledger's hash chain. */
  boolean isHeaderOfNext(long number, Bytes header) {
    return continuesLedger(number, crypto.linkOf(header))
        && crypto.verifyHeader(channel(), number, header) instanceof BlockVerdict.Valid;
  }

  /**
   * Checks the hash chain. Falls back to {@code lastHash}, because not every ledger tracks the hash
   * of its last block.
   */
  private boolean continuesLedger(long number, BlockLink link) {
    Bytes known = ledger.lastHash();
    Bytes expected = known.isEmpty() && number == next ? lastHash : known;
    return expected.isEmpty() || !link.isKnown() || link.previousHash().equals(expected);
  }

  /**
   * Waits for lagging peers. The blocks added so far are made durable first, so that other peers
   * can read them during the wait.
   */
  private void awaitPeers(long number, boolean isOld) {
    if (!isOld) {
      pace.readAdvertisedHeights();
      if (!pace.isAnyBehind(number)) {
        pace.caughtUp();
        return;
      }
    }
    try {
      pace.awaitPeers(number, this::force);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Publishes a block and waits until the network is ready for the next one. */
  private void gossip(long number, Bytes block) {
    try {
      service.gossipBlock(channel(), number, block).toCompletableFuture().join();
    } catch (CompletionException failed) {
      switch (failed.getCause()) {
        case RejectedExecutionException busy ->
            LOG.warn(
                "channel '{}': block {} is stored but not published: {}",
                channel(),
                Long.toUnsignedString(number),
                busy.getMessage());
        case RuntimeException cause -> throw cause;
        case null, default -> throw failed;
      }
    }
  }

  /** Makes the added blocks durable and reports the new height. */
  public void force() {
    if (hasUnforced) {
      ledger.force();
      hasUnforced = false;
    }
  }

  /** Cancels any wait for peers. May be called from any thread. */
  @Override
  public void close() {
    pace.close();
  }
}
