// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.lab;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.service.MemberContext;
import dev.hearsay.bootstrap.log.LogConfigurator;
import dev.hearsay.bootstrap.log.LogLibrary;
import dev.hearsay.bootstrap.plugin.AdapterCatalog;
import dev.hearsay.bootstrap.plugin.BlockStrategies;
import dev.hearsay.bootstrap.plugin.PluginContext;
import dev.hearsay.bootstrap.plugin.PluginMetrics;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.CryptoProvider;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.testkit.lab.network.FreePorts;
import dev.hearsay.testkit.lab.network.LabHost;
import dev.hearsay.testkit.lab.network.NodeSlot;
import dev.hearsay.testkit.lab.network.NodeWiring;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Supplies the lab commands with the built-in adapters and plugin adapters. */
public final class Lab implements LabHost {
  private static final int MAX_MESSAGE_BYTES = 100 << 20;
  private static final String MAIN_CLASS = "dev.hearsay.bootstrap.Main";

  /**
   * The debugger option. It is not passed to a new process, because two processes cannot listen for
   * a debugger on the same port.
   */
  private static final String DEBUGGER = "-agentlib:jdwp";

  private static AdapterCatalog<?, ?> choice(Kind kind) {
    return switch (kind) {
      case TRANSPORT -> transports();
      case CRYPTO -> cryptoAdapters();
      case STRATEGY -> BlockStrategies.choice();
      case METRICS -> PluginMetrics.choice();
    };
  }

  private static AdapterCatalog<TransportProvider, LinkSource> transports() {
    return AdapterCatalog.<TransportProvider, LinkSource>of(
            TransportProvider.class,
            plugin -> new PluginLinks(plugin, new FreePorts(NodeSlot.LOOPBACK)))
        .or(GRPC, GrpcLinks::new)
        .or(MEMORY, MemoryLinks::new);
  }

  private static AdapterCatalog<CryptoProvider, CryptoSource> cryptoAdapters() {
    return AdapterCatalog.<CryptoProvider, CryptoSource>of(CryptoProvider.class, PluginCrypto::new)
        .or(BC, BcCryptoSource::new);
  }

  private static String option(Kind kind) {
    return "--" + kind.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public List<String> names(Kind kind) {
    return choice(kind).names();
  }

  @Override
  public String resolve(Kind kind, String name) {
    return choice(kind).find(option(kind), name).name();
  }

  @Override
  public NodeWiring wiring(String transport, String crypto) {
    CryptoSource identities = cryptoAdapters().find(option(Kind.CRYPTO), crypto).create();
    return new LocalWiring(
        transports().find(option(Kind.TRANSPORT), transport).create(), identities);
  }

  @Override
  public StrategyProvider strategy(String name) {
    return BlockStrategies.find(option(Kind.STRATEGY), name);
  }

  @Override
  public StrategyProvider recordedStrategy(Path recording, String name) {
    return BlockStrategies.ofRecording(recording, name);
  }

  @Override
  public GossipMetrics openMetrics(String name, NodeSlot node, Closer closer) {
    return PluginMetrics.open(option(Kind.METRICS), name, configured(node), closer);
  }

  /** Returns a command line with this process's Java executable, JVM options and class path. */
  @Override
  public List<String> command(List<String> arguments) {
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> !option.startsWith(DEBUGGER))
        .forEach(words::add);
    words.addAll(List.of("-cp", System.getProperty("java.class.path"), MAIN_CLASS));
    words.addAll(arguments);
    return words;
  }

  @Override
  public Runnable muteLog() {
    return LogLibrary.isLogback() ? LogConfigurator.mute() : () -> {};
  }

  @Override
  public void flushLog() {
    LogLibrary.flush();
  }

  /** Describes a node to plugins. Lab nodes do not store private data. */
  static ConfiguredNode configured(NodeSlot slot) {
    Member member = slot.member();
    return new PluginContext(
        slot.org(),
        member.mspFolder(),
        member.mspFolder().resolve("keystore"),
        NodeSlot.LOOPBACK,
        slot.internalEndpoint().port(),
        MemberContext.tlsFiles(member.tlsFolder()),
        MAX_MESSAGE_BYTES,
        member.mspFolder().resolveSibling("data"),
        0);
  }
}
