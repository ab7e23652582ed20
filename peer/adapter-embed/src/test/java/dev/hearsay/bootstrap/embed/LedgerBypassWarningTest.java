// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.UnknownChannelException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.fixtures.LogCapture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A node warns if the application uses the service to do the work of the node's own ledger. */
@Timeout(300)
class LedgerBypassWarningTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static SampleChannel network;
  private static Bytes block;

  private final LogCapture log = new LogCapture("hearsay.node");
  private EmbeddedNode node;

  @BeforeAll
  static void generateKeys(@TempDir Path keys) {
    network = SampleChannel.create(keys);
    block = network.orderer().next("data").serialized();
  }

  @BeforeEach
  void start() {
    node = network.first().channel(network.genesis()).start();
  }

  @AfterEach
  void close() {
    node.close();
    log.close();
  }

  private List<String> warnings() {
    return log.lines().stream().filter(line -> line.contains("bypasses")).toList();
  }

  static Stream<Named<Consumer<GossipService>>> bypasses() {
    Content data = new Content.DataMessage(new Content.Payload(1, block, List.of()));
    GossipMessage message = new GossipMessage(0, CHANNEL, Tag.CHAN_AND_ORG, data);
    return Stream.of(
        Named.of("gossip", service -> service.gossip(message)),
        Named.of("gossipBlock", service -> service.gossipBlock(CHANNEL, 1, block)),
        Named.of("height", service -> service.updateLedgerHeight(2, CHANNEL)));
  }

  @ParameterizedTest
  @MethodSource("bypasses")
  void warnsOnceAndNamesPublish(Consumer<GossipService> bypass) {
    bypass.accept(node.service());
    bypass.accept(node.service());

    assertThat(warnings())
        .singleElement()
        .asString()
        .startsWith("WARN")
        .contains("'mychannel'", "EmbeddedNode.publish");
  }

  @Test
  void joiningPublishingAndReceivingCauseNoWarning() {
    CompletableFuture<LedgerBlock> received = new CompletableFuture<>();
    try (EmbeddedNode _ =
        network.second(node).channel(network.genesis(), received::complete).start()) {
      node.publish(block);
      received.join();
    }

    assertThat(warnings()).isEmpty();
  }

  @Test
  void otherChannelsAndOtherMessagesCauseNoWarning() {
    GossipService service = node.service();
    Content leadership =
        new Content.LeadershipMessage(
            service.selfMembershipInfo().pkiId(), new PeerTime(1, 1), /* declaration= */ false);

    service
        .gossip(new GossipMessage(0, CHANNEL, Tag.CHAN_AND_ORG, leadership))
        .toCompletableFuture()
        .join();
    assertThatThrownBy(
            service.updateLedgerHeight(2, ChannelId.of("other")).toCompletableFuture()::join)
        .hasCauseInstanceOf(UnknownChannelException.class);

    assertThat(warnings()).isEmpty();
  }

  /** Kotlin and Scala lambdas throw checked exceptions without declaring them. */
  @Test
  void checkedExceptionOfAPredicateReachesTheCaller() {
    IOException failure = new IOException("the CRL cannot be read");

    assertThatThrownBy(() -> node.service().suspectPeers(identity -> throwUndeclared(failure)))
        .isSameAs(failure);
  }

  @SuppressWarnings("unchecked") // The cast hides the exception from the compiler.
  private static <T extends Throwable> boolean throwUndeclared(Throwable failure) throws T {
    throw (T) failure;
  }

  @Test
  void serviceIsOtherwiseTheNodeItself() {
    GossipService service = node.service();

    assertThat(List.of(service).contains(node.service())).isTrue();
    assertThat(service.queuedMessages().toCompletableFuture().join()).isEmpty();
    assertThatThrownBy(() -> service.limitStoredBlocks(-1))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
