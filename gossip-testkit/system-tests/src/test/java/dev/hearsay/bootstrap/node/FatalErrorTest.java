// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.hearsay.application.follower.Follower;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.ledger.peer.ChannelFile;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** An {@link Error} on a thread that a node depends on is reported although logging it fails. */
@Tag("slow")
class FatalErrorTest extends NodeFixture {
  private static final List<Logger> LOGGERS =
      List.of(
          (Logger) LoggerFactory.getLogger(RunningNode.class),
          (Logger) LoggerFactory.getLogger(Follower.class));

  /** Like the JVM, every place throws the same instance. */
  private final Error error = new OutOfMemoryError("planted");

  private final GossipMetrics failsOnDial =
      event -> {
        if (event instanceof GossipEvent.DialStarted) {
          throw error;
        }
      };
  private final AppenderBase<ILoggingEvent> failingLog =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          throw error;
        }
      };

  @BeforeEach
  void breakLogging() {
    failingLog.start();
    LOGGERS.forEach(logger -> logger.addAppender(failingLog));
  }

  @AfterEach
  void restoreLogging() {
    LOGGERS.forEach(logger -> logger.detachAppender(failingLog));
  }

  @Test
  void commandExitsWithOneWhenTheNodeLoopFails() {
    folder.with("peer.gossip.bootstrap", "127.0.0.1:" + TestPorts.next());
    try (CommandInThread node = CommandInThread.nodeWith(failsOnDial, config())) {
      assertThat(node.awaitEnd()).isEqualTo(1);
      assertThat(node.err()).contains("the node has stopped", "OutOfMemoryError: planted");
    }
  }

  private EmbeddedNode embeddedNode() {
    return EmbeddedNode.member("Org1MSP", folder.peer(0).tlsFolder().resolveSibling(""))
        .endpoint("127.0.0.1:" + TestPorts.next())
        .metrics(failsOnDial)
        .start();
  }

  private void assertFails(CompletionStage<Void> termination) {
    assertThat(termination).failsWithin(TIMEOUT).withThrowableThat().withCause(error);
  }

  @Test
  void embeddedNodeReportsTheErrorToItsHost() {
    try (EmbeddedNode node = embeddedNode()) {
      assertThat(node.service().hasFailed()).isFalse();

      var _ =
          node.service().connect(new Seed.Bootstrap(Endpoint.of("127.0.0.1", TestPorts.next())));

      assertFails(node.termination());
      assertThat(node.service().hasFailed()).isTrue();
    }
  }

  @Test
  void channelReportsTheErrorOfItsConsumer() {
    ChannelFile genesis = folder.channels("one").getFirst();
    try (EmbeddedNode node =
        EmbeddedNode.member("Org1MSP", folder.peer(0).tlsFolder().resolveSibling(""))
            .endpoint("127.0.0.1:0")
            .channel(
                genesis.file(),
                block -> {
                  throw error;
                })
            .start()) {
      Bytes block = folder.blockMaker(genesis.channel()).next(10).serialized();

      assertThatThrownBy(() -> node.publish(block)).hasRootCause(error);

      assertFails(node.termination());
    }
  }
}
