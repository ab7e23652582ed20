// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.DecodeFailure;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.MessageCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The part of a codec that a transport uses. An envelope is encoded as its payload and signature,
 * followed by the payload and signature of its secret, if any. Each has a 32-bit length prefix.
 */
@InternalApi
public final class EnvelopeOnlyCodec implements MessageCodec {

  @Override
  public Bytes encodeEnvelope(Envelope envelope) {
    List<Bytes> fields = new ArrayList<>(List.of(envelope.payload(), envelope.signature()));
    envelope
        .secret()
        .ifPresent(secret -> fields.addAll(List.of(secret.payload(), secret.signature())));
    List<Bytes> pieces = new ArrayList<>();
    for (Bytes field : fields) {
      pieces.add(Bytes.wrap(ByteBuffer.allocate(Integer.BYTES).putInt(field.length()).array()));
      pieces.add(field);
    }
    return Bytes.concat(pieces);
  }

  @Override
  public Decoded<Envelope> decodeEnvelope(Bytes bytes) {
    List<Bytes> fields = new ArrayList<>();
    int at = 0;
    while (fields.size() < 4 && bytes.length() - at >= Integer.BYTES) {
      int length = bytes.slice(at, Integer.BYTES).asByteBuffer().getInt();
      if (length < 0 || length > bytes.length() - at - Integer.BYTES) {
        break;
      }
      fields.add(bytes.slice(at + Integer.BYTES, length));
      at += Integer.BYTES + length;
    }
    if (at < bytes.length() || (fields.size() != 2 && fields.size() != 4)) {
      return new Decoded.Failed<>(DecodeFailure.MALFORMED, "not an envelope");
    }
    Envelope envelope = Envelope.signed(fields.get(0), fields.get(1));
    return new Decoded.Value<>(
        fields.size() == 2
            ? envelope
            : envelope.withSecret(new SecretEnvelope(fields.get(2), fields.get(3))));
  }

  @Override
  public Decoded<SignedMessage> decode(Envelope envelope) {
    throw notForTransports();
  }

  @Override
  public Bytes encode(GossipMessage message) {
    throw notForTransports();
  }

  @Override
  public Decoded<Secret> decodeSecret(Bytes payload) {
    throw notForTransports();
  }

  @Override
  public Bytes encodeSecret(Secret secret) {
    throw notForTransports();
  }

  private static UnsupportedOperationException notForTransports() {
    return new UnsupportedOperationException("a transport must not look inside an envelope");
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
