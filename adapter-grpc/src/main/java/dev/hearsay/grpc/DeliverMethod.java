// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.wire.DeliverCodec;
import io.grpc.MethodDescriptor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** The gRPC method through which Fabric orderers deliver blocks. */
final class DeliverMethod {

  /**
   * The method descriptor, which sends pre-encoded requests and decodes responses without copying
   * their blocks.
   */
  static final MethodDescriptor<Bytes, Decoded<DeliverCodec.Response>> DELIVER =
      MethodDescriptor.<Bytes, Decoded<DeliverCodec.Response>>newBuilder()
          .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
          .setFullMethodName("orderer.AtomicBroadcast/Deliver")
          .setRequestMarshaller(new RequestMarshaller())
          .setResponseMarshaller(new ResponseMarshaller())
          .build();

  private DeliverMethod() {}

  private static final class RequestMarshaller implements MethodDescriptor.Marshaller<Bytes> {

    @Override
    public InputStream stream(Bytes request) {
      return new ByteArrayInputStream(request.toArray());
    }

    @Override
    public Bytes parse(InputStream stream) {
      throw new UnsupportedOperationException("this node is not an orderer");
    }
  }

  private static final class ResponseMarshaller
      implements MethodDescriptor.Marshaller<Decoded<DeliverCodec.Response>> {

    @Override
    public InputStream stream(Decoded<DeliverCodec.Response> response) {
      throw new UnsupportedOperationException("this node is not an orderer");
    }

    @Override
    public Decoded<DeliverCodec.Response> parse(InputStream stream) {
      try {
        return DeliverCodec.decode(GossipMethods.read(stream));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
