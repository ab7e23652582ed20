// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.ledger.peer;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.judge.ConfigurationPool;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.peer.commit.LoadedJoinBlock;
import dev.hearsay.platform.DurableFiles;
import dev.hearsay.platform.FileNames;
import dev.hearsay.wire.HashFunction;
import dev.hearsay.wire.HashFunctions;
import dev.hearsay.wire.config.ConfigBlocks;
import dev.hearsay.wire.config.FabricBlockFormat;
import dev.hearsay.wire.config.FileKind;
import dev.hearsay.wire.config.GenesisBlocks;
import dev.hearsay.wire.config.HashedBlock;
import dev.hearsay.wire.config.NewChannel;
import dev.hearsay.wire.config.UnusableConfigException;
import dev.hearsay.wire.der.BoundedFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A file that contains a channel's join block, which is either the genesis block or a later
 * configuration block. The block's signatures are not verified.
 *
 * <p>The block is not kept in memory. Its data hash is checked with SHA-256 or, in a fork of
 * Fabric, with the function that its configuration specifies. The caller supplies such functions,
 * so that this adapter needs no crypto library.
 */
public final class ChannelFile implements JoinBlock {
  private static final int NONCE_BYTES = 24;
  private static final int MAX_BYTES = 100 << 20;

  /**
   * The number of bytes of memory that a node needs per byte of configuration in order to read and
   * apply the configuration.
   */
  private static final int MEMORY_PER_BYTE = 8;

  private static final String CORRECT_FILE_HINT =
      "specify the channel's genesis block, or the block from 'peer channel fetch config'";
  private static final String FIX = "fetch it again, for example with 'peer channel fetch config'";

  private final Path file;
  private final HashedBlock header;
  private final ChannelConfig config;
  private final HashFunctions functions;

  private ChannelFile(
      Path file, HashedBlock header, ChannelConfig config, HashFunctions functions) {
    this.file = file;
    this.header = header;
    this.config = config;
    this.functions = functions;
  }

  /**
   * Creates the genesis block of a new channel, checks that a node can read it, and writes it to a
   * file. The file appears only once it is complete.
   *
   * @param file the file to create, which must not exist
   * @throws IllegalArgumentException if a node could not join the channel from this block; the
   *     message is a single line
   * @throws SetupException if the file already exists or cannot be written
   */
  @InternalApi
  public static ChannelFile create(Path file, NewChannel channel) {
    return create(file, channel, HashFunction.SHA256, HashFunctions.NONE);
  }

  /** Creates the genesis block file for a new channel whose blocks use the given hash function. */
  @InternalApi
  public static ChannelFile create(
      Path file, NewChannel channel, HashFunction hash, HashFunctions functions) {
    byte[] nonce = new byte[NONCE_BYTES];
    new SecureRandom().nextBytes(nonce);
    Bytes block = GenesisBlocks.write(channel, Instant.now(), Bytes.wrap(nonce), hash);
    ChannelFile created = read(channel.name(), file, block, functions);
    try {
      writeNew(file, block);
    } catch (FileAlreadyExistsException e) {
      throw new SetupException(
          file + ": already exists and will not be overwritten; specify another file", e);
    } catch (IOException e) {
      throw new SetupException(
          "%s: cannot be written (%s); check the directory and its permissions"
              .formatted(file, e.getClass().getSimpleName()),
          e);
    }
    return created;
  }

  /**
   * Writes a new file atomically. Only one of several concurrent writers succeeds. If a writer is
   * killed, it leaves behind only a hidden temporary file.
   */
  private static void writeNew(Path file, Bytes block) throws IOException {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new FileAlreadyExistsException(file.toString());
    }
    Path hidden =
        file.resolveSibling(
            FileNames.withSuffix("." + file.getFileName(), "." + UUID.randomUUID()));
    try {
      Files.write(hidden, block.toArray(), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
      DurableFiles.force(hidden);
      link(file, hidden);
    } finally {
      Files.deleteIfExists(hidden);
    }
    DurableFiles.forceDirectoryEntry(file);
  }

