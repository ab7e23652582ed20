// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.grpc.GrpcComm;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.grpc.GrpcTransports;

/** Binds {@link TransportAdapter} to gRPC. */
@InternalApi
public final class GrpcModule extends AbstractModule {
  @Provides
  @LazySingleton
  GrpcComm grpc(GrpcSettings settings, GrpcTransports threads) {
    return new GrpcComm(settings, threads);
  }

  /** {@link GrpcComm#bind} returns the port even before the node starts, so port 0 works. */
  @Provides
  TransportAdapter adapter(GrpcComm grpc) {
    return TransportAdapter.of(grpc, grpc::bind);
  }
}
