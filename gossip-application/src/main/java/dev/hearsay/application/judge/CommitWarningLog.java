// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.judge;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes a channel's {@link CommitWarning}s to the log. */
@InternalApi
public record CommitWarningLog(ChannelId channel) implements Consumer<CommitWarning> {

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  @Override
  public void accept(CommitWarning warning) {
    switch (warning) {
      case CommitWarning.Ignored(long block, String reason) ->
          LOG.warn(
              "block {} of channel '{}' has a configuration that is ignored: {}",
              Long.toUnsignedString(block),
              channel,
              reason);
      case CommitWarning.Removed(long block, OrgId org) ->
          LOG.warn(
              "block {} of channel '{}' removes {} from the channel: the node has left it, and"
                  + " rejoins it if a later block adds the organization again",
              Long.toUnsignedString(block),
              channel,
              org);
      case CommitWarning.MissingConfiguration(long block, long expected) ->
          LOG.warn(
              "block {} of channel '{}' depends on the configuration in block {}, which this node"
                  + " has not received: the channel keeps its older configuration and will stop at"
                  + " the next update, unless that block is backfilled or used as the join block",
              Long.toUnsignedString(block),
              channel,
              Long.toUnsignedString(expected));
    }
  }
}
