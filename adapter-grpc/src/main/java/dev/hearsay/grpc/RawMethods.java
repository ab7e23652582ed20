// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.grpc;

import dev.hearsay.domain.InternalApi;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Descriptors of gRPC methods whose messages the caller encodes and decodes itself. */
@InternalApi
public final class RawMethods {

  private RawMethods() {}

  /** Returns the descriptor of a method, given its name as {@code service/method}. */
  public static MethodDescriptor<byte[], byte[]> of(String fullName, MethodType type) {
    return MethodDescriptor.newBuilder(RawMarshaller.INSTANCE, RawMarshaller.INSTANCE)
        .setType(type)
        .setFullMethodName(fullName)
        .build();
  }

  /** Reads a received message into a single array of exactly the right size. */
  static byte[] read(InputStream stream) throws IOException {
    if (!(stream instanceof KnownLength)) {
      return stream.readAllBytes();
    }
    byte[] bytes = new byte[stream.available()];
    stream.readNBytes(bytes, 0, bytes.length);
    return bytes;
  }

  private enum RawMarshaller implements MethodDescriptor.Marshaller<byte[]> {
    INSTANCE;

    @Override
    public InputStream stream(byte[] message) {
      return new ByteArrayInputStream(message);
    }

    @Override
    public byte[] parse(InputStream stream) {
      try {
        return read(stream);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
