// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.trust;

import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.BlockEncoding;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.domain.port.MessageCodec;
import java.util.Optional;

/**
 * A block to verify.
 *
 * @param channel the channel that the block must belong to
 * @param message the data message that contains the block
 * @param data the content of the message
 * @param route whether the block was pushed or requested
 * @param ledgerHeight the height below which every configuration block has either been added to the
 *     ledger or been skipped; 0 if this node has no ledger
 * @param encoding the format that the block may have instead of Fabric's
 */
public record BlockCheck(
    ChannelId channel,
    SignedMessage message,
    Content.DataMessage data,
    BlockRoute route,
    long ledgerHeight,
    BlockEncoding encoding)
    implements Check {

  /** Returns the block number claimed in the message, as an unsigned value. */
  public long number() {
    return data.payload().number();
  }

  /** Returns the serialized block. */
  public Bytes block() {
    return data.payload().block();
  }

  boolean isEncoded() {
    return encoding.isEncoded(data.payload());
  }

  /** Returns the same check for the decoded message, or empty if the encoding is invalid. */
  Optional<BlockCheck> decoded() {
    return encoding.decode(channel, data.payload()).map(this::of);
  }

  /**
   * Returns the same check for the block alone. No signature covers private data, nodes never read
   * it, and a Fabric peer loses a block whose private data it cannot parse.
   */
  BlockCheck withoutPrivateData(MessageCodec codec) {
    return data.payload().privateData().isEmpty()
        ? this
        : of(BlockMessages.encode(codec, channel, data.payload().withoutPrivateData()));
  }

  private BlockCheck of(SignedMessage other) {
    var content = (Content.DataMessage) other.content();
    return new BlockCheck(channel, other, content, route, ledgerHeight, encoding);
  }

  @Override
  public int weight() {
    return encoding.weightOf(message);
  }

  @Override
  public ChannelId policyOf() {
    return channel;
  }

  /**
   * Returns true only if the block was pushed. Requested blocks are not rate-limited, because this
   * node controls how many it requests.
   */
  @Override
  public boolean isRateLimited() {
    return route == BlockRoute.PUSHED;
  }
}
