// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.id.BlockId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.MessageCodec;
import java.util.List;

/**
 * A helper that decodes an outgoing message to find the blocks that it contains. The message is a
 * push, a pull response or a state transfer response. Decoding does not copy the blocks, and is
 * needed only for messages that cannot be sent immediately.
 */
final class CarriedBlocks {

  private final MessageCodec codec;

  CarriedBlocks(MessageCodec codec) {
    this.codec = codec;
  }

  List<BlockId> in(Envelope envelope) {
    if (!(codec.decode(envelope) instanceof Decoded.Value<SignedMessage>(SignedMessage signed))) {
      return List.of();
    }
    GossipMessage message = signed.message();
    return switch (message.content()) {
      case Content.DataMessage push ->
          List.of(new BlockId(push.payload().number(), message.channel()));
      case Content.RemoteStateResponse range ->
          range.payloads().stream()
              .map(block -> new BlockId(block.number(), message.channel()))
              .toList();
      // If the enclosing message has a nonzero nonce, the update carries a part of a large block
      // rather than whole blocks.
      case Content.DataUpdate pulled when message.nonce() == 0 ->
          pulled.data().stream().flatMap(block -> in(block).stream()).toList();
      default -> List.of();
    };
  }
}
