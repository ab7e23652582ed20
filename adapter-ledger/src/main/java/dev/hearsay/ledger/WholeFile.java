// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.ledger;

import dev.hearsay.domain.InternalApi;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads entire files into memory, subject to a size limit. */
@InternalApi
public final class WholeFile {
  private WholeFile() {}

  /**
   * Reads a file. The limit applies to the bytes actually read as well as to the reported size,
   * because pipes and devices do not report a size.
   *
   * @return the contents, or empty if the file is larger than {@code maxBytes}
   */
  public static Optional<byte[]> read(Path file, int maxBytes) throws IOException {
    if (Files.size(file) > maxBytes) {
      return Optional.empty();
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] content = in.readNBytes(maxBytes + 1);
      return content.length > maxBytes ? Optional.empty() : Optional.of(content);
    }
  }
}
