// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.generate;

import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.msp.ChannelOrganizations;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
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
    return keys.peerOrganizations().stream()
        .filter(org -> org.plan().mspId().equals(mspId) && index >= 0 && index < org.nodes().size())
        .map(org -> org.nodes().get(index).mspFolder().resolveSibling(""))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(mspId + " has no peer " + index));
  }

  /**
   * Returns the configuration of a channel that contains all organizations.
   *
   * @param anchorPeers the {@code host:port} address of a peer in {@code Org1MSP}, then of one in
   *     {@code Org2MSP}, and so on. Organizations find each other only if at least one has an
   *     anchor peer
   * @throws IllegalArgumentException if an address is malformed, or has no organization
   */
  public ChannelConfig channel(ChannelId channel, String... anchorPeers) {
    List<ChannelConfig.Organization> members = new ArrayList<>();
    for (GeneratedNetwork.Organization org : keys.peerOrganizations()) {
      members.add(read(org, Stream.of(anchorPeers).skip(members.size()).limit(1)));
    }
    if (anchorPeers.length > members.size()) {
      throw new IllegalArgumentException("specify at most one anchor peer per organization");
    }
    var orderers = read(keys.ordererOrganizations().getFirst(), Stream.empty());
    return new ChannelConfig(channel, /* sequence= */ 1, members, List.of(orderers));
  }

  private static ChannelConfig.Organization read(
      GeneratedNetwork.Organization org, Stream<String> anchors) {
    return ChannelOrganizations.read(
        org.mspFolder(), org.plan().mspId(), anchors.map(Endpoint::parse).toList());
  }

  /** Returns a new source of signed blocks for a channel, which starts at block 1. */
  public BlockMaker orderer(ChannelId channel) {
    Path msp = keys.ordererOrganizations().getFirst().nodes().getFirst().mspFolder();
    var signatures = SignatureProvider.select(ProviderPreference.AUTO);
    var signer = SigningIdentity.open(msp, ORDERER_ORG, signatures, Instant.now());
    return new BlockMaker(channel, signer, new SecureRandom());
  }
}
