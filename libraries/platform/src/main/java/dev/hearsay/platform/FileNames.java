// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.platform;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Sha256;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * Derives file names that stay within the 255 bytes that file systems allow. A channel name alone
 * can be 249 bytes long.
 *
 * <p>A name that fits is never changed. In a longer name, the part before the suffix is replaced by
 * its first 32 characters, an underscore, and the first 32 hex digits of its SHA-256 hash. No
 * channel name contains an underscore. Stored files are looked up by these names, so the rule must
 * not change.
 */
@InternalApi
public final class FileNames {
  private static final int MAX_BYTES = 255;
  private static final int KEPT_CHARACTERS = 32;
  private static final int HASH_BYTES = 16;

  private FileNames() {}

  /** Appends a suffix of at most 64 bytes to a name, shortening the name if necessary. */
  public static String withSuffix(String name, String suffix) {
    if ((name + suffix).getBytes(UTF_8).length <= MAX_BYTES) {
      return name + suffix;
    }
    byte[] hash = Sha256.digest().digest(name.getBytes(UTF_8));
    return name.substring(0, name.offsetByCodePoints(0, KEPT_CHARACTERS))
        + "_"
        + HexFormat.of().formatHex(hash, 0, HASH_BYTES)
        + suffix;
  }

  /**
   * Returns the path of a sibling of {@code file}, named by appending a suffix to that file's name.
   */
  public static Path sibling(Path file, String suffix) {
    return file.resolveSibling(withSuffix(String.valueOf(file.getFileName()), suffix));
  }
}
