// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.inject.Module;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.lab.BcCryptoSource;
import dev.hearsay.bootstrap.lab.LinkSource;
import dev.hearsay.bootstrap.lab.LocalWiring;
import dev.hearsay.bootstrap.plugin.PluginContext;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.testkit.lab.TestTimers;
import dev.hearsay.testkit.lab.network.LocalNetwork;
import dev.hearsay.testkit.lab.network.NetworkPlan;
import dev.hearsay.testkit.lab.network.NodeSlot;
import dev.hearsay.websocket.WebSocketTransport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs WebSocket nodes behind a TLS-terminating nginx, with the configuration in {@code
 * docs/reference/configuration.md}. The nodes advertise only the proxy's ports.
 */
@Timeout(300)
@Tag("slow")
class BehindAProxyTest {
  private static final Path NGINX = Path.of("/usr/sbin/nginx");
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final int NODES = 4;

  private final List<Integer> proxyPorts = TestPorts.take(NODES);
  private final List<Integer> nodePorts = TestPorts.take(NODES);

  @TempDir private Path directory;

  @Test
  void nodesExchangeLargeBlocksThroughTheProxyAndSurviveItsRestart() throws Exception {
    assumeTrue(Files.isExecutable(NGINX), NGINX + " is not installed");
    Path proxyTls = generateProxyCertificate();
    ChildProcess nginx = startNginx(proxyTls);
    try (LocalNetwork network =
        new LocalNetwork(
            NetworkPlan.uniform(2, NODES / 2, TestTimers.shortIntervals()),
            new LocalWiring(new ProxiedLinks(proxyTls.resolve("ca.crt")), new BcCryptoSource()),
            _ -> List.of(),
            null)) {
      long _ = network.start();
      var blocks = network.blockMaker();
      await().atMost(TIMEOUT).until(() -> network.channelProgress().isComplete());
      network.publish(blocks.apply(3 << 20)).toCompletableFuture().join();
      await().atMost(TIMEOUT).until(() -> network.deliveries().isComplete());

      nginx.kill();
      await().atMost(TIMEOUT).until(() -> !network.membershipProgress().isComplete());
      nginx = startNginx(proxyTls);
      await().atMost(TIMEOUT).until(() -> network.channelProgress().isComplete());
      network.publish(blocks.apply(1024)).toCompletableFuture().join();

      await().atMost(TIMEOUT).until(() -> network.deliveries().isComplete());
      assertThat(network.deliveries().report(1).deliveries()).isGreaterThanOrEqualTo(4);
    } finally {
      nginx.kill();
    }
  }

  /** Returns the directory of a certificate from a CA that has nothing to do with the nodes. */
  private Path generateProxyCertificate() {
    return new SampleNetwork(directory.resolve("proxy"), 1).peer(0).tlsFolder();
  }

  private ChildProcess startNginx(Path tls) throws IOException {
    HowToPage page = HowToPage.of("../reference/configuration.md");
    String documented = String.join("\n", page.fences("nginx").getFirst());
    StringBuilder servers = new StringBuilder();
    for (int i = 0; i < NODES; i++) {
      servers.append(
          documented
              .replace("listen 443", "listen 127.0.0.1:" + proxyPorts.get(i))
              .replace("10.0.0.5:7051", "127.0.0.1:" + nodePorts.get(i))
              .replace("/etc/nginx/tls", tls.toString()));
    }
    Path pid = directory.resolve("nginx.pid");
    Files.deleteIfExists(pid);
    Path configuration =
        Files.writeString(
            directory.resolve("nginx.conf"),
            """
            daemon off; master_process off; pid nginx.pid; error_log stderr;
            events {}
            http {
              access_log off; client_body_temp_path tmp; proxy_temp_path tmp;
              fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
              %s
            }
            """
                .formatted(servers));
    ChildProcess nginx =
        ChildProcess.of(NGINX.toString(), "-p", directory.toString(), "-e", "stderr")
            .arguments("-c", configuration.toString())
            .logTo(directory.resolve("nginx.log"))
            .start();
    await().atMost(TIMEOUT).until(() -> Files.exists(pid) || !nginx.isAlive());
    assertThat(nginx.isAlive()).as(nginx.output()).isTrue();
    return nginx;
  }

  /** Gives each node a port of the proxy as its endpoint, and another port to listen on. */
  private final class ProxiedLinks implements LinkSource {
    private final WebSocketTransport transport;

    ProxiedLinks(Path proxyCa) {
      String ports = proxyPorts.stream().map(String::valueOf).collect(Collectors.joining(","));
      transport =
          new WebSocketTransport(
              Map.of(
                  "HEARSAY_WEBSOCKET_TLS_PORTS",
                  ports,
                  "HEARSAY_WEBSOCKET_CA",
                  proxyCa.toString()));
    }

    @Override
    public String name() {
      return transport.name();
    }

    @Override
    public List<Integer> ports(int count) {
      return proxyPorts;
    }

    @Override
    public Module moduleFor(NodeSlot slot) {
      Path tls = slot.member().tlsFolder();
      Path certificate = tls.resolve("server.crt");
      Path key = tls.resolve("server.key");
      TransportAdapter adapter =
          transport.create(
              new PluginContext(
                  slot.org(),
                  directory,
                  directory,
                  NodeSlot.LOOPBACK,
                  nodePorts.get(proxyPorts.indexOf(slot.internalEndpoint().port())),
                  new TlsCredentials(
                      certificate, key, certificate, key, List.of(tls.resolve("ca.crt"))),
                  100 << 20,
                  directory,
                  0));
      return binder -> binder.bind(TransportAdapter.class).toInstance(adapter);
    }

    @Override
    public void close() {}
  }
}
