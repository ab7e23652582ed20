// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.CommandResult;
import dev.hearsay.bootstrap.node.NewConfigurations;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import java.nio.file.Path;

/**
 * The keys of an organization with two peers and of an orderer, and the genesis block of a channel,
 * as the commands write them.
 *
 * @param folder contains {@code keys} and {@code mychannel.block}
 */
public record SampleChannel(Path folder) {
  private static final String PEERS = "keys/peerOrganizations/org1";
  private static final String ORDERERS = "keys/ordererOrganizations/orderer";

  /** Runs the commands. */
  public static SampleChannel create(Path folder) {
    return create(folder, "p256");
  }

  /** Runs the commands for identity keys of an algorithm. */
  static SampleChannel create(Path folder, String algorithm) {
    SampleChannel created = new SampleChannel(folder);
    run(
        "crypto",
        "generate",
        "--org=Org1MSP:2",
        "--orderer-org=OrdererMSP",
        "--algorithm=" + algorithm,
        "--out=" + folder.resolve("keys"));
    run(
        "channel",
        "create",
        "--channel=mychannel",
        "--org=" + folder.resolve(PEERS),
        "--orderer-org=" + folder.resolve(ORDERERS),
        "--out=" + created.genesis());
    return created;
  }

  private static void run(String... words) {
    CommandResult result = CommandResult.of(words);
    assertThat(result.exitCode()).as("%s", result.text()).isZero();
  }

  public Path genesis() {
    return folder.resolve("mychannel.block");
  }

  public SigningIdentity administrator() {
    return NewConfigurations.administrator(
        "Org1MSP", folder.resolve(PEERS).resolve("users/Admin@org1/msp"));
  }

  public Path peer(int number) {
    return folder.resolve(PEERS).resolve("peers/peer" + number + ".org1");
  }

  /** A node of the first peer, with any free port. */
  public NodeBuilder first() {
    return EmbeddedNode.member("Org1MSP", peer(0)).endpoint("localhost:0");
  }

  /** A node of the second peer, which knows the first one. */
  public NodeBuilder second(EmbeddedNode first) {
    return EmbeddedNode.member("Org1MSP", peer(1))
        .endpoint("localhost:0")
        .bootstrap(first.endpoint());
  }

  public BlockMaker orderer() {
    return orderer(SignatureProvider.select(ProviderPreference.AUTO));
  }

  BlockMaker orderer(SignatureProvider signatures) {
    return BlockMaker.open(
        "OrdererMSP",
        folder.resolve(ORDERERS).resolve("orderers/orderer0.orderer"),
        genesis(),
        signatures);
  }
}
