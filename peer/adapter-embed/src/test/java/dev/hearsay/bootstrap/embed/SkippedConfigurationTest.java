// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.fixtures.NewConfigurations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class SkippedConfigurationTest {
  @Test
  void nodeWithoutALedgerContinuesUntilTheNextUpdate(@TempDir Path keys) throws Exception {
    SampleChannel network = SampleChannel.create(keys);
    BlockMaker orderer = network.orderer();
    Bytes missed = update(network, orderer, Bytes.wrap(Files.readAllBytes(network.genesis())));
    NodeSettings defaults = NodeSettings.defaults();
    NodeSettings fast = defaults.with(defaults.channels().faster(8));
    BlockingQueue<Long> received = new LinkedBlockingQueue<>();

    try (EmbeddedNode node =
            network
                .first()
                .settings(fast)
                .channel(network.genesis(), block -> received.add(block.number()))
                .start();
        EmbeddedNode ignored =
            network.second(node).settings(fast).channel(network.genesis()).start()) {
      node.publish(orderer.next("two").serialized());
      assertThat(received.poll(60, SECONDS)).isEqualTo(2);

      Bytes next = update(network, orderer, missed);
      assertThatThrownBy(() -> node.publish(next)).hasMessageContaining("configuration in block 1");
      assertThat(received).isEmpty();
    }
  }

  private static Bytes update(SampleChannel network, BlockMaker orderer, Bytes current) {
    return orderer
        .configuring(
            NewConfigurations.after(
                current, NewConfigurations::addPolicy, List.of(network.administrator())))
        .serialized();
  }
}
