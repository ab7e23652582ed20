// SPDX-License-Identifier: Apache-2.0
package course;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Ledger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An adapter for the {@link Ledger} port that stores each block in a file named after its number.
 * The blocks survive a restart, but not necessarily a power failure.
 */
public final class FileLedger implements Ledger {
  private static final String CONFIGURATION = "configuration";

  private final Path directory;
  private volatile long height;

  /** Opens the ledger in a directory, which is created if necessary. */
  public FileLedger(Path directory) {
    this.directory = directory;
    try (Stream<Path> files = Files.list(Files.createDirectories(directory))) {
      height =
          files
              .map(file -> file.getFileName().toString())
              .filter(name -> name.matches("\\d+"))
              .map(name -> Long.parseUnsignedLong(name) + 1)
              .max(Long::compareUnsigned)
              .orElse(0L);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void append(long number, Bytes block, boolean configures) {
    // TODO exercise 8, part 1
  }

  @Override
  public Optional<Bytes> read(long number) {
    return Optional.empty(); // TODO exercise 8, part 1
  }

  @Override
  public Optional<Bytes> configuration() {
    return Optional.empty(); // TODO exercise 8, part 1
  }

  @Override
  public long first() {
    return 0; // TODO exercise 8, part 1
  }

  @Override
  public long height() {
    return height;
  }

  /** Leaves it to the operating system to flush the files to disk. */
  @Override
  public void force() {}

  /** Does nothing, because no file stays open. */
  @Override
  public void close() {}

  /** Returns the name of the file that holds a block. */
  private static String nameOf(long number) {
    return Long.toUnsignedString(number);
  }

  /** Creates or replaces a file atomically, so a reader never sees half of it. */
  private void writeFile(String name, Bytes content) {
    try {
      Path temporary = Files.write(directory.resolve("temporary"), content.toArray());
      Files.move(temporary, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the contents of a file, or empty if the file does not exist. */
  private Optional<Bytes> readFile(String name) {
    try {
      return Optional.of(Bytes.wrap(Files.readAllBytes(directory.resolve(name))));
    } catch (NoSuchFileException absent) {
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
