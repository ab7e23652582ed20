// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.ledger;

import dev.hearsay.application.ledger.RefusedBlockException;
import dev.hearsay.application.service.ForkedBlockException;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.bootstrap.ledger.NodeChannels.JoinedChannel;
import dev.hearsay.crypto.block.BlockHeadline;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** Publishes blocks of an operator or a program through a node. Thread-safe. */
public final class LedgerPublisher {
  private final GossipService service;
  private final MessageCryptoService crypto;
  private final NodeChannels channels;

  /** Publishes through a node that has joined {@code channels}. */
  public LedgerPublisher(
      GossipService service, MessageCryptoService crypto, NodeChannels channels) {
    this.service = service;
    this.crypto = crypto;
    this.channels = channels;
  }

  /**
   * Verifies a block as other peers will, and publishes it. Returns when the network can take the
   * next one.
   *
   * @return why the block was rejected; empty if it was published
   * @throws ForkedBlockException if it does not continue the chain of the channel
   */
  public Optional<String> publish(ChannelId channel, Bytes block) {
    Optional<BlockHeadline> headline = summarize(block);
    if (headline.isEmpty()) {
      return Optional.of("not a block, or a damaged one; send it again");
    }
    Optional<String> standstill = channels.find(channel).flatMap(LedgerPublisher::standstill);
    if (standstill.isPresent()) {
      return standstill;
    }
    long number = headline.get().number();
    return switch (crypto.verifyBlock(channel, number, block)) {
      case BlockVerdict.Refused(String detail) ->
          Optional.of("rejected block %s: %s".formatted(Long.toUnsignedString(number), detail));
      case BlockVerdict.Valid ignored -> {
        requireSameAsStored(channel, headline.get());
        yield publish(channel, number, block);
      }
    };
  }

  private Optional<BlockHeadline> summarize(Bytes block) {
    return BlockHeadline.of(block, crypto.linkOf(block));
  }

  /** The refused block before which the ledger ended; empty if it goes on. */
  private static Optional<String> standstill(JoinedChannel joined) {
    return joined
        .reasonOfEnd()
        .filter(RefusedBlockException.class::isInstance)
        .map(Throwable::getMessage);
  }

  private Optional<String> publish(ChannelId channel, long number, Bytes block) {
    try {
      channels
          .find(channel)
          .map(joined -> joined.follower().publish(number, block))
          .orElseGet(() -> service.gossipBlock(channel, number, block))
          .toCompletableFuture()
          .join();
      return Optional.empty();
    } catch (CompletionException failed) {
      return switch (failed.getCause()) {
        case RefusedBlockException refused -> Optional.ofNullable(refused.getMessage());
        case UnstoredBlockException unstored -> Optional.ofNullable(unstored.getMessage());
        case RuntimeException reason -> throw reason;
        case null, default -> throw failed;
      };
    }
  }

  /** The node drops blocks below its height without a look at them. */
  private void requireSameAsStored(ChannelId channel, BlockHeadline block) {
    channels
        .find(channel)
        .flatMap(joined -> joined.ledger().stored(block.number()))
        .flatMap(this::summarize)
        .filter(stored -> !stored.hash().equals(block.hash()))
        .ifPresent(other -> {
          throw new ForkedBlockException(
              channel, block.number(), "the ledger has another block with this number");
        });
  }
}
