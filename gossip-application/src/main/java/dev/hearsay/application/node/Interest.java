// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import java.util.List;

/**
 * A filter that selects messages by content type and channel. It is a value, so the node loop can
 * apply it without running the subscriber's code.
 *
 * @param contents the content types to select, or empty for all types
 * @param channel the channel to select, or {@link ChannelId#NONE} to select all channels as well as
 *     messages without a channel
 */
public record Interest(List<Class<? extends Content>> contents, ChannelId channel) {

  /** Selects all messages. */
  public static final Interest EVERYTHING = new Interest(List.of(), ChannelId.NONE);

  /** Makes an unmodifiable copy of the content types. */
  public Interest {
    contents = List.copyOf(contents);
  }

  /**
   * Returns whether this filter selects a message that has {@code content} and belongs to the given
   * channel.
   */
  public boolean covers(ChannelId of, Content content) {
    return coversChannel(of)
        && (contents.isEmpty() || contents.stream().anyMatch(kind -> kind.isInstance(content)));
  }

  /** Returns whether any messages in the given channel are selected. */
  public boolean coversChannel(ChannelId of) {
    return channel.isNone() || channel.equals(of);
  }
}
