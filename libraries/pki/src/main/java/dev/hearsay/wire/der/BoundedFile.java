// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.wire.der;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reads files into memory, subject to a size limit. The limit applies to the reported size and also
 * to the bytes that are read, because pipes and devices such as {@code /dev/zero} do not report a
 * size.
 */
@InternalApi
public final class BoundedFile {

  private BoundedFile() {}

  /** Returns a file's content, or empty if the file is larger than {@code maxBytes}. */
  public static Optional<Bytes> read(Path file, int maxBytes) throws IOException {
    if (Files.size(file) > maxBytes) {
      return Optional.empty();
    }
    return Optional.of(prefix(file, maxBytes + 1)).filter(content -> content.length() <= maxBytes);
  }

  /** Returns the first {@code maxBytes} of a file, or all of a smaller file. */
  static Bytes prefix(Path file, int maxBytes) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return Bytes.wrap(in.readNBytes(maxBytes));
    }
  }
}
