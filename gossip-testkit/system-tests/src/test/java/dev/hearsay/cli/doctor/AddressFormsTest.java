// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.node.NodeFolder;
import dev.hearsay.bootstrap.node.NodeProcess;
import dev.hearsay.bootstrap.node.StartedNode;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.doctor.TwoOrganizations.Diagnosis;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.fixtures.network.SilentHosts;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.grpc.TestOrderer;
import dev.hearsay.pki.PemSslContext;
import dev.hearsay.pki.TestAuthority;
import dev.hearsay.pki.TestAuthority.Issued;
import dev.hearsay.websocket.WebSocketTransport;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs one table of names and addresses against each transport, the orderer client, the admin
 * commands and the doctor. The doctor dials with the node's own adapters, so its verdict also tests
 * them. Each test runs in a new JVM, which has its own hosts file.
 */
@Tag("nightly")
class AddressFormsTest {
  /**
   * One way to write a host.
   *
   * @param serverName the name that clients send in TLS, or an empty string for none
   */
  private record Form(String host, String serverName) {}

  private static final List<Form> FORMS =
      List.of(
          new Form("peer.test", "peer.test"),
          new Form("peer.test.", "peer.test"),
          new Form("peer", "peer"),
          new Form("peer.", "peer"),
          new Form("peer_0.test", ""),
          new Form("peer_0.test.", ""),
          new Form("127.0.0.1", ""),
          new Form("::1", ""));

  private static final List<String> WILDCARDS = List.of("0.0.0.0", "::", "::0", "0:0:0:0:0:0:0:0");
  private static final List<String> TRANSPORTS = List.of("grpc", "tcp", "websocket");
  private static final String NO_IPV6 = "IPv6 is not available";

  /** More silent addresses than one dial has time for. */
  private static final int SILENT = 4;

  @TempDir private Path directory;

  @Test
  void everyClientAcceptsEveryFormAndSendsTheSameServerName() throws IOException {
    run("forms");
  }

  @Test
  @EnabledIf("hasIpv6")
  void nodesNeedOnlyIpv6AndEveryWildcardAcceptsIt() throws IOException {
    run("ipv6");
  }

