// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.grpc.RawMethods;
import dev.hearsay.wire.BoundedParser;
import dev.hearsay.wire.orderer.BroadcastResponse;
import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Sends transactions to an orderer. */
final class OrdererConnection implements AutoCloseable {
  private static final int TIMEOUT_SECONDS = 30;
  private static final MethodDescriptor<byte[], byte[]> BROADCAST =
      RawMethods.of(
          "orderer.AtomicBroadcast/Broadcast", MethodDescriptor.MethodType.BIDI_STREAMING);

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
            .overrideAuthority(NodeAddresses.ORDERER.name())
            .build();
  }

  /**
   * Sends a transaction and waits for the response.
   *
   * @throws IOException if no response arrives, or if the orderer is at its limit on streams
   */
  BroadcastResponse send(Bytes transaction) throws IOException {
    CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    try {
      // The orderer responds once to each transaction and ends the stream when the client does.
      byte[] response =
          ClientCalls.blockingUnaryCall(channel, BROADCAST, options, transaction.toArray());
      return BoundedParser.parseAlone(BroadcastResponse.getDefaultInstance(), Bytes.wrap(response));
    } catch (StatusRuntimeException e) {
      throw new IOException("the call to the orderer has failed: " + e, e);
    }
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
