// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.generate.ExampleChannel;
import dev.hearsay.crypto.generate.ExampleChannel.Ordering;
import dev.hearsay.crypto.generate.GeneratedNetwork;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.platform.FileNames;
import dev.hearsay.wire.config.OrdererSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Creates the genesis block and all later blocks of a network's channel, signs them with the key
 * that was generated for the orderer, and stores each block in a file. Every node that starts with
 * the network is an anchor peer, which lets organizations connect to each other even if some nodes
 * are down.
 */
final class ChannelOrderer {
  private static final long GENESIS = 0;

  /**
   * Settings that make a Fabric orderer cut one block per transaction and become leader quickly.
   */
  private static final OrdererSettings BLOCK_PER_TRANSACTION =
      new OrdererSettings(1, Duration.ofSeconds(1), Duration.ofMillis(100));

  private final String name;
  private final Path folder;
  private final Member orderer;
  private final BlockMaker blocks;
  private final List<NodeAddresses> anchors;
  private final Set<String> later;
  private final ExampleChannel updates;
  private long lastConfiguration = GENESIS;
  private long height;

  /**
   * Creates a channel, or reuses the existing channel if the directory already contains its blocks.
   *
   * @param anchors the nodes that start with the network
   * @param later the organizations that the genesis block omits
   * @param submit receives the request for each configuration update
   */
  ChannelOrderer(
      String name,
      Path folder,
      GeneratedNetwork keys,
      List<NodeAddresses> anchors,
      Set<String> later,
      SignatureAlgorithm algorithm,
      Consumer<Bytes> submit) {
    this.name = name;
    this.folder = folder;
    this.anchors = anchors;
    this.later = later;
    this.orderer = keys.ordererOrganizations().getFirst().nodes().getFirst();
    SignatureProvider signatures =
        SignatureProvider.select(ProviderPreference.AUTO).with(algorithm);
    List<ChannelConfig.Organization> members =
        keys.peerOrganizations().stream()
            .filter(each -> !later.contains(each.plan().mspId()))
            .map(each -> each.inChannel(anchorsOf(each.plan().mspId())))
            .toList();
    Endpoint endpoint = NodeAddresses.ORDERER.externalEndpoint();
    Ordering ordering = new Ordering(endpoint, BLOCK_PER_TRANSACTION, signatures, submit);
    updates = new ExampleChannel(ChannelId.of(name), keys, members, ordering);
    while (Files.exists(file(height))) {
      height++;
    }
    if (height == GENESIS) {
      append(updates.genesisBlock());
    }
    Path member = orderer.directory();
    blocks = BlockMaker.open(NodeAddresses.ORDERER.mspId(), member, file(height - 1), signatures);
  }

  /** Returns the external endpoints of an organization's planned nodes. */
  List<Endpoint> anchorsOf(String mspId) {
    return anchors.stream()
        .filter(node -> node.mspId().equals(mspId))
        .map(NodeAddresses::externalEndpoint)
        .toList();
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

  /** See {@link HearsayNetwork#getJoinBlock}. */
  Path joinBlock(String mspId) {
    return file(later.contains(mspId) ? lastConfiguration : GENESIS);
  }

  Path ordererMsp() {
    return orderer.mspFolder();
  }

  /** Returns the source of updates. It does not know the genesis block of an earlier run. */
  ExampleChannel updates() {
    return updates;
  }

  /** Creates the next block from a configuration update. */
  void configure(Bytes update) {
    lastConfiguration = height;
    append(blocks.configuring(update).serialized());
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
