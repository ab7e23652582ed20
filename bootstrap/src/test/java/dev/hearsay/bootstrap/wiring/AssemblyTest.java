// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.inject.AbstractModule;
import com.google.inject.CreationException;
import com.google.inject.Module;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import com.google.inject.util.Modules;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.domain.FeatureSettings;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.StateInfoFlag;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.peer.channel.ChannelManager;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.startup.NodeStartup;
import dev.hearsay.peer.startup.StartupPlan;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import dev.hearsay.testkit.crypto.KeylessCrypto;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

class AssemblyTest {
  private static final Endpoint HERE = Endpoint.parse("here:1");

  private final NodeRuntime runtime = new NodeRuntime();
  private final MemoryNetwork network = new MemoryNetwork(Delivery.immediate());
  private final Module links = links("node");

  @AfterEach
  void closeRuntime() {
    runtime.close();
  }

  private Module links(String name) {
    return binder ->
        binder
            .bind(TransportAdapter.class)
            .toProvider(() -> TransportAdapter.withoutTls(network.join(name, HERE), HERE::port));
  }

  private NodeStartup assemble(List<Module> adapters) {
    return assemble(new NodePlan(NodeSettings.defaults(), HERE, Endpoint.NONE), adapters);
  }

  private NodeStartup assemble(NodePlan plan, List<Module> adapters) {
    StartupPlan noChannels =
        new StartupPlan(
            List.of(),
            new ChannelManager(List.of()),
            DeliveryClientSettings.defaults(Leadership.NONE));
    Module node = new HearsayModule(plan, noChannels, runtime, adapters);
    return Assembly.injector(Modules.combine(node, LedgerModule.none()))
        .getInstance(NodeStartup.class);
  }

  @Test
  void createsANodeWithAnyCryptoAndTransport() {
    try (GossipService service = assemble(List.of(links, new Keyless())).start().service()) {
      assertThat(service.view().self().internalEndpoint()).isEqualTo(HERE);
      assertThat(service.selfMembershipInfo().internalEndpoint().isNone()).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "true, true, false",
    "true, false, true",
    "false, true, false",
    "false, false, false"
  })
  void nodeHidesOnlyOnRequestAndWithAnExternalEndpoint(
      boolean isExternal, boolean isListed, boolean hides) {
    FeatureSettings features =
        FeatureSettings.defaults().with(values -> values.startsListed = isListed);
    NodePlan plan =
        new NodePlan(
            NodeSettings.defaults().with(features), HERE, isExternal ? HERE : Endpoint.NONE);
    ChannelId channel = ChannelId.of("trade");
    ChannelConfig config = new KeylessAuthority("test").newChannel(channel, new OrgId("Org1MSP"));

    try (GossipService service = assemble(plan, List.of(links, new Keyless())).start().service()) {
      service.joinChan(config).toCompletableFuture().join();
      service.updateChaincodes(List.of(), channel).toCompletableFuture().join(); // Awaits signing.

      long flags = service.selfChannelInfo(channel).orElseThrow().message().nonce();
      assertThat(StateInfoFlag.HIDDEN.isSetIn(flags)).isEqualTo(hides);
    }
  }

  @Test
  void everyListenerReceivesEveryEvent() {
    List<GossipEvent> first = new CopyOnWriteArrayList<>();
    List<GossipEvent> second = new CopyOnWriteArrayList<>();
    List<Module> modules =
        List.of(
            links,
            new Keyless(),
            new ListenerModule(List.of(first::add, second::add)),
            new LogModule("hearsay.test"));

    try (GossipService service = assemble(modules).start().service()) {
      service.connect(new Seed.Bootstrap(Endpoint.parse("there:2"))).toCompletableFuture().join();
    }

    assertThat(first).isNotEmpty().isEqualTo(second);
  }

  @Test
  void eventsAreLoggedOnceWithAndWithoutTheLogModule() {
    assertThat(loggersOfStartup(List.of()))
        .singleElement(STRING)
        .matches("hearsay\\.node\\.[0-9a-f]{12}");
    assertThat(loggersOfStartup(List.of(new LogModule("hearsay.test"))))
        .containsExactly("hearsay.test");
  }

