// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.block.MadeBlock;
import dev.hearsay.crypto.block.TransactionMaker;
import dev.hearsay.crypto.generate.CryptoGenerator;
import dev.hearsay.crypto.generate.GeneratedNetwork;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.crypto.generate.GeneratorSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.OrganizationFiles;
import dev.hearsay.crypto.generate.OrganizationPlan;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.testkit.lab.load.TransactionFile;
import dev.hearsay.wire.config.NewChannel;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A network's generated keys and certificates. */
final class CryptoMaterial {
  private static final String ORDERERS = "OrdererMSP";

  private static final long BLOCK_SEED = 20_150_717;
  private static final long GENESIS = 0;

  /** The capability level that permits all key types. */
  private static final ChannelLevel LEVEL = ChannelLevel.V3_0;

  private final Path folder;
  private final GeneratedNetwork network;
  private final SignatureProvider signatures;

  /**
   * Generates the CAs, nodes and administrators of all organizations, plus an orderer.
   *
   * @param folder an empty directory, which the caller deletes
   * @param keys the algorithm for identity keys
   */
  CryptoMaterial(Path folder, NetworkPlan plan, SignatureAlgorithm keys) {
    List<OrganizationPlan> organizations =
        IntStream.range(0, plan.organizations().size())
            .mapToObj(
                i -> OrganizationPlan.of(plan.organizations().get(i).mspId(), plan.members(i)))
            .toList();
    GeneratorSettings settings =
        new GeneratorSettings(
            folder,
            organizations,
            List.of(OrganizationPlan.of(ORDERERS, 1)),
            KeyAlgorithm.P256,
            List.of());
    this.folder = folder;
    this.network = new CryptoGenerator(Clock.systemUTC()).generate(settings, keys);
    this.signatures = SignatureProvider.select(ProviderPreference.AUTO).with(keys);
  }

  /** Returns the nodes of the organization at the given index in the plan. */
  List<Member> members(int organization) {
    return network.peerOrganizations().get(organization).nodes();
  }

  /**
   * Writes the genesis block of a channel that contains all organizations, as {@code hearsay
   * channel create} does.
   *
   * @param anchors returns the anchor peers of each organization
   */
  ChannelFile channel(ChannelId channel, Function<OrgId, List<Endpoint>> anchors) {
    NewChannel created =
        new NewChannel(
            channel,
            LEVEL,
            network.peerOrganizations().stream()
                .map(org -> folder(org).inChannel(anchors.apply(orgId(org))))
                .toList(),
            network.ordererOrganizations().stream()
                .map(org -> folder(org).ordering(List.of()))
                .toList());
    return ChannelFile.create(
        folder.resolve(channel + ".block"),
        created,
        signatures.hash(),
        SignatureProvider::hashNamed);
  }

  private static OrganizationFiles folder(Organization organization) {
    return new OrganizationFiles(
        organization.plan().mspId(), organization.mspFolder().resolveSibling(""));
  }

  private static OrgId orgId(Organization organization) {
    return new OrgId(organization.plan().mspId());
  }

  /**
   * Returns a factory for the blocks that follow a channel's genesis block. The blocks are signed
   * by the orderer.
   *
   * @see LocalNetwork#blockMaker(int)
   */
  IntFunction<Content.Payload> blockMaker(ChannelFile channel, int clients) {
    Member orderer = network.ordererOrganizations().getFirst().nodes().getFirst();
    SigningIdentity identity =
        SigningIdentity.open(orderer.mspFolder(), ORDERERS, signatures, Instant.now());
    BlockMaker maker =
        new BlockMaker(channel.channel(), identity, new SplittableRandom(BLOCK_SEED))
            .after(GENESIS, channel.hash(), GENESIS);
    if (clients == 0) {
      return payloadBytes -> payload(maker.next(payloadBytes));
    }
    TransactionMaker transactions = transactionMaker(channel.channel(), clients);
    // Blocks reuse their transactions, because signing would take more CPU time than the nodes use.
    Map<Integer, Bytes[]> bySize = new HashMap<>();
    return bytes ->
        payload(maker.containing(bySize.computeIfAbsent(bytes, size -> fill(size, transactions))));
  }

  private TransactionMaker transactionMaker(ChannelId channel, int clients) {
    OrganizationPlan plan =
        new OrganizationPlan(
            "ClientMSP", "clients.example.com", TransactionFile.ENDORSERS + clients);
    GeneratorSettings settings =
        new GeneratorSettings(
            folder.resolve("clients"), List.of(plan), List.of(), KeyAlgorithm.P256, List.of());
    Organization org =
        new CryptoGenerator(Clock.systemUTC()).generate(settings).peerOrganizations().getFirst();
    return TransactionFile.maker(
        channel, plan.mspId(), org.nodes().stream().map(Member::mspFolder));
  }

  private static Bytes[] fill(int bytes, TransactionMaker maker) {
    int count = Math.max(1, bytes / maker.endorsed().length());
    return Stream.generate(maker::endorsed).limit(count).toArray(Bytes[]::new);
  }

  private static Content.Payload payload(MadeBlock block) {
    return new Content.Payload(block.number(), block.serialized(), List.of());
  }
}
