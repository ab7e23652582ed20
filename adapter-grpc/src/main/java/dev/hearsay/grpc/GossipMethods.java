// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.wire.EnvelopeCodec;
import dev.hearsay.wire.gossip.Empty;
import dev.hearsay.wire.gossip.GossipGrpc;
import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The two methods of Fabric's {@code gossip.Gossip} service. They match the generated descriptors,
 * except that their marshallers do not copy payloads and never throw on bad input.
 */
final class GossipMethods {

  static final String SERVICE = GossipGrpc.SERVICE_NAME;

  static final MethodDescriptor<StreamMessage, StreamMessage> STREAM =
      GossipGrpc.getGossipStreamMethod().toBuilder(
              EnvelopeMarshaller.INSTANCE, EnvelopeMarshaller.INSTANCE)
          .build();

  static final MethodDescriptor<Empty, Empty> PING =
      GossipGrpc.getPingMethod().toBuilder(EmptyMarshaller.INSTANCE, EmptyMarshaller.INSTANCE)
          .build();

  private GossipMethods() {}

  /** A marshaller that ignores the bytes of a received message. */
  private enum EmptyMarshaller implements MethodDescriptor.Marshaller<Empty> {
    INSTANCE;

    @Override
    public InputStream stream(Empty value) {
      return InputStream.nullInputStream();
    }

    @Override
    public Empty parse(InputStream stream) {
      return Empty.getDefaultInstance();
    }
  }

  /**
   * A marshaller for envelopes. A received message is read into a single array, and the envelope's
   * parts are views of that array. An outgoing message is written directly into gRPC's buffers.
   */
  private enum EnvelopeMarshaller implements MethodDescriptor.Marshaller<StreamMessage> {
    INSTANCE;

    @Override
    public InputStream stream(StreamMessage message) {
      if (message instanceof StreamMessage.Valid(Envelope envelope)) {
        return new EnvelopeInputStream(envelope);
      }
      throw new IllegalArgumentException("cannot send " + message);
    }

    @Override
    public StreamMessage parse(InputStream stream) {
      try {
        return switch (EnvelopeCodec.parse(RawMethods.read(stream))) {
          case Decoded.Value<Envelope>(Envelope envelope) -> new StreamMessage.Valid(envelope);
          case Decoded.Failed<Envelope> failed -> new StreamMessage.Malformed(failed.detail());
        };
      } catch (StatusRuntimeException e) {
        String reason = StatusText.of(e.getStatus());
        return e.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED
            ? new StreamMessage.Oversized(reason)
            : new StreamMessage.Malformed(reason);
      } catch (IOException e) {
        return new StreamMessage.Malformed("unreadable message: " + e.getMessage());
      }
    }
  }

  /**
   * An encoded envelope. gRPC queries its length and drains it into its own buffers, so the payload
   * is copied only once. Not thread-safe.
   */
  private static final class EnvelopeInputStream extends InputStream
      implements KnownLength, Drainable {

    private final Envelope envelope;

    /** The unread bytes, or null if nothing has been read or drained yet. */
    private @Nullable InputStream rest;

    EnvelopeInputStream(Envelope envelope) {
      this.envelope = envelope;
    }

    @Override
    public int drainTo(OutputStream target) throws IOException {
      if (rest != null) {
        return Math.toIntExact(rest.transferTo(target));
      }
      EnvelopeCodec.write(envelope, target);
      rest = InputStream.nullInputStream();
      return EnvelopeCodec.size(envelope);
    }

    @Override
    public int available() throws IOException {
      return rest == null ? EnvelopeCodec.size(envelope) : rest.available();
    }

    @Override
    public int read() throws IOException {
      return rest().read();
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
      return rest().read(target, offset, length);
    }

    /**
     * Returns the unread bytes. The envelope is copied only for callers that read the stream
     * instead of calling {@code drainTo}.
     */
    private InputStream rest() {
      if (rest == null) {
        rest = new ByteArrayInputStream(EnvelopeCodec.toArray(envelope));
      }
      return rest;
    }
  }
}
