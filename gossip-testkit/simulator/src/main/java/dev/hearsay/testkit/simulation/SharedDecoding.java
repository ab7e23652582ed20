// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.testkit.crypto.KeylessBlock;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A codec that decodes each signed message only once and reuses the result for all nodes. This
 * saves time, because every node receives each heartbeat several times. Sharing the decoded
 * messages also lets a large network fit in memory.
 *
 * <p>The codec caches the last {@value #REMEMBERED} signed messages and the same number of secrets.
 * Unsigned messages travel between just two nodes, so they are decoded every time. Large blocks are
 * the exception: the last {@value #REMEMBERED_BLOCKS} large blocks are cached too. Otherwise, each
 * node that pulls or reassembles a block would keep its own copy.
 */
final class SharedDecoding implements MessageCodec {

  private static final int REMEMBERED = 1 << 16;
  private static final int REMEMBERED_BLOCKS = 32;
  private static final int LARGE_BYTES = 64 * 1024;

  private final MessageCodec codec;
  private final Map<Envelope, Decoded<SignedMessage>> messages;
  private final Map<Bytes, Decoded<Secret>> secrets;
  private final Map<Envelope, Decoded<SignedMessage>> blocks =
      BoundedCollections.map(REMEMBERED_BLOCKS);

  SharedDecoding(MessageCodec codec) {
    this(codec, REMEMBERED);
  }

  SharedDecoding(MessageCodec codec, int remembered) {
    this.codec = codec;
    this.messages = BoundedCollections.map(remembered);
    this.secrets = BoundedCollections.map(remembered);
  }

  @Override
  public Decoded<SignedMessage> decode(Envelope envelope) {
    if (envelope.signature().isEmpty()) {
      return envelope.weight() < LARGE_BYTES ? codec.decode(envelope) : decodeLarge(envelope);
    }
    Decoded<SignedMessage> known = messages.get(envelope);
    return known == null ? remember(messages, envelope.compact(), codec::decode) : known;
  }

  private Decoded<SignedMessage> decodeLarge(Envelope envelope) {
    Decoded<SignedMessage> known = blocks.get(envelope);
    if (known != null) {
      return known;
    }
    Decoded<SignedMessage> decoded = codec.decode(envelope);
    boolean isBlock =
        decoded instanceof Decoded.Value<SignedMessage>(SignedMessage message)
            && message.content() instanceof Content.DataMessage;
    return isBlock ? remember(blocks, envelope.compact(), codec::decode) : decoded;
  }

  @Override
  public Decoded<Secret> decodeSecret(Bytes payload) {
    Decoded<Secret> known = secrets.get(payload);
    return known == null ? remember(secrets, payload.compact(), codec::decodeSecret) : known;
  }

  /**
   * Decodes a new value and caches it.
   *
   * @param encoded a compact copy, because the original may be a slice of a much larger message
   */
  private static <E, D> D remember(
      Map<E, D> known, E encoded, Function<? super E, ? extends D> decoding) {
    D decoded = decoding.apply(encoded);
    known.put(encoded, decoded);
    return decoded;
  }

  @Override
  public Bytes encode(GossipMessage message) {
    return codec.encode(message);
  }

  @Override
  public Bytes encodeSecret(Secret secret) {
    return codec.encodeSecret(secret);
  }

  @Override
  public Decoded<Envelope> decodeEnvelope(Bytes bytes) {
    return codec.decodeEnvelope(bytes);
  }

  @Override
  public Bytes encodeEnvelope(Envelope envelope) {
    return codec.encodeEnvelope(envelope);
  }

  /** Also reads the blocks of simulated orderers. */
  @Override
  public long lastConfigurationOf(Bytes block) {
    return KeylessBlock.parse(block)
        .map(KeylessBlock::lastConfiguration)
        .orElseGet(() -> codec.lastConfigurationOf(block));
  }

  @Override
  public Optional<Long> configSequenceOf(Bytes block) {
    return codec.configSequenceOf(block);
  }
}
