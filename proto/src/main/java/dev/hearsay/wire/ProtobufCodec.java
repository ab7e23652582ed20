// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.DecodeFailure;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.wire.common.Block;
import dev.hearsay.wire.common.ConfigEnvelope;
import java.util.Optional;

/**
 * A codec that encodes and decodes gossip messages the way Fabric does, using the protobuf classes
 * generated from the schema.
 *
 * <p>Decoding does not copy byte fields; each is a view of the received bytes. Unknown fields are
 * not parsed, but are preserved in the envelope's bytes. The codec rejects malformed bytes, strings
 * that are not UTF-8, messages that are missing a required part, and messages that exceed the
 * memory budget of the {@link BoundedParser}.
 */
public final class ProtobufCodec implements MessageCodec {

  /**
   * The maximum number of known fields in one message, including the fields of nested messages. A
   * membership response that lists 40,000 peers stays below this limit. For small messages, the
   * memory budget imposes a stricter limit.
   */
  public static final int MAX_PARTS = 1 << 18;

  @Override
  public Decoded<SignedMessage> decode(Envelope envelope) {
    Bytes payload = envelope.payload();
    if (payload.isEmpty()) {
      return failed(DecodeFailure.MISSING_PAYLOAD, "envelope without payload");
    }
    try {
      var wire =
          BoundedParser.parseAlone(
              dev.hearsay.wire.gossip.GossipMessage.getDefaultInstance(), payload);
      return switch (MessageDecoder.decode(wire)) {
        case Decoded.Value<GossipMessage>(GossipMessage message) ->
            new Decoded.Value<>(new SignedMessage(envelope, message));
        case Decoded.Failed<GossipMessage>(DecodeFailure reason, String detail) ->
            failed(reason, detail);
      };
    } catch (InvalidProtocolBufferException e) {
      return rejection("gossip message", e);
    }
  }

  @Override
  public Bytes encode(GossipMessage message) {
    return Bytes.wrap(MessageEncoder.encode(message).toByteArray());
  }

  @Override
  public Decoded<Secret> decodeSecret(Bytes payload) {
    try {
      var wire =
          BoundedParser.parseAlone(dev.hearsay.wire.gossip.Secret.getDefaultInstance(), payload);
      return new Decoded.Value<>(new Secret(new Endpoint(wire.getInternalEndpoint())));
    } catch (InvalidProtocolBufferException e) {
      return rejection("secret", e);
    }
  }

  @Override
  public Bytes encodeSecret(Secret secret) {
    return Bytes.wrap(
        dev.hearsay.wire.gossip.Secret.newBuilder()
            .setInternalEndpoint(secret.internalEndpoint().text())
            .build()
            .toByteArray());
  }

  @Override
  public Decoded<Envelope> decodeEnvelope(Bytes bytes) {
    return EnvelopeCodec.parse(bytes);
  }

  @Override
  public Bytes encodeEnvelope(Envelope envelope) {
    return Bytes.wrap(EnvelopeCodec.toArray(envelope));
  }

  /** Converts an exception from parsing {@code what} to the corresponding decode failure. */
  static <T> Decoded<T> rejection(String what, InvalidProtocolBufferException cause) {
    return cause instanceof BoundedParser.TooManyFieldsException
        ? failed(DecodeFailure.TOO_MANY_PARTS, what + ": " + cause.getMessage())
        : failed(DecodeFailure.MALFORMED, "malformed " + what + ": " + cause.getMessage());
  }

  private static <T> Decoded<T> failed(DecodeFailure reason, String detail) {
    return new Decoded.Failed<>(reason, detail);
  }

  @Override
  public long lastConfigurationOf(Bytes block) {
    try {
      Block parsed = SerializedBlocks.parse(block);
      return parsed.getMetadata().getMetadataCount() == 0
          ? 0
          : SerializedBlocks.lastConfiguration(SerializedBlocks.signatures(parsed));
    } catch (InvalidProtocolBufferException otherFormat) {
      return 0;
    }
  }

  @Override
  public Optional<Long> configSequenceOf(Bytes block) {
    try {
      Optional<Bytes> content =
          Optional.of(SerializedBlocks.parse(block))
              .filter(parsed -> parsed.getData().getDataCount() > 0)
              .flatMap(SerializedBlocks::firstTransaction)
              .filter(transaction -> transaction.type() == Transaction.CONFIG)
              .map(Transaction::data);
      if (content.isEmpty()) {
        return Optional.empty();
      }
      ConfigEnvelope envelope =
          BoundedParser.parseAlone(ConfigEnvelope.getDefaultInstance(), content.get());
      return Optional.of(envelope.getConfig().getSequence());
    } catch (InvalidProtocolBufferException malformed) {
      return Optional.empty();
    }
  }
}
