// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.ledger;

import dev.hearsay.application.ledger.FileNames;
import dev.hearsay.domain.InternalApi;
import java.nio.file.Files;
import java.nio.file.Path;

/** Finds names for files that shall not replace others. */
@InternalApi
public final class NumberedFile {

  private NumberedFile() {}

  /**
   * A file beside {@code file} that does not exist yet.
   *
   * @param suffix stands between the name of {@code file} and a number
   * @param first the first number that is tried
   */
  public static Path unused(Path file, String suffix, int first) {
    int number = first;
    while (Files.exists(numbered(file, suffix, number))) {
      number++;
    }
    return numbered(file, suffix, number);
  }

  private static Path numbered(Path file, String suffix, int number) {
    return FileNames.sibling(file, suffix + number);
  }
}
