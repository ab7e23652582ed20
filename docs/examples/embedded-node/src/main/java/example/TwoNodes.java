// SPDX-License-Identifier: Apache-2.0

package example;

import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.crypto.block.BlockMaker;
import java.nio.file.Path;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Starts two nodes, publishes three blocks on one, and prints the blocks that the other receives.
 * The argument is a directory that contains keys and a channel's genesis block. The test shows how
 * to create that directory.
 */
public class TwoNodes {
  public static void main(String[] args) throws Exception {
    Path org1 = Path.of(args[0], "keys/peerOrganizations/org1/peers");
    Path orderer = Path.of(args[0], "keys/ordererOrganizations/orderer/orderers/orderer0.orderer");
    Path channel = Path.of(args[0], "mychannel.block");
    var received = new LinkedBlockingQueue<String>();
    var first = EmbeddedNode.member("Org1MSP", org1.resolve("peer0.org1")).channel(channel);
    var second = EmbeddedNode.member("Org1MSP", org1.resolve("peer1.org1"));
    second.channel(channel, block -> received.add(block.payloads().getFirst().toUtf8()));
    try (var a = first.endpoint("localhost:0").start();
        var b = second.endpoint("localhost:0").bootstrap(a.endpoint()).start()) {
      BlockMaker blocks = BlockMaker.open("OrdererMSP", orderer, channel);
      for (int i = 1; i <= 3; i++) {
        a.publish(blocks.next("block " + i).serialized());
        System.out.println(b.endpoint() + " received " + received.take());
      }
    }
  }
}