  @Test
  void withoutIpv6EveryWildcardWorksAndOtherIpv6AddressesAreExplained() throws IOException {
    run("no-ipv6", "-Djava.net.preferIPv4Stack=true");
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
  void doctorTriesEveryAddressAndACommandNamesTheOneThatItTried() throws IOException {
    run("many");
  }

  static boolean hasIpv6() {
    try (ServerSocket _ = new ServerSocket(0, 1, InetAddress.getAllByName("::1")[0])) {
      return true;
    } catch (IOException unavailable) {
      return false;
    }
  }

  private void run(String scenario, String... options) throws IOException {
    List<String> hosts = new ArrayList<>();
    SilentHosts.addresses(SILENT).forEach(address -> hosts.add(address + " many.test"));
    hosts.add("127.0.0.1 localhost many.test");
    FORMS.stream()
        .filter(form -> form.host().startsWith("peer"))
        .forEach(form -> hosts.add("127.0.0.1 " + form.host()));
    ChildProcess.jvm(options)
        .arguments("-Djdk.net.hosts.file=" + Files.write(directory.resolve("hosts"), hosts))
        .arguments("-cp", ChildProcess.CLASS_PATH, Scenarios.class.getName())
        .arguments(scenario, directory.toString())
        .withoutVariables("HTTPS_PROXY"::equalsIgnoreCase)
        .timeout(Duration.ofMinutes(10))
        .run()
        .expectSuccess();
  }

  /** The program that runs in the new JVM. */
  static final class Scenarios {
    private final TwoOrganizations network;
    private final NodeFolder folder;
    private final TestAuthority authority;
    private final Issued forEveryForm;
    private final String channel;
    private final Path ownTls;

    private Scenarios(Path directory) {
      network = new TwoOrganizations(directory);
      folder = network.folder().without("peer.gossip.externalEndpoint");
      ownTls = folder.peer(0).tlsFolder();
      channel = folder.channel("mychannel", folder.firstOrgInChannel());
      authority = new TestAuthority(directory, "servers");
      forEveryForm =
          authority.issue(
              "server", "peer.test", "peer", "peer_0.test", "many.test", "127.0.0.1", "::1");
    }

    /** The arguments are the name of a scenario and a directory. */
    public static void main(String[] args) {
      try {
        Scenarios scenarios = new Scenarios(Path.of(args[1]));
        switch (args[0]) {
          case "forms" -> scenarios.forms();
          case "ipv6" -> scenarios.wildcards("::1");
          case "no-ipv6" -> scenarios.withoutIpv6();
          default -> scenarios.manyAddresses();
        }
        System.exit(0);
      } catch (Exception | AssertionError failure) {
        failure.printStackTrace(System.out);
        System.exit(1);
      }
    }

    private void forms() throws Exception {
      // On a busy machine, a server's first handshake with the JDK's TLS can take several seconds.
      folder.with("peer.gossip.dialTimeout", "30s");
      for (String transport : TRANSPORTS) {
        // The node's TLS is not visible inside a WebSocket.
        boolean showsName = !transport.equals("websocket");
        try (Server peer = startPeer(transport, "127.0.0.1", forEveryForm)) {
          forEveryForm(peer.port(), showsName, address -> examinePeer(address).assertHealthy());
          forEveryForm(peer.adminPort(), true, this::askAdminApi);
        }
        try (Server peer =
            startPeer(transport, "127.0.0.1", authority.issue("other", "other.test"))) {
          Problem problem =
              showsName ? Problem.ENDPOINT_NOT_IN_CERTIFICATE : Problem.NO_GOSSIP_PEER;
          forEveryForm(
              peer.port(),
              showsName,
              address -> examinePeer(address).assertFound(problem, address.text()));
        }
      }
      try (TestOrderer orderer = startOrderer()) {
        int port = orderer.orderer().endpoint().port();
        forEveryForm(port, true, address -> assertReached(examineOrderer(address)));
        forEveryForm(port, true, Scenarios::dialSecureWebSocket);
      }
    }

    private interface Client {
      void dial(Endpoint address) throws Exception;
    }

    private static void forEveryForm(int port, boolean showsName, Client client) throws Exception {
      for (Form form : FORMS) {
        if (!form.host().contains(":") || hasIpv6()) {
          try (Ingress ingress = new Ingress(InetAddress.getByName(form.host()), port)) {
            client.dial(Endpoint.of(form.host(), ingress.port()));
            if (showsName) {
              assertThat(ingress.serverNames()).as(form.host()).containsExactly(form.serverName());
            }
          }
        }
      }
    }

    /** The server is not a WebSocket proxy, so only the server name is of interest. */
    private static void dialSecureWebSocket(Endpoint address) {
      WebSocketTransport transport =
          new WebSocketTransport(
              Map.of("HEARSAY_WEBSOCKET_TLS_PORTS", String.valueOf(address.port())));
      assertThatIOException()
          .isThrownBy(() -> {
            try (var bytes = transport.dial(address).bytes()) {
              bytes.write(ByteBuffer.allocate(1));
            }
          });
    }

    /** Every server of a node listens on every wildcard, and is reached at {@code host}. */
    private void wildcards(String host) throws Exception {
      for (int i = 0; i < WILDCARDS.size(); i++) {
        for (String transport : i == 1 ? TRANSPORTS : List.of("grpc")) {
          try (Server peer = startPeer(transport, WILDCARDS.get(i), forEveryForm)) {
            examinePeer(Endpoint.of(host, peer.port())).assertHealthy();
            askAdminApi(Endpoint.of(host, peer.adminPort()));
            askAdminApi(Endpoint.of(WILDCARDS.get(i), peer.adminPort()));
            new Socket(host, peer.operationsPort()).close();
          }
        }
      }
      try (Server peer = startPeer("grpc", host, forEveryForm)) {
        examinePeer(Endpoint.of(host, peer.port())).assertHealthy();
      }
    }

    private void withoutIpv6() throws Exception {
      wildcards("127.0.0.1");
      Endpoint address = Endpoint.of("::1", 1);
      for (String transport : TRANSPORTS) {
        assertThatThrownBy(() -> startPeer(transport, "::1", forEveryForm))
            .hasMessageContainingAll("[::1]:", NO_IPV6);
        examinePeer(address).assertFound(Problem.PEER_UNREACHABLE, NO_IPV6);
      }
      examineOrderer(address).assertFound(Problem.ORDERERS_UNREACHABLE, NO_IPV6);
      assertThatThrownBy(() -> askAdminApi(address)).hasMessageContaining(NO_IPV6);
    }

    private void manyAddresses() throws Exception {
      try (Server peer = startPeer("grpc", "127.0.0.1", forEveryForm);
          SilentHosts silent = new SilentHosts(SILENT, peer.port())) {
        examinePeer(Endpoint.of("many.test", peer.port())).assertHealthy();
        assertThatThrownBy(() -> askAdminApi(Endpoint.of("many.test", peer.adminPort())))
            .hasMessageContaining("many.test:" + peer.adminPort() + " (address 127.0.0.2)");
      }
      try (TestOrderer orderer = startOrderer();
          SilentHosts silent = new SilentHosts(SILENT, orderer.orderer().endpoint().port())) {
        assertReached(
            examineOrderer(Endpoint.of("many.test", orderer.orderer().endpoint().port())));
      }
    }

    private record Server(NodeProcess node, int port, int adminPort, int operationsPort)
        implements AutoCloseable {
      @Override
      public void close() {
        node.close();
      }
    }

    private Server startPeer(String transport, String host, Issued tls) {
      int port = TestPorts.next();
      int adminPort = TestPorts.next();
      int operationsPort = TestPorts.next();
      Path configuration =
          folder
              .configureSecondPeer()
              .without("peer.gossip.bootstrap")
              .with("hearsay.transport", transport)
              .with("peer.listenAddress", quoted(Endpoint.of(host, port)))
              .with("peer.tls.cert.file", tls.certificate().toString())
              .with("peer.tls.key.file", tls.key().toString())
              .with("peer.tls.rootcert.file", ownTls.resolve("ca.crt").toString())
              .with("hearsay.adminAddress", quoted(Endpoint.of(host, adminPort)))
              .with("hearsay.adminTls", "true")
              .with("operations.listenAddress", quoted(Endpoint.of(host, operationsPort)))
              .with("operations.tls.cert.file", tls.certificate().toString())
              .with("operations.tls.key.file", tls.key().toString())
              .with("operations.tls.clientRootCAs.files", "['" + ownTls.resolve("ca.crt") + "']")
              .write("server.yaml");
      folder.without("hearsay.adminTls").with("hearsay.adminAddress", "off");
      return new Server(StartedNode.of(configuration, channel), port, adminPort, operationsPort);
    }

    private TestOrderer startOrderer() throws IOException {
      var tls =
          GrpcSslContexts.forServer(
              forEveryForm.certificate().toFile(), forEveryForm.key().toFile());
      TestOrderer orderer = new TestOrderer("mychannel", tls.build(), List.of());
      orderer.refuse(DeliveryEnd.FORBIDDEN);
      return orderer;
    }

    private static void assertReached(Diagnosis orderer) {
      orderer.assertFound(Problem.ORDERERS_REFUSE, "FORBIDDEN");
    }

    private Diagnosis examinePeer(Endpoint address) {
      folder
          .configureFirstPeer()
          .with("peer.gossip.bootstrap", quoted(address))
          .with("peer.tls.rootcert.file", authority.root().toString());
      return network.examine(Clock.systemUTC());
    }

    private Diagnosis examineOrderer(Endpoint address) {
      folder
          .configureFirstPeer()
          .without("peer.gossip.bootstrap")
          .with("peer.gossip.orgLeader", "true")
          .with(
              "peer.deliveryclient.addressOverrides",
              "[{from: 'orderer0.orderer:7050', to: '%s', caCertsFile: '%s'}]"
                  .formatted(address, authority.root()));
      return network.examine(channel);
    }

    private void askAdminApi(Endpoint address) throws InterruptedException {
      var tls =
          PemSslContext.of(
              ownTls.resolve("server.crt"),
              ownTls.resolve("server.key"),
              List.of(authority.root()));
      try (AdminClient client = new AdminClient(address, tls)) {
        assertThat(client.get("/node")).containsKey("id");
      }
    }

    private static String quoted(Endpoint address) {
      return "'" + address + "'";
    }
  }
}
