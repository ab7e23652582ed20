// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.application.privatedata.PrivateDataFormat;
import dev.hearsay.application.privatedata.PrivateDataHandler;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.config.CollectionConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.TransientStore;
import dev.hearsay.domain.port.TransientStore.WriteSets;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.ledger.peer.BlockLogFile;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.mvstore.MvTransientStore;
import dev.hearsay.wire.FabricWriteSets;
import dev.hearsay.wire.HashFunctions;
import dev.hearsay.wire.config.FabricBlockFormat;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A decorator implements only the public interface of a port. A node works with it. */
@Timeout(300)
class DecoratorsTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static SampleChannel network;

  @AutoClose private final LogCapture log = new LogCapture("hearsay.node");
  @TempDir private Path directory;

  @BeforeAll
  static void generateKeys(@TempDir Path keys) {
    network = SampleChannel.create(keys);
  }

  /** Returns an object that implements only {@code port}, and forwards all of its methods. */
  private static <T> T decorated(Class<T> port, T adapter) {
    return implement(port, (proxy, method, arguments) -> method.invoke(adapter, arguments));
  }

  private static <T> T implement(Class<T> port, InvocationHandler handler) {
    return port.cast(Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, handler));
  }

  private List<String> reports() {
    return log.lines().stream().filter(line -> line.contains(" wrap")).toList();
  }

  private void assertReported(String level, String... parts) {
    assertThat(reports()).singleElement().asString().startsWith(level).contains(parts);
  }

  // ---- Ledger

  private BackfillableLedger openBlockLog() {
    LedgerStore store =
        new BlockLogFile(
            directory.resolve("blocks"), "log", network.keys().crypto(), new FabricBlockFormat());
    return (BackfillableLedger) store.open(ChannelFile.read(network.genesis(), HashFunctions.NONE));
  }

  private static NodeBuilder nodeWith(Ledger ledger) {
    return network.first().channel(network.genesis(), ledger, block -> {});
  }

  /** Stores a chain that starts at block 2, and returns block 1. */
  private Bytes skipFirstBlock() {
    BlockMaker orderer = network.orderer();
    Bytes first = orderer.next("one").serialized();
    try (Ledger ledger = openBlockLog()) {
      ledger.append(2, orderer.next("two").serialized(), false);
      ledger.force();
    }
    return first;
  }

  @Test
  void ledgerThatIsNotBackfilledBecauseOfItsDecoratorIsReported() {
    skipFirstBlock();
    nodeWith(decorated(BackfillableLedger.class, openBlockLog())).start().close();
    nodeWith(decorated(Ledger.class, openBlockLog())).withoutBackfill().start().close();
    assertThat(reports()).isEmpty();

    nodeWith(decorated(Ledger.class, openBlockLog())).start().close();

    assertReported("INFO", "channel 'mychannel'", "not backfilled", "BackfillableLedger");
  }

  @Test
  void decoratedLedgerThatNeedsNoBackfillIsNotReported() {
    nodeWith(decorated(Ledger.class, openBlockLog())).start().close();

    assertThat(reports()).isEmpty();
  }

  private void storeUnverifiedBlock() {
    Bytes first = skipFirstBlock();
    try (BackfillableLedger ledger = openBlockLog()) {
      assertThat(ledger.prepend(1, first)).isTrue();
    }
  }

  @Test
  void backfillableDecoratorOfALedgerWithUnverifiedBlocksIsNotReported() {
    storeUnverifiedBlock();

    nodeWith(decorated(BackfillableLedger.class, openBlockLog())).start().close();

    assertThat(reports()).isEmpty();
  }

  @Test
  void decoratedLedgerThatDiscardsBlocksStillDeliversThem() throws InterruptedException {
    Ledger none = LedgerStore.none().open(ChannelFile.read(network.genesis(), HashFunctions.NONE));
    BlockingQueue<Long> delivered = new LinkedBlockingQueue<>();
    BlockMaker orderer = network.orderer();
    try (EmbeddedNode node =
        network
            .first()
            .channel(
                network.genesis(),
                decorated(Ledger.class, none),
                block -> delivered.add(block.number()))
            .start()) {
      node.publish(orderer.next("one").serialized());
      node.publish(orderer.next("two").serialized());

      assertThat(List.of(delivered.take(), delivered.take())).containsExactly(1L, 2L);
    }
  }

  // ---- MessageCryptoService

  @Test
  void wrapperSeesTheCallsOfTheNode() {
    AtomicInteger verified = new AtomicInteger();
    NodeBuilder builder =
        network
            .first()
            .channel(network.genesis(), block -> {})
            .wrap(
                MessageCryptoService.class,
                adapter ->
                    new ForwardingCryptoService(adapter) {
                      @Override
                      public BlockVerdict verifyBlock(ChannelId channel, long number, Bytes block) {
                        verified.incrementAndGet();
                        return super.verifyBlock(channel, number, block);
                      }
                    });

    try (EmbeddedNode node = builder.start()) {
      node.publish(network.orderer().next("one").serialized());
    }

    assertThat(verified).hasPositiveValue();
  }

  @Test
  void nodeDoesNotStartWithoutTheChecksOfALedger() {
    NodeBuilder builder =
        network
            .first()
            .wrap(
                MessageCryptoService.class,
                adapter ->
                    implement(
                        MessageCryptoService.class,
                        (proxy, method, arguments) ->
                            method.getName().equals("ledgerCrypto")
                                ? Optional.empty()
                                : method.invoke(adapter, arguments)));

    assertThatThrownBy(builder::start).hasMessageContaining("has no LedgerCrypto");
  }

  // ---- TransientStore

  /** Blocks that consist of one transaction ID. */
  private static final class TextFormat implements PrivateDataFormat {
    @Override
    public Optional<CollectionConfig> collection(Bytes configs, String name) {
      return Optional.empty();
    }

    @Override
    public List<String> txIds(Bytes block) {
      return List.of(block.toUtf8());
    }

    @Override
    public WriteSets writeSets() {
      return new FabricWriteSets();
    }
  }

  @Test
  void decoratedTransientStoreLearnsOfEveryBlock() {
    Bytes bytes = Bytes.utf8("data");
    try (EmbeddedNode node = network.first().start();
        TransientStore store = MvTransientStore.open(directory.resolve("private"), 100_000);
        PrivateDataHandler handler =
            PrivateDataHandler.start(
                node.service(),
                network.keys().crypto().service(),
                decorated(TransientStore.class, store),
                new TextFormat(),
                10)) {
      store.put(
          CHANNEL,
          new PrivatePayload("secrets", "chaincode", "tx1", bytes, 5, bytes),
          new TransientStore.Lifetime(8, 0),
          new FabricWriteSets());

      handler.committed(CHANNEL, 7, Bytes.utf8("tx1"));
      await().atMost(TIMEOUT).until(() -> store.txIdAt(CHANNEL, 7, 0).isPresent());
    }
  }
}
