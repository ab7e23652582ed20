// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DurableFilesTest {

  @TempDir private Path directory;

  @Test
  void failureToForceADirectoryIsReported() {
    assertThatThrownBy(() -> DurableFiles.forceDirectoryEntry(directory.resolve("gone/file")))
        .isInstanceOf(NoSuchFileException.class);
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
  void fileSystemThatCannotForceADirectoryIsTolerated() {
    assertThatCode(() -> DurableFiles.forceDirectoryEntry(Path.of("/proc/version")))
        .doesNotThrowAnyException();
  }

  @Test
  void diskErrorsAreNotMistakenForMissingSupport() {
    assertThat(
            List.of(
                new IOException("Input/output error"),
                new IOException("No space left on device"),
                new FileSystemException("not supported", null, "Too many open files"),
                new IOException()))
        .noneMatch(DurableFiles::isUnsupported);
    assertThat(
            List.of(new IOException("Operation not supported"), new AccessDeniedException("data")))
        .allMatch(DurableFiles::isUnsupported);
  }

  @Test
  void interruptedThreadForcesAFileAndStaysInterrupted() throws IOException {
    Path file = Files.createFile(directory.resolve("file"));
    Thread.currentThread().interrupt();

    Throwable thrown = catchThrowable(() -> DurableFiles.force(file));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(thrown).isNull();
  }

  @Test
  void atomicWriteCreatesAndReplacesAFile() throws IOException {
    Path file = directory.resolve("new/file");

    DurableFiles.writeAtomically(file, "part", Bytes.utf8("first"));
    DurableFiles.writeAtomically(file, "part", Bytes.utf8("last"));

    assertThat(file).hasContent("last");
    assertThat(file.resolveSibling("part")).doesNotExist();
  }

  @Test
  void failedAtomicWriteKeepsTheOldContent() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "old");
    Files.createDirectory(directory.resolve("part"));

    assertThatThrownBy(() -> DurableFiles.writeAtomically(file, "part", Bytes.utf8("new")))
        .isInstanceOf(IOException.class);
    assertThat(file).hasContent("old");
  }
}
