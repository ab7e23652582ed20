// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.base.Closer;
import dev.hearsay.bootstrap.howto.HowToPage;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.ledger.DiskStore;
import dev.hearsay.testkit.contracts.ChannelStoreContract;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user's copy of {@link FileStore} still passes the contract, and can be moved. */
class FileStoreUpgradeTest extends ChannelStoreContract {
  @AutoClose private final Closer closer = new Closer();
  @TempDir private Path root;

  @Override
  protected ChannelStore open() {
    try {
      return closer.register(new FileStore(root.resolve("old")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void move(Path file, Path directory) throws IOException {
    try (var old = new FileStore(file);
        var store = DiskStore.open(directory)) {
      for (long number = store.height(); number < old.height(); number++) {
        var block = old.read(number);
        if (block.isPresent()) {
          store.append(number, block.get());
        }
      }
      store.savePosition(old.position());
    }
  }

  @Test
  void changelogShowsTheTestedCode() {
    assertThat(HowToPage.of("../../CHANGELOG.md").excerpts())
        .isNotEmpty()
        .allMatch(HowToPage.Excerpt::isInSource);
  }

  @Test
  void changelogMovesBlocksGapsAndPositionAndCanBeRepeated() throws IOException {
    ChannelStore old = open();
    old.append(1, Bytes.utf8("first"));
    move(root.resolve("old"), root.resolve("new"));
    old.append(2, Bytes.utf8("second"));
    old.savePosition(50);
    old.append(50, Bytes.utf8("after a gap"));

    move(root.resolve("old"), root.resolve("new"));

    try (DiskStore store = DiskStore.open(root.resolve("new"))) {
      assertThat(store.height()).isEqualTo(51);
      assertThat(store.position()).isEqualTo(50);
      for (long number = 0; number <= 51; number++) {
        assertThat(store.read(number)).isEqualTo(old.read(number));
      }
    }
  }
}
