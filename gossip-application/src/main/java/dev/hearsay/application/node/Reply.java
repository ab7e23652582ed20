// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** The result of a command. */
@InternalApi
public sealed interface Reply {

  /** The command was executed, and the node's view shows it. */
  record Done() implements Reply {}

  /** The acknowledgements that arrived. */
  record Acked(AckReport report) implements Reply {}

  /** The number of messages that are queued for each peer; peers without any are left out. */
  record Queued(Map<PkiId, Integer> messages) implements Reply {
    /** Keeps an unmodifiable copy. */
    public Queued {
      messages = Collections.unmodifiableMap(new LinkedHashMap<>(messages));
    }
  }

  /** The command was rejected. */
  sealed interface Refused extends Reply {}

  /** The channel was not joined, or was left. */
  record UnknownChannel(ChannelId channel) implements Refused {}

  /**
   * The configuration cannot be used. A former one stays in force.
   *
   * @param detail one line: what is wrong with it
   */
  record UnusableConfig(ChannelId channel, String detail) implements Refused {}

  /**
   * A block does not belong to the chain of its channel.
   *
   * @param number unsigned
   * @param detail one line: what is wrong with it
   */
  record ForkedBlock(ChannelId channel, long number, String detail) implements Refused {}

  /**
   * Too many publishers wait already.
   *
   * @param waiting their number
   */
  record TooManyWaiting(int waiting) implements Refused {}
}
