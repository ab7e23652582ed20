// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.delivery;

import static dev.hearsay.domain.id.BlockNumbers.higher;

import dev.hearsay.application.ledger.LedgerFollower;
import dev.hearsay.application.service.ForkedBlockException;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.UnknownChannelException;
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
 * Takes the blocks that orderers send for one channel: verifies each, publishes it if wanted, and
 * appends it to the ledger. Used by one thread.
 */
final class BlockHandler implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(OrdererDelivery.class);

  private final GossipService service;
  private final MessageCryptoService crypto;
  private final LedgerFollower ledger;
  private final boolean gossipsBlocks;

  /** The number of the block after the last one that was added here, and the hash of that one. */
  private long next;

  private Bytes lastHash = Bytes.EMPTY;

  private boolean hasUnforced;
  private final PublishThrottle pace;

  BlockHandler(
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

  /** Fails the ledger, whose owner then learns that no more blocks are fetched. */
  void abort(Throwable cause) {
    ledger.abort(cause);
  }

  long height() {
    return ledger.height();
  }

  /** The greatest height that a peer of the channel publishes; 0 if this node has left it. */
  long statedHeight() {
    try {
      return statedHeight(service, channel());
    } catch (UnknownChannelException left) {
      return 0;
    }
  }

  /**
   * The greatest height that a peer of a channel publishes.
   *
   * @throws UnknownChannelException if the node has left it
   */
  static long statedHeight(GossipService service, ChannelId channel) {
    long greatest = 0;
    for (ChannelPeer peer : service.peersOfChannel(channel)) {
      greatest = higher(greatest, peer.properties().ledgerHeight());
    }
    return greatest;
  }

  /**
   * Appends a block, which {@link #force} makes durable.
   *
   * @param isOld whether the orderer had further blocks when it sent this one
   * @return why it was rejected; empty if it was not
   */
  Optional<String> add(long number, Bytes block, boolean isOld) {
    // the node never delivers what it has published itself, so only a ledger that runs can get it
    if (ledger.termination().toCompletableFuture().isDone()) {
      throw new IllegalStateException("the ledger has ended");
    }
    BlockLink link = crypto.linkOf(block);
    if (!continuesLedger(number, link)) {
      return Optional.of(
          "block %s does not continue the ledger: the hash of the previous block differs"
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
    } catch (ForkedBlockException | UnknownChannelException rejected) {
      return Optional.of(String.valueOf(rejected.getMessage()));
    }
    hasUnforced = true;
    ledger.addLater(number, block);
    next = number + 1;
    lastHash = link.hash();
    return Optional.empty();
  }

  /** Whether the orderers signed this header, and it continues the ledger. */
  boolean isHeaderOfNext(long number, Bytes header) {
    return continuesLedger(number, crypto.linkOf(header))
        && crypto.verifyHeader(channel(), number, header) instanceof BlockVerdict.Valid;
  }

  /** Not every ledger knows the hash of its last block. */
  private boolean continuesLedger(long number, BlockLink link) {
    Bytes known = ledger.lastHash();
    Bytes expected = known.isEmpty() && number == next ? lastHash : known;
    return expected.isEmpty() || !link.isKnown() || link.previousHash().equals(expected);
  }

  /** Others may read what is stored while this waits. */
  private void awaitPeers(long number, boolean isOld) {
    if (!isOld) {
      pace.readStatedHeights();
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

  /** Returns when the network can take the next block. */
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

  /** Makes the blocks durable that were added, and reports the height. */
  void force() {
    if (hasUnforced) {
      ledger.force();
      hasUnforced = false;
    }
  }

  /** Ends all waiting for peers. Called by any thread. */
  @Override
  public void close() {
    pace.close();
  }
}
