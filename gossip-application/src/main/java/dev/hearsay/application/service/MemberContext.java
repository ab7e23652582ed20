// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.TlsCredentials;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** The description of a node that has no {@code core.yaml}, for the providers of its adapters. */
@InternalApi
public record MemberContext(
    OrgId org,
    Path mspFolder,
    TlsCredentials credentials,
    String listenHost,
    int listenPort,
    MessageCodec codec,
    Path dataFolder)
    implements ConfiguredNode {
  private static final int FABRIC_MESSAGE_BYTES = 100 << 20;
  private static final long PRIVATE_DATA_BYTES = 1 << 30;

  /**
   * Returns the files in a node's {@code tls} directory, as Fabric's {@code cryptogen} names them.
   */
  public static TlsCredentials tlsFiles(Path directory) {
    Path certificate = directory.resolve("server.crt");
    Path key = directory.resolve("server.key");
    return new TlsCredentials(
        certificate, key, certificate, key, List.of(directory.resolve("ca.crt")));
  }

  @Override
  public Path keystore() {
    return mspFolder.resolve("keystore");
  }

  @Override
  public Optional<TlsCredentials> tls() {
    return Optional.of(credentials);
  }

  @Override
  public int maxMessageBytes() {
    return defaultMessageBytes();
  }

  /** Returns Fabric's limit for a message, lowered if necessary to fit the heap. */
  public static int defaultMessageBytes() {
    return HeapLimits.ofThisProcess().largestMessage(FABRIC_MESSAGE_BYTES);
  }

  @Override
  public InstantSource clock() {
    return InstantSource.system();
  }

  @Override
  public long maxPrivateDataBytes() {
    return PRIVATE_DATA_BYTES;
  }
}
