// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import com.google.inject.Guice;
import com.google.inject.Module;
import com.google.inject.util.Modules;
import dev.hearsay.application.base.Closer;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.ChannelLog;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.InMemoryChannelStore;
import dev.hearsay.bootstrap.gossip.GossipModule;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.generate.ExampleChannel;
import dev.hearsay.crypto.generate.ExampleNetwork;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.wire.config.ConfigBlocks;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes validate and apply each update of an {@link ExampleChannel}. */
@Timeout(300)
class ExampleChannelTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @AutoClose private final Closer closer = new Closer();
  private final MemoryNetwork links = new MemoryNetwork(Delivery.immediate());
  private ExampleNetwork network;
  private ExampleChannel channel;
  private BlockMaker orderer;
  private GossipService writer;
  private ChannelLog log;

  @BeforeEach
  void startWriter(@TempDir Path keys) {
    network = new ExampleNetwork(keys, 1, 3, 1);
    channel = network.genesis(CHANNEL, List.of("Org1MSP", "Org2MSP"), "a:7051");
    orderer = channel.orderer();
    writer = start("a", "Org1MSP", 0);
    log = writer.follow(channel.config(), new InMemoryChannelStore(), (number, block) -> {});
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

  private ChannelLog follow(String name, String org, int peer, ChannelConfig config) {
    return start(name, org, peer).follow(config, new InMemoryChannelStore(), (number, block) -> {});
  }

  private Bytes publish(Bytes update) {
    Bytes block = orderer.configuring(update).serialized();
    log.publish(log.height(), block);
    return block;
  }

  private void assertReaders(String... endpoints) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(writer.peersOfChannel(CHANNEL))
                .map(peer -> peer.member().externalEndpoint().text())
                .containsExactlyInAnyOrder(endpoints));
  }

  @Test
  void revocationsAddUpAndSpareTheOtherPeers() throws Exception {
    follow("b", "Org2MSP", 0, channel.config());
    follow("c", "Org2MSP", 1, channel.config());
    ChannelLog spared = follow("d", "Org2MSP", 2, channel.config());
    assertReaders("b:7051", "c:7051", "d:7051");

    log.publish(log.height(), orderer.configuring(channel.revoke("Org2MSP", 0)).serialized());
    publish(channel.revoke("Org2MSP", 1));

    spared.awaitConsumed(2, TIMEOUT);
    assertReaders("d:7051");
  }

  @Test
  void addedOrganizationGetsAllBlocksAndRemovedOneNoLongerReads() throws Exception {
    follow("b", "Org2MSP", 0, channel.config());
    assertReaders("b:7051");
    log.publish(1, orderer.next("before").serialized());

    Bytes joinBlock = publish(channel.add("Org3MSP", "c:7051"));
    ChannelConfig joined = ConfigBlocks.read(joinBlock).orElseThrow();
    ChannelLog added = follow("c", "Org3MSP", 0, joined);
    publish(channel.remove("Org2MSP"));

    added.awaitConsumed(3, TIMEOUT);
    assertReaders("c:7051");
    assertThat(joined.applicationOrgs())
        .map(org -> org.org() + " " + org.anchors())
        .containsExactly("Org1MSP [a:7051]", "Org2MSP []", "Org3MSP [c:7051]");
  }

  @Test
  void organizationReturnsWithoutItsRevocations() {
    publish(channel.revoke("Org2MSP", 0));
    publish(channel.remove("Org2MSP"));

    Bytes block = publish(channel.add("Org2MSP"));

    assertThat(ConfigBlocks.read(block).orElseThrow().applicationOrgs())
        .isEqualTo(channel.config().applicationOrgs());
  }

  @Test
  void onlyTheNewOrdererSignsAfterAReplacement(@TempDir Path directory) throws Exception {
    ChannelLog reader = follow("b", "Org2MSP", 0, channel.config());
    BlockMaker first = channel.orderer();
    Bytes block = publish(channel.replaceOrderer());
    orderer = channel.orderer().after(block);
    Bytes last = publish(channel.replaceOrderer());

    for (BlockMaker old : List.of(first, orderer)) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> log.publish(3, old.after(last).next("old key").serialized()));
    }
    Path file = Files.write(directory.resolve("last.block"), last.toArray());
    orderer = BlockMaker.open("OrdererMSP", channel.ordererDirectory(), file);
    publish(channel.revoke("Org2MSP", 1));
    log.publish(4, orderer.next("new key").serialized());

    reader.awaitConsumed(4, TIMEOUT);
  }

  @Test
  void impossibleChangeHasNoEffect() {
    assertThatIllegalArgumentException().isThrownBy(() -> channel.add("Org2MSP"));
    assertThatIllegalArgumentException().isThrownBy(() -> channel.add("Org4MSP"));
    assertThatIllegalArgumentException().isThrownBy(() -> channel.add("Org3MSP", "no port"));
    assertThatIllegalArgumentException().isThrownBy(() -> channel.remove("Org3MSP"));
    assertThatIllegalArgumentException().isThrownBy(() -> channel.revoke("Org3MSP", 0));
    assertThatIllegalArgumentException().isThrownBy(() -> channel.revoke("Org1MSP", 1));
    publish(channel.remove("Org2MSP"));
    assertThatIllegalArgumentException().isThrownBy(() -> channel.remove("Org1MSP"));

    assertThat(ConfigBlocks.read(publish(channel.add("Org3MSP"))).orElseThrow().sequence())
        .isEqualTo(2);
  }

  @Test
  void updateThatSkipsAnotherIsRefused() {
    var _ = channel.revoke("Org2MSP", 0);

    assertThatIllegalArgumentException().isThrownBy(() -> publish(channel.add("Org3MSP")));
  }

  @Test
  void changesAffectNoOtherChannel() {
    ChannelConfig unchanging = network.channel(CHANNEL);
    var _ = channel.revoke("Org2MSP", 0);
    var _ = channel.replaceOrderer();

    ExampleChannel other = network.genesis(CHANNEL);

    assertThat(network.channel(CHANNEL)).isEqualTo(unchanging);
    assertThat(other.config().applicationOrgs()).isEqualTo(unchanging.applicationOrgs());
    assertThat(other.config().ordererOrgs()).isEqualTo(unchanging.ordererOrgs());
    assertThat(other.genesisBlock()).isNotEqualTo(network.genesis(CHANNEL).genesisBlock());
    assertThatIllegalArgumentException()
        .isThrownBy(() -> network.genesis(CHANNEL, List.of("Org4MSP")));
  }
}
