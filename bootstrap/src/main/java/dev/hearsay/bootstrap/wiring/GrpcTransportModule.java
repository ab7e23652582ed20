// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.common.base.Suppliers;
import com.google.inject.AbstractModule;
import com.google.inject.Provider;
import dev.hearsay.bootstrap.gossip.TransportPortsModule;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.grpc.GrpcComm;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.grpc.GrpcTransports;
import java.util.function.Supplier;

/** Binds the transport to gRPC. */
public final class GrpcTransportModule extends AbstractModule {
  private final GrpcSettings settings;
  private final GrpcTransports transports;

  /**
   * Creates the module for one node.
   *
   * @param transports the threads that all nodes in the process share
   */
  public GrpcTransportModule(GrpcSettings settings, GrpcTransports transports) {
    this.settings = settings;
    this.transports = transports;
  }

  @Override
  protected void configure() {
    Supplier<GrpcComm> grpc = Suppliers.memoize(() -> new GrpcComm(settings, transports));
    bind(GrpcComm.class).toProvider(grpc::get);
    // Not Guice's singleton scope, which would create even a replaced adapter in Stage.PRODUCTION.
    Provider<GrpcComm> bound = getProvider(GrpcComm.class);
    Supplier<TransportAdapter> adapter = Suppliers.memoize(() -> adapterOf(bound.get()));
    bind(TransportAdapter.class).toProvider(adapter::get);
    install(new TransportPortsModule());
  }

  private static TransportAdapter adapterOf(GrpcComm grpc) {
    return TransportAdapter.of(grpc, grpc::portOrBind);
  }
}
