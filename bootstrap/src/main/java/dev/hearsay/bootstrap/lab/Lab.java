// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.lab;

import dev.hearsay.application.base.Closer;
import dev.hearsay.bootstrap.log.LogConfigurator;
import dev.hearsay.bootstrap.log.LogLibrary;
import dev.hearsay.bootstrap.plugin.AdapterCatalog;
import dev.hearsay.bootstrap.plugin.BlockStrategies;
import dev.hearsay.bootstrap.plugin.PluginContext;
import dev.hearsay.bootstrap.plugin.PluginMetrics;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.domain.election.ElectionTimer.Kind;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.testkit.lab.network.LabHost;
import dev.hearsay.testkit.lab.network.NodeSlot;
import dev.hearsay.testkit.lab.network.NodeWiring;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Supplies the lab commands with the built-in adapters and plugin adapters. */
public final class Lab implements LabHost {
  private static final int MAX_MESSAGE_BYTES = 100 << 20;

  private static AdapterCatalog<?, ?> choice(Kind kind) {
    return switch (kind) {
      case TRANSPORT -> LinkSources.choice();
      case CRYPTO -> CryptoSources.choice();
      case STRATEGY -> BlockStrategies.choice();
      case METRICS -> PluginMetrics.choice();
    };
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
    CryptoSource identities = CryptoSources.choice().find(option(Kind.CRYPTO), crypto).create();
    return new LocalWiring(
        LinkSources.choice().find(option(Kind.TRANSPORT), transport).create(), identities);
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

  @Override
  public List<String> command(List<String> arguments) {
    return SelfInvocation.command(arguments);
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
    Path tls = member.tlsFolder();
    Path certificate = tls.resolve("server.crt");
    Path key = tls.resolve("server.key");
    return new PluginContext(
        slot.org(),
        member.mspFolder(),
        member.mspFolder().resolve("keystore"),
        NodeSlot.LOOPBACK,
        slot.internalEndpoint().port(),
        new TlsCredentials(certificate, key, certificate, key, List.of(tls.resolve("ca.crt"))),
        MAX_MESSAGE_BYTES,
        member.mspFolder().resolveSibling("data"),
        0);
  }
}
