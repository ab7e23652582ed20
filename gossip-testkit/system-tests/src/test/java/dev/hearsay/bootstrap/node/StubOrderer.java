// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.domain.id.Bytes;
import io.grpc.Server;
import io.grpc.TlsServerCredentials;
import io.grpc.TlsServerCredentials.ClientAuth;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;
import org.hyperledger.fabric.protos.orderer.DeliverResponse;
import org.hyperledger.fabric.protos.orderer.SeekInfo;

/**
 * An orderer on this machine with the keys of a {@link NodeFolder}. It sends everybody the blocks
 * that it has, or only a status.
 */
public final class StubOrderer extends AtomicBroadcastGrpc.AtomicBroadcastImplBase
    implements AutoCloseable {
  private static final String HOST = "127.0.0.1";

  private final Server server;
  private final String address;
  private final List<Bytes> blocks;
  private final Status status;

  private StubOrderer(NodeFolder folder, List<Bytes> blocks, Status status, ClientAuth auth) {
    this.blocks = blocks;
    this.status = status;
    Path tls = folder.orderer().resolveSibling("tls");
    try {
      this.server =
          NettyServerBuilder.forAddress(
                  new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                  TlsServerCredentials.newBuilder()
                      .keyManager(
                          tls.resolve("server.crt").toFile(), tls.resolve("server.key").toFile())
                      .trustManager(folder.peer(0).tlsFolder().resolve("ca.crt").toFile())
                      .clientAuth(auth)
                      .build())
              .addService(this)
              .build()
              .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    this.address = HOST + ":" + server.getPort();
    folder.with(
        "peer.deliveryclient.addressOverrides",
        "[{from: 'orderer0.orderer:7050', to: '" + address + "'}]");
  }

  /**
   * Starts an orderer, to which the configuration in {@code folder} then leads.
   *
   * @param blocks from block 0 on
   */
  public static StubOrderer sending(NodeFolder folder, Bytes... blocks) {
    return new StubOrderer(folder, List.of(blocks), Status.UNKNOWN, ClientAuth.NONE);
  }

  /** Starts an orderer that demands client certificates of the first organization. */
  public static StubOrderer demandingCertificates(NodeFolder folder) {
    return new StubOrderer(folder, List.of(), Status.UNKNOWN, ClientAuth.REQUIRE);
  }

  /** Starts an orderer that answers each request with this status. */
  public static StubOrderer answering(NodeFolder folder, int status) {
    return new StubOrderer(folder, List.of(), Status.forNumber(status), ClientAuth.NONE);
  }

  /** Where it serves. */
  public String address() {
    return address;
  }

  @Override
  public StreamObserver<Envelope> deliver(StreamObserver<DeliverResponse> responses) {
    return new StreamObserver<>() {
      @Override
      public void onNext(Envelope request) {
        if (status == Status.UNKNOWN) {
          send(request, responses);
        } else {
          responses.onNext(DeliverResponse.newBuilder().setStatus(status).build());
          responses.onCompleted();
        }
      }

      @Override
      public void onError(Throwable cancelled) {}

      @Override
      public void onCompleted() {}
    };
  }

  private void send(Envelope request, StreamObserver<DeliverResponse> responses) {
    try {
      SeekInfo seek = SeekInfo.parseFrom(Payload.parseFrom(request.getPayload()).getData());
      int first = (int) seek.getStart().getSpecified().getNumber();
      for (Bytes block : blocks.subList(Math.min(first, blocks.size()), blocks.size())) {
        responses.onNext(
            DeliverResponse.newBuilder().setBlock(Block.parseFrom(block.toArray())).build());
      }
    } catch (InvalidProtocolBufferException malformed) {
      responses.onError(malformed);
    }
  }

  @Override
  public StreamObserver<Envelope> broadcast(StreamObserver<BroadcastResponse> responses) {
    throw new UnsupportedOperationException("nobody sends transactions here");
  }

  @Override
  public void close() {
    server.shutdownNow();
  }
}
