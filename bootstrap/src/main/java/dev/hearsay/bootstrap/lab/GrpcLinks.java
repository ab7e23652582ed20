// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.lab;

import com.google.inject.Module;
import dev.hearsay.bootstrap.gossip.GrpcModule;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.grpc.Listen;
import dev.hearsay.grpc.TransportSecurity.ClientAuth;
import dev.hearsay.grpc.TransportSecurity.KeyFiles;
import dev.hearsay.grpc.TransportSecurity.MutualTls;
import dev.hearsay.grpc.TransportSecurity.TlsVersion;
import dev.hearsay.testkit.lab.network.FreePorts;
import dev.hearsay.testkit.lab.network.NodeSlot;
import java.nio.file.Path;
import java.util.List;

/**
 * A source of gRPC transports that use mutual TLS on the loopback interface. Each node has its own
 * server and certificates, but the threads are shared.
 */
public final class GrpcLinks implements LinkSource {
  private final GrpcTransports transports = new GrpcTransports();
  private final FreePorts free = new FreePorts(NodeSlot.LOOPBACK);

  @Override
  public String name() {
    return "grpc";
  }

  @Override
  public List<Integer> ports(int count) {
    return free.take(count);
  }

  @Override
  public Module moduleFor(NodeSlot slot) {
    return binder -> {
      binder.install(new GrpcModule());
      binder.bind(GrpcSettings.class).toInstance(settings(slot));
      binder.bind(GrpcTransports.class).toInstance(transports);
    };
  }

  /** Returns a node's gRPC settings. Clients must also present a certificate from a trusted CA. */
  static GrpcSettings settings(NodeSlot slot) {
    Path tls = slot.member().tlsFolder();
    KeyFiles own = new KeyFiles(tls.resolve("server.crt"), tls.resolve("server.key"));
    return GrpcSettings.defaults(
        new Listen.OwnServer(NodeSlot.LOOPBACK, slot.internalEndpoint().port()),
        new MutualTls(
            own,
            own,
            List.of(tls.resolve("ca.crt")),
            new ClientAuth.Required(List.of()),
            List.of(TlsVersion.values())));
  }

  @Override
  public void close() {
    transports.close();
    free.close();
  }
}
