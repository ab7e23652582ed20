// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.net.DialOrder;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class GrpcConnectorTest {

  /** A channel that is shut down while its dial starts, as when the node is closed. */
  private static final class ClosedChannel extends ManagedChannel {

    @Override
    public ConnectivityState getState(boolean requestConnection) {
      return ConnectivityState.SHUTDOWN;
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
      throw new RejectedExecutionException("event executor terminated");
    }

    @Override
    public String authority() {
      return "closed";
    }

    @Override
    public ManagedChannel shutdown() {
      return this;
    }

    @Override
    public ManagedChannel shutdownNow() {
      return this;
    }

    @Override
    public boolean isShutdown() {
      return false; // when the dial limiter asks
    }

    @Override
    public boolean isTerminated() {
      return true;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
      return true;
    }
  }

  @Test
  void channelThatIsShutDownWhileConnectingIsNotPinged() {
    List<Status> results = new ArrayList<>();
    GrpcSettings settings = TestNodes.settings(new TransportSecurity.Plaintext());
    try (GrpcTransports transports = new GrpcTransports(1)) {
      HttpsProxy direct = HttpsProxy.at("");
      EndpointResolver resolver =
          new EndpointResolver(
              Endpoint.of(TestNodes.HOST, 1),
              direct,
              transports,
              settings.timeouts().dial(),
              DialOrder.AS_RESOLVED);
      ConnectProgress progress =
          new ConnectProgress(resolver, transports.silentAddresses(), settings.timeouts().dial());
      new GrpcConnector(settings, null, transports, direct)
          .connect(new ClientChannels.Channel(new ClosedChannel(), progress), results::add);
    }

    assertThat(results).extracting(Status::getCode).containsExactly(Status.Code.UNAVAILABLE);
  }
}
