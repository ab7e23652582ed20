// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.der;

import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_8;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/**
 * A lenient reader for key and certificate files, which tools and people save in many different
 * forms. It accepts both DER and PEM. PEM can be encoded in UTF-8 or UTF-16, use any line endings,
 * and be surrounded by other blocks or text.
 */
@InternalApi
public final class PemFile {

  /** This limit is larger than any usable file. */
  private static final int MAX_BYTES = 16 << 20;

  private static final int MAX_BLOCKS = 10_000;
  private static final int MAX_DAMAGED = 100;

  private PemFile() {}

  /** Returns up to 16 MiB of a file's content, or empty bytes if the file cannot be read. */
  public static Bytes read(Path file) {
    try {
      return BoundedFile.prefix(file, MAX_BYTES);
    } catch (IOException unreadable) {
      return Bytes.EMPTY;
    }
  }

  /**
   * Returns all blocks in a file, in order. A damaged block has empty content, and a DER file
   * yields one block with an empty type. The result is empty if the file has more than {@value
   * #MAX_BLOCKS} blocks or more than {@value #MAX_DAMAGED} damaged blocks.
   */
  public static List<PemBlock> blocks(Bytes file) {
    String text = text(file);
    List<PemBlock> blocks = new ArrayList<>();
    int damaged = 0;
    int begin = text.indexOf(PemBlock.BEGIN);
    while (begin >= 0) {
      int typeAt = begin + PemBlock.BEGIN.length();
      begin = text.indexOf(PemBlock.BEGIN, typeAt);
      Optional<PemBlock> block = block(text.substring(typeAt, begin < 0 ? text.length() : begin));
      block.ifPresent(blocks::add);
      if (block.isEmpty() || block.get().content().isEmpty()) {
        damaged++;
      }
      if (blocks.size() > MAX_BLOCKS || damaged > MAX_DAMAGED) {
        return List.of();
      }
    }
    return blocks.isEmpty() && isDer(file)
        ? List.of(new PemBlock("", false, file))
        : List.copyOf(blocks);
  }

  /**
   * Parses a block from the {@code text} that follows its BEGIN marker, or returns empty if the END
   * line is missing.
   */
  private static Optional<PemBlock> block(String text) {
    int typeEnd = text.indexOf(PemBlock.DASHES);
    if (typeEnd < 0) {
      return Optional.empty();
    }
    String type = text.substring(0, typeEnd);
    int bodyAt = typeEnd + PemBlock.DASHES.length();
    int end = text.indexOf(PemBlock.END + type + PemBlock.DASHES, bodyAt);
    if (end < 0) {
      return Optional.empty();
    }
    String body = text.substring(bodyAt, end);
    return Optional.of(new PemBlock(type, body, PemBlock.decode(body).orElse(Bytes.EMPTY)));
  }

  /** Decodes a file as UTF-16 if it has that byte order mark, and as Latin-1 otherwise. */
  public static String text(Bytes file) {
    try (BOMInputStream in = withoutMark(file, UTF_16BE, UTF_16LE)) {
      Charset charset =
          in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : StandardCharsets.ISO_8859_1;
      return new String(in.readAllBytes(), charset);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** Returns whether a file begins with the byte order mark of UTF-8 or UTF-16. */
  public static boolean hasByteOrderMark(Bytes file) {
    try (BOMInputStream in = withoutMark(file, UTF_8, UTF_16BE, UTF_16LE)) {
      return in.hasBOM();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  @SuppressWarnings("deprecation") // A host application may have a version without the builder.
  private static BOMInputStream withoutMark(Bytes file, ByteOrderMark... marks) throws IOException {
    return new BOMInputStream(new ByteArrayInputStream(file.toArray()), marks);
  }

  private static boolean isDer(Bytes file) {
    return !file.isEmpty() && file.at(0) == Der.SEQUENCE;
  }

  /** Returns whether a file appears to contain a key, certificate or CRL, even a damaged one. */
  public static boolean isPemOrDer(Bytes file) {
    return isDer(file) || text(file).contains(PemBlock.BEGIN);
  }
}
