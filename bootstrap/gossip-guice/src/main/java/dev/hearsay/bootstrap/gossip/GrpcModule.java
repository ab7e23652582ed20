// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.grpc.GrpcComm;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.grpc.GrpcTransports;
import java.util.List;

/** Binds {@link TransportAdapter} to gRPC. */
@InternalApi
public final class GrpcModule extends AbstractModule {
  @Provides
  @LazySingleton
  GrpcComm grpc(
      GrpcSettings settings,
      GrpcTransports threads,
      NodeResources resources,
      ReplacedAdapters replaced) {
    replaced.refuseMix(GrpcComm.class, TransportAdapter.class, List.of(Comm.class, TlsTrust.class));
    return resources.add(() -> new GrpcComm(settings, threads));
  }

  @Provides
  @LazySingleton
  TransportAdapter adapter(GrpcComm grpc) {
    return TransportAdapter.of(grpc, grpc::portOrBind);
  }
}
