// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.mvstore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.SFChunk;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the files that a crash can leave behind at each point of a series of commits. */
final class CrashRecoveryTest {
  private static final int COMMITS = 40;
  private static final int SECTOR_BYTES = 4_096;

  @TempDir private Path folder;
  private final List<Crash> crashes = new ArrayList<>();
  private int committed;

  /** The content of the file after a crash, and the number of commits that had returned. */
  private record Crash(ByteBuffer content, int committed) {}

  @Test
  void noCommitIsLostWhereverACrashInterruptsALaterOne() throws IOException {
    Path file = folder.resolve("store");
    CrashingFileStore disk = new CrashingFileStore(file);
    MVStore store = disk.openStore(file);
    MVMap<Integer, String> growing = store.openMap("growing");
    MVMap<Integer, String> replaced = store.openMap("replaced");
    for (int i = 0; i < COMMITS; i++) {
      growing.put(i, "value");
      if (i % 2 == 0) {
        // chunks of different sizes and lifetimes make H2 reuse space out of order
        replaced.put(0, "x".repeat(i * 300));
      }
      disk.commit(store);
      committed++;
      crashes.add(new Crash(ByteBuffer.wrap(disk.durable), committed));
    }
    store.closeImmediately();

    assertThat(crashes).hasSizeGreaterThan(3 * COMMITS);
    for (Crash crash : crashes) {
      assertThat(commitsIn(crash)).isGreaterThanOrEqualTo(crash.committed());
    }
  }

  private int commitsIn(Crash crash) throws IOException {
    Path file = Files.write(folder.resolve("crashed"), crash.content().array());
    MVStore store = new CrashSafeFileStore().openStore(file);
    try {
      return store.openMap("growing").size();
    } finally {
      store.closeImmediately();
    }
  }

  /** Records each write as if it alone, or only its first sector, had reached the disk. */
  private final class CrashingFileStore extends CrashSafeFileStore {
    private final Path file;
    private byte[] durable = {};

    CrashingFileStore(Path file) {
      this.file = file;
    }

    @Override
    protected void writeFully(@Nullable SFChunk chunk, long position, ByteBuffer content) {
      ByteBuffer written = content.slice();
      super.writeFully(chunk, position, content);
      if (committed > 0) {
        crashAfter((int) position, written.slice(0, SECTOR_BYTES));
        crashAfter((int) position, written);
      }
    }

    private void crashAfter(int position, ByteBuffer written) {
      byte[] content = Arrays.copyOf(durable, Math.max(durable.length, position + written.limit()));
      written.get(content, position, written.limit());
      crashes.add(new Crash(ByteBuffer.wrap(content), committed));
    }

    @Override
    public void sync() {
      try {
        durable = Files.readAllBytes(file);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
