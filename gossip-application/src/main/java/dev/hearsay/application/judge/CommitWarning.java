// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.judge;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.OrgId;

/** A warning for the operator about a block that is being committed. Block numbers are unsigned. */
@InternalApi
public sealed interface CommitWarning {

  /** A configuration is ignored because its transaction is invalid. */
  record Ignored(long block, String reason) implements CommitWarning {}

  /** The node has left the channel because its organization was removed. */
  record Removed(long block, OrgId org) implements CommitWarning {}

  /** A block depends on a configuration block that the node has not received. */
  record MissingConfiguration(long block, long configuration) implements CommitWarning {}
}
