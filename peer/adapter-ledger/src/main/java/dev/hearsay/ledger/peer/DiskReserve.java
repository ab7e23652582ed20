// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger.peer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/** The disk space that backfilling leaves free, so that old blocks never displace new ones. */
@FunctionalInterface
interface DiskReserve {

  /** Reserves 1 GiB, or a tenth of the volume if that is less. */
  DiskReserve DEFAULT =
      file -> {
        try {
          FileStore volume = Files.getFileStore(file.toAbsolutePath().resolveSibling(""));
          require(volume.getUsableSpace(), volume.getTotalSpace());
        } catch (IOException unknown) {
          // Some file systems cannot tell. A full disk then shows up as a failed write.
        }
      };

  /**
   * Checks that the volume of a file has more free space than the reserve.
   *
   * @throws UncheckedIOException if it does not
   */
  void require(Path file);

  /** Applies the default rule to a volume. Both sizes are in bytes. */
  static void require(long free, long total) {
    long reserved = Math.min(1L << 30, total / 10);
    if (free < reserved) {
      String problem =
          "the last %s MB of disk space are reserved for new blocks".formatted(reserved >> 20);
      throw new UncheckedIOException(problem, new IOException(problem));
    }
  }
}
