// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.serve;

import dev.hearsay.domain.id.BlockId;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.BlockEncoding;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Content.RemoteStateResponse;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.pull.PullTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Reads requested blocks from memory or from the application's ledger, provided that the requesting
 * peer is allowed to read the channel. This class is stateless and is called outside the node loop.
 */
final class RangeReader {

  /**
   * The maximum total size of the blocks in one response. A response exceeds this limit only if its
   * first block alone does. The limit is about half of what can be queued for one peer. The
   * requester receives the remaining blocks in response to its next request.
   */
  static final int MAX_BYTES = 4 * 1024 * 1024;

  /** The number of bytes reserved for everything in a response other than its blocks. */
  private static final int OVERHEAD_BYTES = 1_024;

  private final MessageCryptoService crypto;
  private final MessageCodec codec;
  private final Function<ChannelId, BlockReader> ledgers;
  private final int maxBytes;

  /**
   * How a request is answered.
   *
   * @param nonce the nonce to return in the response
   * @param isPull whether the response is a pull update rather than a range. The channel has
   *     already checked that the requester may pull
   * @param encoding the format for the blocks that it suits
   */
  record Format(long nonce, boolean isPull, BlockEncoding encoding) {}

  /**
   * A request for blocks.
   *
   * @param from the requester
   * @param numbers the numbers of the blocks to return
   * @param inMemory the blocks in the range that are in memory, keyed by block number
   */
  record Request(
      ConnectionInfo from,
      ChannelId channel,
      Format format,
      List<Long> numbers,
      Map<Long, Envelope> inMemory) {

    Optional<BlockId> first() {
      return numbers.stream().findFirst().map(number -> new BlockId(number, channel));
    }

    /** Returns a copy of this request that covers only its first block. */
    Request forOneBlock() {
      return new Request(from, channel, format, numbers.stream().limit(1).toList(), inMemory);
    }
  }

  /**
   * Creates a reader.
   *
   * @param maxMessageBytes the size of the largest message that the transport can send
   */
  RangeReader(
      MessageCryptoService crypto,
      MessageCodec codec,
      Function<ChannelId, BlockReader> ledgers,
      int maxMessageBytes) {
    this.crypto = crypto;
    this.codec = codec;
    this.ledgers = ledgers;
    this.maxBytes = maxMessageBytes - OVERHEAD_BYTES;
  }

  /**
   * Returns the response to a request, or empty if the requester does not satisfy the channel's
   * Readers policy. The response contains the leading blocks of the range, and stops at the first
   * block that is unavailable or does not fit.
   */
  Optional<SignedMessage> read(Request request) {
    if (request.format().isPull()) {
      return Optional.of(encoded(updateFor(request)));
    }
    return crypto.isReader(request.channel(), request.from())
        ? Optional.of(encoded(rangeFor(request)))
        : Optional.empty();
  }

  private GossipMessage rangeFor(Request request) {
    UnaryOperator<Payload> sent =
        BlockDigests.isMarkedBy(request.format().nonce()) ? this::digestOf : block -> block;
    Content content = new RemoteStateResponse(itemsOf(request, sent, BlockMessages::payloadOf));
    return new GossipMessage(
        request.format().nonce(), request.channel(), TagRules.tagFor(content), content);
  }

  private Payload digestOf(Payload block) {
    return new Payload(block.number(), BlockDigests.of(block.block(), crypto), List.of());
  }

  private GossipMessage updateFor(Request request) {
    List<Envelope> items =
        itemsOf(request, block -> messageFor(request, block).envelope(), SignedMessage::envelope);
    return PullTopic.blocksOf(request.channel())
        .message(new Content.DataUpdate(request.format().nonce(), items, PullType.BLOCK));
  }

  /**
   * Returns the items of a response. Encoding stops at the first block that gains nothing from it,
   * because the next blocks are probably similar.
   *
   * @param ofMessage converts that block, whose message has already been created
   */
  private <T> List<T> itemsOf(
      Request request, Function<Payload, T> ofPayload, Function<SignedMessage, T> ofMessage) {
    List<T> items = new ArrayList<>();
    BlockEncoding encoding = request.format().encoding();
    for (Payload block : blocksOf(request)) {
      if (encoding.suits(block.block().length())) {
        SignedMessage message = messageFor(request, block);
        Optional<Payload> encoded = encoding.encode(message);
        encoding = encoded.isPresent() ? encoding : BlockEncoding.NONE;
        items.add(encoded.map(ofPayload).orElseGet(() -> ofMessage.apply(message)));
      } else {
        items.add(ofPayload.apply(block));
      }
    }
    return items;
  }

  /** Returns the original message if it is in memory and has this payload, or else a new one. */
  private SignedMessage messageFor(Request request, Payload block) {
    return inMemory(request, block.number())
        .filter(original -> BlockMessages.payloadOf(original).equals(block))
        .orElseGet(() -> BlockMessages.encode(codec, request.channel(), block));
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

  private Optional<Payload> blockOf(Request request, long number) {
    return inMemory(request, number)
        .map(BlockMessages::payloadOf)
        // Other organizations can request ranges, so a range never includes private data.
        .map(block -> request.format().isPull() ? block : block.withoutPrivateData())
        .or(() ->
            ledgers
                .apply(request.channel())
                .read(number)
                .map(block -> new Payload(number, block, List.of())));
  }

  private Optional<SignedMessage> inMemory(Request request, long number) {
    Envelope stored = request.inMemory().get(number);
    return stored != null
            && codec.decode(stored) instanceof Decoded.Value<SignedMessage>(var message)
        ? Optional.of(message)
        : Optional.empty();
  }
}
