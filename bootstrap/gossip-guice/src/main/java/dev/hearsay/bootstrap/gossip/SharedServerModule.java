// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.AbstractModule;
import com.google.inject.Key;
import com.google.inject.name.Names;
import com.google.inject.spi.ProvisionListener;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.grpc.GossipGrpcService;
import dev.hearsay.grpc.GrpcComm;
import dev.hearsay.grpc.Listen;
import io.grpc.ServerBuilder;

/** Serves gossip on the application's gRPC server, for {@link GossipModule#server}. */
final class SharedServerModule extends AbstractModule {
  private final ServerBuilder<?> server;

  SharedServerModule(ServerBuilder<?> server) {
    this.server = server;
  }

  @Override
  protected void configure() {
    bind(Listen.class).toInstance(new Listen.EmbeddersServer());
    bindListener(binding -> binding.getKey().equals(Key.get(GrpcComm.class)), new AddToServer());
    // A service cannot be added to a server that has been built, so the node must not start later.
    bind(GossipService.class)
        .annotatedWith(Names.named("hearsay.eager"))
        .to(GossipService.class)
        .asEagerSingleton();
  }

  private final class AddToServer implements ProvisionListener {
    @Override
    public <T> void onProvision(ProvisionInvocation<T> grpc) {
      GossipGrpcService service = ((GrpcComm) grpc.provision()).service();
      server.addService(service).addStreamTracerFactory(service.streamEndings());
    }
  }
}
