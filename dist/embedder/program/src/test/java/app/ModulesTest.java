// SPDX-License-Identifier: Apache-2.0
package app;

import static app.TestNetwork.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.inject.Module;
import dev.hearsay.application.node.*;
import dev.hearsay.application.service.*;
import dev.hearsay.bootstrap.wiring.*;
import dev.hearsay.crypto.*;
import dev.hearsay.crypto.generate.*;
import dev.hearsay.domain.discovery.*;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.*;
import dev.hearsay.grpc.*;
import dev.hearsay.metrics.*;
import dev.hearsay.testkit.examples.ed25519.*;
import dev.hearsay.testkit.examples.tls.*;
import dev.hearsay.testkit.memory.*;
import java.nio.file.*;
import java.time.*;
import java.util.*;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes out of the modules that Hearsay brings along, in different combinations. */
class ModulesTest {
  private static final String HOST = "127.0.0.1";

  @TempDir private Path folder;

  /** Makes the modules for transport and crypto of a node. */
  private interface Adapters {
    List<Module> of(GeneratedNetwork.Member member, int port);
  }

  @Test
  void grpcAndFabricsCrypto() throws Exception {
    try (GrpcTransports transports = new GrpcTransports(1)) {
      findEachOther(
          KeyAlgorithm.P256,
          (member, port) ->
              List.of(
                  new GrpcTransportModule(
                      GrpcSettings.defaults(
                          new Listen.OwnServer(HOST, port), new TransportSecurity.Plaintext()),
                      transports),
                  fabricsCrypto(member)));
    }
  }

  @Test
  void linksInMemoryAndFabricsCrypto() throws Exception {
    MemoryNetwork network = new MemoryNetwork(Delivery.immediate());
    findEachOther(
        KeyAlgorithm.P256,
        (member, port) ->
            List.of(
                new MemoryTransportModule(network, member.name(), List.of(Endpoint.of(HOST, port))),
                fabricsCrypto(member)));
  }

  @Test
  void tlsSocketsAndEd25519() throws Exception {
    findEachOther(
        KeyAlgorithm.ED25519,
        (member, port) -> {
          Path tls = member.tlsFolder();
          TlsFiles files =
              new TlsFiles(
                  tls.resolve("server.crt"),
                  tls.resolve("server.key"),
                  List.of(tls.resolve("ca.crt")));
          return List.of(
              new TlsSocketTransportModule(TlsSettings.of(HOST, port, files)),
              new Ed25519CryptoModule(
                  Ed25519Settings.of(member.mspFolder(), new OrgId("Org1MSP")), Clock.systemUTC()));
        });
  }

  private static Module fabricsCrypto(GeneratedNetwork.Member member) {
    return new BcCryptoModule(() ->
        BcCrypto.open(
            CryptoSettings.of(member.mspFolder(), "Org1MSP"),
            TestNetwork.SIGNATURES,
            Instant.now()));
  }

  private void findEachOther(KeyAlgorithm algorithm, Adapters adapters) throws Exception {
    List<GeneratedNetwork.Member> members =
        new CryptoGenerator(Clock.systemUTC())
            .generate(
                new GeneratorSettings(
                    folder,
                    List.of(OrganizationPlan.of("Org1MSP", 2)),
                    List.of(),
                    algorithm,
                    List.of()))
            .peerOrganizations()
            .getFirst()
            .nodes();
    Endpoint address = Endpoint.of(HOST, TestNetwork.freePort());
    Endpoint other = Endpoint.of(HOST, TestNetwork.freePort());
    Events events = new Events();
    try (NodeRuntime runtime = new NodeRuntime(2);
        GossipService first =
            node(address, adapters.of(members.get(0), address.port()), events, runtime);
        GossipService second =
            node(other, adapters.of(members.get(1), other.port()), new Events(), runtime)) {
      Await.result(second.connect(new Seed.Bootstrap(address)), PATIENCE);

      GossipEvent.MemberAlive alive = events.await(GossipEvent.MemberAlive.class);

      assertThat(first.selfMembershipInfo().externalEndpoint().isNone()).isTrue();
      assertThat(alive)
          .isEqualTo(
              new GossipEvent.MemberAlive(
                  second.selfMembershipInfo().pkiId(), other, GossipEvent.AliveCause.LEARNED));
    }
  }

  private static GossipService node(
      Endpoint address, List<Module> adapters, Events events, NodeRuntime runtime) {
    List<Module> modules = new ArrayList<>(adapters);
    modules.add(
        new NodeModule(
            new NodePlan(NodeSettings.defaults().faster(5), address, Endpoint.NONE), runtime));
    modules.add(new CodecModule());
    modules.add(new LogModule("app." + address.port()));
    modules.add(new MetricsModule(new PrometheusGossipMetrics()));
    modules.add(new ListenerModule(List.of(events)));
    return Assembly.assemble(modules).start();
  }
}
