// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.commit;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;

/** A warning for the operator about a block that is being committed. Block numbers are unsigned. */
@InternalApi
public sealed interface CommitWarning {

  /** Returns the warning as a sentence for the log. */
  default String describe(ChannelId channel) {
    String problem =
        switch (this) {
          case Unproven unproven ->
              "has a configuration that is accepted on the orderers' signatures alone: "
                  + unproven.reason();
          case Ignored ignored -> "has a configuration that is ignored: " + ignored.reason();
          case Removed removed ->
              ("removes %s from the channel: the node has left it, and rejoins it if a later block"
                      + " adds the organization again")
                  .formatted(removed.org());
          case MissingConfiguration missing ->
              ("depends on the configuration in block %s, which this node has not received: unless"
                   + " the node backfills that block, download it with 'peer channel fetch config'"
                   + " and start the node with it")
                  .formatted(Long.toUnsignedString(missing.configuration()));
        };
    return "block %s of channel '%s' %s"
        .formatted(Long.toUnsignedString(block()), channel, problem);
  }

  /** Returns the number of the block that caused the warning. */
  long block();

  /** A configuration takes effect even though only the orderers vouch for it. */
  record Unproven(long block, String reason) implements CommitWarning {}

  /** A configuration is ignored because its transaction is invalid. */
  record Ignored(long block, String reason) implements CommitWarning {}

  /** The node has left the channel because its organization was removed. */
  record Removed(long block, OrgId org) implements CommitWarning {}

  /** A block depends on a configuration block that the node has not received. */
  record MissingConfiguration(long block, long configuration) implements CommitWarning {}
}
