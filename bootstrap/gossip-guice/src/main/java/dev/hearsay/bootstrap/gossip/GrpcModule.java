// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.common.base.Suppliers;
import com.google.inject.AbstractModule;
import com.google.inject.Provider;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.grpc.GrpcComm;

/** Binds the transport ports to gRPC. */
@InternalApi
public final class GrpcModule extends AbstractModule {
  private final Provider<GrpcComm> transport;

  /** Creates the module for one node. The provider is called at most once per injector. */
  public GrpcModule(Provider<GrpcComm> transport) {
    this.transport = transport;
  }

  @Override
  protected void configure() {
    // Not a Guice singleton, which Stage.PRODUCTION would create even if its ports are overridden.
    bind(GrpcComm.class).toProvider(Suppliers.memoize(transport::get)::get);
    bind(Comm.class).to(GrpcComm.class);
    bind(TlsTrust.class).to(GrpcComm.class);
  }
}
