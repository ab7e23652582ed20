// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.commit;

import dev.hearsay.application.commit.Committer.ChannelChange;
import dev.hearsay.application.commit.Committer.ValidatedBlock;
import dev.hearsay.application.ledger.BlockSink;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/**
 * Connects a {@link Committer} to a running node. This sink makes the ledger's thread wait while
 * the node applies a new configuration. Closing the sink leaves the ledger open for the next node.
 */
record CommitterSink(Committer committer, GossipService node) implements BlockSink {

  @Override
  public void appendLater(long number, Bytes block) {
    ValidatedBlock validated = committer.validate(number, block);
    switch (validated.change()) {
      case ChannelChange.None() -> {}
      case ChannelChange.Reconfigure(ChannelConfig config) -> reconfigure(config, validated);
      case ChannelChange.Leave() ->
          node.leaveChan(committer.config().channel()).toCompletableFuture().join();
    }
    committer.commit(validated);
  }

  private void reconfigure(ChannelConfig config, ValidatedBlock block) {
    try {
      node.joinChan(config).toCompletableFuture().join();
    } catch (CompletionException rejected) {
      if (rejected.getCause() instanceof IllegalArgumentException reason) {
        throw committer.refusal(block, String.valueOf(reason.getMessage()));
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
