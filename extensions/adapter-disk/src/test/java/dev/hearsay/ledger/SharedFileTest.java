// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.platform.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class SharedFileTest {

  @TempDir private Path folder;

  private Path path() {
    return folder.resolve("file");
  }

  private FileChannel open() throws IOException {
    return FileChannel.open(path(), StandardOpenOption.WRITE, StandardOpenOption.CREATE);
  }

  private void assertInUse(Path path) {
    assertThatThrownBy(() -> SharedFile.locked(path)).isInstanceOf(BlockLogInUseException.class);
  }

  /** Tries to lock the file, and fails if it can. */
  static final class OtherProcess {
    private OtherProcess() {}

    public static void main(String[] file) throws IOException {
      try (SharedFile _ = SharedFile.locked(Path.of(file[0]))) {
        System.exit(1);
      } catch (BlockLogInUseException expected) {
        System.exit(0);
      }
    }
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs symbolic links")
  void otherProcessesAreKeptOutAfterASecondAttemptInThisOne() throws Exception {
    Path link = Files.createSymbolicLink(folder.resolve("link"), path());
    try (SharedFile _ = SharedFile.locked(path())) {
      assertInUse(path());
      assertInUse(link);

      ChildProcess.jvm(OtherProcess.class).arguments(path().toString()).run().expectSuccess();
    }
  }

  /** Windows lets nobody else read or write what is locked, not even this process. */
  @Test
  void contentIsNotLocked() throws IOException {
    try (SharedFile file = SharedFile.locked(path());
        FileChannel other = open()) {
      file.write(0, new byte[100]);

      assertThat(other.tryLock(0, 1L << 60, false)).isNotNull();
    }
  }

  @Test
  void earlierVersionsLockAllOfTheFileAndAreKeptOut() throws IOException {
    try (SharedFile _ = SharedFile.locked(path());
        FileChannel earlier = open()) {
      assertThatThrownBy(earlier::tryLock).isInstanceOf(OverlappingFileLockException.class);
    }
    try (FileChannel earlier = open();
        FileLock _ = earlier.tryLock()) {
      assertInUse(path());
    }
  }

  private static final SharedFile.Locking NO_LOCKS =
      file -> {
        throw new IOException("No locks available");
      };

  @Test
  void fileMayBeInUseIfItsFileSystemHasNoLocks() throws IOException {
    Files.createFile(path());

    assertThat(SharedFile.isInUse(path())).isFalse();
    assertThat(SharedFile.isInUse(path(), NO_LOCKS)).isTrue();
    assertThat(SharedFile.isInUse(path())).isFalse();
  }

  @Test
  void fileSystemMayHaveNoLocks() throws IOException {
    for (int run = 0; run < 2; run++) {
      try (SharedFile file = SharedFile.locked(path(), NO_LOCKS)) {
        file.write(0, new byte[100]);

        assertThat(file.length()).isEqualTo(100);
        assertInUse(path());
      }
    }
  }

  @Test
  void fileIsNoFolder() throws IOException {
    Path file = Files.createFile(folder.resolve("file"));

    assertThatThrownBy(() -> DurableFiles.createFolders(file)).isInstanceOf(IOException.class);
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "Windows cannot force a directory")
  void newFilesAndFoldersAreForcedToTheDiskWithTheirNames() throws IOException {
    Path root = folder.toRealPath();
    Path inner = root.resolve("outer/inner");
    Path events = folder.resolve("events");
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      DurableFiles.createFolders(inner);
      try (SharedFile file = SharedFile.locked(inner.resolve("file"))) {
        file.force();
      }
      recording.stop();
      recording.dump(events);
    }

    assertThat(RecordingFile.readAllEvents(events))
        .extracting(event -> Path.of(event.getString("path")))
        .contains(root, root.resolve("outer"), inner, inner.resolve("file"));
  }
}
