// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.mvstore;

import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import org.h2.store.fs.FileBaseDefault;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.disk.FilePathDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A store on a disk that reports an error when a file is closed, as a network disk can. */
@EnabledOnOs(
    value = {OS.LINUX, OS.MAC},
    disabledReason = "on Windows, a file name cannot contain a colon")
final class FailingCloseTest {
  private static final long MAX_BYTES = 1 << 20;

  @Test
  void abandonedFileCanBeOpenedAgain(@TempDir Path folder) throws IOException {
    // H2 selects the file system by the part of a path that precedes the colon.
    String scheme = folder.toRealPath().resolve("failing").toString();
    Path file = Path.of(scheme + ":store");
    FilePath disk = new FailingDisk(scheme);
    FilePath.register(disk);
    try {
      StoreFile.open(file, MAX_BYTES).abandon();
    } finally {
      FilePath.unregister(disk);
    }

    assertThatNoException().isThrownBy(() -> StoreFile.open(file, MAX_BYTES).close());
  }

  private static final class FailingDisk extends FilePathDisk {
    private final String scheme;

    FailingDisk(String scheme) {
      this.scheme = scheme;
    }

    @Override
    public String getScheme() {
      return scheme;
    }

    @Override
    public FilePathDisk getPath(String path) {
      FailingDisk file = new FailingDisk(scheme);
      file.name = path;
      return file;
    }

    @Override
    public FileChannel open(String mode) throws IOException {
      return new FailingFile(super.open(mode));
    }
  }

  private static final class FailingFile extends FileBaseDefault {
    private final FileChannel file;

    FailingFile(FileChannel file) {
      this.file = file;
    }

    @Override
    public synchronized int read(ByteBuffer target, long position) throws IOException {
      return file.read(target, position);
    }

    @Override
    public synchronized int write(ByteBuffer source, long position) throws IOException {
      return file.write(source, position);
    }

    @Override
    public long size() throws IOException {
      return file.size();
    }

    @Override
    protected void implTruncate(long size) throws IOException {
      file.truncate(size);
    }

    @Override
    public FileLock tryLock(long position, long size, boolean shared) throws IOException {
      return file.tryLock(position, size, shared);
    }

    @Override
    protected void implCloseChannel() throws IOException {
      file.close();
      throw new IOException("Input/output error");
    }
  }
}
