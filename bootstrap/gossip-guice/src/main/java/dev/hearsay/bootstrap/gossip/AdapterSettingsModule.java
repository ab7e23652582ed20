// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.service.MemberContext;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.grpc.Listen;
import dev.hearsay.grpc.TransportSecurity;
import java.nio.file.Path;
import java.util.List;

/**
 * Binds what the adapters' modules inject, based on the options of a {@link GossipModule}. {@code
 * hearsay node} binds the same settings from its {@code core.yaml} instead.
 */
final class AdapterSettingsModule extends AbstractModule {
  private final String mspId;
  private final Path directory;
  private final ListenAddress listen;

  AdapterSettingsModule(String mspId, Path directory, ListenAddress listen) {
    this.mspId = mspId;
    this.directory = directory;
    this.listen = listen;
  }

  @Override
  protected void configure() {
    bind(CryptoSettings.class).toInstance(CryptoSettings.of(directory.resolve("msp"), mspId));
    bind(TlsCredentials.class).toInstance(MemberContext.tlsFiles(directory.resolve("tls")));
  }

  /** Provides the settings for any adapter other than the default ones. */
  @Provides
  ConfiguredNode node(TlsCredentials tls, MessageCodec codec) {
    Path msp = directory.resolve("msp");
    return new MemberContext(
        new OrgId(mspId), msp, tls, listen.host(), listen.port(), codec, directory);
  }

  @Provides
  TransportSecurity security(TlsCredentials files) {
    return new TransportSecurity.MutualTls(
        new TransportSecurity.KeyFiles(files.certificate(), files.key()),
        new TransportSecurity.KeyFiles(files.clientCertificate(), files.clientKey()),
        files.roots(),
        new TransportSecurity.ClientAuth.HashOnly(),
        List.of(TransportSecurity.TlsVersion.values()));
  }

  @Provides
  GrpcSettings grpcSettings(Listen server, TransportSecurity security) {
    return GrpcSettings.defaults(server, security);
  }

  @Provides
  @LazySingleton
  GrpcTransports grpcThreads(NodeResources resources) {
    return resources.add(GrpcTransports::new);
  }
}
