// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.generate.GeneratedNetwork;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.crypto.msp.ChannelOrganizations;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.platform.FileNames;
import dev.hearsay.wire.HashFunction;
import dev.hearsay.wire.config.GenesisBlocks;
import dev.hearsay.wire.config.NewChannel;
import dev.hearsay.wire.config.NewChannel.Orderer;
import dev.hearsay.wire.config.NewChannel.Ordering;
import dev.hearsay.wire.config.OrdererSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * Creates the genesis block and all later blocks of a network's channel, signs them with the key
 * that was generated for the orderer, and stores each block in a file. Every node that starts with
 * the network is an anchor peer, which lets organizations connect to each other even if some nodes
 * are down.
 */
final class ChannelOrderer {
  private static final long GENESIS = 0;
  private static final int NONCE_BYTES = 24;

  /**
   * Settings that make a Fabric orderer cut one block per transaction and become leader quickly.
   */
  private static final OrdererSettings BLOCK_PER_TRANSACTION =
      new OrdererSettings(1, Duration.ofSeconds(1), Duration.ofMillis(100));

  private final String name;
  private final Path folder;
  private final Member orderer;
  private final BlockMaker blocks;
  private long height;

  /**
   * Creates a channel, or reuses the existing channel if the directory already contains its blocks.
   *
   * @param anchors the nodes that start with the network
   */
  ChannelOrderer(
      String name,
      Path folder,
      GeneratedNetwork keys,
      List<NodeAddresses> anchors,
      SignatureAlgorithm algorithm) {
    this.name = name;
    this.folder = folder;
    this.orderer = keys.ordererOrganizations().getFirst().nodes().getFirst();
    SignatureProvider signatures =
        SignatureProvider.select(ProviderPreference.AUTO).with(algorithm);
    while (Files.exists(file(height))) {
      height++;
    }
    if (height == GENESIS) {
      append(genesisBlock(keys, anchors, signatures.hash()));
    }
    Path member = Objects.requireNonNull(orderer.mspFolder().getParent());
    blocks = BlockMaker.open(NodeAddresses.ORDERER.mspId(), member, file(height - 1), signatures);
  }

  private Bytes genesisBlock(
      GeneratedNetwork keys, List<NodeAddresses> anchors, HashFunction hash) {
    Organization orderers = keys.ordererOrganizations().getFirst();
    Bytes certificate = read(orderer.tlsFolder().resolve("server.crt"));
    NewChannel channel =
        new NewChannel(
            ChannelId.of(name),
            ChannelOrganizations.requiredLevel(orderers.mspFolder()),
            keys.peerOrganizations().stream().map(each -> inChannel(each, anchors)).toList(),
            List.of(
                new Ordering(
                    inChannel(orderers, List.of()),
                    List.of(new Orderer(NodeAddresses.ORDERER.externalEndpoint(), certificate)))));
    return GenesisBlocks.write(
        channel, BLOCK_PER_TRANSACTION, Instant.now(), randomBytes(NONCE_BYTES), hash);
  }

  private static ChannelConfig.Organization inChannel(
      Organization organization, List<NodeAddresses> nodes) {
    String mspId = organization.plan().mspId();
    List<Endpoint> anchors =
        nodes.stream()
            .filter(node -> node.mspId().equals(mspId))
            .map(NodeAddresses::externalEndpoint)
            .toList();
    return ChannelOrganizations.read(organization.mspFolder(), mspId, anchors);
  }

  static Bytes randomBytes(int count) {
    byte[] bytes = new byte[count];
    new SecureRandom().nextBytes(bytes);
    return Bytes.wrap(bytes);
  }

  String name() {
    return name;
  }

  Path genesisBlock() {
    return file(GENESIS);
  }

  /** Returns the certificate of the CA that issued the orderer's TLS certificate. */
  Path tlsAuthority() {
    return orderer.tlsFolder().resolve("ca.crt");
  }

  /** Creates the next block, with one transaction, and returns its number. */
  long nextBlock(Bytes payload) {
    append(blocks.next(payload).serialized());
    return height - 1;
  }

  /** Creates a transaction to submit to a Fabric orderer for inclusion in a block. */
  Bytes transaction(Bytes payload) {
    return blocks.transaction(payload);
  }

  /** Returns the number of blocks created by this class, including the genesis block. */
  long height() {
    return height;
  }

  /** Returns the block with the given number, which must be less than the height. */
  Bytes block(long number) {
    return read(file(number));
  }

  private Path file(long number) {
    return folder.resolve(FileNames.withSuffix(name, "_" + number + ".block"));
  }

  private void append(Bytes block) {
    try {
      Files.write(file(height), block.toArray());
      height++;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file(height), e);
    }
  }

  private static Bytes read(Path file) {
    try {
      return Bytes.wrap(Files.readAllBytes(file));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }
}
