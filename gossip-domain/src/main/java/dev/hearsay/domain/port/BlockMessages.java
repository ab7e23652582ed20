// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.BlockId;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.DataMessage;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.TagRules;
import java.util.List;
import java.util.Optional;

/** Encodes and decodes the data messages that contain blocks. */
@InternalApi
public final class BlockMessages {
  private BlockMessages() {}

  /** Encodes a block. The result does not keep the payload's buffer in memory. */
  public static SignedMessage encode(MessageCodec codec, ChannelId channel, Payload block) {
    DataMessage content = new DataMessage(block);
    GossipMessage message = new GossipMessage(0, channel, TagRules.tagFor(content), content);
    Bytes encoded = codec.encode(message);
    return decode(codec, encoded, channel, block.number())
        .orElseGet(() -> new SignedMessage(Envelope.unsigned(encoded), message));
  }

  /** Decodes a message. Returns empty unless it is a legal data message for the given block. */
  public static Optional<SignedMessage> decode(
      MessageCodec codec, Bytes encoded, ChannelId channel, long number) {
    return codec.decode(Envelope.unsigned(encoded))
                instanceof Decoded.Value<SignedMessage>(var block)
            && block.content() instanceof DataMessage data
            && data.payload().number() == number
            && block.message().channel().equals(channel)
            && TagRules.isLegal(block.message())
        ? Optional.of(block)
        : Optional.empty();
  }

  /** Returns the block in a message, which must be a data message. */
  public static Payload payloadOf(SignedMessage message) {
    return ((DataMessage) message.content()).payload();
  }

  /**
   * Returns the blocks in a push, a pull response or a state transfer response. Decoding does not
   * copy them.
   */
  public static List<BlockId> blocksIn(MessageCodec codec, Envelope envelope) {
    if (!(codec.decode(envelope) instanceof Decoded.Value<SignedMessage>(SignedMessage signed))) {
      return List.of();
    }
    GossipMessage message = signed.message();
    return switch (message.content()) {
      case DataMessage push -> List.of(new BlockId(push.payload().number(), message.channel()));
      case Content.RemoteStateResponse range ->
          range.payloads().stream()
              .map(block -> new BlockId(block.number(), message.channel()))
              .toList();
      // If the enclosing message has a nonzero nonce, the update carries a part of a large block
      // rather than whole blocks.
      case Content.DataUpdate pulled when message.nonce() == 0 ->
          pulled.data().stream().flatMap(block -> blocksIn(codec, block).stream()).toList();
      default -> List.of();
    };
  }
}
