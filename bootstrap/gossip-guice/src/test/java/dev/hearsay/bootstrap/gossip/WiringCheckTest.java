// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import ch.qos.logback.classic.Level;
import com.google.inject.AbstractModule;
import com.google.inject.Binder;
import com.google.inject.Guice;
import com.google.inject.Inject;
import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.Module;
import com.google.inject.Provides;
import com.google.inject.Stage;
import com.google.inject.name.Names;
import com.google.inject.util.Modules;
import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.service.FabricGossipApi;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.InMemoryChannelStore;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.port.SigningService;
import dev.hearsay.domain.port.StrictCryptoService;
import dev.hearsay.domain.provider.CryptoProvider;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.domain.routing.DisseminationStrategy;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
class WiringCheckTest extends Nodes {

  private static <T> void bindUnused(Binder binder, Key<T> key) {
    binder.bind(key).toProvider(() -> fail("%s was injected", key));
  }

  @Test
  void nodeWithHalfOfAnAdapterStartsAndLogsTheClassBehindEachPort() {
    Comm memory = new MemoryNetwork(Delivery.immediate()).join("a", Endpoint.parse("a:1"));

    start(
        module(0, "a:1").metrics(event -> {}),
        binder -> binder.bind(Comm.class).toInstance(memory));

    assertThat(logged(Level.INFO))
        .singleElement(STRING)
        .contains(
            " Comm=dev.hearsay.testkit.memory.MemoryComm,",
            " TlsTrust=dev.hearsay.grpc.GrpcComm,",
            ".BcSecurityAdvisor,",
            ".PrometheusGossipMetrics, a lambda in " + getClass().getName() + "]");
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        StrictCryptoService.class, SigningService.class, Scheduler.class, Offload.class,
        ChannelStore.class, Ledger.class, DisseminationStrategy.class, TransportProvider.class,
        CryptoProvider.class
      })
  void bindingThatTheNodeNeverTakesIsReported(Class<?> port) {
    start(module(0), binder -> bindUnused(binder, Key.get(port)));

    assertThat(logged(Level.WARN))
        .singleElement(STRING)
        .contains("does not use the binding of " + port.getSimpleName() + ";");
  }

  @ParameterizedTest
  @EnumSource(names = {"DEVELOPMENT", "PRODUCTION"})
  void correctApplicationStartsWithoutAWarning(Stage stage) {
    Module application =
        new AbstractModule() {
          @Override
          protected void configure() {
            bindUnused(binder(), Key.get(Ledger.class, Names.named("archive")));
            bind(FabricGossipApi.class).to(GossipService.class);
            bind(MessageCryptoService.class).to(StrictCryptoService.class);
          }

          @Provides
          StrictCryptoService crypto(BcCrypto bouncyCastle) {
            return bouncyCastle.service();
          }

          @Provides
          Subscription<ChannelMessage> blocks(GossipService node) {
            return node.accept(MessageFilter.blocksOf(CHANNEL));
          }
        };

    start(Guice.createInjector(stage, Modules.override(module(0)).with(application)));

    assertThat(logged(Level.WARN)).isEmpty();
  }

  static final class Exporter {
    @Inject
    Exporter(ChannelStore unused) {}
  }

  @Test
  void resultDoesNotDependOnWhatIsRequestedFirst() {
    Module store = binder -> binder.bind(ChannelStore.class).toInstance(new InMemoryChannelStore());
    Injector exporterFirst = Guice.createInjector(module(0), store);
    var _ = exporterFirst.getInstance(Exporter.class);

    start(exporterFirst);
    start(module(0), store);

    assertThat(logged(Level.WARN)).hasSize(2).allMatch(line -> line.contains("ChannelStore"));
  }
}
