// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.ledger.BlockLog;
import dev.hearsay.application.service.Await;
import dev.hearsay.bootstrap.configuration.PeerSettingsReader;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Tag;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes with the adapters that their configuration names. */
@Timeout(300)
@org.junit.jupiter.api.Tag("slow")
class AdapterModulesTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir private Path temporary;

  private static NodeProcess start(NodeFolder folder) {
    return NodeProcess.start(
        new PeerSettingsReader().read(folder.write("core.yaml")),
        NodeOptions.joining(folder.channels("mychannel")));
  }

  @Test
  void otherCryptoWithAKeyInAModuleIsAnError() {
    NodeFolder folder =
        new NodeFolder(temporary)
            .with("hearsay.crypto", "sm2")
            .with("peer.BCCSP.Default", "PKCS11")
            .with("peer.BCCSP.PKCS11.Library", "libmodule.so")
            .with("peer.BCCSP.PKCS11.Label", "peers")
            .with("peer.BCCSP.PKCS11.Pin", "'98765432'");

    assertThatThrownBy(() -> start(folder))
        .isInstanceOf(SetupException.class)
        .hasMessageContaining("hearsay.crypto: 'sm2' reads its key from a file, not from the");
  }

  /** Both use TLS sockets; the second one has Fabric's crypto, the first one that of the JDK. */
  @Test
  void nodesWithDifferentCryptoExchangeBlocks() throws Exception {
    NodeFolder folder = new NodeFolder(temporary, KeyAlgorithm.ED25519, ChannelLevel.V3_0);
    folder.with("hearsay.transport", "tls-socket").with("hearsay.transientStore", "memory");
    Content.Payload block = firstBlock(folder);
    folder.with("hearsay.crypto", "jdk-ed25519");
    try (NodeProcess first = start(folder)) {
      String bootstrap = folder.value("peer.gossip.endpoint");
      folder
          .configureSecondPeer()
          .without("hearsay.crypto")
          .with("peer.gossip.bootstrap", bootstrap);
      try (NodeProcess second = start(folder)) {
        await().atMost(TIMEOUT).until(() -> second.service().peersOfChannel(CHANNEL).size() == 1);
        Await.result(
            first
                .service()
                .gossip(
                    new GossipMessage(
                        0, CHANNEL, Tag.CHAN_AND_ORG, new Content.DataMessage(block))),
            TIMEOUT);

        await().atMost(TIMEOUT).until(() -> height(second) == 2);
      }
    }
  }

  /** The first block does not name the genesis block, so its signature decides. */
  @Test
  void cryptoThatIsConfiguredVerifiesTheBlockLog() {
    NodeFolder folder = new NodeFolder(temporary, KeyAlgorithm.ED25519, ChannelLevel.V3_0);
    folder.with("hearsay.transport", "tls-socket").with("hearsay.crypto", "jdk-ed25519");
    Content.Payload block = firstBlock(folder);
    Path log = temporary.resolve("blocks.log");
    try (BlockLog blocks = BlockLog.open(log, 1)) {
      blocks.append(1, block.block());
    }

    try (NodeProcess node =
        NodeProcess.start(
            new PeerSettingsReader().read(folder.write("core.yaml")),
            new NodeOptions(
                List.of(folder.channels("mychannel").getFirst()), log, null, List.of()))) {
      assertThat(height(node)).isEqualTo(2);
    }
  }

  private static long height(NodeProcess node) {
    return node.service().view().channel(CHANNEL).orElseThrow().ledgerHeight();
  }

  private static Content.Payload firstBlock(NodeFolder folder) {
    SigningIdentity orderer =
        SigningIdentity.open(
            folder.orderer(),
            "OrdererMSP",
            SignatureProvider.select(ProviderPreference.AUTO),
            Instant.now());
    var made = new BlockMaker(CHANNEL, orderer, new SplittableRandom(1)).next(100);
    return new Content.Payload(made.number(), made.serialized(), List.of());
  }

  @Test
  void renewedNodeServesAtThePortThatItsTransportHasChosen() throws Exception {
    NodeFolder folder = new NodeFolder(temporary);
    folder.with("hearsay.transport", "tls-socket").with("peer.listenAddress", "127.0.0.1:0");
    try (NodeProcess node = start(folder)) {
      String address = node.introduction().replaceFirst(" as .*", "");
      assertThat(address).doesNotEndWith(":0");

      RenewedFiles.renewTls(folder.peer(0), folder.firstOrg());
      Await.result(node.renew(), TIMEOUT);

      assertThat(node.introduction()).startsWith(address + " as ");
    }
  }

  @Test
  void unknownNamesAndUnusableConfigurationsAreReported() {
    NodeFolder folder = new NodeFolder(temporary);

    assertStartFails(
        folder.with("hearsay.transport", "pigeon"), "hearsay.transport", "grpc, tcp, tls-");
    folder.without("hearsay.transport");
    assertStartFails(folder.with("hearsay.crypto", "rot13"), "hearsay.crypto", "bc, jdk-ed25519");
    assertStartFails(folder.with("hearsay.crypto", "jdk-ed25519"), "jdk-ed25519", "Ed25519 key");
    folder.without("hearsay.crypto");
    assertStartFails(folder.with("hearsay.metrics", "carbon"), "hearsay.metrics", "'carbon'");
    folder.without("hearsay.metrics");
    assertStartFails(
        folder.with("hearsay.dissemination", "rumour"),
        "hearsay.dissemination",
        "'rumour'",
        "prefix-tree, prefix-tree-whole, fabric-push, flood");
    folder.without("hearsay.dissemination");
    assertStartFails(folder.with("hearsay.transientStore", "tape"), "mvstore, memory", "'tape'");
    folder.without("hearsay.transientStore").with("hearsay.transport", "tls-socket");
    assertStartFails(folder.with("peer.tls.enabled", "false"), "tls-socket", "requires TLS");
  }

  private static void assertStartFails(NodeFolder folder, String... complaints) {
    assertThatThrownBy(() -> start(folder).close())
        .isInstanceOf(SetupException.class)
        .hasMessageContainingAll(complaints)
        .hasMessageNotContaining("\n");
  }
}
