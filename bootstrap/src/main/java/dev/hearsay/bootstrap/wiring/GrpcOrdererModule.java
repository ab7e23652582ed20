// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.grpc.GrpcLimits;
import dev.hearsay.grpc.GrpcOrdererClient;
import dev.hearsay.grpc.GrpcOrdererSettings;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.peer.delivery.RequestSigner;
import java.time.InstantSource;

/** Binds {@link OrdererClient} to Fabric's Deliver service over gRPC. */
public final class GrpcOrdererModule extends AbstractModule {
  private final GrpcOrdererSettings settings;
  private final GrpcLimits limits;
  private final GrpcTransports transports;

  /**
   * Creates the module for one node, with the default limits on message sizes.
   *
   * @param transports the threads that all nodes in the process share
   */
  public GrpcOrdererModule(GrpcOrdererSettings settings, GrpcTransports transports) {
    this(settings, GrpcLimits.DEFAULTS, transports);
  }

  /**
   * Creates the module for one node.
   *
   * @param limits the limits on message sizes; a block is also limited to 25% of the heap
   * @param transports the threads that all nodes in the process share
   */
  public GrpcOrdererModule(
      GrpcOrdererSettings settings, GrpcLimits limits, GrpcTransports transports) {
    this.settings = settings;
    this.limits = limits;
    this.transports = transports;
  }

  /**
   * Provides the client. It is not a singleton, so only a node that can become a leader creates
   * one.
   */
  @Provides
  OrdererClient client(NodePorts node) {
    return new GrpcOrdererClient(
        settings,
        transports,
        node.crypto().self().identity(),
        new RequestSigner(node.crypto(), node.metrics()),
        InstantSource.system(),
        limits.capReceive(HeapLimits.ofThisProcess()::largestMessage).sizes(),
        System.getenv());
  }
}
