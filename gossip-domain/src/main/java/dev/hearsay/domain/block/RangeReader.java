// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;
import static dev.hearsay.domain.id.BlockNumbers.lower;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.DataMessage;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.message.Content.RemoteStateResponse;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.ChannelAuthorizer;
import dev.hearsay.domain.port.MessageCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reads the blocks that a peer requests, from memory or from the embedder's ledger, if the peer may
 * read the channel. Stateless; called outside of the node loop.
 */
final class RangeReader {

  /**
   * The most bytes of blocks in one response, unless the first block alone is larger: about half of
   * what may wait for one peer. The requester gets the rest with its next request.
   */
  static final int MAX_BYTES = 4 * 1024 * 1024;

  /** Bytes for everything in a response but its blocks. */
  private static final int OVERHEAD_BYTES = 1_024;

  private final ChannelAuthorizer crypto;
  private final MessageCodec codec;
  private final Function<ChannelId, BlockReader> ledgers;
  private final int maxBytes;

  /**
   * A request for a range of blocks.
   *
   * @param from the requester
   * @param nonce returned with the response
   * @param numbers the blocks to return, ascending
   * @param inMemory the blocks of the range that are in memory, by their numbers
   */
  record Request(
      ConnectionInfo from,
      ChannelId channel,
      long nonce,
      List<Long> numbers,
      Map<Long, Envelope> inMemory) {

    /** The same request for no more than its first block. */
    Request forOneBlock() {
      return new Request(from, channel, nonce, numbers.stream().limit(1).toList(), inMemory);
    }

    GossipMessage response(List<Payload> blocks) {
      Content content = new RemoteStateResponse(blocks);
      return new GossipMessage(nonce, channel, TagRules.tagFor(content), content);
    }
  }

  /**
   * @param maxMessageBytes the size of the largest message that the transport can send
   */
  RangeReader(
      ChannelAuthorizer crypto,
      MessageCodec codec,
      Function<ChannelId, BlockReader> ledgers,
      int maxMessageBytes) {
    this.crypto = crypto;
    this.codec = codec;
    this.ledgers = ledgers;
    this.maxBytes = maxMessageBytes - OVERHEAD_BYTES;
  }

  /**
   * The response to a request: the first blocks of the range, up to one that is absent or does not
   * fit. Empty if the requester does not satisfy the readers policy of the channel.
   */
  Optional<SignedMessage> read(Request request) {
    return crypto.isReader(request.channel(), request.from())
        ? Optional.of(encoded(request.response(blocksOf(request))))
        : Optional.empty();
  }

  private SignedMessage encoded(GossipMessage response) {
    return new SignedMessage(Envelope.unsigned(codec.encode(response)), response);
  }

  private List<Payload> blocksOf(Request request) {
    List<Payload> blocks = new ArrayList<>();
    int bytes = 0;
    for (long number : request.numbers()) {
      Optional<Payload> next = blockOf(request, number).filter(fitsAfter(bytes));
      if (next.isEmpty()) {
        break;
      }
      bytes += next.get().block().length();
      blocks.add(next.get());
    }
    return blocks;
  }

  private Predicate<Payload> fitsAfter(int bytes) {
    int free = bytes == 0 ? maxBytes : Math.min(maxBytes, MAX_BYTES) - bytes;
    return next -> next.block().length() <= free;
  }

  /** The numbers that are answered: as many as Fabric's peers answer at a time. */
  static List<Long> numbersOf(RemoteStateRequest range) {
    List<Long> numbers = new ArrayList<>();
    if (!isBelow(range.last(), range.first())) {
      long span = lower(range.last() - range.first(), StateTransfer.MAX_SPAN);
      for (long i = 0; i <= span; i++) {
        numbers.add(range.first() + i);
      }
    }
    return numbers;
  }

  private Optional<Payload> blockOf(Request request, long number) {
    Envelope inMemory = request.inMemory().get(number);
    if (inMemory != null
        && codec.decode(inMemory) instanceof Decoded.Value<SignedMessage>(var message)
        && message.content() instanceof DataMessage data) {
      return Optional.of(new Payload(number, data.payload().block(), List.of()));
    }
    return ledgers
        .apply(request.channel())
        .read(number)
        .map(block -> new Payload(number, block, List.of()));
  }
}
