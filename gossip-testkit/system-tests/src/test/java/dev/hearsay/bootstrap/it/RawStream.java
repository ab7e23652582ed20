// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.it;

import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.domain.id.Bytes;
import io.grpc.CallOptions;
import io.grpc.ChannelCredentials;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.TlsChannelCredentials;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A gossip stream on which a test can send any bytes. */
final class RawStream implements AutoCloseable {
  private static final MethodDescriptor<byte[], byte[]> GOSSIP_STREAM =
      MethodDescriptor.newBuilder(new AnyBytes(), new AnyBytes())
          .setType(MethodType.BIDI_STREAMING)
          .setFullMethodName("gossip.Gossip/GossipStream")
          .build();

  private final ManagedChannel channel;
  private final ClientCall<byte[], byte[]> call;
  private final CompletableFuture<Status> ended = new CompletableFuture<>();
  private final Queue<Bytes> received = new ConcurrentLinkedQueue<>();

  private RawStream(int port, ChannelCredentials credentials) {
    channel = Grpc.newChannelBuilderForAddress("localhost", port, credentials).build();
    call = channel.newCall(GOSSIP_STREAM, CallOptions.DEFAULT);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(byte[] message) {
            received.add(Bytes.wrap(message));
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            ended.complete(status);
          }
        },
        new Metadata());
    call.request(1_000);
  }

  /** Opens a stream with the TLS certificate of {@code member}, or without one if it is null. */
  static RawStream open(@Nullable Member member, Path serverRoot, int port) {
    try {
      TlsChannelCredentials.Builder tls =
          TlsChannelCredentials.newBuilder().trustManager(serverRoot.toFile());
      if (member != null) {
        Path keys = member.tlsFolder();
        tls.keyManager(keys.resolve("server.crt").toFile(), keys.resolve("server.key").toFile());
      }
      return new RawStream(port, tls.build());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sends these bytes as one message. */
  void send(Bytes message) {
    call.sendMessage(message.toArray());
  }

  /** Removes and returns the oldest message that has arrived, or returns null if there is none. */
  @Nullable Bytes poll() {
    return received.poll();
  }

  /** Waits for the end of the stream and returns its status. */
  Status awaitEnd() {
    return ended.orTimeout(30, TimeUnit.SECONDS).join();
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }

  private static final class AnyBytes implements MethodDescriptor.Marshaller<byte[]> {
    @Override
    public InputStream stream(byte[] value) {
      return new ByteArrayInputStream(value);
    }

    @Override
    public byte[] parse(InputStream stream) {
      try {
        return stream.readAllBytes();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
