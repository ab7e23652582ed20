// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.testkit.contracts.OrdererStation;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;
import org.hyperledger.fabric.protos.orderer.DeliverResponse;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.hyperledger.fabric.protos.orderer.SeekInfo.SeekContentType;
import org.hyperledger.fabric.protos.orderer.SeekPosition;
import org.jspecify.annotations.Nullable;

/**
 * An orderer on the loopback interface that checks requests as Fabric's do, except for signatures,
 * which only have to be there.
 */
public final class TestOrderer extends AtomicBroadcastGrpc.AtomicBroadcastImplBase
    implements OrdererStation, AutoCloseable {

  private static final Context.Key<SSLSession> SESSION = Context.key("session");
  private static final Duration TIME_WINDOW = Duration.ofMinutes(15);

  private final String channel;
  private final Orderer orderer;
  private final Server server;
  private final ReentrantLock lock = new ReentrantLock();
  private final List<Block> blocks = new ArrayList<>();
  private final List<Delivery> deliveries = new ArrayList<>();
  private final Phaser connections = new Phaser(1);
  private final AtomicInteger accepted = new AtomicInteger();
  private final Semaphore completed = new Semaphore(0);
  private final Semaphore canceled = new Semaphore(0);
  private volatile boolean sendsWholeBlocks;
  private volatile AfterRange afterRange = AfterRange.ACCEPTS_REQUESTS;
  private volatile int maxBlockStreams = Integer.MAX_VALUE;
  private final AtomicInteger wholeBlocks = new AtomicInteger();
  private @Nullable Status refusal;

  /** What the orderer does after the last block of a range. */
  enum AfterRange {
    ACCEPTS_REQUESTS,
    CLOSES_STREAM,
    KEEPS_SENDING
  }

  /**
   * Starts an orderer.
   *
   * @param channel its only channel
   * @param tlsRoots what the configuration of the channel says about it
   */
  public TestOrderer(String channel, SslContext tls, List<Bytes> tlsRoots) {
    this(channel, tls, tlsRoots, 0);
  }

  /** Starts an orderer at a port, which accepts as few streams as a typical proxy. */
  TestOrderer(String channel, SslContext tls, List<Bytes> tlsRoots, int port) {
    this.channel = channel;
    try {
      server =
          NettyServerBuilder.forAddress(
                  new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
              .maxConcurrentCallsPerConnection(100)
              .sslContext(tls)
              .intercept(new SessionInterceptor())
              .addTransportFilter(new ConnectionCounter())
              .addService(this)
              .build()
              .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    orderer = new Orderer(Endpoint.of("127.0.0.1", server.getPort()), tlsRoots);
  }

  @Override
  public Orderer orderer() {
    return orderer;
  }

  @Override
  public long height() {
    return locked(blocks::size);
  }

  @Override
  public Bytes order(int bytes) {
    return append(
        Block.newBuilder()
            .setHeader(BlockHeader.newBuilder().setNumber(height()))
            .setData(BlockData.newBuilder().addData(ByteString.copyFrom(new byte[bytes])))
            .build());
  }

  /** Serves a block as the next one, whatever its header says. */
  public void append(Bytes block) {
    try {
      append(Block.parseFrom(block.toArray()));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("not a block", e);
    }
  }

  private Bytes append(Block block) {
    return locked(() -> {
      blocks.add(block);
      List.copyOf(deliveries).forEach(Delivery::sendMissing);
      return Bytes.wrap(block.toByteArray());
    });
  }

  /** The endpoint as {@code host:port}. */
  public String address() {
    return orderer.endpoint().text();
  }

  @Override
  public void refuse(DeliveryEnd status) {
    Status sent =
        status == DeliveryEnd.OTHER_STATUS ? Status.UNKNOWN : Status.valueOf(status.name());
    locked(() -> {
      refusal = sent;
      deliveries.forEach(delivery -> delivery.end(sent));
      deliveries.clear();
      return sent;
    });
  }

  @Override
  public void stop() {
    server.shutdownNow();
    try {
      server.awaitTermination(20, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    stop();
  }

  /** Limits the concurrent deliveries of whole blocks, but not of headers, as v3.1.6 does. */
  public void limitBlockStreams(int streams) {
    maxBlockStreams = streams;
  }

  /** Returns the number of deliveries of whole blocks that are running. */
  public long blockStreams() {
    return locked(() -> deliveries.stream().filter(delivery -> delivery.complete).count());
  }

  /** Returns how many blocks the orderer has sent with their data. */
  public int sentWholeBlocks() {
    return wholeBlocks.get();
  }

  void afterRange(AfterRange behavior) {
    afterRange = behavior;
  }

  /** Ignores requests for headers only, as Fabric 2.5 does. */
  void sendWholeBlocks() {
    sendsWholeBlocks = true;
  }

  /** Waits for streams to end after a complete range, because their client has half-closed them. */
  boolean awaitCompleted(int streams) throws InterruptedException {
    return completed.tryAcquire(streams, 20, TimeUnit.SECONDS);
  }

  /** Waits until a client has canceled a stream. */
  boolean awaitCanceled() throws InterruptedException {
    return canceled.tryAcquire(20, TimeUnit.SECONDS);
  }

  int acceptedConnections() {
    return accepted.get();
  }

  /** Waits until all clients have closed their connections. */
  void awaitNoConnections() throws InterruptedException, TimeoutException {
    connections.awaitAdvanceInterruptibly(connections.arrive(), 20, TimeUnit.SECONDS);
  }

  private <T> T locked(Supplier<T> action) {
    lock.lock();
    try {
      return action.get();
    } finally {
      lock.unlock();
    }
  }

  // ---- the service

  @Override
  public StreamObserver<Envelope> broadcast(StreamObserver<BroadcastResponse> responses) {
    throw new UnsupportedOperationException("blocks are ordered by the test");
  }

  @Override
  public StreamObserver<Envelope> deliver(StreamObserver<DeliverResponse> responses) {
    SSLSession session = SESSION.get();
    ((ServerCallStreamObserver<DeliverResponse>) responses)
        .setOnCancelHandler(() -> {
          forget(responses);
          canceled.release();
        });
    return new StreamObserver<>() {
      private boolean isRefused;

      @Override
      public void onNext(Envelope request) {
        locked(() -> {
          try {
            isRefused = !accept(request, session, responses);
          } catch (InvalidProtocolBufferException malformed) {
            isRefused = true;
            new Delivery(responses, SeekInfo.getDefaultInstance()).end(Status.BAD_REQUEST);
          }
          return request;
        });
      }

      @Override
      public void onError(Throwable failure) {
        forget(responses);
      }

      @Override
      public void onCompleted() {
        locked(() -> {
          List<Delivery> running =
              deliveries.stream().filter(delivery -> delivery.responses.equals(responses)).toList();
          running.forEach(delivery -> delivery.isHalfClosed = true);
          if (running.isEmpty() && !isRefused) {
            complete(responses);
          }
          return running;
        });
      }
    };
  }

  private void complete(StreamObserver<DeliverResponse> responses) {
    if (refusal == null && afterRange != AfterRange.CLOSES_STREAM) {
      responses.onCompleted();
      completed.release();
    }
  }

  private void forget(StreamObserver<DeliverResponse> responses) {
    locked(() -> deliveries.removeIf(delivery -> delivery.responses.equals(responses)));
  }

  private boolean accept(
      Envelope request, @Nullable SSLSession session, StreamObserver<DeliverResponse> responses)
      throws InvalidProtocolBufferException {
    Payload payload = Payload.parseFrom(request.getPayload());
    ChannelHeader header = ChannelHeader.parseFrom(payload.getHeader().getChannelHeader());
    Delivery delivery = new Delivery(responses, SeekInfo.parseFrom(payload.getData()));
    Optional<Status> end =
        Optional.ofNullable(refusal)
            .or(() -> problem(header, request.getSignature(), session, delivery));
    if (end.isPresent()) {
      delivery.end(end.get());
    } else {
      deliveries.add(delivery);
      delivery.sendMissing();
    }
    return end.isEmpty();
  }

  private Optional<Status> problem(
      ChannelHeader header, ByteString signature, @Nullable SSLSession session, Delivery delivery) {
    Instant sent = Instant.ofEpochSecond(header.getTimestamp().getSeconds());
    Bytes claimed = Bytes.wrap(header.getTlsCertHash().toByteArray());
    if (Duration.between(sent, Instant.now()).abs().compareTo(TIME_WINDOW) > 0
        || !hash(session).map(claimed::equals).orElse(true)) {
      return Optional.of(Status.BAD_REQUEST);
    }
    if (delivery.complete && blockStreams() >= maxBlockStreams) {
      return Optional.of(Status.SERVICE_UNAVAILABLE);
    }
    if (!header.getChannelId().equals(channel) || delivery.next > blocks.size()) {
      return Optional.of(Status.NOT_FOUND);
    }
    return signature.isEmpty() ? Optional.of(Status.FORBIDDEN) : Optional.empty();
  }

  /** The hash of the client's certificate. Without mutual TLS, there is none to check. */
  private static Optional<Bytes> hash(@Nullable SSLSession session) {
    try {
      return session == null
          ? Optional.empty()
          : Optional.of(TlsBinding.hash(session.getPeerCertificates()[0]));
    } catch (SSLPeerUnverifiedException noCertificate) {
      return Optional.empty();
    }
  }

  /** Sends blocks to one client. */
  private final class Delivery {

    private final StreamObserver<DeliverResponse> responses;
    private final boolean complete;
    private final long last;
    private long next;
    private boolean isHalfClosed;

    Delivery(StreamObserver<DeliverResponse> responses, SeekInfo seek) {
      this.responses = responses;
      this.complete = sendsWholeBlocks || seek.getContentType() == SeekContentType.BLOCK;
      this.last = numberAt(seek.getStop());
      this.next = numberAt(seek.getStart());
    }

    private long numberAt(SeekPosition position) {
      return position.hasNewest()
          ? Math.max(0, blocks.size() - 1)
          : position.getSpecified().getNumber();
    }

    void sendMissing() {
      for (; next < blocks.size(); next++) {
        Block block = blocks.get((int) next);
        wholeBlocks.addAndGet(complete ? 1 : 0);
        responses.onNext(
            DeliverResponse.newBuilder()
                .setBlock(complete ? block : block.toBuilder().clearData().build())
                .build());
        if (next == last && afterRange != AfterRange.KEEPS_SENDING) {
          deliveries.remove(this);
          responses.onNext(DeliverResponse.newBuilder().setStatus(Status.SUCCESS).build());
          if (afterRange == AfterRange.CLOSES_STREAM) {
            responses.onCompleted();
          } else if (isHalfClosed) {
            complete(responses);
          }
          return;
        }
      }
    }

    void end(Status status) {
      responses.onNext(DeliverResponse.newBuilder().setStatus(status).build());
      responses.onCompleted();
    }
  }

  /** Registers each connection as long as it is open. */
  private final class ConnectionCounter extends ServerTransportFilter {

    @Override
    public Attributes transportReady(Attributes attributes) {
      accepted.incrementAndGet();
      connections.register();
      return attributes;
    }

    @Override
    public void transportTerminated(Attributes attributes) {
      connections.arriveAndDeregister();
    }
  }

  /** Tells the service on which TLS session it is called. */
  private static final class SessionInterceptor implements ServerInterceptor {

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
      SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
      return Contexts.interceptCall(
          Context.current().withValue(SESSION, session), call, headers, next);
    }
  }
}
