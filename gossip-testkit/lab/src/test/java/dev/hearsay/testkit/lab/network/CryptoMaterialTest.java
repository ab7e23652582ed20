// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.lab.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.ledger.peer.ChannelFile;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.Deflater;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class CryptoMaterialTest {
  @ParameterizedTest
  @CsvSource({"0, 0.9, 1.01", "1, 5.8, 6.7", "20, 4, 5.6"})
  void moreClientsMakeBlocksLessCompressible(
      int clients, double least, double most, @TempDir Path folder) {
    NetworkPlan plan = NetworkPlan.uniform(1, 1, NodeSettings.defaults());
    CryptoMaterial material = new CryptoMaterial(folder, plan, KeyAlgorithm.P256.algorithm());
    ChannelFile channel = material.channel(LocalChannel.NAME, org -> List.of());

    Bytes block = material.blockMaker(channel, clients).apply(1_000_000).block();

    assertThat(block.length()).isBetween(980_000, 1_020_000);
    assertThat(compressionRatio(block)).isBetween(least, most);
  }

  private static double compressionRatio(Bytes data) {
    Deflater deflater = new Deflater(Deflater.BEST_SPEED);
    deflater.setInput(data.toArray());
    deflater.finish();
    int compressed = deflater.deflate(new byte[2 * data.length()]);
    deflater.end();
    return (double) data.length() / compressed;
  }
}
