// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.ledger;

import dev.hearsay.domain.InternalApi;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads files that have to fit into memory. */
@InternalApi
public final class WholeFile {
  private WholeFile() {}

  /**
   * Reads a file. What is read counts, and not only the size: pipes and devices have none.
   *
   * @return empty if it has more bytes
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
