// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Module;
import com.google.inject.util.Modules;
import dev.hearsay.application.base.Closer;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.crypto.generate.ExampleNetwork;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.ChannelId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Starts nodes of one network with two organizations, and closes them after a test. */
abstract class Nodes {
  static final String ORG = "Org1MSP";
  static final String ANY_PORT = "127.0.0.1:0";
  static final ChannelId CHANNEL = ChannelId.of("trade");
  static final NodeSettings FAST = NodeSettings.defaults().faster(20);
  static final Duration TIMEOUT = Duration.ofSeconds(60);

  static ExampleNetwork network;

  @AutoClose final Closer closer = new Closer();

  @BeforeAll
  static void generateKeys(@TempDir Path directory) {
    network = new ExampleNetwork(directory, 2, 1);
  }

  private final ListAppender<ILoggingEvent> log = new ListAppender<>();

  @BeforeEach
  void captureLog() {
    Logger logger = (Logger) LoggerFactory.getLogger("hearsay.node");
    log.start();
    logger.addAppender(log);
    closer.register(() -> logger.detachAppender(log));
  }

  /** Returns the lines about the wiring. A node's events have loggers of their own. */
  List<String> logged(Level level) {
    synchronized (log) {
      return log.list.stream()
          .filter(
              line -> line.getLoggerName().equals("hearsay.node") && line.getLevel().equals(level))
          .map(ILoggingEvent::getFormattedMessage)
          .toList();
    }
  }

  static GossipModule module(int peer, String endpoint) {
    return new GossipModule(ORG, network.peer(ORG, peer), endpoint).settings(FAST);
  }

  static GossipModule module(int peer) {
    return module(peer, ANY_PORT);
  }

  static GossipModule moduleOfOrg2() {
    return new GossipModule("Org2MSP", network.peer("Org2MSP", 0), ANY_PORT).settings(FAST);
  }

  static int freePort() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return free.getLocalPort();
    }
  }

  static String endpointOf(GossipService node) {
    return node.view().self().internalEndpoint().text();
  }

  GossipService start(Module module, Module... overrides) {
    return start(Guice.createInjector(Modules.override(module).with(overrides)));
  }

  GossipService start(Injector injector) {
    return closer.register(injector.getInstance(GossipService.class));
  }

  static void awaitPeer(GossipService node) {
    await().atMost(TIMEOUT).until(() -> !node.peers().isEmpty());
  }

  /** Publishes a block that is large enough to be compressed, and waits until it has arrived. */
  static void assertBlockTravels(GossipService from, GossipService to, ChannelConfig channel)
      throws InterruptedException {
    try (var blocks = to.accept(MessageFilter.blocksOf(CHANNEL))) {
      for (GossipService node : List.of(from, to)) {
        assertThat(node.joinChan(channel)).succeedsWithin(TIMEOUT);
        node.updateLedgerHeight(1, CHANNEL);
      }
      await().atMost(TIMEOUT).until(() -> !from.peersOfChannel(CHANNEL).isEmpty());
      from.gossipBlock(CHANNEL, 1, network.orderer(CHANNEL).next("a".repeat(50_000)).serialized());
      from.updateLedgerHeight(2, CHANNEL);

      assertThat(blocks.poll(TIMEOUT)).isPresent();
    }
  }
}
