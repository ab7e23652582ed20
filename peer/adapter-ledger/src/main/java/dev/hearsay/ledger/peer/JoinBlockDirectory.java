// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.ledger.peer;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.peer.participation.JoinBlockSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the join blocks in a directory that other programs write to. The directory may be missing.
 * File names do not matter, except that hidden files and subdirectories are ignored. Symbolic links
 * are followed on every scan, because Kubernetes updates a volume by replacing a link.
 *
 * <p>A file is read only when it has changed, or after an I/O error. Because a file may still be
 * incomplete, it is not reported as a problem until it is the same in two consecutive scans. The
 * first scan reports all problems immediately.
 *
 * <p>The blocks are not kept in memory, so a file costs less than 1 KB whatever its size. A block's
 * file is read again when the node joins with it. Not thread-safe.
 */
@InternalApi
public final class JoinBlockDirectory implements JoinBlockSource {

  /** The maximum number of files that are examined. */
  static final int MAX_FILES = 10_000;

  private final Path directory;
  private final Function<Path, JoinBlock> reader;
  private final Predicate<String> names;
  private Map<Path, Entry> entries = Map.of();
  private boolean isFirstScan = true;

  /** The attributes that change when a file is written, replaced, or made readable. */
  private record Stamp(@Nullable Object inode, long size, FileTime modified, boolean isReadable) {}

  /**
   * What is known about a file.
   *
   * @param stamp the file's attributes before it was read, or null if they cannot be read
   * @param block the file's block, or null if the file cannot be used
   * @param problem the problem to report, or null if there is none or it may be temporary
   * @param isSettled whether the file needs no further reading as long as its stamp is the same
   */
  private record Entry(
      @Nullable Stamp stamp,
      @Nullable JoinBlock block,
      @Nullable String problem,
      boolean isSettled) {}

  /** A block that stays in its file. Reading it fails if the file has changed. */
  private record StoredBlock(
      Path file, Function<Path, JoinBlock> reader, ChannelId channel, JoinBlock.Version version)
      implements JoinBlock {

    private JoinBlock read() {
      JoinBlock read = reader.apply(file);
      if (!read.channel().equals(channel) || !read.version().equals(version)) {
        throw new SetupException(file + ": the file changed while it was being read");
      }
      return read;
    }

    @Override
    public ChannelConfig config() {
      return read().config();
    }

    @Override
    public Bytes block() {
      return read().block();
    }

    @Override
    public String source() {
      return file.toString();
    }
  }

  /**
   * Creates a source for all visible files in a directory.
   *
   * @param reader reads a file, or throws a {@link SetupException} if it is not a join block
   */
  public JoinBlockDirectory(Path directory, Function<Path, JoinBlock> reader) {
    this(directory, reader, name -> !name.startsWith("."));
  }

  /** Creates a source for the files whose names are accepted by {@code names}. */
  JoinBlockDirectory(Path directory, Function<Path, JoinBlock> reader, Predicate<String> names) {
    this.directory = directory;
    this.reader = reader;
    this.names = names;
  }

  @Override
  public Contents scan() {
    List<JoinBlock> blocks = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    Map<Path, Entry> current = new HashMap<>();
    for (Path file : list(problems)) {
      Entry entry = examine(file, entries.get(file));
      current.put(file, entry);
      Optional.ofNullable(entry.block()).ifPresent(blocks::add);
      Optional.ofNullable(entry.problem()).ifPresent(problems::add);
    }
    entries = current;
    isFirstScan = false;
    return new Contents(blocks, problems);
  }

  /** Returns the files in the order of their names, and adds any problem with the directory. */
  private List<Path> list(List<String> problems) {
    try (Stream<Path> all = Files.list(directory)) {
      List<Path> files =
          all.filter(file -> names.test(String.valueOf(file.getFileName())))
              .filter(file -> !Files.isDirectory(file))
              .limit(MAX_FILES + 1)
              .sorted()
              .toList();
      if (files.size() > MAX_FILES) {
        problems.add(
            "%s: contains more than %s files, so some are ignored; keep only join blocks in it"
                .formatted(directory, MAX_FILES));
      }
      return files;
    } catch (NoSuchFileException notYet) {
      Stream.iterate(directory, Objects::nonNull, Path::getParent)
          .filter(path -> Files.isSymbolicLink(path) && Files.notExists(path))
          .forEach(link -> problems.add(link + ": a broken link; mount its volume, or remove it"));
      return List.of();
    } catch (IOException | UncheckedIOException e) {
      problems.add(
          "%s: cannot be listed (%s); check that it is a directory that this user can read"
              .formatted(directory, e.getClass().getSimpleName()));
      return List.of();
    }
  }

  private Entry examine(Path file, @Nullable Entry before) {
    Stamp stamp = stampOf(file);
    boolean isUnchanged = before != null && Objects.equals(stamp, before.stamp());
    if (before != null && isUnchanged && before.isSettled()) {
      return before;
    }
    try {
      if (stamp == null) {
        throw new SetupException(file + ": not a regular file, or a broken link; remove it");
      }
      JoinBlock read = reader.apply(file);
      JoinBlock stored = new StoredBlock(file, reader, read.channel(), read.version());
      return new Entry(stamp, stored, null, true);
    } catch (SetupException unusable) {
      boolean isSettled = isUnchanged && !(unusable.getCause() instanceof IOException);
      return isUnchanged || isFirstScan
          ? new Entry(stamp, null, unusable.getMessage(), isSettled)
          : new Entry(stamp, null, before == null ? null : before.problem(), false);
    }
  }

  /** Returns null for anything but a regular file, because opening a named pipe would block. */
  private static @Nullable Stamp stampOf(Path file) {
    try {
      BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
      return found.isRegularFile()
          ? new Stamp(
              found.fileKey(), found.size(), found.lastModifiedTime(), Files.isReadable(file))
          : null;
    } catch (IOException gone) {
      return null;
    }
  }
}
