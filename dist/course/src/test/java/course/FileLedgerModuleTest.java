// SPDX-License-Identifier: Apache-2.0
package course;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.inject.Module;
import dev.hearsay.application.startup.FullNode;
import dev.hearsay.application.startup.NodeStartup;
import dev.hearsay.bootstrap.wiring.Assembly;
import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Checks exercise 8, part 2. */
@ExtendWith(EndlessLoops.class)
class FileLedgerModuleTest {
  @TempDir private Path keys;
  @TempDir private Path ledgers;

  @Test
  void runningNodeCommitsBlocksToTheAdapter() throws IOException {
    try (CoursePeer peer = new CoursePeer(keys)) {
      Module wiring = new FileLedgerModule(ledgers).swapInto(peer.module());

      try (FullNode node = Assembly.injector(wiring).getInstance(NodeStartup.class).start()) {
        for (long number = 1; number <= 3; number++) {
          Bytes block = peer.nextBlock();
          assertThat(node.publisher().publish(CoursePeer.CHANNEL, block))
              .as("why the node rejected the block")
              .isEmpty();
          assertStored(number, block);
        }
      }
    }
  }

  private void assertStored(long number, Bytes block) {
    Path directory = ledgers.resolve(CoursePeer.CHANNEL.toString());
    try (FileLedger ledger = new FileLedger(directory)) {
      assertThat(ledger.read(number))
          .withFailMessage(
              "the node does not use your ledger: block %d is not in %s", number, directory)
          .contains(block);
    }
    System.out.printf("the node committed block %d to your ledger%n", number);
  }
}
