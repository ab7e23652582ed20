// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.grpc.TransportSecurity.ClientAuth;
import dev.hearsay.grpc.TransportSecurity.KeyFiles;
import dev.hearsay.grpc.TransportSecurity.MutualTls;
import dev.hearsay.grpc.TransportSecurity.TlsVersion;
import dev.hearsay.testkit.contracts.TransportContract;
import java.util.List;
import org.junit.jupiter.api.AutoClose;

/** Runs the complete transport contract over TLS 1.3. */
class GrpcCommTls13Test extends TransportContract implements TransportProvider {

  @AutoClose private final GrpcTransports transports = new GrpcTransports(2);

  @Override
  protected TransportProvider provider() {
    return this;
  }

  @Override
  public String name() {
    return "grpc";
  }

  @Override
  public TransportAdapter create(ConfiguredNode node) {
    TlsCredentials files = node.tls().orElseThrow();
    MutualTls tls =
        new MutualTls(
            new KeyFiles(files.certificate(), files.key()),
            new KeyFiles(files.clientCertificate(), files.clientKey()),
            files.roots(),
            new ClientAuth.HashOnly(),
            List.of(TlsVersion.V1_3));
    GrpcSettings settings =
        GrpcSettings.defaults(new Listen.OwnServer(node.listenHost(), node.listenPort()), tls)
            .withTimeouts(TestNodes.LONG_TIMEOUTS)
            .withLimits(GrpcLimits.DEFAULTS.withReceive(node.maxMessageBytes()));
    GrpcComm comm = new GrpcComm(settings, transports);
    return TransportAdapter.of(comm, comm::port);
  }

  /** A gRPC server sends its status after the messages of the call. */
  @Override
  protected boolean abortOvertakesMessagesToTheDialer() {
    return false;
  }

  /** HTTP/2 resets a stream with an error code, which cannot carry a reason. */
  @Override
  protected boolean tellsTheDialledSideWhy() {
    return false;
  }
}
