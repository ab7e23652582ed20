// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.socket.StreamComm;
import dev.hearsay.socket.StreamSettings;
import dev.hearsay.socket.TcpTransport;
import dev.hearsay.testkit.examples.ed25519.Ed25519Crypto;
import dev.hearsay.testkit.examples.ed25519.Ed25519Settings;
import dev.hearsay.wire.ProtobufCodec;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node that is assembled from {@link NodePorts}, without Guice or a builder. */
@Timeout(300)
class OwnAdaptersTest {

  private static final OrgId ORG = new OrgId("Org1MSP");

  @Test
  void nodesWithOtherAdaptersFindEachOther(@TempDir Path folder) {
    SampleNetwork keys =
        SampleNetwork.withOneOrganization(folder, KeyAlgorithm.ED25519.algorithm());
    Endpoint first = Endpoint.of("127.0.0.1", TestPorts.next());
    Endpoint second = Endpoint.of("127.0.0.1", TestPorts.next());
    CompletableFuture<PkiId> found = new CompletableFuture<>();
    GossipMetrics listener =
        event -> {
          if (event instanceof GossipEvent.MemberAlive alive) {
            found.complete(alive.peer());
          }
        };

    try (NodeRuntime runtime = new NodeRuntime();
        GossipService _ = start(keys.peer(0), first, listener, runtime);
        GossipService secondNode = start(keys.peer(1), second, event -> {}, runtime)) {
      secondNode.connect(new Seed.Bootstrap(first));

      assertThat(found.join()).isEqualTo(secondNode.selfMembershipInfo().pkiId());
    }
  }

  private static GossipService start(
      Member member, Endpoint endpoint, GossipMetrics listener, NodeRuntime runtime) {
    Path tls = member.tlsFolder();
    Path certificate = tls.resolve("server.crt");
    Path key = tls.resolve("server.key");
    TlsCredentials files =
        new TlsCredentials(certificate, key, certificate, key, List.of(tls.resolve("ca.crt")));
    MessageCodec codec = new ProtobufCodec();
    StreamSettings limits = StreamSettings.defaults();
    StreamComm comm =
        new StreamComm(new TcpTransport(), endpoint.host(), endpoint.port(), files, codec, limits);
    Ed25519Crypto crypto =
        Ed25519Crypto.open(Ed25519Settings.of(member.mspFolder(), ORG), Instant.now());
    NodePorts ports = new NodePorts(comm, codec, crypto, crypto, crypto, comm, listener);
    SelfDescription self = new SelfDescription(endpoint, endpoint, Bytes.EMPTY, crypto.self());
    return RunningNode.start(NodeSettings.defaults().faster(10), self, ports, runtime);
  }
}
