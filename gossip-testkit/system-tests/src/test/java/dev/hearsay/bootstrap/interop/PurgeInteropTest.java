// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/** A chaincode on a Fabric peer purges private data that a Hearsay node keeps. */
class PurgeInteropTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /**
   * A Fabric peer that comes late gets the private data from the node alone. It accepts what is
   * left of them after the purge, by the hashes in the blocks.
   */
  @FabricTest
  void purgedKeysAreGoneAndFabricPeerAcceptsWhatIsLeft(FabricNetwork network) throws Exception {
    FabricPeer endorser = network.peer(1, 0);
    FabricPeer late = network.peer(1, 1);
    try (SecretsChaincode chaincode = SecretsChaincode.deploy(network);
        HearsayPeer node = HearsayPeer.of(network, 1)) {
      network.awaitHeightOf(node);
      late.stop();
      PrivateDataInteropTest.awaitOnly(node, endorser, late);
      invoke(network, "put", "alice", "bob");
      network.awaitHeightOf(node);
      assertThat(stored(node))
          .contains(SecretsChaincode.valueOf("alice"), SecretsChaincode.valueOf("bob"));

      invoke(network, "purge", "alice");
      network.awaitHeightOf(node);
      endorser.stop();
      late.start(
          Map.of(
              "CORE_PEER_GOSSIP_PVTDATA_RECONCILIATIONENABLED", "true",
              "CORE_PEER_GOSSIP_PVTDATA_RECONCILESLEEPINTERVAL", "1s"));
      late.awaitHeight(FabricNetwork.CHANNEL, network.height());
      chaincode.install(late);

      await("the late peer has what is left")
          .atMost(TIMEOUT)
          .until(() -> get(late, "bob").contains(SecretsChaincode.valueOf("bob")));
      assertThat(get(late, "alice")).doesNotContain(SecretsChaincode.valueOf("alice"));
      node.stop();
      assertThat(stored(node))
          .contains(SecretsChaincode.valueOf("bob"))
          .doesNotContain(SecretsChaincode.valueOf("alice"));
    }
  }

  private static void invoke(FabricNetwork network, String function, String... keys) {
    network.transact(
        network.peer(1, 0),
        "chaincode",
        "invoke",
        "--name",
        SecretsChaincode.NAME,
        "--ctor",
        SecretsChaincode.arguments(function, keys));
  }

  private static String get(FabricPeer peer, String key) {
    return peer.query(SecretsChaincode.NAME, SecretsChaincode.arguments("get", key)).text();
  }

  /** All that the node has in its transient store. */
  private static String stored(HearsayPeer node) throws IOException {
    try (Stream<Path> files = Files.walk(node.configuration().getParent())) {
      Path store =
          files.filter(file -> file.endsWith("transientstore.mv")).findFirst().orElseThrow();
      return Files.readString(store, StandardCharsets.ISO_8859_1);
    }
  }
}
