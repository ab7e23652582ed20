// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A reader for key and certificate files. {@link dev.hearsay.domain.der.PemText} parses them. */
@InternalApi
public final class PemFile {

  /** This limit is larger than any usable file. */
  private static final int MAX_BYTES = 16 << 20;

  private PemFile() {}

  /** Returns up to 16 MiB of a file's content, or empty bytes if the file cannot be read. */
  public static Bytes read(Path file) {
    try (InputStream content = Files.newInputStream(file)) {
      return Bytes.wrap(content.readNBytes(MAX_BYTES));
    } catch (IOException unreadable) {
      return Bytes.EMPTY;
    }
  }
}
