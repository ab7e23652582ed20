// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import dev.hearsay.bootstrap.gossip.GrpcModule;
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

  @Override
  protected void configure() {
    install(new GrpcModule(() -> new GrpcComm(settings, transports)));
  }

  @Provides
  @Singleton
  TransportAdapter adapter(GrpcComm grpc) {
    return TransportAdapter.of(grpc, grpc::port);
  }
}
