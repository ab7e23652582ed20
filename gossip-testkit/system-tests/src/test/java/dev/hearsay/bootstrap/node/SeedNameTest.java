// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.node;

import static org.awaitility.Awaitility.await;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.bootstrap.embed.NodeBuilder;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.port.ForwardingComm;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.socket.StreamComm;
import dev.hearsay.socket.StreamTransport;
import dev.hearsay.socket.TcpTransport;
import dev.hearsay.websocket.WebSocketTransport;
import dev.hearsay.wire.ProtobufCodec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs nodes in a new JVM, which resolves names from a hosts file instead of DNS. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
class SeedNameTest {
  private static final String OWN = "127.0.0.2";
  private static final String OTHER = "127.0.0.4";
  private static final String HUNG = "127.0.0.3";

  @Test
  void nodeThatIsFirstInItsSeedNameFindsALaterMemberBehindAHungOneOverEveryTransport(
      @TempDir Path directory) throws IOException {
    Path hosts =
        Files.write(
            directory.resolve("hosts"),
            List.of(OWN + " app.test", HUNG + " app.test", OTHER + " app.test"));
    SampleNetwork keys =
        SampleNetwork.withOneOrganization(directory, KeyAlgorithm.P256.algorithm());

    ChildProcess.jvm("-Djdk.net.hosts.file=" + hosts)
        .arguments("-cp", System.getProperty("java.class.path"), Nodes.class.getName())
        .arguments(keys.peer(0).mspFolder().resolveSibling("").toString())
        .arguments(keys.peer(1).mspFolder().resolveSibling("").toString())
        .run()
        .expectSuccess();
  }

  /** Starts a node that finds only itself, and then a member that has no seeds. */
  static final class Nodes {
    private Nodes() {}

    public static void main(String[] keys) throws IOException {
      for (String transport : List.of("grpc", "tcp", "websocket", "wrapped")) {
        try (ServerSocket hung = new ServerSocket(0, 1, InetAddress.getByName(HUNG))) {
          meet(transport, keys, hung.getLocalPort());
        }
      }
    }

    private static void meet(String transport, String[] keys, int port) {
      Set<PkiId> reached = ConcurrentHashMap.newKeySet();
      GossipMetrics listener =
          event -> {
            if (event instanceof GossipEvent.SeedReached seed) {
              reached.add(seed.peer());
            }
          };
      Duration limit = Duration.ofMinutes(2);
      try (EmbeddedNode node =
          node(transport, keys[0], OWN, port)
              .bootstrap("app.test:" + port)
              .metrics(listener)
              .start()) {
        PkiId self = node.service().view().self().pkiId();
        await(transport + " self").atMost(limit).until(() -> reached.contains(self));
        try (EmbeddedNode _ = node(transport, keys[1], OTHER, port).start()) {
          await(transport + " member")
              .atMost(limit)
              .until(() -> node.service().peers().size() == 1);
        }
      }
    }

    private static NodeBuilder node(String transport, String keys, String host, int port) {
      NodeBuilder node =
          EmbeddedNode.member("Org1MSP", Path.of(keys))
              .endpoint(host + ":" + port)
              .settings(NodeSettings.defaults().faster(10))
              .withoutTls();
      if (transport.equals("grpc")) {
        return node;
      }
      StreamTransport bytes =
          transport.equals("tcp") ? new TcpTransport() : new WebSocketTransport(Map.of());
      StreamComm comm =
          new StreamComm(bytes, host, port, null, new ProtobufCodec(), bytes.settings());
      return node.transport(transport.equals("wrapped") ? new ForwardingComm(comm) {} : comm, comm);
    }
  }
}
