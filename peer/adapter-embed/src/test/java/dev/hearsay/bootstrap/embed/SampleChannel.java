// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.fixtures.SampleNetwork;
import java.nio.file.Path;

/**
 * The channel {@code mychannel} of one organization, and node builders for its two peers.
 *
 * @param genesis the file with the genesis block
 */
record SampleChannel(SampleNetwork keys, Path genesis) {

  /** Generates P-256 keys and the genesis block. */
  static SampleChannel create(Path folder) {
    return create(folder, KeyAlgorithm.P256.algorithm());
  }

  /** Generates keys of another algorithm and the genesis block. */
  static SampleChannel create(Path folder, SignatureAlgorithm algorithm) {
    SampleNetwork keys = SampleNetwork.withOneOrganization(folder, algorithm);
    return new SampleChannel(keys, keys.genesis("mychannel", keys.firstOrgInChannel()));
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
    return BlockMaker.open(
        "OrdererMSP", keys.orderer().resolveSibling(""), genesis, keys.signatures());
  }
}
