// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.commit;

import dev.hearsay.application.commit.Committer.ChannelChange;
import dev.hearsay.application.commit.Committer.ValidatedBlock;
import dev.hearsay.application.ledger.BlockSink;
import dev.hearsay.application.ledger.RefusedBlockException;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * Connects a {@link Committer} to a running node. This sink makes the ledger's thread wait while
 * the node applies a new configuration. Closing the sink leaves the ledger open for the next node.
 */
record CommitterSink(Committer committer, GossipService node) implements BlockSink {

  @Override
  public void appendLater(long number, Bytes block) {
    ValidatedBlock validated = committer.validate(number, block);
    apply(validated.change(), reason -> committer.refusal(validated, reason));
    committer.commit(validated);
  }

  /** Applies the configurations that were skipped and have since been backfilled. */
  void adoptMissedConfigurations() {
    Function<String, RefusedBlockException> refusal =
        reason ->
            new RefusedBlockException(
                "a backfilled configuration of channel '%s' was rejected: %s"
                    .formatted(committer.config().channel(), reason));
    try {
      apply(committer.adoptMissedConfigurations(), refusal);
    } catch (IllegalArgumentException unusable) {
      throw refusal.apply(String.valueOf(unusable.getMessage()));
    }
  }

  private void apply(ChannelChange change, Function<String, RefusedBlockException> refusal) {
    switch (change) {
      case ChannelChange.None() -> {}
      case ChannelChange.Reconfigure(ChannelConfig config) -> reconfigure(config, refusal);
      case ChannelChange.Leave() ->
          node.leaveChan(committer.config().channel()).toCompletableFuture().join();
    }
  }

  private void reconfigure(ChannelConfig config, Function<String, RefusedBlockException> refusal) {
    try {
      node.joinChan(config).toCompletableFuture().join();
    } catch (CompletionException rejected) {
      if (rejected.getCause() instanceof IllegalArgumentException reason) {
        throw refusal.apply(String.valueOf(reason.getMessage()));
      }
      throw rejected;
    }
  }

  @Override
  public void append(long number, Bytes block) {
    appendLater(number, block);
    force();
  }

  @Override
  public void force() {
    committer.force();
  }

  @Override
  public long height() {
    return committer.position().height();
  }

  @Override
  public Bytes lastHash() {
    return committer.position().lastHash();
  }

  @Override
  public Optional<Bytes> read(long number) {
    return committer.read(number);
  }

  @Override
  public void close() {}
}
