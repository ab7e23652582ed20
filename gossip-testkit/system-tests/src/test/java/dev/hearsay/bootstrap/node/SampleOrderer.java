// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.grpc.TestOrderer;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLException;

/**
 * Starts a {@link TestOrderer} with the orderer's keys in a {@link NodeFolder}, and points the
 * folder's configuration to it.
 */
public final class SampleOrderer {
  private static final String CHANNEL = "mychannel";

  private SampleOrderer() {}

  /** Starts an orderer of {@code mychannel} with these blocks, from block 0 on. */
  public static TestOrderer sending(NodeFolder folder, Bytes... blocks) {
    return sending(folder, CHANNEL, blocks);
  }

  /** Starts an orderer of another channel. */
  public static TestOrderer sending(NodeFolder folder, String channel, Bytes... blocks) {
    TestOrderer orderer = start(folder, channel, ClientAuth.NONE);
    List.of(blocks).forEach(orderer::append);
    return orderer;
  }

  /** Starts an orderer that requires client certificates of the first organization. */
  public static TestOrderer requiringCertificates(NodeFolder folder) {
    return start(folder, CHANNEL, ClientAuth.REQUIRE);
  }

  /** Starts an orderer that answers each request with this status. */
  public static TestOrderer answering(NodeFolder folder, DeliveryEnd status) {
    TestOrderer orderer = sending(folder);
    orderer.refuse(status);
    return orderer;
  }

  private static TestOrderer start(NodeFolder folder, String channel, ClientAuth auth) {
    TestOrderer orderer = new TestOrderer(channel, tls(folder, auth), List.of());
    folder.with(
        "peer.deliveryclient.addressOverrides",
        "[{from: 'orderer0.orderer:7050', to: '" + orderer.address() + "'}]");
    return orderer;
  }

  private static SslContext tls(NodeFolder folder, ClientAuth auth) {
    Path tls = folder.orderer().resolveSibling("tls");
    try {
      return GrpcSslContexts.forServer(
              tls.resolve("server.crt").toFile(), tls.resolve("server.key").toFile())
          .trustManager(folder.peer(0).tlsFolder().resolve("ca.crt").toFile())
          .clientAuth(auth)
          .build();
    } catch (SSLException e) {
      throw new UncheckedIOException(e);
    }
  }
}
