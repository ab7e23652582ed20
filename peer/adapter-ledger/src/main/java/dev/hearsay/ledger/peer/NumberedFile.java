// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.ledger.peer;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.platform.FileNames;
import java.nio.file.Files;
import java.nio.file.Path;

/** Finds unused file names, so that existing files are not overwritten. */
@InternalApi
public final class NumberedFile {

  private NumberedFile() {}

  /**
   * Returns an unused path in the same directory as {@code file}.
   *
   * @param suffix the text to insert between the name of {@code file} and the number
   * @param first the first number to try
   */
  public static Path unused(Path file, String suffix, int first) {
    int number = first;
    while (Files.exists(FileNames.sibling(file, suffix + number))) {
      number++;
    }
    return FileNames.sibling(file, suffix + number);
  }
}
