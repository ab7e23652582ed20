// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.judge;

import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.application.follower.RefusedBlockException;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.configupdate.ConfigDecision;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.AdapterException;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Acts on the verdict about a configuration update. An accepted update takes effect before its
 * block is appended, and a refused one stops the channel. Confined to the channel's loop.
 */
public record UpdateJudge(
    ConfigurationTracker configurations,
    BlockJudge blocks,
    ChannelGossip node,
    Consumer<CommitWarning> warnings) {

  /**
   * Returns the configuration that takes effect with a block, or empty if its update is ignored.
   *
   * @throws RefusedBlockException if the update is refused
   */
  public Optional<ChannelConfig> accepted(long number, ConfigDecision decision) {
    switch (decision) {
      case ConfigDecision.Accepted _ -> {}
      case ConfigDecision.Ignored(String reason) ->
          warnings.accept(new CommitWarning.Ignored(number, reason));
      case ConfigDecision.Refused(String reason) -> throw refusal(number, reason);
    }
    return decision.adopted();
  }

  /**
   * Puts an accepted configuration into effect. If an adapter cannot use the configuration, this
   * method or its stage fails with {@link RefusedBlockException}.
   *
   * @param onFailure runs if the configuration does not take effect
   */
  public CompletionStage<Void> apply(long number, ChannelConfig config, Runnable onFailure) {
    blocks.requireReverification();
    try {
      return configurations
          .apply(config, node)
          .exceptionally(failure -> {
            onFailure.run();
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (cause != null && cause.getCause() instanceof AdapterException adapter) {
              throw adapter; // A stalled channel would keep serving under the old configuration.
            }
            throw cause instanceof IllegalArgumentException
                ? refusal(number, cause.getMessage())
                : new CompletionException(cause);
          });
    } catch (IllegalArgumentException unusable) {
      onFailure.run();
      throw refusal(number, unusable.getMessage());
    }
  }

  /** Records that the block with an applied configuration is being appended. */
  public void committed(long number, Bytes block, ChannelConfig config) {
    configurations.committed(number, block, config);
    blocks.requireReverification();
  }

  /** Returns the exception that stops the channel at a configuration. */
  public RefusedBlockException refusal(long number, @Nullable String reason) {
    return new RefusedBlockException(
        "block %s of channel '%s' has a configuration that was rejected: %s"
            .formatted(Long.toUnsignedString(number), node.channel(), reason));
  }
}
