// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.common.base.Suppliers;
import com.google.inject.AbstractModule;
import com.google.inject.util.Modules;
import dev.hearsay.bootstrap.gossip.GrpcModule;
import dev.hearsay.bootstrap.gossip.TransportPortsModule;
import dev.hearsay.grpc.GrpcComm;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.grpc.GrpcTransports;
import java.util.function.Supplier;

/** Binds the transport to gRPC. This is a {@linkplain dev.hearsay.bootstrap.wiring facade}. */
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
    install(
        Modules.override(new GrpcModule())
            .with(binder -> binder.bind(GrpcComm.class).toProvider(grpc::get)));
    install(new TransportPortsModule());
  }
}
