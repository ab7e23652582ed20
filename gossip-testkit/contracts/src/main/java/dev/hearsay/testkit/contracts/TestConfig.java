// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.TlsCredentials;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a node that listens on the loopback interface and stores no private data.
 */
record TestConfig(
    OrgId org, Path dataFolder, int listenPort, @Nullable TlsCredentials files, int maxMessageBytes)
    implements ConfiguredNode {

  @Override
  public String listenHost() {
    return ByteStreamContract.HOST;
  }

  @Override
  public Optional<TlsCredentials> tls() {
    return Optional.ofNullable(files);
  }

  @Override
  public MessageCodec codec() {
    return new EnvelopeOnlyCodec();
  }

  @Override
  public InstantSource clock() {
    return InstantSource.system();
  }

  @Override
  public Path mspFolder() {
    return dataFolder.resolve("msp");
  }

  /** The key is outside the MSP directory, which {@code core.yaml} allows. */
  @Override
  public Path keystore() {
    return dataFolder.resolve("keystore");
  }

  @Override
  public long maxPrivateDataBytes() {
    return 0;
  }
}
