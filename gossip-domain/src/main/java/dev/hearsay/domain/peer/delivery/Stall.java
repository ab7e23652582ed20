// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.peer.delivery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ChannelId;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a configured channel makes no progress.
 *
 * @param channel the channel, or null if the node could not even join it
 * @param height the unsigned height of the channel's ledger, or 0 if there is no channel
 * @param detail one line that says what is wrong and, if possible, how to fix it
 * @param publicDetail the same line without any text from an orderer, for clients that have no
 *     certificate
 */
@InternalApi
public record Stall(
    @Nullable ChannelId channel, long height, Cause cause, String detail, String publicDetail) {

  /** Creates a stall whose detail any client may read. */
  public Stall(@Nullable ChannelId channel, long height, Cause cause, String detail) {
    this(channel, height, cause, detail, detail);
  }

  /** The states in which a channel makes no progress. */
  public enum Cause {
    /** The node cannot use a file in the channel directory, or the block of an earlier join. */
    JOIN_BLOCK_UNUSABLE,
    /** The channel's configuration does not accept the node's organization or certificate. */
    NOT_A_MEMBER,
    /** The disk is full, has failed, or does not respond. */
    CANNOT_STORE,
    /** The ledger has stopped at a block that the orderers signed but that it cannot accept. */
    BLOCK_REJECTED,
    /** The next block exceeds the node's size limit. */
    BLOCK_TOO_LARGE,
    /** Later blocks exist, but no source supplies the next one. */
    BLOCK_MISSING,
    /** The node is set to fetch blocks, but neither an orderer nor a leader sends it any. */
    NO_ORDERER,
    /** The node is not a leader, and none of its peers is in the channel. */
    NO_PEERS
  }

  /** Returns the name of the channel, or an empty string if it is unknown. */
  public String channelName() {
    return channel == null ? "" : channel.toString();
  }

  /** Returns one line with the channel, the cause and the detail. */
  public String describe() {
    return describe(detail);
  }

  /** Like {@link #describe()}, but with the public detail. */
  public String describePublicly() {
    return describe(publicDetail);
  }

  private String describe(String text) {
    String subject = channel == null ? "a channel" : "channel '" + channel + "'";
    return subject + " makes no progress (" + cause + "): " + text;
  }
}
