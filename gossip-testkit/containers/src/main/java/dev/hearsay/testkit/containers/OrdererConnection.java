// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.BoundedParser;
import dev.hearsay.wire.orderer.BroadcastResponse;
import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Sends transactions to an orderer. */
final class OrdererConnection implements AutoCloseable {
  private static final int TIMEOUT_SECONDS = 30;
  private static final MethodDescriptor<Bytes, Bytes> BROADCAST =
      MethodDescriptor.<Bytes, Bytes>newBuilder()
          .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
          .setFullMethodName("orderer.AtomicBroadcast/Broadcast")
          .setRequestMarshaller(new Serialized())
          .setResponseMarshaller(new Serialized())
          .build();

  private final ManagedChannel channel;

  /**
   * Creates a connection that is opened on first use.
   *
   * @param authority the certificate of the orderer's TLS CA
   */
  OrdererConnection(String host, int port, Path authority) throws IOException {
    channel =
        Grpc.newChannelBuilderForAddress(
                host,
                port,
                TlsChannelCredentials.newBuilder().trustManager(authority.toFile()).build())
            .proxyDetector(address -> null)
            .overrideAuthority(RelayedNode.ORDERER.name())
            .build();
  }

  /**
   * Sends a transaction and waits for the response.
   *
   * @throws IOException if no response arrives
   */
  BroadcastResponse send(Bytes transaction) throws IOException {
    CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    try {
      // The orderer responds once to each transaction and ends the stream when the client does.
      Bytes response = ClientCalls.blockingUnaryCall(channel, BROADCAST, options, transaction);
      return BoundedParser.parseAlone(BroadcastResponse.getDefaultInstance(), response);
    } catch (StatusRuntimeException e) {
      throw new IOException("the orderer does not respond: " + e, e);
    }
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }

  private static final class Serialized implements MethodDescriptor.Marshaller<Bytes> {
    @Override
    public InputStream stream(Bytes message) {
      return new ByteArrayInputStream(message.toArray());
    }

    @Override
    public Bytes parse(InputStream stream) {
      try {
        return Bytes.wrap(stream.readAllBytes());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
