// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.grpc.GrpcComm;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.grpc.GrpcTransports;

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

  @Provides
  @Singleton
  GrpcComm grpc() {
    return new GrpcComm(settings, transports);
  }

  @Override
  protected void configure() {
    bind(Comm.class).to(GrpcComm.class);
    bind(TlsTrust.class).to(GrpcComm.class);
  }

  @Provides
  @Singleton
  TransportAdapter adapter(GrpcComm grpc) {
    return TransportAdapter.of(grpc, grpc::port);
  }
}
