// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.wire.gossip.Empty;
import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.ServerBuilder;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;

/**
 * Fabric's {@code gossip.Gossip} service. Get it from {@link GrpcComm#service()} and add it to any
 * gRPC server in the process, alongside other services.
 *
 * <p>While the node is running, the service answers pings from any client and turns each stream
 * into a link. When the node is not running, the service closes calls with {@code UNAVAILABLE}. Its
 * handlers never block, so the server may use a direct executor.
 *
 * <p>A gossip stream never ends on its own, so <b>close the node before you stop the server</b>.
 * Then call {@code shutdown()}, wait with a timeout, and call {@code shutdownNow()}, because a
 * frozen peer also blocks a graceful shutdown.
 */
public final class GossipGrpcService implements BindableService {

  private final StreamAcceptor acceptor;
  private final GossipStreamTracer.Factory tracers;

  GossipGrpcService(StreamAcceptor acceptor, GossipStreamTracer.Factory tracers) {
    this.acceptor = acceptor;
    this.tracers = tracers;
  }

  /** The node that the service belongs to. */
  interface StreamAcceptor {
    /** Returns whether the node is running. */
    boolean isRunning();

    /** Turns a stream into a link, or closes it. */
    ServerCall.Listener<StreamMessage> accept(ServerCall<StreamMessage, StreamMessage> call);
  }

  /**
   * Adds this service and its {@link #streamEndings()} tracer to a server builder.
   *
   * @return {@code server}
   */
  public <T extends ServerBuilder<?>> T addTo(T server) {
    server.addService(this).addStreamTracerFactory(tracers);
    return server;
  }

  /**
   * Returns the stream tracer factory to add to the server that hosts this service. The tracer
   * limits the first message of a stream to {@link GrpcLimits.Sizes#first()} and records why
   * streams were closed. It ignores the streams of other services.
   *
   * <p>Without the tracer, an unauthenticated client can make this process buffer a first message
   * as large as the server's own size limit allows. In addition, failed links are reported without
   * a reason.
   */
  public ServerStreamTracer.Factory streamEndings() {
    return tracers;
  }

  @Override
  public ServerServiceDefinition bindService() {
    return ServerServiceDefinition.builder(GossipMethods.SERVICE)
        .addMethod(GossipMethods.PING, (call, headers) -> ping(call))
        .addMethod(GossipMethods.STREAM, (call, headers) -> stream(call))
        .build();
  }

  private ServerCall.Listener<StreamMessage> stream(ServerCall<StreamMessage, StreamMessage> call) {
    return acceptor.isRunning() ? acceptor.accept(call) : rejectNotRunning(call);
  }

  private ServerCall.Listener<Empty> ping(ServerCall<Empty, Empty> call) {
    if (!acceptor.isRunning()) {
      return rejectNotRunning(call);
    }
    call.request(2); // One for the message, one for the end of the request.
    return new ServerCall.Listener<>() {
      @Override
      public void onHalfClose() {
        call.sendHeaders(new Metadata());
        call.sendMessage(Empty.getDefaultInstance());
        call.close(Status.OK, new Metadata());
      }
    };
  }

  private static <T> ServerCall.Listener<T> rejectNotRunning(ServerCall<T, T> call) {
    return reject(call, Status.UNAVAILABLE.withDescription("the node is not running"));
  }

  /** Closes a call with {@code status}. */
  static <T> ServerCall.Listener<T> reject(ServerCall<T, T> call, Status status) {
    call.close(status, new Metadata());
    return new ServerCall.Listener<>() {};
  }
}
