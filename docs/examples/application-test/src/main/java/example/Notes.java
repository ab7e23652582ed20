// SPDX-License-Identifier: Apache-2.0
package example;

import com.sun.net.httpserver.SimpleFileServer;
import com.sun.net.httpserver.SimpleFileServer.OutputLevel;
import dev.hearsay.bootstrap.gossip.GossipModule;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.ledger.DiskStore;
import dev.hearsay.wire.TransactionPayloads;
import dev.hearsay.wire.config.ConfigBlocks;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes the text of each block to a file, and serves the files on port 8080. */
public class Notes {
  public static void main(String[] args) throws Exception {
    var keys = Path.of("/etc/hyperledger/fabric");
    var mspId = System.getenv("CORE_PEER_LOCALMSPID");
    var endpoint = System.getenv("CORE_PEER_GOSSIP_EXTERNALENDPOINT");
    var node = new GossipModule(mspId, keys, endpoint).listen(":7051").start();

    var joinBlock = Bytes.wrap(Files.readAllBytes(keys.resolve("mychannel.block")));
    var notes = Files.createDirectories(Path.of("notes").toAbsolutePath());
    node.follow(
        ConfigBlocks.read(joinBlock).orElseThrow(),
        DiskStore.open(Path.of("blocks")),
        (number, block) -> Files.write(notes.resolve(number + ".txt"), linesOf(block)));
    SimpleFileServer.createFileServer(new InetSocketAddress(8080), notes, OutputLevel.NONE).start();
  }

  static List<String> linesOf(Bytes block) {
    return TransactionPayloads.in(block).stream().map(Bytes::toUtf8).toList();
  }
}
