// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.AbstractModule;
import com.google.inject.Provider;
import com.google.inject.Provides;
import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.service.MemberContext;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.TlsCredentials;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Binds {@link ConfiguredNode} for the transport of a {@link ServiceModule}, which has no
 * directory.
 */
final class TransportContextModule extends AbstractModule {
  private final @Nullable TlsCredentials tls;
  private final ListenAddress listen;

  TransportContextModule(@Nullable TlsCredentials tls, ListenAddress listen) {
    this.tls = tls;
    this.listen = listen;
  }

  @Provides
  ConfiguredNode node(MessageCodec codec, Provider<MessageCryptoService> crypto) {
    return new Context(tls, listen.host(), listen.port(), codec, crypto);
  }

  private record Context(
      @Nullable TlsCredentials credentials,
      String listenHost,
      int listenPort,
      MessageCodec codec,
      Provider<MessageCryptoService> crypto)
      implements ConfiguredNode {

    @Override
    public Optional<TlsCredentials> tls() {
      return Optional.ofNullable(credentials);
    }

    @Override
    public OrgId org() {
      return crypto.get().self().org();
    }

    @Override
    public Path mspFolder() {
      throw noDirectory();
    }

    @Override
    public Path keystore() {
      throw noDirectory();
    }

    @Override
    public Path dataFolder() {
      throw noDirectory();
    }

    private static IllegalStateException noDirectory() {
      return new IllegalStateException(
          "a ServiceModule has no directory: use GossipModule, or pass the directory to the"
              + " adapter");
    }

    @Override
    public int maxMessageBytes() {
      return MemberContext.defaultMessageBytes();
    }

    @Override
    public InstantSource clock() {
      return InstantSource.system();
    }

    @Override
    public long maxPrivateDataBytes() {
      return 0;
    }
  }
}
