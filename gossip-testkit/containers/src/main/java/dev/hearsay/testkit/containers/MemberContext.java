// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.grpc.GrpcLimits;
import dev.hearsay.wire.ProtobufCodec;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * The description of an in-process member that is passed to its plugins.
 *
 * @param keys the member's keys and certificates
 */
record MemberContext(OrgId org, Member keys, String listenHost, int listenPort, Path dataFolder)
    implements ConfiguredNode {
  private static final long PRIVATE_DATA_BYTES = 1 << 30;

  @Override
  public Path mspFolder() {
    return keys.mspFolder();
  }

  @Override
  public Path keystore() {
    return keys.mspFolder().resolve("keystore");
  }

  @Override
  public Optional<TlsCredentials> tls() {
    Path certificate = keys.tlsFolder().resolve("server.crt");
    Path key = keys.tlsFolder().resolve("server.key");
    List<Path> roots = List.of(keys.tlsFolder().resolve("ca.crt"));
    return Optional.of(new TlsCredentials(certificate, key, certificate, key, roots));
  }

  @Override
  public int maxMessageBytes() {
    return HeapLimits.ofThisProcess().largestMessage(GrpcLimits.DEFAULTS.sizes().receive());
  }

  @Override
  public MessageCodec codec() {
    return new ProtobufCodec();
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
