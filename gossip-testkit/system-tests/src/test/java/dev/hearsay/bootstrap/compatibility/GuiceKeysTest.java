// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.inject.Binding;
import com.google.inject.Key;
import com.google.inject.Module;
import com.google.inject.spi.Elements;
import dev.hearsay.application.commit.ChannelManager;
import dev.hearsay.application.delivery.DeliveryClientSettings;
import dev.hearsay.application.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.application.startup.StartupPlan;
import dev.hearsay.bootstrap.gossip.GossipModule;
import dev.hearsay.bootstrap.gossip.ServiceModule;
import dev.hearsay.bootstrap.wiring.BcCryptoModule;
import dev.hearsay.bootstrap.wiring.CodecModule;
import dev.hearsay.bootstrap.wiring.CryptoAdapterModule;
import dev.hearsay.bootstrap.wiring.Ed25519CryptoModule;
import dev.hearsay.bootstrap.wiring.GrpcOrdererModule;
import dev.hearsay.bootstrap.wiring.GrpcTransportModule;
import dev.hearsay.bootstrap.wiring.HearsayModule;
import dev.hearsay.bootstrap.wiring.LedgerModule;
import dev.hearsay.bootstrap.wiring.ListenerModule;
import dev.hearsay.bootstrap.wiring.LogModule;
import dev.hearsay.bootstrap.wiring.MemoryTransportModule;
import dev.hearsay.bootstrap.wiring.MetricsModule;
import dev.hearsay.bootstrap.wiring.NodeModule;
import dev.hearsay.bootstrap.wiring.NodePlan;
import dev.hearsay.bootstrap.wiring.PrivateDataModule;
import dev.hearsay.bootstrap.wiring.TlsSocketTransportModule;
import dev.hearsay.bootstrap.wiring.TransportAdapterModule;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.grpc.GrpcOrdererSettings;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.grpc.Listen;
import dev.hearsay.grpc.TransportSecurity;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import dev.hearsay.socket.TcpTransport;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import dev.hearsay.testkit.examples.ed25519.Ed25519Settings;
import dev.hearsay.testkit.examples.tls.TlsFiles;
import dev.hearsay.testkit.examples.tls.TlsSettings;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import io.grpc.ServerBuilder;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * The keys of a promised module are API. A lost key breaks the applications that inject it, and a
 * new key breaks those that bind it themselves.
 */
class GuiceKeysTest {
  @AutoClose private final GrpcTransports threads = new GrpcTransports();
  @AutoClose private final NodeRuntime runtime = new NodeRuntime();

  /** No injector is created, so no module reads a file or starts anything. */
  private Map<String, Module> modules() {
    Path path = Path.of("unused");
    var plaintext = new TransportSecurity.Plaintext();
    var links = new MemoryNetwork(Delivery.immediate());
    var plan = new NodePlan(NodeSettings.defaults(), Endpoint.of("a", 1), Endpoint.NONE);
    var startup =
        new StartupPlan(
            List.of(),
            new ChannelManager(List.of()),
            DeliveryClientSettings.defaults(Leadership.NONE));
    OrgId org = new OrgId("Org1MSP");
    Map<String, Module> modules = new TreeMap<>();
    Stream.of(
            new GossipModule("Org1MSP", path, "a:1"),
            new ServiceModule("a:1"),
            new BcCryptoModule(Assertions::fail),
            new CodecModule(),
            new CryptoAdapterModule(new KeylessAuthority("test").newCrypto(org, "a")),
            new Ed25519CryptoModule(Ed25519Settings.of(path, org), InstantSource.system()),
            new GrpcOrdererModule(GrpcOrdererSettings.defaults(plaintext), threads),
            new GrpcTransportModule(
                GrpcSettings.defaults(new Listen.OwnServer("a", 1), plaintext), threads),
            new HearsayModule(plan, startup, runtime, List.of()),
            LedgerModule.none(),
            new ListenerModule(List.<GossipMetrics>of(ignored -> {})),
            new LogModule("test"),
            new MemoryTransportModule(links, "a", List.of()),
            new MetricsModule(new PrometheusGossipMetrics()),
            new NodeModule(plan, runtime),
            new PrivateDataModule(Assertions::fail, 1),
            new TlsSocketTransportModule(
                TlsSettings.of("a", 1, new TlsFiles(path, path, List.of()))),
            new TransportAdapterModule(TransportAdapter.withoutTls(links.join("b"), () -> 1)))
        .forEach(module -> modules.put(module.getClass().getSimpleName(), module));
    modules.put("GossipModule.transport", GossipModule.transport(new TcpTransport()));
    modules.put(
        "GossipModule.server",
        new GossipModule("Org1MSP", path, "a:1").server(ServerBuilder.forPort(1)));
    return modules;
  }

  @Test
  void everyPromisedModuleIsChecked() throws IOException {
    List<String> promised =
        Promises.in("signatures.txt").recorded().keySet().stream()
            .filter(line -> line.endsWith(" is a AbstractModule") || line.endsWith(" is a Module"))
            .map(line -> line.substring(line.lastIndexOf('.') + 1, line.indexOf(' ')))
            .toList();

    assertThat(promised).isNotEmpty().isSubsetOf(modules().keySet());
  }

  @Test
  void modulesNeitherGainNorLoseAKey() throws IOException {
    Map<String, String> today = new TreeMap<>();
    modules()
        .forEach((name, module) ->
            keysOf(module).forEach(key -> today.put(name + " binds " + describe(key), "")));
    Promises promises = Promises.in("guice-keys.txt");
    List<String> known =
        promises.recorded().keySet().stream().map(GuiceKeysTest::moduleOf).toList();

    promises.assertKeptBy(
        today,
        new Promises.Tolerance() {
          @Override
          public boolean mayBeAdded(String name, String what) {
            return !known.contains(moduleOf(name));
          }
        });
    promises.assertLists(today);
  }

  private static String moduleOf(String line) {
    return line.substring(0, line.indexOf(' '));
  }

  private static Stream<Key<?>> keysOf(Module module) {
    return Elements.getElements(module).stream()
        .filter(Binding.class::isInstance)
        .<Key<?>>map(element -> ((Binding<?>) element).getKey())
        .filter(key -> isAccessible(key.getTypeLiteral().getType()))
        .filter(key -> key.getAnnotationType() == null || isAccessible(key.getAnnotationType()));
  }

  /** Returns whether an application can name a type. */
  private static boolean isAccessible(Type type) {
    return switch (type) {
      case Class<?> raw -> Modifier.isPublic(raw.getModifiers());
      case ParameterizedType generic ->
          isAccessible(generic.getRawType())
              && Stream.of(generic.getActualTypeArguments()).allMatch(GuiceKeysTest::isAccessible);
      default -> true;
    };
  }

  private static String describe(Key<?> key) {
    Object qualifier = key.getAnnotation() == null ? key.getAnnotationType() : key.getAnnotation();
    return (qualifier == null ? "" : qualifier + " ")
        + key.getTypeLiteral().toString().replace("dev.hearsay.", "");
  }
}
