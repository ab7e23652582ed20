// SPDX-License-Identifier: Apache-2.0
package course;

import com.google.inject.Binder;
import com.google.inject.Module;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.bootstrap.wiring.HearsayModule;
import dev.hearsay.bootstrap.wiring.LedgerModule;
import dev.hearsay.bootstrap.wiring.NodePlan;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.generate.CryptoGenerator;
import dev.hearsay.crypto.generate.GeneratedNetwork;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.GeneratorSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.OrganizationPlan;
import dev.hearsay.crypto.msp.ChannelOrganizations;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.peer.channel.ChannelManager;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.startup.StartupPlan;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.wire.config.ConfigBlocks;
import dev.hearsay.wire.config.GenesisBlocks;
import dev.hearsay.wire.config.NewChannel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Everything that one real node needs: keys, channels, signed blocks and the Guice wiring. */
final class CoursePeer implements AutoCloseable {
  private static final String PEER_ORG = "Org1MSP";
  private static final String ORDERER_ORG = "OrdererMSP";
  private static final Endpoint ADDRESS = Endpoint.of("peer0", 7051);

  private final Member peer;
  private final Map<ChannelId, BlockMaker> blocks = new HashMap<>();
  private final ChannelManager channels;
  private final NodeRuntime runtime;

  private record Genesis(ChannelConfig config, Bytes block, String source) implements JoinBlock {}

  /** Generates the keys and the genesis blocks in a directory. */
  CoursePeer(Path directory, List<ChannelId> names) throws IOException {
    GeneratedNetwork network =
        new CryptoGenerator(Clock.systemUTC())
            .generate(
                new GeneratorSettings(
                    directory,
                    List.of(OrganizationPlan.of(PEER_ORG, 1)),
                    List.of(OrganizationPlan.of(ORDERER_ORG, 1)),
                    KeyAlgorithm.P256,
                    List.of()));
    peer = network.peerOrganizations().getFirst().nodes().getFirst();
    Member orderer = network.ordererOrganizations().getFirst().nodes().getFirst();

    List<JoinBlock> joins = new ArrayList<>();
    for (ChannelId name : names) {
      Bytes genesis = genesisBlock(name, peer, orderer);
      Path file = Files.write(directory.resolve(name + ".block"), genesis.toArray());
      blocks.put(name, BlockMaker.open(ORDERER_ORG, orderer.mspFolder().getParent(), file));
      joins.add(new Genesis(ConfigBlocks.read(genesis).orElseThrow(), genesis, file.toString()));
    }
    channels = new ChannelManager(joins);
    runtime = new NodeRuntime();
  }

  /** Returns the composition root, with one module per adapter. Its ledger discards every block. */
  Module module() {
    return new HearsayModule(
        new NodePlan(NodeSettings.defaults(), ADDRESS, Endpoint.NONE),
        new StartupPlan(List.of(), channels, DeliveryClientSettings.defaults(Leadership.NONE)),
        runtime,
        List.<Module>of(this::bindAdapters, LedgerModule.none()));
  }

  private void bindAdapters(Binder binder) {
    Comm links = new MemoryNetwork(Delivery.immediate()).join(peer.name(), ADDRESS);
    binder
        .bind(TransportAdapter.class)
        .toInstance(TransportAdapter.withoutTls(links, ADDRESS::port));
    binder.bind(CryptoAdapter.class).toInstance(crypto().adapter());
  }

  /** Returns a channel's next block, signed by its orderer. Numbering starts at 1. */
  Bytes nextBlock(ChannelId channel) {
    return blocks.get(channel).next("a transaction").serialized();
  }

  @Override
  public void close() {
    try (runtime) {
      channels.close();
    }
  }

  private BcCrypto crypto() {
    return BcCrypto.open(
        CryptoSettings.of(peer.mspFolder(), PEER_ORG),
        SignatureProvider.select(ProviderPreference.AUTO),
        Instant.now());
  }

  private static Bytes genesisBlock(ChannelId name, Member peer, Member orderer)
      throws IOException {
    Bytes certificate = Bytes.wrap(Files.readAllBytes(orderer.tlsFolder().resolve("server.crt")));
    NewChannel.Ordering ordering =
        new NewChannel.Ordering(
            ChannelOrganizations.read(orderer.mspFolder(), ORDERER_ORG, List.of()),
            List.of(new NewChannel.Orderer(Endpoint.of("orderer0", 7050), certificate)));
    NewChannel channel =
        new NewChannel(
            name,
            ChannelLevel.V1_4_3,
            List.of(ChannelOrganizations.read(peer.mspFolder(), PEER_ORG, List.of())),
            List.of(ordering));
    return GenesisBlocks.write(channel, Instant.now(), Bytes.utf8("nonce"));
  }
}
