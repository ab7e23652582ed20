// SPDX-License-Identifier: Apache-2.0
package course;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.inject.ConfigurationException;
import com.google.inject.Module;
import dev.hearsay.bootstrap.wiring.Assembly;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.peer.startup.FullNode;
import dev.hearsay.peer.startup.NodeStartup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Checks exercise 8, part 2. */
@ExtendWith(EndlessLoops.class)
class FileLedgerModuleTest {
  private static final List<ChannelId> CHANNELS =
      List.of(ChannelId.of("mychannel"), ChannelId.of("inside"));

  @TempDir private Path keys;
  @TempDir private Path ledgers;

  @Test
  void runningNodeCommitsBlocksToTheAdapter() throws IOException {
    try (CoursePeer peer = new CoursePeer(keys, CHANNELS)) {
      Module wiring = new FileLedgerModule(ledgers).swapInto(peer.module());

      try (FullNode node = startup(wiring).start()) {
        for (long number = 1; number <= 3; number++) {
          for (ChannelId channel : CHANNELS) {
            Bytes block = peer.nextBlock(channel);
            assertThat(node.publisher().publish(channel, block))
                .as("why the node rejected the block")
                .isEmpty();
            CHANNELS.forEach(this::assertOpened);
            assertStored(channel, number, block);
          }
        }
      }
    }
  }

  private static NodeStartup startup(Module wiring) {
    try {
      return Assembly.injector(wiring).getInstance(NodeStartup.class);
    } catch (ConfigurationException e) {
      throw new AssertionError(
          "the module that swapInto returns lacks the node's other bindings", e);
    }
  }

  private void assertOpened(ChannelId channel) {
    List<String> found = Stream.of(ledgers.toFile().list()).sorted().toList();
    assertThat(found)
        .withFailMessage("the node does not use your ledger: its directory is still empty")
        .isNotEmpty()
        .withFailMessage(
            "the channel '%s' has no subdirectory of its own. The directory contains %s",
            channel, found)
        .contains(channel.toString());
  }

  private void assertStored(ChannelId channel, long number, Bytes block) {
    try (FileLedger ledger = new FileLedger(ledgers.resolve(channel.toString()))) {
      assertThat(ledger.read(number))
          .withFailMessage(
              "your ledger for '%s' does not return block %d. Does part 1 pass?", channel, number)
          .contains(block);
    }
    System.out.printf("the node committed block %d of '%s' to your ledger%n", number, channel);
  }
}