  @Test
  void nodeNameIsSanitizedForItsLogger() {
    assertThat(loggersOfNodeNamed("Peer_0 (Zürich).org1"))
        .containsExactly("hearsay.node.Peer_0 (Zürich)-org1");
    assertThat(loggersOfNodeNamed("peer0\nERROR \u001b[2J"))
        .containsExactly("hearsay.node.peer0?ERROR ?[2J");
    assertThat(loggersOfNodeNamed("x".repeat(10_000))).singleElement(STRING).hasSizeLessThan(300);
  }

  private List<String> loggersOfNodeNamed(String name) {
    Keyless keyless = new Keyless();
    MessageCryptoService named =
        new ForwardingCryptoService(keyless.crypto) {
          @Override
          public Optional<String> nameOf(PkiId peer) {
            return Optional.of(name);
          }
        };
    return loggersOfStartup(
        List.of(),
        binder ->
            binder
                .bind(CryptoAdapter.class)
                .toInstance(new CryptoAdapter(named, keyless.crypto, keyless.crypto)));
  }

  private List<String> loggersOfStartup(List<Module> more) {
    return loggersOfStartup(more, new Keyless());
  }

  /** Starts a node without an external endpoint, which the node logs. */
  private List<String> loggersOfStartup(List<Module> more, Module crypto) {
    List<Module> modules = new ArrayList<>(more);
    modules.addAll(List.of(links, crypto));
    Logger logger = (Logger) LoggerFactory.getLogger("hearsay");
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    logger.addAppender(lines);
    Level before = logger.getLevel();
    logger.setLevel(Level.INFO);
    try (GossipService service = assemble(modules).start().service()) {
      service.updateMetadata(Bytes.EMPTY).toCompletableFuture().join();
    } finally {
      logger.detachAppender(lines);
      logger.setLevel(before);
    }
    return lines.list.stream()
        .filter(line -> line.getFormattedMessage().startsWith("no external endpoint"))
        .map(ILoggingEvent::getLoggerName)
        .toList();
  }

  @Test
  void missingTransportIsRejected() {
    assertThatExceptionOfType(CreationException.class)
        .isThrownBy(() -> assemble(List.of(new Keyless())))
        .withMessageContaining("no TransportAdapter is bound");
  }

  @Test
  void secondTransportIsRejected() {
    assertThatExceptionOfType(CreationException.class)
        .isThrownBy(() -> assemble(List.of(links, new Keyless(), new Broken())))
        .withMessageContaining(TransportAdapter.class.getName());
  }

  @Test
  void exceptionOfAnAdapterIsThrownUnchanged() {
    assertThatExceptionOfType(CommException.class)
        .isThrownBy(() -> assemble(List.of(new Broken(), new Keyless())))
        .withMessage("no wire");
  }

  @Test
  void nodeThatCannotServeClosesItsTransport() {
    try (GossipService service = assemble(List.of(links, new Keyless())).start().service()) {
      NodeStartup second = assemble(List.of(links("other"), new Keyless()));

      assertThatExceptionOfType(CommException.class).isThrownBy(second::start);
      assertThat(service.view().stopped()).isFalse();
    }
  }

  /** Binds the crypto ports to the test kit's crypto without keys. */
  private static final class Keyless extends AbstractModule {
    private final KeylessCrypto crypto;

    Keyless() {
      KeylessAuthority authority = new KeylessAuthority("test");
      crypto =
          new KeylessCrypto(
              authority,
              authority.newIdentity(new OrgId("Org1MSP"), "node", Instant.MAX),
              Set.of());
    }

    @Override
    protected void configure() {
      bind(CryptoAdapter.class).toInstance(CryptoAdapter.of(crypto));
    }
  }

  /** A transport that cannot be created. */
  private static final class Broken extends AbstractModule {
    @Provides
    @Singleton
    TransportAdapter transport() {
      throw new CommException("no wire", new IllegalStateException());
    }
  }
}
