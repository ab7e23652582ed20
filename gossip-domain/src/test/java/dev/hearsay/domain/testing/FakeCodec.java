// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.testing;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.DecodeFailure;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.MessageCodec;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Numbers the messages and secrets that it encodes, and decodes these numbers. Equal messages get
 * equal bytes. Nodes that exchange messages share one codec.
 */
public final class FakeCodec implements MessageCodec {

  private final Map<Object, Bytes> encoded = new HashMap<>();
  private final Map<Bytes, Object> values = new HashMap<>();
  private int decodings;

  /** How many messages were decoded so far. */
  public int decodings() {
    return decodings;
  }

  /** An envelope whose payload is {@code payload}, and that decodes to {@code message}. */
  public Envelope encodeAs(Bytes payload, GossipMessage message) {
    values.put(payload, message);
    return Envelope.unsigned(payload);
  }

  /** A payload that cannot be decoded, for this reason. */
  public Bytes undecodable(DecodeFailure reason) {
    return put(reason);
  }

  /** The message in an envelope, which must have been encoded here. */
  public GossipMessage messageOf(Envelope envelope) {
    if (values.get(envelope.payload()) instanceof GossipMessage message) {
      return message;
    }
    throw new AssertionError("never encoded: " + envelope);
  }

  @Override
  public Decoded<SignedMessage> decode(Envelope envelope) {
    decodings++;
    return switch (values.get(envelope.payload())) {
      case GossipMessage message -> new Decoded.Value<>(new SignedMessage(envelope, message));
      case DecodeFailure reason -> new Decoded.Failed<>(reason, "undecodable");
      case null, default -> new Decoded.Failed<>(DecodeFailure.MALFORMED, "never encoded");
    };
  }

  @Override
  public Bytes encode(GossipMessage message) {
    return put(message);
  }

  @Override
  public Decoded<Secret> decodeSecret(Bytes payload) {
    return values.get(payload) instanceof Secret secret
        ? new Decoded.Value<>(secret)
        : new Decoded.Failed<>(DecodeFailure.MALFORMED, "never encoded");
  }

  @Override
  public Bytes encodeSecret(Secret secret) {
    return put(secret);
  }

  @Override
  public Decoded<Envelope> decodeEnvelope(Bytes bytes) {
    throw new UnsupportedOperationException("only transports encode envelopes");
  }

  @Override
  public Bytes encodeEnvelope(Envelope envelope) {
    throw new UnsupportedOperationException("only transports encode envelopes");
  }

  private Bytes put(Object value) {
    Bytes bytes = encoded.computeIfAbsent(value, v -> Bytes.utf8("payload " + encoded.size()));
    values.put(bytes, value);
    return bytes;
  }

  @Override
  public long lastConfigurationOf(Bytes block) {
    return 0;
  }

  @Override
  public Optional<Long> configSequenceOf(Bytes block) {
    return Optional.empty();
  }
}
