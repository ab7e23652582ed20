// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.trust;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.SignedMessage;

/** An item for a {@link VerificationQueue} to verify: either a message or the block inside it. */
public sealed interface Check permits MessageCheck, BlockCheck {

  /** Returns the message with its original bytes. */
  SignedMessage message();

  /**
   * Returns the channel whose policy must be satisfied, or {@link ChannelId#NONE} if the author's
   * signature is enough.
   */
  ChannelId policyOf();

  /** Returns whether this check counts toward the sender's limit on checks per second. */
  boolean isRateLimited();

  /** Returns the memory that the item occupies during its check. */
  default int weight() {
    return message().weight();
  }
}