  /**
   * Creates a hard link. Unlike moving a file, creating a link never replaces an existing file.
   * Falls back to a move on file systems that do not support links.
   */
  private static void link(Path file, Path existing) throws IOException {
    try {
      Files.createLink(file, existing);
    } catch (FileAlreadyExistsException e) {
      throw e;
    } catch (UnsupportedOperationException | FileSystemException e) {
      Files.move(existing, file);
    }
  }

  /**
   * Reads the file specified by an option whose value has the form {@code NAME=FILE}.
   *
   * @throws SetupException if the file does not exist, or does not contain a complete configuration
   *     block for the channel
   */
  @InternalApi
  public static ChannelFile named(String option, String text, HashFunctions functions) {
    int equals = text.indexOf('=');
    if (equals < 1 || equals == text.length() - 1) {
      throw new SetupException(
          "%s %s: the channel or the file is missing; specify both, as in %s mychannel=genesis.block"
              .formatted(option, text, option));
    }
    Path file = Path.of(text.substring(equals + 1));
    return read(ChannelId.of(text.substring(0, equals)), file, content(file), functions);
  }

  /**
   * Reads a join block file of a network that uses SHA-256 or one of the given hash functions.
   *
   * @throws SetupException if the file does not exist, or does not contain a complete configuration
   *     block
   */
  @InternalApi
  public static ChannelFile read(Path file, HashFunctions functions) {
    return read(file, content(file), functions);
  }

  /**
   * Reads a join block into memory. Unlike {@link #read(Path, HashFunctions)}, this method reads
   * the file only once, so the file can be a pipe.
   *
   * @throws SetupException in the same cases as {@link #read(Path, HashFunctions)}
   */
  @InternalApi
  public static JoinBlock load(Path file, HashFunctions functions) {
    return parse(file.toString(), content(file), functions);
  }

  /**
   * Reads a join block from a stream.
   *
   * @param source the name to use in place of a file name in error messages
   * @throws SetupException if the stream does not contain a complete configuration block
   */
  @InternalApi
  public static JoinBlock load(String source, InputStream in, HashFunctions functions) {
    try {
      // Anything longer is cut off, and is then reported as truncated.
      return parse(source, Bytes.wrap(in.readNBytes(maxBytes())), functions);
    } catch (IOException e) {
      throw new SetupException("%s: cannot be read (%s)".formatted(source, e.getMessage()), e);
    }
  }

  /**
   * Checks a join block that is already in memory.
   *
   * @param source the name to use in place of a file name in error messages
   * @throws SetupException if the data is not a complete configuration block
   */
  @InternalApi
  public static JoinBlock parse(String source, Bytes block, HashFunctions functions) {
    return new LoadedJoinBlock(read(Path.of(source), block, functions).config(), block, source);
  }

  private static ChannelFile read(
      ChannelId channel, Path file, Bytes block, HashFunctions functions) {
    HashedBlock header = check(file, block, functions);
    ChannelId actual = header.summary().channel();
    if (!actual.equals(channel)) {
      throw new SetupException(
          "%s: the block belongs to channel '%s', not to '%s'; use %s=%s, or specify another file"
              .formatted(file, actual, channel, actual, file));
    }
    return new ChannelFile(file, header, readConfig(file, header, block), functions);
  }

  private static ChannelFile read(Path file, Bytes block, HashFunctions functions) {
    HashedBlock header = check(file, block, functions);
    return new ChannelFile(file, header, readConfig(file, header, block), functions);
  }

  /** Checks that a file contains a complete block from a channel that peers can join. */
  private static HashedBlock check(Path file, Bytes block, HashFunctions functions) {
    if (block.isEmpty()) {
      throw error(file, "empty, so the block was lost, damaged or truncated");
    }
    HashedBlock header =
        HashedBlock.ofAnyNetwork(block, functions).orElseThrow(() -> noBlock(file, block));
    BlockSummary summary = header.summary();
    if (summary.number() != 0 && summary.signatures() == 0) {
      throw error(file, "block " + Long.toUnsignedString(summary.number()) + " has no signature");
    }
    if (ConfigBlocks.isOfSystemChannel(block)) {
      throw new SetupException(
          "%s: the block belongs to '%s', the orderer system channel, which peers cannot join; %s"
              .formatted(file, summary.channel(), CORRECT_FILE_HINT));
    }
    return header;
  }

