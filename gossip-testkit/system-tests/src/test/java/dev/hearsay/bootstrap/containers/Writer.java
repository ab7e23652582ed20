// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.ChannelLog;
import dev.hearsay.bootstrap.gossip.GossipModule;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.ledger.DiskStore;
import dev.hearsay.wire.config.ConfigBlocks;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;

/** An application that puts each request into a block, and responds with that block. */
final class Writer {
  static final int PORT = 8080;

  private Writer() {}

  public static void main(String[] args) throws IOException {
    Path keys = Path.of("/etc/hyperledger/fabric");
    String endpoint = System.getenv("CORE_PEER_GOSSIP_EXTERNALENDPOINT");
    var module = new GossipModule(System.getenv("CORE_PEER_LOCALMSPID"), keys, endpoint);
    module.listen(":7051").settings(NodeSettings.defaults().faster(5));
    Path genesis = keys.resolve(args[0] + ".block");
    var store = DiskStore.open(Path.of("blocks"));
    var config = ConfigBlocks.read(Bytes.wrap(Files.readAllBytes(genesis))).orElseThrow();
    ChannelLog log = module.start().follow(config, store, (_, _) -> {});
    var orderer = BlockMaker.open("OrdererMSP", keys.resolve("orderer"), genesis);
    store.read(log.height() - 1).ifPresent(orderer::after);

    HttpServer server = HttpServer.create(new InetSocketAddress(PORT), 0);
    server.createContext("/", exchange -> append(exchange, orderer, log));
    server.start();
  }

  private static void append(HttpExchange exchange, BlockMaker orderer, ChannelLog log)
      throws IOException {
    try (exchange) {
      Bytes body = Bytes.wrap(exchange.getRequestBody().readAllBytes());
      boolean isUpdate = exchange.getRequestURI().getPath().equals("/updates");
      var block = isUpdate ? orderer.configuring(body) : orderer.next(body);
      log.publish(block.number(), block.serialized());
      exchange.sendResponseHeaders(200, block.serialized().length());
      exchange.getResponseBody().write(block.serialized().toArray());
    }
  }
}
