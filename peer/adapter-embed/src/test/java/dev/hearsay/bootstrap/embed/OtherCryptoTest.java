// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.service.ForkedBlockException;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.fixtures.SealCrypto;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.wire.HashFunctions;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes whose cryptography hashes and signs blocks in another way than Fabric's. */
@Timeout(300)
@Tag("slow")
class OtherCryptoTest {
  private static final String OTHER_HASH = "SHA3-256";

  private static SampleChannel network;

  @TempDir private Path folder;
  private BlockMaker orderer;
  private ChannelFile genesis;

  private final BlockingQueue<String> received = new LinkedBlockingQueue<>();

  @BeforeAll
  static void generateKeys(@TempDir Path keys) {
    network = SampleChannel.create(keys);
  }

  @BeforeEach
  void openOrderer() {
    orderer = network.orderer();
    genesis = ChannelFile.read(network.genesis(), HashFunctions.NONE);
  }

  private static SealCrypto crypto(int peer, String hashFunction) {
    return new SealCrypto(network.peer(peer).resolve("msp"), hashFunction);
  }

  private Bytes next(SealCrypto crypto, Bytes previousHash) {
    String payload = "payload " + received.size();
    return crypto.seal(orderer.next(payload).serialized(), previousHash, genesis.config());
  }

  private static NodeBuilder node(CryptoAdapter crypto) {
    return EmbeddedNode.crypto(crypto.service(), crypto.advisor(), crypto.channels())
        .endpoint("localhost:0")
        .withoutTls();
  }

  private void receive(LedgerBlock block) {
    received.add("block " + block.number());
  }

  private EmbeddedNode logging(CryptoAdapter crypto) {
    return node(crypto)
        .channel(network.genesis(), folder.resolve("blocks.log"), this::receive)
        .start();
  }

  /** Its first block does not name the genesis block, so its signature decides. */
  @Test
  void blockLogWithOtherSignaturesContinuesAfterARestart() {
    SealCrypto crypto = crypto(0, "SHA-256");
    Bytes first = next(crypto, SealCrypto.ZEROS);
    try (EmbeddedNode node = logging(crypto.adapter())) {
      node.publish(first);
    }
    try (EmbeddedNode node = logging(crypto(0, "SHA-256").adapter())) {
      node.publish(next(crypto, crypto.linkOf(first).hash()));
    }

    assertThat(received).containsExactly("block 1", "block 2");
  }

  @Test
  void blocksWithOtherHashesArePublished() {
    SealCrypto crypto = crypto(0, OTHER_HASH);
    Bytes first = next(crypto, crypto.linkOf(genesis.block()).hash());
    Bytes second = next(crypto, crypto.linkOf(first).hash());
    try (EmbeddedNode node = logging(crypto.adapter())) {
      node.publish(first);
      node.publish(second);
      Bytes other = crypto.seal(second, SealCrypto.ZEROS, genesis.config());

      assertThatThrownBy(() -> node.publish(other)).isInstanceOf(ForkedBlockException.class);
    }
    try (EmbeddedNode node = logging(crypto(0, OTHER_HASH).adapter())) {
      node.publish(next(crypto, crypto.linkOf(second).hash()));
    }

    assertThat(received).containsExactly("block 1", "block 2", "block 3");
  }

  @Test
  void blockLogContinuesIfNoHashesAreKnown() {
    SealCrypto crypto = crypto(0, OTHER_HASH);
    for (int i = 0; i < 2; i++) {
      try (EmbeddedNode node = logging(crypto.withoutHashes())) {
        node.publish(next(crypto, Bytes.utf8("anything")));
      }
    }

    assertThat(received).containsExactly("block 1", "block 2");
  }

  @Test
  void blocksWithOtherHashesAreStoredByOtherNodes() throws InterruptedException {
    SealCrypto crypto = crypto(0, OTHER_HASH);
    Bytes first = next(crypto, crypto.linkOf(genesis.block()).hash());
    Bytes second = next(crypto, crypto.linkOf(first).hash());
    ChannelId channel = genesis.channel();
    try (EmbeddedNode publisher = node(crypto.adapter()).channel(network.genesis()).start();
        EmbeddedNode follower =
            node(crypto(1, OTHER_HASH).adapter())
                .bootstrap(publisher.endpoint())
                .channel(network.genesis(), this::receive)
                .start()) {
      publisher.service().gossipBlock(channel, 1, first).toCompletableFuture().join();
      publisher.service().gossipBlock(channel, 2, second).toCompletableFuture().join();

      assertThat(List.of(received.take(), received.take())).containsExactly("block 1", "block 2");
      assertThat(follower.termination().toCompletableFuture()).isNotDone();
    }
  }
}
