// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.net.DialOrder;
import dev.hearsay.wire.gossip.Empty;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The component that opens a node's outbound connections. As in Fabric, each link and each ping
 * uses its own connection, and a link sends a ping before opening its stream.
 */
final class GrpcConnector {

  private final GrpcSettings settings;
  private final @Nullable TlsContexts tls;
  private final GrpcTransports transports;
  private final ClientChannels channels;

  GrpcConnector(
      GrpcSettings settings,
      @Nullable TlsContexts tls,
      GrpcTransports transports,
      HttpsProxy proxy) {
    this.settings = settings;
    this.tls = tls;
    this.transports = transports;
    this.channels =
        new ClientChannels(
            transports,
            proxy,
            settings.timeouts().dial(),
            settings.keepalive().clientInterval(),
            settings.keepalive().clientTimeout(),
            settings.limits().sizes(),
            settings.security());
  }

  /**
   * Creates a gRPC channel to {@code endpoint} without connecting it.
   *
   * @throws IllegalArgumentException if the endpoint is not dialable or not a valid host name
   */
  ClientChannels.Channel newChannel(Endpoint endpoint, DialOrder order) {
    return channels.newChannel(endpoint, tls == null ? null : tls.client(), order);
  }

  /** Waits for the addresses of a name. Returns none if the lookup fails or is left to a proxy. */
  List<String> addressesOf(Endpoint name) {
    return channels.proxy().isFor(name) ? List.of() : transports.lookups().addressesOf(name.host());
  }

  /**
   * Returns the options to use for every call. They limit the size of the first response message.
   */
  CallOptions callOptions() {
    return CallOptions.DEFAULT.withStreamTracerFactory(
        FirstMessageLimit.forResponses(settings.limits().sizes().first()));
  }

  /**
   * Connects {@code channel} and pings the remote node as soon as the process-wide dial limit
   * allows. Shutting down the channel cancels the attempt.
   *
   * @param result receives OK if the ping was answered, or the failure status otherwise; called
   *     once, on any thread
   */
  void connect(ClientChannels.Channel channel, Consumer<Status> result) {
    transports.dials().submit(this, new Attempt(channel, result));
  }

  /**
   * Runs {@code action} after the finish timeout. That timeout is how long the remote node has to
   * close a stream once this node has finished sending on it. Does nothing if the shared transports
   * have been closed, because all connections are then closed too.
   */
  void afterFinishTimeout(Runnable action) {
    try {
      var _ = transports.schedule(settings.timeouts().finish(), action);
    } catch (RejectedExecutionException closed) {
      // All connections are closed, so there is nothing to wait for.
    }
  }

  /** Names the method that a server lacks, because not every gRPC library does. */
  private static Status namingPing(Status status) {
    if (status.getCode() != Status.Code.UNIMPLEMENTED) {
      return status;
    }
    String text = "the server has no method " + GossipMethods.PING.getFullMethodName();
    String description = status.getDescription();
    return status.withDescription(description == null ? text : text + ": " + description);
  }

  /** An attempt to connect and then ping. Each step has its own timeout. */
  private final class Attempt implements DialLimiter.Dial {

    private final ManagedChannel channel;
    private final ConnectProgress progress;
    private final Consumer<Status> result;
    private final AtomicBoolean ended = new AtomicBoolean();

    Attempt(ClientChannels.Channel channel, Consumer<Status> result) {
      this.channel = channel.grpc();
      this.progress = channel.progress();
      this.result = result;
    }

    @Override
    public boolean isNeeded() {
      return !channel.isShutdown();
    }

    @Override
    public void reject(String reason) {
      result.accept(Status.UNAVAILABLE.withDescription(reason));
    }

    @Override
    public void start() {
      try {
        awaitConnection(transports.schedule(settings.timeouts().dial(), this::onDialTimeout));
      } catch (RejectedExecutionException e) {
        end(GrpcTransports.CLOSED);
      }
    }

    private void onDialTimeout() {
      end(Status.UNAVAILABLE.withDescription(progress.onTimeout()));
    }

    private void awaitConnection(Future<?> timeout) {
      ConnectivityState state = channel.getState(true);
      switch (state) {
        case IDLE, CONNECTING ->
            channel.notifyWhenStateChanged(state, () -> awaitConnection(timeout));
        // Ping even after a failure, because gRPC reveals the reason only in the status of a call.
        case READY, TRANSIENT_FAILURE -> {
          if (timeout.cancel(false)) {
            ping();
          }
        }
        // Do not make a call, because the channel's threads may have stopped.
        case SHUTDOWN -> {
          if (timeout.cancel(false)) {
            end(Status.UNAVAILABLE.withDescription("canceled by this node"));
          }
        }
      }
    }

    private void ping() {
      ClientCall<Empty, Empty> call =
          channel.newCall(
              GossipMethods.PING,
              callOptions()
                  .withDeadlineAfter(settings.timeouts().ping().toNanos(), TimeUnit.NANOSECONDS));
      call.start(
          new ClientCall.Listener<>() {
            @Override
            public void onClose(Status status, Metadata trailers) {
              if (tls != null && tls.library().onFailure(status.getCause())) {
                channel.enterIdle(); // The next connection uses the other TLS library.
                var _ = transports.schedule(Duration.ZERO, Attempt.this::start);
              } else {
                end(namingPing(progress.explain(status)));
              }
            }
          },
          new Metadata());
      call.request(2); // One for the message, one for the end of the response.
      call.sendMessage(Empty.getDefaultInstance());
      call.halfClose();
    }

    private void end(Status status) {
      if (ended.compareAndSet(false, true)) {
        transports.dials().onEnd();
        result.accept(status);
      }
    }
  }
}
