// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.ledger.ChannelFile;
import java.nio.file.Path;

/**
 * The channel {@code mychannel} of one organization, and node builders for its two peers.
 *
 * @param genesis the file with the genesis block
 * @param signatures supports the algorithm of the keys
 */
record SampleChannel(SampleNetwork keys, Path genesis, SignatureProvider signatures) {

  /** Generates P-256 keys and the genesis block. */
  static SampleChannel create(Path folder) {
    return create(
        folder, KeyAlgorithm.P256.algorithm(), SignatureProvider.select(ProviderPreference.AUTO));
  }

  /** Generates the genesis block and keys of an algorithm that Fabric does not support. */
  static SampleChannel create(Path folder, SignatureAlgorithm algorithm) {
    return create(
        folder, algorithm, SignatureProvider.select(ProviderPreference.AUTO).with(algorithm));
  }

  private static SampleChannel create(
      Path folder, SignatureAlgorithm algorithm, SignatureProvider signatures) {
    SampleNetwork keys = SampleNetwork.withOneOrganization(folder, algorithm);
    ChannelFile genesis =
        ChannelFile.create(
            folder.resolve("mychannel.block"),
            keys.newChannel("mychannel", keys.firstOrgInChannel()),
            signatures.hash());
    return new SampleChannel(keys, genesis.file(), signatures);
  }

  SigningIdentity administrator() {
    return keys.administrators().getFirst();
  }

  /** The directory of a peer, which contains {@code msp} and {@code tls}. */
  Path peer(int number) {
    return keys.peer(number).mspFolder().resolveSibling("");
  }

  /** A node of the first peer, on any free port. */
  NodeBuilder first() {
    return EmbeddedNode.member("Org1MSP", peer(0)).endpoint("localhost:0");
  }

  /** A node of the second peer, which bootstraps from the first. */
  NodeBuilder second(EmbeddedNode first) {
    return EmbeddedNode.member("Org1MSP", peer(1))
        .endpoint("localhost:0")
        .bootstrap(first.endpoint());
  }

  /** The orderer, ready to sign block 1. */
  BlockMaker orderer() {
    return BlockMaker.open("OrdererMSP", keys.orderer().resolveSibling(""), genesis, signatures);
  }
}
