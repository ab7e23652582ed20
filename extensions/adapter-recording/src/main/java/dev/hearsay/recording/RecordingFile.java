// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.recording;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.platform.FileAccess;
import dev.hearsay.recording.ReplayReport.Ending;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * The file format of recordings, and a reader that returns all entries up to the first corrupt one.
 *
 * <pre>
 * "HRSYREC" | version (1 byte)
 * for each entry:
 *     length (4 bytes) | its complement (4 bytes) | entry | CRC-32C over all three (4 bytes)
 * </pre>
 *
 * <p>The complement distinguishes a corrupt length from an incomplete entry. The frame of the first
 * entry starts with a CRC-32C of the schema (4 bytes), so a version of Hearsay with a different
 * schema rejects the file.
 */
final class RecordingFile implements AutoCloseable {

  /** The version of the header and frame format. */
  private static final byte VERSION = 4;

  private static final byte[] MAGIC = "HRSYREC".getBytes(StandardCharsets.US_ASCII);
  private static final int LENGTH_BYTES = 2 * Integer.BYTES;
  private static final int CHECKSUM_BYTES = Integer.BYTES;
  private static final int BUFFER_BYTES = 1 << 16;

  private final Path file;
  private final DataInputStream in;
  private final RecordCodec<Entry> codec;
  private final long size;
  private long position = MAGIC.length + 1L;
  private Ending ending = new Ending.Torn(0);

  private RecordingFile(Path file, DataInputStream in, RecordCodec<Entry> codec)
      throws IOException {
    this.file = file;
    this.in = in;
    this.codec = codec;
    this.size = Files.size(file);
  }

  // ---- Writing

  /**
   * Creates a recording file. Because the file contains internal endpoints and all received
   * messages, it is readable only by its owner on file systems that support this restriction.
   *
   * @throws UncheckedIOException if the file already exists or cannot be written; the message
   *     includes the path
   */
  static OutputStream create(Path file) {
    try {
      return Channels.newOutputStream(
          Files.newByteChannel(
              file,
              Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
              FileAccess.OWNER.attributesOf(file)));
    } catch (FileAlreadyExistsException exists) {
      throw new UncheckedIOException(
          file + " already exists; move it aside or specify another file", exists);
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot write " + file + ": " + failure, failure);
    }
  }

  /** Returns the codec for entries. */
  static RecordCodec<Entry> codec(MessageCodec messages) {
    return new RecordCodec<>(Entry.class, TypeAdapters.of(messages));
  }

  /** Returns the header of a recording. */
  static byte[] header() {
    return ByteBuffer.allocate(MAGIC.length + 1).put(MAGIC).put(VERSION).array();
  }

  /** Encodes an entry with its length and checksum. */
  static byte[] frame(RecordCodec<Entry> codec, Entry entry) {
    byte[] schema = entry instanceof Entry.Made ? checksumOf(codec.schema()) : new byte[0];
    byte[] content = codec.encode(entry);
    int length = schema.length + content.length;
    ByteBuffer frame = ByteBuffer.allocate(LENGTH_BYTES + length + CHECKSUM_BYTES);
    frame.putInt(length).putInt(~length).put(schema).put(content);
    return frame.putInt(checksum(frame.duplicate().flip())).array();
  }

  private static byte[] checksumOf(String schema) {
    int checksum = checksum(StandardCharsets.UTF_8.encode(schema));
    return ByteBuffer.allocate(CHECKSUM_BYTES).putInt(checksum).array();
  }

  private static int checksum(ByteBuffer content) {
    CRC32C crc = new CRC32C();
    crc.update(content);
    return (int) crc.getValue();
  }

  // ---- Reading

  /**
   * Opens a recording.
   *
   * @throws NoRecordingException if the file cannot be read, or is not a recording of this version
   */
  static RecordingFile open(Path file, MessageCodec messages) {
    if (!Files.isRegularFile(file)) {
      throw new NoRecordingException(
          file + (Files.exists(file) ? " is not a file" : " does not exist"));
    }
    try {
      InputStream stream = Files.newInputStream(file);
      try {
        DataInputStream in = new DataInputStream(new BufferedInputStream(stream, BUFFER_BYTES));
        readHeader(file, in);
        return new RecordingFile(file, in, codec(messages));
      } catch (IOException | RuntimeException failure) {
        stream.close();
        throw failure;
      }
    } catch (IOException failure) {
      throw new NoRecordingException("cannot read " + file + ": " + failure, failure);
    }
  }

  private static void readHeader(Path file, DataInputStream in) throws IOException {
    if (!Arrays.equals(in.readNBytes(MAGIC.length), MAGIC)) {
      throw new NoRecordingException(file + " is not a recording");
    }
    int version = in.read();
    if (version < 0) {
      throw new NoRecordingException(file + " is an empty recording");
    }
    if (version != VERSION) {
      throw new NoRecordingException(
          "%s is a recording of version %s; only version %s can be replayed"
              .formatted(file, version, VERSION));
    }
  }

  /**
   * Returns the next entry, or empty at the end of the readable part. If the result is empty,
   * {@link #ending} returns the reason.
   *
   * @throws NoRecordingException if the entries use a schema that differs from the one in this
   *     version of Hearsay
   * @throws UncheckedIOException if the disk fails
   */
  Optional<Entry> next() {
    long left = size - position;
    try {
      if (left < LENGTH_BYTES) {
        return end(new Ending.Torn(left));
      }
      int length = in.readInt();
      if (in.readInt() != ~length || length < 0) {
        return end(new Ending.Damaged(position, "the length of an entry is wrong"));
      }
      long whole = (long) LENGTH_BYTES + length + CHECKSUM_BYTES;
      if (whole > left) {
        return end(new Ending.Torn(left));
      }
      if (whole > Runtime.getRuntime().maxMemory() / 4) {
        return end(
            new Ending.Damaged(
                position, "an entry has %s bytes, too many for this heap".formatted(length)));
      }
      ByteBuffer frame = ByteBuffer.allocate(LENGTH_BYTES + length);
      frame.putInt(length).putInt(~length);
      in.readFully(frame.array(), LENGTH_BYTES, length);
      if (checksum(frame.rewind()) != in.readInt()) {
        return end(
            whole == left
                ? new Ending.Torn(left)
                : new Ending.Damaged(position, "the checksum of an entry is wrong"));
      }
      Entry entry = decode(Bytes.wrap(frame.array(), LENGTH_BYTES, length));
      position += whole;
      return Optional.of(entry);
    } catch (IllegalArgumentException malformed) {
      return end(
          new Ending.Damaged(position, "an entry cannot be read: " + malformed.getMessage()));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private Entry decode(Bytes content) {
    if (position > MAGIC.length + 1) {
      return codec.decode(content);
    }
    Bytes schema = Bytes.wrap(checksumOf(codec.schema()));
    if (content.length() < schema.length() || !content.slice(0, schema.length()).equals(schema)) {
      throw new NoRecordingException(
          file + " was recorded by another version of Hearsay; only that version can replay it");
    }
    return codec.decode(content.slice(schema.length(), content.length() - schema.length()));
  }

  private Optional<Entry> end(Ending reason) {
    ending = reason;
    return Optional.empty();
  }

  /** Returns the reason why there is no next entry. */
  Ending ending() {
    return ending;
  }

  @Override
  public void close() {
    try {
      in.close();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
