// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.channel;

import dev.hearsay.application.follower.RefusedBlockException;
import dev.hearsay.application.service.CommitService;
import dev.hearsay.application.service.CopyCheck;
import dev.hearsay.application.service.ForkedBlockException;
import dev.hearsay.application.service.ServiceGossip;
import dev.hearsay.application.service.UnknownChannelException;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.serve.BlockDigests;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.peer.commit.CommitPorts;
import dev.hearsay.peer.commit.LedgerWriteException;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** Publishes blocks through a node on behalf of an operator or an application. Thread-safe. */
public final class LedgerPublisher {
  private final CommitService service;
  private final MessageCryptoService crypto;
  private final BlockFormat format;
  private final ChannelManager channels;

  /** Creates a publisher for a node that has joined {@code channels}. */
  @InternalApi
  public LedgerPublisher(CommitService service, CommitPorts ports, ChannelManager channels) {
    this.service = service;
    this.crypto = ports.crypto();
    this.format = ports.format();
    this.channels = channels;
  }

  /**
   * Verifies a block the same way other peers will, and publishes it. Returns when the network is
   * ready for the next block.
   *
   * @return the reason why the block was rejected, or empty if it was published
   * @throws ForkedBlockException if the block does not continue the channel's chain
   */
  public Optional<String> publish(ChannelId channel, Bytes block) {
    Optional<BlockSummary> summary = format.summarize(block);
    if (summary.isEmpty()) {
      return Optional.of("the data is not a block or is damaged; send it again");
    }
    Optional<String> refusal = channels.find(channel).flatMap(LedgerPublisher::refusal);
    if (refusal.isPresent()) {
      return refusal;
    }
    long number = summary.get().number();
    return switch (crypto.verifyBlock(channel, number, block)) {
      case BlockVerdict.Refused(String detail) ->
          Optional.of("rejected block %s: %s".formatted(Long.toUnsignedString(number), detail));
      case BlockVerdict.Valid _ -> {
        requireSameAsStored(channel, number, block);
        yield publish(channel, number, block);
      }
    };
  }

  /**
   * Returns the reason for the rejection if a rejected block has stopped the channel, or empty
   * otherwise.
   */
  private static Optional<String> refusal(ChannelLifecycle joined) {
    return joined
        .snapshot()
        .failure()
        .filter(RefusedBlockException.class::isInstance)
        .map(Throwable::getMessage);
  }

  private Optional<String> publish(ChannelId channel, long number, Bytes block) {
    try {
      channels
          .find(channel)
          .map(joined -> joined.publish(number, block))
          .orElseGet(() -> service.gossipBlock(channel, number, block))
          .toCompletableFuture()
          .join();
      return Optional.empty();
    } catch (CompletionException failed) {
      return switch (failed.getCause()) {
        case RefusedBlockException refused -> Optional.ofNullable(refused.getMessage());
        case IllegalStateException stopped when isLeftOrLeaving(channel) ->
            throw new UnknownChannelException(channel);

        case LedgerWriteException unstored -> Optional.ofNullable(unstored.getMessage());
        case RuntimeException reason -> throw reason;
        case null, default -> throw failed;
      };
    }
  }

  /** Returns a check for the copies that other peers have of a block. */
  @InternalApi
  public CopyCheck checkCopies(ChannelId channel, long number, Bytes block, int peers) {
    Bytes digest = BlockDigests.of(block, crypto);
    return new CopyCheck(new ServiceGossip(service, channel), crypto, number, digest, peers);
  }

  private boolean isLeftOrLeaving(ChannelId channel) {
    return channels.find(channel).map(ChannelLifecycle::isLeaving).orElse(true);
  }

  /**
   * Checks that the block matches any stored block with the same number. The node would not notice
   * a conflict, because it drops blocks below the ledger height without inspecting them.
   */
  private void requireSameAsStored(ChannelId channel, long number, Bytes block) {
    channels
        .find(channel)
        .flatMap(joined -> joined.committer().verified().read(number))
        .filter(stored -> format.summarize(stored).isPresent())
        .filter(stored -> !crypto.linkOf(stored).hash().equals(crypto.linkOf(block).hash()))
        .ifPresent(other -> {
          throw new ForkedBlockException(
              channel, number, "the ledger has another block with this number");
        });
  }
}
