// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.plugin;

import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.wire.ProtobufCodec;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The description of a node that is passed to plugins.
 *
 * @param credentials the TLS credentials, or null if TLS is disabled
 */
public record PluginContext(
    OrgId org,
    Path mspFolder,
    Path keystore,
    String listenHost,
    int listenPort,
    @Nullable TlsCredentials credentials,
    int maxMessageBytes,
    Path dataFolder,
    long maxPrivateDataBytes)
    implements ConfiguredNode {

  @Override
  public Optional<TlsCredentials> tls() {
    return Optional.ofNullable(credentials);
  }

  @Override
  public MessageCodec codec() {
    return new ProtobufCodec();
  }

  @Override
  public InstantSource clock() {
    return InstantSource.system();
  }
}
