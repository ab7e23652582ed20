// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.wire.der;

import dev.hearsay.domain.InternalApi;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;

/** The hidden files that macOS and Windows add to directories that a user browses or copies. */
@InternalApi
public final class FileManagerFiles {
  private static final Set<String> NAMES = Set.of(".ds_store", "desktop.ini", "thumbs.db");

  /** In archives and on foreign file systems, macOS stores the attributes of x in {@code ._x}. */
  private static final String APPLE_DOUBLE = "._";

  private FileManagerFiles() {}

  /** Returns whether a file has the name of such a hidden file. */
  public static boolean includes(Path file) {
    String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
    return NAMES.contains(name) || name.startsWith(APPLE_DOUBLE);
  }
}
