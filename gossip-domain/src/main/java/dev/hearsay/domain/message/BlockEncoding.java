// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content.Payload;
import java.util.Optional;

/**
 * An additional format for blocks on the wire. An encoded block looks like any other block until it
 * is verified. Implementations are stateless, and encode and decode outside the node loop.
 */
@InternalApi
public interface BlockEncoding {

  /** Knows only Fabric's format, so a block in any other format fails verification. */
  BlockEncoding NONE = new BlockEncoding() {};

  /** Returns whether a block of this size is worth encoding. */
  default boolean suits(int blockBytes) {
    return false;
  }

  /** Encodes a data message, or returns empty if it should be sent as it is. */
  default Optional<Payload> encode(SignedMessage block) {
    return Optional.empty();
  }

  /** Returns the memory needed to decode a payload, or 0 if the payload is not encoded. */
  default int decodedBytes(Payload payload) {
    return 0;
  }

  /** Returns whether a payload claims to be in this format. */
  default boolean isEncoded(Payload payload) {
    return decodedBytes(payload) > 0;
  }

  /** Restores a data message, or returns empty if it is not what the payload declares. */
  default Optional<SignedMessage> decode(ChannelId channel, Payload payload) {
    return Optional.empty();
  }

  /** Returns the memory that a message occupies, including its decoded block. */
  default int weightOf(SignedMessage message) {
    long decoded =
        message.content() instanceof Content.DataMessage data ? decodedBytes(data.payload()) : 0;
    return (int) Math.min(Integer.MAX_VALUE, message.weight() + decoded);
  }
}
