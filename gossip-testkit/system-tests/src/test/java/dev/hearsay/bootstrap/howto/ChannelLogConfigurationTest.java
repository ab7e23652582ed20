// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import com.google.inject.Guice;
import com.google.inject.Module;
import com.google.inject.util.Modules;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.application.base.Closer;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.Await;
import dev.hearsay.application.service.ChannelLog;
import dev.hearsay.application.service.GapPolicy;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.InMemoryChannelStore;
import dev.hearsay.bootstrap.gossip.GossipModule;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.generate.ExampleNetwork;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.wire.SerializedBlocks;
import dev.hearsay.wire.common.Block;
import dev.hearsay.wire.common.Config;
import dev.hearsay.wire.common.ConfigEnvelope;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A followed channel with configuration blocks in Fabric's format. */
@Timeout(300)
class ChannelLogConfigurationTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @AutoClose private final Closer closer = new Closer();
  private final MemoryNetwork links = new MemoryNetwork(Delivery.immediate());
  private final List<Long> received = new CopyOnWriteArrayList<>();
  private ExampleNetwork network;
  private ChannelConfig config;

  /** Blocks 1 to 3, of which block 2 is a configuration. */
  private List<Bytes> chain;

  @BeforeEach
  void createChain(@TempDir Path keys) {
    network = new ExampleNetwork(keys, 2, 1);
    config = network.channel(CHANNEL, "a:7051");
    BlockMaker orderer = network.orderer(CHANNEL);
    Config next = Config.newBuilder().setSequence(config.sequence() + 1).build();
    chain =
        List.of(
            orderer.next("one").serialized(),
            orderer.configuring(ConfigEnvelope.newBuilder().setConfig(next).build()).serialized(),
            orderer.next("three").serialized());
  }

  private GossipService start(String name, String org, int peer) {
    Endpoint endpoint = Endpoint.of(name, 7051);
    var transport = TransportAdapter.withoutTls(links.join(name, endpoint), endpoint::port);
    var module =
        new GossipModule(org, network.peer(org, peer), endpoint.text())
            .settings(NodeSettings.defaults().faster(10));
    Module swap = binder -> binder.bind(TransportAdapter.class).toInstance(transport);
    return closer.register(
        Guice.createInjector(Modules.override(module).with(swap)).getInstance(GossipService.class));
  }

  private ChannelLog read(GossipService node, GapPolicy gaps) {
    return node.follow(
        config, new InMemoryChannelStore(), (number, block) -> received.add(number), gaps);
  }

  private static void assertWaits(ChannelLog log, String reason) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(log.waiting().orElse("")).contains(reason));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noPeerGetsABlockAfterAnUnvalidatedUpdateUntilItIsInEffect(boolean isRestarted)
      throws Exception {
    ChannelStore store = new InMemoryChannelStore();
    for (int number = 1; isRestarted && number <= 3; number++) {
      store.append(number, chain.get(number - 1));
    }
    GossipService a = start("a", "Org1MSP", 0);
    ChannelLog log = a.follow(config, store, (number, block) -> {});
    GossipService guest = start("other", "Org2MSP", 0);
    ChannelLog other = read(guest, GapPolicy.waitForEveryBlock());
    ChannelConfig next =
        new ChannelConfig(
            CHANNEL, config.sequence() + 1, config.applicationOrgs(), config.ordererOrgs());
    guest.joinChan(next);
    if (isRestarted) {
      assertWaits(other, "block 1");
    } else {
      log.publish(1, chain.get(0));
      log.publish(2, chain.get(1));
      assertThatIllegalStateException().isThrownBy(() -> log.publish(3, chain.get(2)));
      await().atMost(TIMEOUT).until(() -> received.contains(2L));
    }
    assertWaits(log, "block 2 is not in effect");
    assertThat(received).doesNotContain(3L);

    Await.result(a.joinChan(next), TIMEOUT);
    log.publish(3, chain.get(2));

    // A peer that has denied the block would not be asked again for a minute.
    await().atMost(Duration.ofSeconds(40)).until(() -> received.contains(3L));
    assertThat(log.waiting()).isEmpty();
  }

  @Test
  void ignoredUpdateHoldsUpNoLaterBlock() {
    ChannelLog log = read(start("a", "Org1MSP", 0), GapPolicy.waitForEveryBlock());
    log.publish(1, chain.get(0));
    log.publish(2, chain.get(1));
    log.ignoreUpdate(1);
    assertThatIllegalStateException().isThrownBy(() -> log.publish(3, chain.get(2)));

    log.ignoreUpdate(2);
    log.publish(3, chain.get(2));

    await().atMost(TIMEOUT).until(() -> received.equals(List.of(1L, 2L, 3L)));
  }

  @Test
  void consumerGetsNoValidityFlagsAndTheStoreKeepsThem() throws InvalidProtocolBufferException {
    Block.Builder validated = SerializedBlocks.parse(chain.getFirst()).toBuilder();
    validated.getMetadataBuilder().setMetadata(/* index= */ 2, ByteString.copyFrom(new byte[1]));
    Bytes withFlags = Bytes.wrap(validated.build().toByteArray());
    ChannelStore store = new InMemoryChannelStore();
    CompletableFuture<Bytes> consumed = new CompletableFuture<>();

    start("a", "Org1MSP", 0)
        .follow(config, store, (_, block) -> consumed.complete(block))
        .publish(1, withFlags);

    assertThat(consumed).succeedsWithin(TIMEOUT).isEqualTo(chain.getFirst());
    assertThat(store.read(1)).contains(withFlags);
  }

  @Test
  void gapWithAConfigurationIsNotSkipped() throws Exception {
    // A followed channel would withhold block 3, because it has not judged block 2.
    GossipService holder = start("a", "Org1MSP", 0);
    Await.result(holder.joinChan(config), TIMEOUT);
    ChannelLog log = read(start("b", "Org1MSP", 1), GapPolicy.skip(missed -> received.add(-1L)));

    Await.result(holder.gossipBlock(CHANNEL, 3, chain.get(2)), TIMEOUT);

    assertWaits(log, "block 2");
    assertThat(received).isEmpty();
  }
}
