// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.channel.BlockSupply;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.Payload;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The result of a command. */
@InternalApi
public sealed interface Reply {

  /** The command was executed, and the node's view reflects it. */
  record Done() implements Reply {}

  /** The acknowledgments that were received. */
  record Acked(AckReport report) implements Reply {}

  /** The members of a topic that have handled a message. */
  record Reported(TopicReport report) implements Reply {}

  /** Nothing was sent, because fewer peers qualify than acknowledgments are needed. */
  record TooFewPeers(int found) implements Reply {}

  /** The number of messages queued for each peer. Peers with no queued messages are omitted. */
  record Queued(Map<PkiId, Integer> messages) implements Reply {
    /** Makes an unmodifiable copy of the counts. */
    public Queued {
      messages = Collections.unmodifiableMap(new LinkedHashMap<>(messages));
    }
  }

  /** The unverified blocks that a peer returned. */
  record Fetched(List<Payload> blocks) implements Reply {}

  /**
   * Whether a peer has stored a block with the number that it was asked about.
   *
   * @param digest the digest of that block, or empty if the peer has not said which block it has
   */
  record Stored(boolean hasBlock, Bytes digest) implements Reply {}

  /** The peers that may be sending a large response. */
  record Responding(List<PkiId> peers) implements Reply {}

  /** How a block can reach this node. */
  record Supply(BlockSupply supply) implements Reply {}

  /** The command was rejected. */
  sealed interface Refused extends Reply {}

  /** The node has not joined the channel, or has left it. */
  record UnknownChannel(ChannelId channel) implements Refused {}

  /**
   * The configuration cannot be used. Any previous configuration stays in effect.
   *
   * @param detail a one-line description of the problem
   */
  record UnusableConfig(ChannelId channel, String detail) implements Refused {}

  /**
   * An adapter has failed to apply a configuration that may be valid.
   *
   * @param detail a one-line description that names the adapter
   */
  record TrustUnchanged(ChannelId channel, String detail) implements Refused {}

  /**
   * A block does not belong to its channel's chain.
   *
   * @param number the block number, unsigned
   * @param detail a one-line description of the problem
   */
  record ForkedBlock(ChannelId channel, long number, String detail) implements Refused {}

  /**
   * Too many calls are already waiting, either for the network or for their channel's join.
   *
   * @param waiting the number of waiting calls
   */
  record TooManyWaiting(int waiting) implements Refused {}

  /** The link to the peer closed before the peer responded, or could not be opened. */
  record Disconnected(PkiId peer) implements Refused {}
}
