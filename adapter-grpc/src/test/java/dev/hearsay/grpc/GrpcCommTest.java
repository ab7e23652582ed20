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

/** Runs the transport contract over TLS 1.3. */
class GrpcCommTest extends TransportContract implements TransportProvider {

  @AutoClose private final GrpcTransports transports = new GrpcTransports(2);

  TlsVersion version() {
    return TlsVersion.V1_3;
  }

  @Override
  protected TransportProvider provider() {
    return this;
  }

  @Override
  public String name() {
    return "grpc";
  }

  private TransportSecurity tls(TlsCredentials files) {
    return new MutualTls(
        new KeyFiles(files.certificate(), files.key()),
        new KeyFiles(files.clientCertificate(), files.clientKey()),
        files.roots(),
        new ClientAuth.HashOnly(),
        List.of(version()));
  }

  @Override
  public TransportAdapter create(ConfiguredNode node) {
    TransportSecurity security =
        node.tls().map(this::tls).orElseGet(TransportSecurity.Plaintext::new);
    GrpcSettings settings =
        GrpcSettings.defaults(new Listen.OwnServer(node.listenHost(), node.listenPort()), security)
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
