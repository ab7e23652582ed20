// SPDX-License-Identifier: Apache-2.0
package app;

import com.google.inject.AbstractModule;
import dev.hearsay.application.node.*;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.*;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.bootstrap.wiring.*;
import dev.hearsay.bootstrap.wiring.AssembledNode;
import dev.hearsay.bootstrap.wiring.Assembly;
import dev.hearsay.bootstrap.wiring.CodecModule;
import dev.hearsay.bootstrap.wiring.ListenerModule;
import dev.hearsay.bootstrap.wiring.NodeModule;
import dev.hearsay.bootstrap.wiring.NodePlan;
import dev.hearsay.domain.id.*;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.*;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.grpc.*;
import dev.hearsay.grpc.GossipGrpcService;
import dev.hearsay.grpc.GrpcComm;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.grpc.Listen;
import dev.hearsay.grpc.TransportSecurity.*;
import dev.hearsay.grpc.TransportSecurity.KeyFiles;
import dev.hearsay.grpc.TransportSecurity.MutualTls;
import io.grpc.*;
import io.grpc.Server;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.*;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.*;
import java.nio.file.Path;
import java.util.*;
import java.util.List;

/**
 * A node in a program that has a gRPC server of its own, with its own crypto and its own metrics.
 */
public final class HostServer implements AutoCloseable {
  private final Server server;
  private final GossipService gossip;

  private HostServer(Server server, GossipService gossip) {
    this.server = server;
    this.gossip = gossip;
  }

  /**
   * Starts the server and the node.
   *
   * @param tls a folder with {@code server.crt}, {@code server.key} and {@code ca.crt}
   */
  public static HostServer start(
      Path tls,
      SharedKeyCrypto crypto,
      GossipMetrics metrics,
      NodeRuntime runtime,
      GrpcTransports transports)
      throws IOException {
    KeyFiles files = new KeyFiles(tls.resolve("server.crt"), tls.resolve("server.key"));
    Path ca = tls.resolve("ca.crt");
    GrpcComm comm =
        new GrpcComm(
            GrpcSettings.defaults(new Listen.EmbeddersServer(), MutualTls.of(files, List.of(ca))),
            transports);
    GossipGrpcService service = comm.service();
    Server server =
        NettyServerBuilder.forAddress(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                TlsServerCredentials.newBuilder()
                    .keyManager(files.certificate().toFile(), files.key().toFile())
                    .trustManager(ca.toFile())
                    .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
                    .build())
            .directExecutor()
            .addService(service)
            .addStreamTracerFactory(service.streamEndings())
            .build()
            .start();
    Endpoint address = Endpoint.of("127.0.0.1", server.getPort());
    AssembledNode node =
        Assembly.assemble(
            List.of(
                new NodeModule(
                    new NodePlan(NodeSettings.defaults().faster(5), address, address), runtime),
                new CodecModule(),
                new Adapters(comm, crypto),
                new ListenerModule(List.of(metrics))));
    return new HostServer(server, node.start());
  }

  /** The adapters that Hearsay has no module for. */
  private static final class Adapters extends AbstractModule {
    private final GrpcComm comm;
    private final SharedKeyCrypto crypto;

    Adapters(GrpcComm comm, SharedKeyCrypto crypto) {
      this.comm = comm;
      this.crypto = crypto;
    }

    @Override
    protected void configure() {
      bind(Comm.class).toInstance(comm);
      bind(TlsTrust.class).toInstance(comm);
      bind(MessageCryptoService.class).toInstance(crypto);
      bind(SecurityAdvisor.class).toInstance(crypto);
      bind(ChannelConfigurations.class).toInstance(crypto);
    }
  }

  /** The node. */
  public GossipService gossip() {
    return gossip;
  }

  /** Where other nodes reach it. */
  public Endpoint address() {
    return Endpoint.of("127.0.0.1", server.getPort());
  }

  @Override
  public void close() {
    gossip.close();
    server.shutdownNow();
  }
}
