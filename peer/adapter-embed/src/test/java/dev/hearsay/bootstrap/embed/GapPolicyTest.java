// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GapPolicy;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.testkit.simulation.SimulatedLedger;
import dev.hearsay.wire.SerializedBlocks;
import dev.hearsay.wire.common.Block;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a consumer gets if its node publishes block 4, and no node has the earlier blocks. */
@Timeout(300)
class GapPolicyTest {
  private static final NodeSettings FAST =
      NodeSettings.defaults().with(NodeSettings.defaults().channels().faster(8));
  private static final int VALIDITY_FLAGS = 2;

  @SuppressWarnings("NullAway.Init") // Set before the first instance is created.
  private static SampleChannel network;

  private final BlockingQueue<Object> received = new LinkedBlockingQueue<>();
  private final BlockMaker orderer = network.orderer();
  private final List<Bytes> blocks =
      Stream.generate(() -> orderer.next("data").serialized()).limit(4).toList();

  @BeforeAll
  static void generateKeys(@TempDir Path keys) {
    network = SampleChannel.create(keys);
  }

  private EmbeddedNode start(GapPolicy gaps) {
    return network
        .first()
        .settings(FAST)
        .channel(network.genesis(), block -> received.add(block.number()), gaps)
        .start();
  }

  private static EmbeddedNode startRelay(EmbeddedNode first) {
    return network.second(first).settings(FAST).channel(network.genesis()).start();
  }

  @Test
  void consumerThatAllowsSkippingIsToldWhatItMissed() throws InterruptedException {
    try (EmbeddedNode node = start(GapPolicy.skip(received::add));
        EmbeddedNode _ = startRelay(node)) {
      node.publish(blocks.get(3));

      assertThat(received.take()).isEqualTo(new BlockRange(1, 4));
      assertThat(received.take()).isEqualTo(4L);
    }
  }

  @Test
  void consumerThatNamesItsFirstBlockWaitsForThatBlockAndGetsNoEarlierOne()
      throws InterruptedException {
    try (EmbeddedNode node = start(GapPolicy.startAt(3));
        EmbeddedNode _ = startRelay(node)) {
      Stream.of(3, 1, 2).map(blocks::get).forEach(node::publish);

      assertThat(List.of(received.take(), received.take())).containsExactly(3L, 4L);
    }
  }

  @Test
  void firstBlockIsNeverTheGenesisBlock() {
    assertThatIllegalArgumentException().isThrownBy(() -> GapPolicy.startAt(0));
  }

  @Test
  void consumerGetsNoValidityFlagsAndTheLedgerKeepsThem() throws InvalidProtocolBufferException {
    Block.Builder validated = SerializedBlocks.parse(blocks.getFirst()).toBuilder();
    validated.getMetadataBuilder().setMetadata(VALIDITY_FLAGS, ByteString.copyFrom(new byte[1]));
    Bytes withFlags = Bytes.wrap(validated.build().toByteArray());
    Ledger ledger = new SimulatedLedger();

    try (EmbeddedNode node =
        network
            .first()
            .channel(network.genesis(), ledger, block -> received.add(block.serialized()))
            .start()) {
      node.publish(withFlags);
    }

    assertThat(received).containsExactly(blocks.getFirst());
    assertThat(ledger.read(1)).contains(withFlags);
    assertThat(SerializedBlocks.withoutValidityFlags(blocks.getLast())).isSameAs(blocks.getLast());
  }
}
