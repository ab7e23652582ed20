// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.generate;

import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.generate.ExampleChannel.Ordering;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.wire.config.OrdererSettings;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keys, channels and blocks for examples and tests. In a real network, the keys come from CAs, and
 * the channels and blocks come from orderers. The organizations are named {@code Org1MSP}, {@code
 * Org2MSP}, and so on, and their TLS certificates are valid for {@code localhost}.
 */
public final class ExampleNetwork {
  private static final String ORDERER_ORG = "OrdererMSP";

  /** A genesis block must list an orderer, although this network runs none. */
  private static final Endpoint NO_ORDERER = Endpoint.of("localhost", 7050);

  private final GeneratedNetwork keys;

  /**
   * Generates the keys and certificates.
   *
   * @param directory a directory that is empty or does not exist yet
   * @param peers the number of peers in each organization
   */
  public ExampleNetwork(Path directory, int... peers) {
    List<OrganizationPlan> plans =
        IntStream.range(0, peers.length)
            .mapToObj(i -> OrganizationPlan.of("Org" + (i + 1) + "MSP", peers[i]))
            .toList();
    var orderers = List.of(OrganizationPlan.of(ORDERER_ORG, 1));
    var settings = new GeneratorSettings(directory, plans, orderers, KeyAlgorithm.P256, List.of());
    keys = new CryptoGenerator(Clock.systemUTC()).generate(settings);
  }

  /**
   * Returns the directory that contains a peer's {@code msp} and {@code tls} directories.
   *
   * @param index the peer's number within its organization, starting at 0
   * @throws IllegalArgumentException if there is no such peer
   */
  public Path peer(String mspId, int index) {
    return keys.peer(mspId, index).directory();
  }

  /**
   * Returns the configuration of a channel that contains all organizations, and never changes.
   *
   * @param anchorPeers the {@code host:port} address of a peer in {@code Org1MSP}, then of one in
   *     {@code Org2MSP}, and so on. Organizations find each other only if at least one has an
   *     anchor peer
   * @throws IllegalArgumentException if an address is malformed, or has no organization
   */
  public ChannelConfig channel(ChannelId channel, String... anchorPeers) {
    var orderers = keys.ordererOrganizations().getFirst().inChannel(List.of());
    var members = withAnchors(mspIds(), anchorPeers);
    return new ChannelConfig(channel, /* sequence= */ 1, members, List.of(orderers));
  }

  /**
   * Creates a channel that has a genesis block, so that a test can change it. The channel contains
   * all organizations. Each call creates another genesis block, and thus another chain.
   *
   * @param anchorPeers as in {@link #channel}
   * @throws IllegalArgumentException if an address is malformed, or has no organization
   */
  public ExampleChannel genesis(ChannelId channel, String... anchorPeers) {
    return genesis(channel, mspIds(), anchorPeers);
  }

  /**
   * Works like {@link #genesis(ChannelId, String...)}, but leaves out the organizations that a test
   * {@linkplain ExampleChannel#add adds} later.
   *
   * @param mspIds the first organizations, in the order of their anchor peers
   * @throws IllegalArgumentException also if the network lacks one of the organizations
   */
  public ExampleChannel genesis(ChannelId channel, List<String> mspIds, String... anchorPeers) {
    var signatures = SignatureProvider.select(ProviderPreference.AUTO);
    var ordering = new Ordering(NO_ORDERER, OrdererSettings.DEFAULTS, signatures, _ -> {});
    return new ExampleChannel(channel, keys, withAnchors(mspIds, anchorPeers), ordering);
  }

  private List<String> mspIds() {
    return keys.peerOrganizations().stream().map(org -> org.plan().mspId()).toList();
  }

  private List<ChannelConfig.Organization> withAnchors(List<String> mspIds, String... anchorPeers) {
    if (anchorPeers.length > mspIds.size()) {
      throw new IllegalArgumentException("specify at most one anchor peer per organization");
    }
    List<ChannelConfig.Organization> members = new ArrayList<>();
    for (String mspId : mspIds) {
      Stream<String> anchor = Stream.of(anchorPeers).skip(members.size()).limit(1);
      members.add(keys.peerOrganization(mspId).inChannel(anchor.map(Endpoint::parse).toList()));
    }
    return members;
  }

  /**
   * Returns a new source of signed blocks for a {@link #channel}, which starts at block 1. A
   * channel with a genesis block has {@linkplain ExampleChannel#orderer its own source}.
   */
  public BlockMaker orderer(ChannelId channel) {
    Path msp = keys.ordererOrganizations().getFirst().nodes().getFirst().mspFolder();
    var signatures = SignatureProvider.select(ProviderPreference.AUTO);
    var signer = SigningIdentity.open(msp, ORDERER_ORG, signatures, Instant.now());
    return new BlockMaker(channel, signer, new SecureRandom());
  }
}
