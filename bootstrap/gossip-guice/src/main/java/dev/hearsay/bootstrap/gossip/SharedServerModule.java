// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import static com.google.common.base.Preconditions.checkState;

import com.google.inject.AbstractModule;
import com.google.inject.multibindings.ProvidesIntoSet;
import com.google.inject.name.Names;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.port.Comm;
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
    bind(Listen.class).toInstance(new Listen.SharedServer());
    // A service cannot be added to a server that has been built, so the node must not start later.
    bind(GossipService.class)
        .annotatedWith(Names.named("hearsay.eager"))
        .to(GossipService.class)
        .asEagerSingleton();
  }

  @ProvidesIntoSet
  @ForNode
  Runnable beforeStart(GrpcComm grpc, @ForNode NodePorts ports, ReplacedAdapters bindings) {
    checkState(
        bindings.dependsOn(Comm.class, GrpcComm.class) || grpc.equals(ports.comm()),
        "do not pass a gRPC server to another transport");
    GossipGrpcService service = grpc.service();
    return () -> service.addTo(server);
  }
}
