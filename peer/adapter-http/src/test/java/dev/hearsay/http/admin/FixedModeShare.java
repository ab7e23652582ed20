// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.Map;
import java.util.Set;

/** A view of the default file system that gives every file one mode, as an SMB mount does. */
final class FixedModeShare extends FileSystemProvider {
  private final String mode;
  private final FileSystem mount = new Mount();
  private long deletedBytes;

  FixedModeShare(String mode) {
    this.mode = mode;
  }

  /** Returns the path through which this share accesses a local file. */
  Path view(Path local) {
    return (Path)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Path.class},
            (_, method, arguments) -> {
              if (arguments != null && arguments[0] instanceof Path other) {
                arguments[0] = local(other);
              }
              return switch (method.invoke(local, arguments)) {
                case Path path -> view(path);
                case FileSystem _ -> mount;
                case null -> null;
                case Object other -> other;
              };
            });
  }

  /** Returns the total size of the files that have been deleted. */
  long deletedBytes() {
    return deletedBytes;
  }

  private static Path local(Path path) {
    return Path.of(path.toString());
  }

  @Override
  public SeekableByteChannel newByteChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... ignored)
      throws IOException {
    SeekableByteChannel channel = Files.newByteChannel(local(path), options);
    Files.setPosixFilePermissions(local(path), PosixFilePermissions.fromString(mode));
    return channel;
  }

  @Override
  public void createDirectory(Path path, FileAttribute<?>... ignored) throws IOException {
    Files.createDirectory(local(path));
  }

  @Override
  public void delete(Path path) throws IOException {
    deletedBytes += Files.isRegularFile(local(path)) ? Files.size(local(path)) : 0;
    Files.delete(local(path));
  }

  @Override
  public void move(Path from, Path to, CopyOption... options) throws IOException {
    Files.move(local(from), local(to), options);
  }

  @Override
  @SuppressWarnings("StreamResourceLeak") // The caller closes the stream.
  public DirectoryStream<Path> newDirectoryStream(
      Path path, DirectoryStream.Filter<? super Path> filter) throws IOException {
    return Files.newDirectoryStream(local(path), filter);
  }

  @Override
  public void checkAccess(Path path, AccessMode... modes) throws IOException {
    local(path).getFileSystem().provider().checkAccess(local(path), modes);
  }

  @Override
  public <V extends FileAttributeView> V getFileAttributeView(
      Path path, Class<V> type, LinkOption... options) {
    return Files.getFileAttributeView(local(path), type, options);
  }

  @Override
  public <A extends BasicFileAttributes> A readAttributes(
      Path path, Class<A> type, LinkOption... options) throws IOException {
    return Files.readAttributes(local(path), type, options);
  }

  @Override
  public Map<String, Object> readAttributes(Path path, String names, LinkOption... options) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void setAttribute(Path path, String name, Object value, LinkOption... options) {
    throw new UnsupportedOperationException();
  }

  @Override
  public String getScheme() {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileSystem getFileSystem(URI uri) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Path getPath(URI uri) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void copy(Path from, Path to, CopyOption... options) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isSameFile(Path one, Path other) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isHidden(Path path) {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileStore getFileStore(Path path) {
    throw new UnsupportedOperationException();
  }

  private final class Mount extends FileSystem {
    @Override
    public FileSystemProvider provider() {
      return FixedModeShare.this;
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
      return Set.of("basic", "posix");
    }

    @Override
    public Path getPath(String first, String... more) {
      return view(Path.of(first, more));
    }

    @Override
    public PathMatcher getPathMatcher(String pattern) {
      return Path.of("").getFileSystem().getPathMatcher(pattern);
    }

    @Override
    public void close() {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean isOpen() {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean isReadOnly() {
      throw new UnsupportedOperationException();
    }

    @Override
    public String getSeparator() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Iterable<Path> getRootDirectories() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Iterable<FileStore> getFileStores() {
      throw new UnsupportedOperationException();
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
      throw new UnsupportedOperationException();
    }

    @Override
    public WatchService newWatchService() {
      throw new UnsupportedOperationException();
    }
  }
}
