// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.base.Closer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.testkit.contracts.ChannelStoreContract;
import example.FileStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store on disk that {@code docs/howto/use-the-service.md} links to. */
class FileStoreTest extends ChannelStoreContract {
  @AutoClose private final Closer closer = new Closer();
  @TempDir private Path directory;

  @Override
  protected ChannelStore open() {
    try {
      return closer.register(new FileStore(directory.resolve("store")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void recordThatACrashHasCutOffIsDropped() throws IOException {
    Path file = directory.resolve("store");
    ChannelStore store = open();
    store.append(1, Bytes.utf8("whole"));
    long first = Files.size(file);
    store.append(2, Bytes.utf8("cut off"));
    byte[] both = Files.readAllBytes(file);

    for (int length = (int) first; length < both.length; length++) {
      Files.write(file, Arrays.copyOf(both, length));

      assertThat(open().height()).isEqualTo(2);
    }
  }

  @Test
  void flippedBitIsAnErrorAndCutsNothingOff() throws IOException {
    Path file = directory.resolve("store");
    ChannelStore store = open();
    store.append(1, Bytes.utf8("first"));
    store.append(2, Bytes.utf8("second"));
    byte[] intact = Files.readAllBytes(file);

    for (int index = 0; index < intact.length; index++) {
      byte[] damaged = intact.clone();
      damaged[index] ^= 0x10;
      Files.write(file, damaged);

      assertThatThrownBy(this::open).hasMessageContaining("damaged");
      assertThat(file).hasBinaryContent(damaged);
    }
  }
}
