// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.der;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
    int mark = file.length() < 2 ? 0 : ((file.at(0) & 0xff) << 8) | (file.at(1) & 0xff);
    return mark == 0xfeff || mark == 0xfffe
        ? new String(file.toArray(), StandardCharsets.UTF_16)
        : PemBlock.latin1(file);
  }

  private static boolean isDer(Bytes file) {
    return !file.isEmpty() && file.at(0) == Der.SEQUENCE;
  }

  /** Returns whether a file appears to contain a key, certificate or CRL, even a damaged one. */
  public static boolean isPemOrDer(Bytes file) {
    return isDer(file) || text(file).contains(PemBlock.BEGIN);
  }
}