  private static SetupException noBlock(Path file, Bytes content) {
    return FileKind.of(content)
        .map(kind ->
            new SetupException(
                "%s: contains %s, not a block; %s".formatted(file, kind, CORRECT_FILE_HINT)))
        .orElseGet(() -> error(file, "not a block, or damaged or truncated"));
  }

  private static ChannelConfig readConfig(Path file, HashedBlock header, Bytes block) {
    try {
      return new FabricBlockFormat()
          .configuration(block)
          .orElseThrow(() ->
              new SetupException(
                  "%s: block %s contains no configuration; %s"
                      .formatted(
                          file,
                          Long.toUnsignedString(header.summary().number()),
                          CORRECT_FILE_HINT)));
    } catch (UnusableConfigException unusable) {
      throw new SetupException(
          "%s: the configuration cannot be used: %s; specify the latest configuration block from 'peer channel fetch config'; if this is the latest block, a channel administrator must change the configuration"
              .formatted(file, unusable.getMessage()),
          unusable);
    }
  }

  private static int maxBytes() {
    return (int) Math.min(MAX_BYTES, Runtime.getRuntime().maxMemory() / MEMORY_PER_BYTE);
  }

  private static Bytes content(Path file) {
    if (Files.isDirectory(file)) {
      throw new SetupException(
          file + ": is a directory; specify the file that contains the channel's genesis block");
    }
    long memory = Runtime.getRuntime().maxMemory();
    int max = maxBytes();
    try {
      return BoundedFile.read(file, max)
          .orElseThrow(() ->
              max == MAX_BYTES
                  ? error(file, "larger than any configuration block")
                  : new SetupException(
                      "%s: larger than %s MB, which is too large for a heap of %s MB; if it is a configuration block, increase the heap with -Xmx"
                          .formatted(file, max >> 20, memory >> 20)));
    } catch (NoSuchFileException e) {
      throw new SetupException(
          file
              + ": no such file; specify the channel's genesis block, or create one with 'hearsay"
              + " channel create'",
          e);
    } catch (IOException e) {
      throw new SetupException(
          "%s: cannot be read (%s); check the file and its permissions"
              .formatted(file, e.getClass().getSimpleName()),
          e);
    }
  }

  private static SetupException error(Path file, String reason) {
    return new SetupException(file + ": " + reason + "; " + FIX);
  }

  /** Returns an equal object whose MSPs are shared with the other users of a pool. */
  @InternalApi
  public ChannelFile sharing(ConfigurationPool pool) {
    return new ChannelFile(file, header, pool.share(config), functions);
  }

  /** Returns the path of the file. */
  public Path file() {
    return file;
  }

  /** Returns the block number (unsigned). */
  public long number() {
    return header.summary().number();
  }

  /**
   * Returns the header hash, which the next block stores as its previous hash. The result has no
   * bytes if the network's hash function is unavailable.
   */
  public Bytes hash() {
    return header.hash();
  }

  @Override
  public ChannelConfig config() {
    return config;
  }

  /**
   * Reads the block from the file again.
   *
   * @throws SetupException if the file has changed
   */
  @Override
  public Bytes block() {
    Bytes block = content(file);
    if (!HashedBlock.ofAnyNetwork(block, functions).filter(header::equals).isPresent()) {
      throw new SetupException(file + ": the file has changed; restart the node");
    }
    return block;
  }

  @Override
  public String source() {
    return file.toString();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ChannelFile that
        && file.equals(that.file)
        && header.equals(that.header)
        && config.equals(that.config);
  }

  @Override
  public int hashCode() {
    return Objects.hash(file, header, config);
  }

  @Override
  public String toString() {
    return source();
  }
}
