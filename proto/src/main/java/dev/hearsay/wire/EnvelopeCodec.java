// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.DecodeFailure;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.SecretEnvelope;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/**
 * A codec that encodes and decodes envelopes for transports without copying payloads. An envelope
 * is written directly from the arrays that hold its parts, and the parts of a parsed envelope are
 * views of the received array.
 *
 * <p>Stateless. Transports must limit the size of a message before they call {@link
 * #parse(byte[])}.
 */
@InternalApi
public final class EnvelopeCodec {

  /** The size of the buffer for tags and lengths. Larger byte fields are written directly. */
  private static final int BUFFER_BYTES = 64;

  /**
   * An upper bound on the bytes taken up by the tags and lengths of an envelope that has no unknown
   * or repeated fields.
   */
  private static final int MAX_FRAMING_BYTES = 64;

  private EnvelopeCodec() {}

  /** Returns the exact number of bytes that {@link #write} writes. */
  public static int size(Envelope envelope) {
    return toProto(envelope).getSerializedSize();
  }

  /**
   * Writes {@code envelope} without flushing or closing {@code out}.
   *
   * @throws IOException if writing to {@code out} fails
   */
  public static void write(Envelope envelope, OutputStream out) throws IOException {
    CodedOutputStream coded = CodedOutputStream.newInstance(out, BUFFER_BYTES);
    toProto(envelope).writeTo(coded);
    coded.flush();
  }

  /** Returns the encoded envelope in a new array. */
  public static byte[] toArray(Envelope envelope) {
    return toProto(envelope).toByteArray();
  }

  /**
   * Parses an envelope from an array, which must not be modified afterward. An envelope without a
   * payload is accepted here, but decoding its message fails.
   *
   * @return the envelope, {@link DecodeFailure#MALFORMED} or {@link DecodeFailure#TOO_MANY_PARTS}
   */
  public static Decoded<Envelope> parse(byte[] bytes) {
    return parse(Bytes.wrap(bytes));
  }

  static Decoded<Envelope> parse(Bytes bytes) {
    try {
      var wire =
          BoundedParser.parseAlone(dev.hearsay.wire.gossip.Envelope.getDefaultInstance(), bytes);
      Envelope envelope = fromProto(wire);
      // Queues use an envelope's weight as an estimate of its memory use, so the envelope must not
      // hold on to an array that is much larger than that weight.
      boolean isPadded = bytes.length() - envelope.weight() > MAX_FRAMING_BYTES;
      return new Decoded.Value<>(isPadded ? envelope.compact() : envelope);
    } catch (InvalidProtocolBufferException e) {
      return ProtobufCodec.rejection("envelope", e);
    }
  }

  static Envelope fromProto(dev.hearsay.wire.gossip.Envelope wire) {
    Envelope envelope =
        Envelope.signed(ZeroCopy.toBytes(wire.getPayload()), ZeroCopy.toBytes(wire.getSignature()));
    return wire.hasSecretEnvelope()
        ? envelope.withSecret(fromProto(wire.getSecretEnvelope()))
        : envelope;
  }

  static List<Envelope> fromProto(List<dev.hearsay.wire.gossip.Envelope> list) {
    return list.stream().map(EnvelopeCodec::fromProto).toList();
  }

  private static SecretEnvelope fromProto(dev.hearsay.wire.gossip.SecretEnvelope wire) {
    return new SecretEnvelope(
        ZeroCopy.toBytes(wire.getPayload()), ZeroCopy.toBytes(wire.getSignature()));
  }

  static dev.hearsay.wire.gossip.Envelope toProto(Envelope envelope) {
    var wire =
        dev.hearsay.wire.gossip.Envelope.newBuilder()
            .setPayload(ZeroCopy.toByteString(envelope.payload()))
            .setSignature(ZeroCopy.toByteString(envelope.signature()));
    envelope.secret().ifPresent(secret -> wire.setSecretEnvelope(toProto(secret)));
    return wire.build();
  }

  static List<dev.hearsay.wire.gossip.Envelope> toProto(List<Envelope> list) {
    return list.stream().map(EnvelopeCodec::toProto).toList();
  }

  private static dev.hearsay.wire.gossip.SecretEnvelope toProto(SecretEnvelope secret) {
    return dev.hearsay.wire.gossip.SecretEnvelope.newBuilder()
        .setPayload(ZeroCopy.toByteString(secret.payload()))
        .setSignature(ZeroCopy.toByteString(secret.signature()))
        .build();
  }
}
